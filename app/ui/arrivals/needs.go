package arrivals

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/written"
)

// bedWidth and pickupWidth fit the longest status, on Gaps and in the list.
const bedWidth, pickupWidth = 128, 98

// needs are the grid's columns, with the noun for a count of what is still to do. A narrow grid hides a column rather
// than cut its statuses.
var needs = []struct {
	want             marketplace.Want
	title, noun      string
	width, hideBelow float32
}{
	{marketplace.WantBed, "Bed", "bed", bedWidth, 0},
	{marketplace.WantPickup, "Pickup", "pickup", pickupWidth, 0},
	{marketplace.WantBuddy, "Buddy", "buddy", 96, 680},
	{marketplace.WantPastoral, "Pastoral", "pastoral contact", 96, 800},
	{marketplace.WantPack, "Pack", "pack", 102, 570},
}

func (s *gaps) columns() []xwidget.Column[today.Person] {
	all := []xwidget.Column[today.Person]{{Title: "Name and landing date", Flex: 1, Sort: "lands", Cell: s.whoCell}}
	for _, n := range needs {
		all = append(all, xwidget.Column[today.Person]{
			Title: n.title, Width: n.width, HideBelow: n.hideBelow, Sort: string(n.want),
			Cell: func(p today.Person) xwidget.Cell { return s.travel.cell(p.Arrival, p.Lands, n.want, p.Ready[n.want]) },
		})
	}
	return append(all, xwidget.Column[today.Person]{Title: "Notes", Flex: 1.15, HideBelow: 950, Cell: s.notesCell})
}

func (s *gaps) whoCell(p today.Person) xwidget.Cell {
	when := strings.Join(strings.Fields(marketplace.LandingWords(p.Lands, "2 Jan")+" "+p.Airport+" "+p.Flight), " ")
	if marketplace.LandedBy(p.Lands).Time().Before(s.desk.Now()) {
		when = "Landed " + p.Lands.Date().Short()
	}
	return xwidget.Cell{Text: p.Name, Bold: true, Secondary: when}
}

// otherLacks lists what is missing but has no column.
func otherLacks(p today.Person) (labels []string) {
	for _, l := range p.Lacks {
		misfit := l.Gap != nil && l.Gap.Kind == marketplace.GapMisfit // it may be about help that has no column
		if _, inColumn := p.Ready[l.Want]; !inColumn && (l.Want != marketplace.WantTidying || p.Ready == nil || misfit || l.Reported) {
			labels = append(labels, l.Title())
		}
	}
	return labels
}

func dotted(labels []string) string { return strings.Join(labels, " · ") }

func listCell(labels []string) xwidget.Cell {
	if len(labels) <= 1 {
		return xwidget.Cell{Text: dotted(labels)}
	}
	const lineLength = 28 // about what fits on a laptop
	if first := labels[0]; len(first) > lineLength {
		if space := strings.LastIndex(first[:lineLength], " "); space > 0 {
			labels = append([]string{first[:space], first[space+1:]}, labels[1:]...)
		}
	}
	return xwidget.Cell{Text: labels[0], Secondary: dotted(labels[1:])}
}

// sortPeople keeps the store's order for an empty key.
func sortPeople(people []today.Person, key string, descending bool) {
	if key == "" {
		return
	}
	want := marketplace.Want(key)
	slices.SortStableFunc(people, func(a, b today.Person) int {
		if descending {
			a, b = b, a
		}
		return cmp.Or(cmp.Compare(a.Ready[want].State, b.Ready[want].State), cmp.Compare(a.Lands, b.Lands),
			cmp.Compare(written.Fold(a.Name), written.Fold(b.Name)))
	})
}

// having returns the people whose need is in one of some states.
func having(people []today.Person, want marketplace.Want, states ...marketplace.Provision) []today.Person {
	return slices.DeleteFunc(slices.Clone(people), func(p today.Person) bool {
		need, known := p.Ready[want]
		return !known || !slices.Contains(states, need.State)
	})
}

// headline counts the people, and the first need that is still to arrange or check.
func headline(people []today.Person, ready int) string {
	if len(people) == 0 {
		return "Nobody is listed."
	}
	line := countPeople(len(people)) + " listed"
	if ready > 0 {
		line += ", " + xwidget.FormatCount(ready) + " ready to travel"
	}
	for _, n := range needs {
		left := len(having(people, n.want, marketplace.ProvisionMissing))
		doubtful := len(having(people, n.want, marketplace.ProvisionToCheck))
		switch {
		case n.want == marketplace.WantBuddy: // not everyone wants one
		case left > 0:
			return line + ". " + xwidget.CountOf(left, "needs", "need") + " a " + n.noun + "."
		case doubtful > 0:
			return line + ". " + xwidget.CountOf(doubtful, "has", "have") + " a " + n.noun + " to check."
		}
	}
	return line + "."
}

func countPeople(n int) string { return xwidget.CountOf(n, "person", "people") }

func idsOf(people []today.Person) []marketplace.ID {
	ids := make([]marketplace.ID, len(people))
	for i, p := range people {
		ids[i] = p.Arrival
	}
	return ids
}
