package arrivallist

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
)

// needs have a column in a saved list, and a noun for a count of what is still to do.
var needs = []struct {
	want        arrivals.Want
	title, noun string
}{
	{arrivals.WantBed, "Bed", "bed"},
	{arrivals.WantPickup, "Pickup", "pickup"},
	{arrivals.WantBuddy, "Buddy", "buddy"},
	{arrivals.WantPastoral, "Pastoral", "pastoral contact"},
	{arrivals.WantPack, "Pack", "pack"},
}

type gridColumn = xwidget.Column[*roster.Person]

// column is one of the sheet's, with what selecting a cell in it does.
type column struct {
	gridColumn
	open func(*roster.Person)
}

// columns puts the lead's own before those that she looks at least, because a laptop has no room for them all.
func (s *screen) columns() []column {
	all := []column{
		{gridColumn{Title: "Name", Width: 138, Flex: 1, Sort: roster.ByName, Cell: s.whoCell}, s.openPage},
		{gridColumn{Title: "Arrival", Width: 96, Sort: roster.ByLanding, Cell: s.landingCell}, s.opensForm("date")},
		{gridColumn{Title: "Tonight", Width: 136, Flex: 1, Sort: roster.ByTonight, Cell: s.tonightCell}, s.opensStay("change")},
		{gridColumn{Title: "Until", Width: 50, Sort: roster.ByUntil, Cell: s.untilCell}, s.opensStay("until")},
		{gridColumn{Title: "Rent", Width: 60, Sort: roster.ByRent, Cell: rentCell}, s.opensStay("rent")},
		s.needColumn("Pickup", 108, arrivals.WantPickup, s.opensForm("driver")),
		s.needColumn("Buddy", 92, arrivals.WantBuddy, s.opensForm("buddy")),
	}
	for _, heading := range s.own.shown {
		all = append(all, s.ownColumn(heading))
	}
	return append(all,
		s.needColumn("Pack", 92, arrivals.WantPack, s.openPack),
		column{gridColumn{Title: "Notes", Width: 112, Flex: 2, Cell: s.briefNotesCell}, s.openPage},
		s.needColumn("Pastoral", 76, arrivals.WantPastoral, s.opensForm(core.TeamPastoral.String())))
}

func (s *screen) needColumn(title string, width float32, want arrivals.Want, open func(*roster.Person)) column {
	cell := func(p *roster.Person) xwidget.Cell { return s.needCell(p, want) }
	return column{gridColumn{Title: title, Width: width, Sort: string(want), Cell: cell}, open}
}

// needCell gives a name in place of a status. Anything to check goes under it.
func (s *screen) needCell(p *roster.Person, want arrivals.Want) xwidget.Cell {
	name, need := s.helper(p, want)
	if name == "" {
		return statusCell(want, need)
	}
	return xwidget.Cell{Text: name, Warning: warningOf(need)}
}

// helper is [roster.Person.Helper] after checking their pack.
func (s *screen) helper(p *roster.Person, want arrivals.Want) (name string, need arrivals.Provided) {
	return p.Helper(want, s.travel.corrected(p, want, p.Ready[want]))
}

// warningOf is empty for a need that is settled.
func warningOf(need arrivals.Provided) string {
	if need.State < arrivals.ProvisionDone || need.Label == arrivals.DidTheyArrive {
		return cmp.Or(need.Note, need.Label)
	}
	return ""
}

func statusCell(want arrivals.Want, need arrivals.Provided) xwidget.Cell {
	tone, word := standing.NeedTag(want, need)
	return parts.QuietCell(xwidget.Cell{Tag: word, Secondary: need.Note, Tone: tone})
}

// whoCell gives the trust in a list of several, and otherwise the person's work.
func (s *screen) whoCell(p *roster.Person) xwidget.Cell {
	if org := s.route.Get("org"); s.desk.Me().SeesSeveralTrusts() && (org == "" || org == roster.Supported) {
		return xwidget.Cell{Text: p.Name, Bold: true, Secondary: s.trustName(p.Org)}
	}
	work := []string{s.desk.Reference().StaffGroupLabel(p.StaffGroup)}
	if p.Site != "" {
		work = append(work, s.desk.Reference().SiteName(p.Site))
	}
	return xwidget.Cell{Text: p.Name, Bold: true, Secondary: dotted(work)}
}

func (s *screen) landingCell(p *roster.Person) xwidget.Cell {
	switch {
	case p.Closed: // they may never have come
		return xwidget.Cell{Text: p.Lands.Date().Short(), Secondary: "Closed"}
	case p.InUK:
		return xwidget.Cell{Text: p.Lands.Date().Short(), Secondary: "In the UK"}
	case p.Lands.Date() < core.DateOf(s.desk.Now()):
		return xwidget.Cell{Text: p.Lands.Date().Short()}
	case core.MayLackTime(p.Lands):
		return xwidget.Cell{Text: p.Lands.Date().Short(), Secondary: strings.TrimSpace(p.Airport + " " + p.Flight)}
	}
	return xwidget.Cell{Text: core.LandingWords(p.Lands, "2 Jan"), Secondary: strings.TrimSpace(p.Airport + " " + p.Flight)}
}

func dotted(labels []string) string { return strings.Join(labels, " · ") }

// having returns the people whose need is in one of some states.
func having(people []*roster.Person, want arrivals.Want, states ...arrivals.Provision) []*roster.Person {
	return slices.DeleteFunc(slices.Clone(people), func(p *roster.Person) bool {
		need, known := p.Ready[want]
		return !known || !slices.Contains(states, need.State)
	})
}
