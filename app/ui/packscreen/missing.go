package packscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/pack"
)

// missingCard lists what the pack cannot say yet, each with a link to where it is added.
func (s *screen) missingCard(all []pack.Missing) fyne.CanvasObject {
	rows := xwidget.VBox(look.Space4)
	for _, m := range all {
		row := warningLine(m.Text)
		if label, to := s.whereToAdd(m); label != "" {
			row.Add(xwidget.NewLink(label, func() { s.desk.Go(to) }))
		}
		rows.Add(row)
	}
	return xwidget.NewTitledCard("Check before you save", rows)
}

func warningLine(text string) *fyne.Container {
	return xwidget.Row(look.Space16, xwidget.NewGlyph(look.IconWarning, look.Warning.Line(), 16), xwidget.Grow(xwidget.NewText(xwidget.Body, text)))
}

// notice is a line about many packs. Banners would leave too little room for the list.
func (s *cohortScreen) notice(text, link string, to ui.Route) fyne.CanvasObject {
	line := warningLine(text)
	line.Add(xwidget.NewLink(link, func() { s.desk.Go(to) }))
	return line
}

func (s *screen) whereToAdd(m pack.Missing) (label string, to ui.Route) {
	a := s.pack.Arrival
	switch m.Code {
	case "landing_time", "pickup", "driver_phone", "bed", "volunteer", "contact", "workplace", "start", "bank_holiday":
		return "View arrival", ui.ToID(ui.PageArrival, a.Arrival)
	case "address", "household":
		if !a.Booking.IsZero() {
			return "View booking", ui.ToID(ui.PageBooking, a.Booking)
		}
	case "payer", "payment_time":
		return "Record who pays", ui.To(ui.PagePayments).Set("org", a.Org)
	case "phone", "out_of_hours", "visa_text", "language":
		return "Edit pack text", s.choices.textRoute(a.Org)
	}
	return "", to
}

// sharedFixes offers a way to add a detail for everyone whose pack lacks it.
func (s *cohortScreen) sharedFixes() (lines []fyne.CanvasObject) {
	add := func(message, label string, to ui.Route) { lines = append(lines, s.notice(message, label, to)) }
	if without := s.lacking("payer", "payment_time"); len(without) > 0 {
		add(plural.Count(len(without), "pack does", "packs do")+" not say who pays the rent, or when.", "Record who pays",
			ui.To(ui.PagePayments).Set("show", "default").Set("org", without[0].Arrival.Org))
	}
	var arrivals []marketplace.ID
	var landings []marketplace.Date
	for _, m := range s.lacking("bed", "pickup", "start") {
		arrivals, landings = append(arrivals, m.Arrival.Arrival), append(landings, m.Arrival.At.Date())
	}
	if len(arrivals) > 0 {
		add(plural.Count(len(arrivals), "person still needs", "people still need")+" a bed, a pickup or a first working day.",
			"View in Arrivals", ui.GapsOf(arrivals, landings))
	}
	return lines
}

// lacking returns the people whose packs have a gap with one of the codes.
func (s *cohortScreen) lacking(codes ...string) []pack.Member {
	return slices.DeleteFunc(slices.Clone(s.cohort.Members), func(m pack.Member) bool {
		return !slices.ContainsFunc(m.Gaps, func(gap pack.Missing) bool { return slices.Contains(codes, gap.Code) })
	})
}
