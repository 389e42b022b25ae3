package packscreen

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/pack"
)

// missingCard lists what the pack cannot say yet, each with a link to where it is added.
func (s *screen) missingCard(all []pack.Missing) fyne.CanvasObject {
	rows := xwidget.VBox(look.Space4)
	for _, m := range all {
		row := xwidget.Row(look.Space16, xwidget.NewGlyph(look.IconWarning, look.Warning.Line(), 16), xwidget.Grow(xwidget.NewText(xwidget.Body, m.Text)))
		if label, to := s.whereToAdd(m); label != "" {
			row.Add(xwidget.NewLink(label, func() { s.desk.Go(to) }))
		}
		rows.Add(row)
	}
	return xwidget.NewTitledCard("Check before you save", rows)
}

func (s *screen) whereToAdd(m pack.Missing) (label string, to ui.Route) {
	a := s.pack.Arrival
	switch m.Code {
	case "landing_time", "pickup", "driver_phone", "bed", "volunteer", "contact", "workplace", "start", "bank_holiday":
		return "View arrival", ui.ToID(ui.PageArrival, a.Arrival)
	case "payer", "payment_time":
		return "Record who pays", ui.To(ui.PagePayments).Set("org", a.Org)
	case "phone", "out_of_hours", "visa_text", "language":
		return "Edit pack text", s.choices.textRoute(a.Org)
	}
	return "", to
}
