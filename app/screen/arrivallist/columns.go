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

// needs are the grid's columns, with the noun for a count of what is still to do. A narrow grid hides a column rather
// than cut its statuses.
var needs = []struct {
	want             arrivals.Want
	title, noun      string
	width, hideBelow float32
}{
	{arrivals.WantBed, "Bed", "bed", 140, 0},
	{arrivals.WantPickup, "Pickup", "pickup", 110, 560},
	{arrivals.WantBuddy, "Buddy", "buddy", 104, 780},
	{arrivals.WantPastoral, "Pastoral", "pastoral contact", 76, 900},
	{arrivals.WantPack, "Pack", "pack", 96, 690},
}

func (s *screen) columns() []xwidget.Column[*roster.Person] {
	all := []xwidget.Column[*roster.Person]{
		{Title: "Name", Flex: 1, Sort: roster.ByName, Cell: s.whoCell},
		{Title: "Arrival", Width: 98, Sort: roster.ByLanding, Cell: s.landingCell},
	}
	for _, n := range needs {
		all = append(all, xwidget.Column[*roster.Person]{
			Title: n.title, Width: n.width, HideBelow: n.hideBelow, Sort: string(n.want),
			Cell: func(p *roster.Person) xwidget.Cell { return s.needCell(p, n.want) },
		})
	}
	return append(all, xwidget.Column[*roster.Person]{Title: "Notes", Flex: 1, HideBelow: 1000, Cell: s.briefNotesCell})
}

// needCell leaves out how a settled pickup was arranged, which would be on most rows.
func (s *screen) needCell(p *roster.Person, want arrivals.Want) xwidget.Cell {
	need := p.Ready[want]
	if want == arrivals.WantPickup && need.State == arrivals.ProvisionDone {
		need.Note = ""
	}
	need = s.travel.corrected(p, want, need)
	name := p.Private.Names[want]
	if want == arrivals.WantBuddy && name != "" && p.Providers.Buddy.IsZero() { // a lead has only written her down
		need = arrivals.Provided{State: arrivals.ProvisionToCheck, Label: "Named"}
	}
	if name != "" && need.State != arrivals.ProvisionMissing {
		return namedCell(name, want, need, p.Providers)
	}
	return statusCell(want, need)
}

// namedCell gives a name in place of a status. Anything to check goes under it.
func namedCell(name string, want arrivals.Want, need arrivals.Provided, who arrivals.Providers) xwidget.Cell {
	cell := xwidget.Cell{Text: name}
	if want == arrivals.WantBed {
		cell.Text = "With " + name
	}
	switch leaves := who.Nights.To.Time().Format("2 Jan"); {
	case need.State < arrivals.ProvisionDone, need.Label == arrivals.DidTheyArrive:
		cell.Warning = cmp.Or(need.Note, need.Label)
	case want == arrivals.WantBed && who.MovedIn:
		cell.Secondary = "Until " + leaves
	case want == arrivals.WantBed:
		cell.Secondary = who.Nights.From.Time().Format("2 Jan") + " to " + leaves
	}
	return cell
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
