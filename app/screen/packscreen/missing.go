package packscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/pack"
)

// missingCard lists what the pack cannot say yet, each with a link to where it is added. It may return nil.
func (s *screen) missingCard() fyne.CanvasObject {
	rows := xwidget.VBox(look.Space4)
	for _, m := range s.pack.Missing() {
		row := warningLine(m.Text)
		if fix := forms.PackFixFor(s.pack, m.Code, s.desk.Me()); fix.Label != "" {
			row.Add(xwidget.NewLink(fix.Label, func() { s.desk.Go(fix.To) }))
		}
		rows.Add(row)
	}
	guest := ui.ToID(ui.PageArrival, s.pack.Arrival.Arrival)
	if !hasEmail(s.pack) && !s.pack.Arrival.Closed {
		row := warningLine("There is no email address to send this pack to.")
		row.Add(xwidget.NewLink("Add email address", func() { s.desk.Go(guest.Set("do", "email")) }))
		rows.Add(row)
	}
	if lacks, own := s.pack.LacksLeadPhone(); own {
		rows.Add(ownPhoneLine(s.desk, s.data, "This pack does"))
	} else if lacks {
		row := warningLine("This pack has no phone number for the recruitment lead. " + addLeadPhone)
		row.Add(xwidget.NewLink("Add number", func() { s.desk.Go(guest.Set("do", core.TeamLead.String())) }))
		rows.Add(row)
	}
	if len(rows.Objects) == 0 {
		return nil
	}
	return xwidget.NewTitledCard("Check before you send", rows)
}

const addLeadPhone = "Add it to the lead’s contact details on the arrival’s page."

// ownPhoneLine asks a lead to save their number. One that they gave as a host is not used until they do.
func ownPhoneLine(desk ui.Desk, data ui.ContactSource, packsDo string) fyne.CanvasObject {
	line := warningLine(packsDo + " not have your phone number. To add it, check and save your contact details.")
	line.Add(xwidget.NewLink("Your contact details", func() { ui.EditContact(desk, data, desk.Me().Person, "") }))
	return line
}

// leadPhoneFixes says which packs have no number for their lead, and how to add it.
func (s *cohortScreen) leadPhoneFixes() (lines []fyne.CanvasObject) {
	var mine int
	var others []guests.ArrivalRow
	for _, m := range s.cohort.Members {
		if lacks, own := m.LacksLeadPhone(); own {
			mine++
		} else if lacks {
			others = append(others, m.Arrival.ArrivalRow)
		}
	}
	if mine > 0 {
		lines = append(lines, ownPhoneLine(s.desk, s.data, plural.Count(mine, "pack does", "packs do")))
	}
	if len(others) > 0 {
		lines = append(lines, s.notice(plural.Count(len(others), "pack has", "packs have")+" no phone number for the recruitment lead. "+
			addLeadPhone, "View "+others[0].Name, ui.ToID(ui.PageArrival, others[0].Arrival)))
	}
	return lines
}

func warningLine(text string) *fyne.Container {
	return xwidget.Row(look.Space16, xwidget.NewGlyph(look.IconWarning, look.Warning.Line(), 16), xwidget.Grow(xwidget.NewLiveText(xwidget.Body, text)))
}

// notice is a line about many packs. Banners would leave too little room for the list.
func (s *cohortScreen) notice(text, link string, to ui.Route) fyne.CanvasObject {
	line := warningLine(text)
	line.Add(xwidget.NewLink(link, func() { s.desk.Go(to) }))
	return line
}

// sharedFixes offers a way to add a detail for everyone whose pack lacks it.
func (s *cohortScreen) sharedFixes() (lines []fyne.CanvasObject) {
	add := func(message, label string, to ui.Route) { lines = append(lines, s.notice(message, label, to)) }
	if without := s.lacking("payer", "payment_time"); len(without) > 0 {
		add(plural.Count(len(without), "pack does", "packs do")+" not say who pays the rent, or when.", "Record who pays",
			ui.To(ui.PagePayments).Set("show", "default").Set("org", without[0].Arrival.Org))
	}
	var counts []string
	for _, x := range [][2]string{{"bed", "confirmed bed"}, {"pickup", "pickup"}, {"start", "first working day"}} {
		if n := len(s.lacking(x[0])); n > 0 {
			counts = append(counts, plural.Count(n, "pack has", "packs have")+" no "+x[1])
		}
	}
	var people []guests.ArrivalRow
	for _, m := range s.lacking("bed", "pickup", "start") {
		people = append(people, m.Arrival.ArrivalRow)
	}
	if len(people) > 0 {
		add(plural.And(counts)+".", "View in Arrivals", gapsOf(people))
	}
	if n := len(s.leftOut); n > 0 {
		add(plural.Count(n, "future arrival is", "future arrivals are")+" not listed because they do not have a bed yet.",
			"View people without a bed", gapsOf(s.leftOut))
	}
	return lines
}

func gapsOf(people []guests.ArrivalRow) ui.Route {
	var arrivals []core.ID
	var landings []core.Date
	for _, p := range people {
		arrivals, landings = append(arrivals, p.Arrival), append(landings, p.At.Date())
	}
	return ui.GapsOf(arrivals, landings)
}

// lacking returns the people whose packs have a gap with one of the codes.
func (s *cohortScreen) lacking(codes ...string) []pack.Member {
	return slices.DeleteFunc(slices.Clone(s.cohort.Members), func(m pack.Member) bool {
		return !slices.ContainsFunc(m.Gaps, func(gap pack.Missing) bool { return slices.Contains(codes, gap.Code) })
	})
}
