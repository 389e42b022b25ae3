package payments

import (
	"fmt"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// The months that can be chosen, counted from this one.
const monthsAhead, monthsBack = 3, 24

func (s *screen) choices() fyne.CanvasObject {
	today := marketplace.DateOf(s.desk.Now())
	var months, orgs []xwidget.Option
	for i := monthsAhead; i >= -monthsBack; i-- {
		month := today.Time().AddDate(0, i, 1-today.Time().Day())
		months = append(months, xwidget.Option{Value: month.Format(monthLayout), Label: month.Format("January 2006")})
	}
	for _, o := range s.got.orgs {
		if o.Code == s.got.facts.Org || s.desk.Me().Speaks(o.Code) && o.ValidOn(today) {
			orgs = append(orgs, xwidget.Option{Value: o.Code, Label: o.NameText})
		}
	}
	field := func(label, key, value string, options []xwidget.Option) fyne.CanvasObject {
		choice := xwidget.NewSelect("", options, func(o xwidget.Option) {
			s.route = s.route.Set(key, o.Value)
			s.desk.Replace(s.route)
			s.load()
		})
		choice.SetValue(value)
		return xwidget.NewField(label, "", choice)
	}
	row := xwidget.Columns(2, 240, look.PageGap, field("Month", "month", s.got.month.Days.From.Time().Format(monthLayout), months))
	if len(orgs) > 1 {
		row.Add(field("Trust", "org", s.got.facts.Org, orgs))
	}
	return row
}

func (s *screen) defaultCard() fyne.CanvasObject {
	lines, label := xwidget.VBox(look.Space8), "Change who usually pays"
	for _, d := range payment.Defaults(s.got.facts) {
		lines.Add(xwidget.NewText(xwidget.Body, payment.DescribeDefault(d)))
	}
	if len(lines.Objects) == 0 {
		label = "Set who usually pays"
		lines.Add(xwidget.NewText(xwidget.Body, "You have not recorded who usually pays the rent. "+
			"Once you do, arrival packs and agreements will show who pays."))
	}
	return xwidget.NewTitledCard("Who usually pays", lines, button(label, func() { standing.EditPaymentDefault(s.desk, s.got.facts) }))
}

func (s *screen) monthCards() []fyne.CanvasObject {
	m := s.got.month
	all := []fyne.CanvasObject{xwidget.Columns(3, 200, look.Space16,
		xwidget.NewStatTile(look.Info, "Owed to hosts", m.Owed.String(), "for "+plural.Of(m.Nights, "night")+" already stayed", nil),
		xwidget.NewStatTile(look.Neutral, "To collect from guests", m.FromGuest.String(), "included in “Owed to hosts”", nil),
		xwidget.NewStatTile(look.Neutral, "Booked", m.Booked.String(), "rent that is not owed yet", nil))}
	for _, warning := range m.Warnings() {
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, "", warning))
	}
	for _, note := range m.ListNotes() {
		all = append(all, xwidget.NewBanner(xwidget.BannerInfo, "", note))
	}
	if adjustments := m.Adjustments(); adjustments != nil {
		all = append(all, s.adjustmentsCard(adjustments))
	}
	var rows []fyne.CanvasObject
	for _, h := range m.Hosts {
		box := xwidget.VBox(look.Space4, xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Strong, h.Name)), xwidget.NewLine(xwidget.Strong, h.Owed.String())))
		for _, l := range h.Lines {
			box.Add(s.line(l, describe(l)))
		}
		rows = append(rows, box)
	}
	if rows == nil {
		rows = append(rows, xwidget.NewText(xwidget.Muted, "There are no stays recorded for this month that the trust pays for."))
	}
	all = append(all, xwidget.NewTitledCard("Rent owed for "+m.Name(), xwidget.Ruled(rows...)))
	if m.Unrecorded != nil {
		box := xwidget.VBox(look.Space4)
		for _, l := range m.Unrecorded {
			box.Add(s.line(l, l.Week.Week()))
		}
		all = append(all, xwidget.NewTitledCard("Stays with no payer recorded", box))
	}
	return all
}

func (s *screen) adjustmentsCard(all []payment.Adjustment) fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, a := range all {
		title := xwidget.NewText(xwidget.Strong, a.Host+", for "+a.Month.Time().Format("January 2006"))
		rows = append(rows, xwidget.VBox(look.Space4, xwidget.Row(look.Space16, xwidget.Grow(title), xwidget.NewLine(xwidget.Strong, a.Owed.String())),
			s.line(payment.Line{Booking: a.Booking, Guest: a.Guest, Room: a.Room}, a.Calculation)))
	}
	rows = append(rows, xwidget.NewText(xwidget.Body, "With adjustments, the exported list comes to "+s.got.month.List.Total().String()+"."))
	return xwidget.NewTitledCard("Adjustments to earlier lists", xwidget.Ruled(rows...))
}

func describe(l payment.Line) string {
	text := fmt.Sprintf("%s for %s", l.Owed, plural.Of(l.Nights, "night"))
	switch {
	case l.ArrivalUnchecked:
		return "Guest’s arrival not recorded · " + l.Booked.String() + " not owed yet"
	case l.Nights == 0:
		return l.Booked.String() + " for future nights"
	case l.Booked > 0:
		return text + " · " + l.Booked.String() + " for future nights"
	}
	return text
}

func (s *screen) line(l payment.Line, amounts string) fyne.CanvasObject {
	return xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Muted, l.Guest+" · "+l.Room+" · "+amounts)),
		xwidget.NewLink("View booking", func() { s.desk.Go(ui.ToID(ui.PageBooking, l.Booking)) }))
}

func button(label string, pressed func()) fyne.CanvasObject {
	b := xwidget.NewButton(xwidget.Secondary, label, pressed)
	b.Compact = true
	return b
}
