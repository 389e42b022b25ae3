package payments

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

var monthColumns = []xwidget.Column[payment.MonthProgress]{
	{Title: "Month", Flex: 2, Bold: true, Text: payment.MonthProgress.Name},
	{Title: "Status", Width: 130, Cell: func(m payment.MonthProgress) xwidget.Cell { return xwidget.TagCell(standing.Tag(m.State)) }},
	{Title: "Details", Flex: 4, HideBelow: 800, Text: payment.MonthProgress.Status},
	{Title: "Not sent", Width: 110, Right: true, Bold: true, Text: func(m payment.MonthProgress) string { return unlessZero(m.NotSent) }},
	{Title: "Sent, not paid", Width: 130, Right: true, HideBelow: 500, Text: func(m payment.MonthProgress) string {
		return unlessZero(m.Balances.Total().ToPay)
	}},
	{Title: "Paid", Width: 110, Right: true, HideBelow: 620, Text: func(m payment.MonthProgress) string { return unlessZero(m.Paid) }},
}

func unlessZero(amount core.Pence) string {
	if amount == 0 {
		return ""
	}
	return amount.String()
}

// allMonths reports whether the page lists the months. Until one has ended, it shows this month's stays.
func (s *screen) allMonths() bool {
	return cmp.Or(s.route.Get("month"), everyMonth) == everyMonth && s.hasEndedMonth()
}

func (s *screen) hasEndedMonth() bool {
	return len(s.got.month.Months) > 0 && s.got.month.Months[0].Ended
}

// showMonths lists the months that need something, oldest first, and then the paid ones, newest first.
func (s *screen) showMonths() (actions []fyne.CanvasObject) {
	all := s.got.month.Months
	paid := all.Where(func(m payment.MonthProgress) bool { return m.State == payment.Paid })
	slices.Reverse(paid)
	s.months = append(all.Where(func(m payment.MonthProgress) bool { return m.State != payment.Paid }), paid...)
	s.above.Objects, s.body.Objects = []fyne.CanvasObject{s.choices()}, []fyne.CanvasObject{s.monthCard}
	s.warnOfUncheckedMonths()
	if unpaid := all.Unpaid(); unpaid > 0 && unpaid != all.Due().NotSent() { // or the heading gives it
		s.above.Add(xwidget.NewText(xwidget.Strong, unpaid.String()+" is unpaid for past months."))
	}
	const yearsShown = 2 // last year's is needed to close its accounts
	years := all.YearTotals()
	for _, total := range years[:min(len(years), yearsShown)] {
		s.above.Add(xwidget.NewText(xwidget.Body, total))
	}
	s.monthGrid.Reload()

	s.header.SetTitle("Rent owed", "Select a month to export it, save a copy or mark it as paid.")
	if len(all.NeverSent()) > 0 {
		actions = append(actions, xwidget.NewButton(xwidget.Secondary, "Paid outside Settle", s.askPaidOutside))
	}
	if due := all.Due(); len(due) > 0 {
		s.header.SetTitle("Rent owed", due.NotSent().String()+" for past months has not been sent to finance.")
		actions = append(actions, xwidget.NewButton(xwidget.Primary, "View "+due[0].Name(), func() { s.openMonth(due[0]) }))
	}
	return actions
}

func (s *screen) openMonth(m payment.MonthProgress) {
	s.desk.Go(s.route.Set("month", m.First.Time().Format(monthLayout)))
}

func (s *screen) warnOfUncheckedMonths() {
	m := s.got.month
	words := m.UncheckedMonths()
	if words == "" {
		return
	}
	var actions []fyne.CanvasObject
	if next := m.Estimate.Next; !next.IsZero() && (s.allMonths() || next != m.Days.From) {
		export := payment.CheckAndExport{Org: m.Org, Month: next}
		actions = append(actions, ui.WayButton(s.desk, command.Way{Label: "Check and export " + next.Time().Format("January"), Do: export}))
	}
	actions = append(actions, xwidget.NewButton(xwidget.Secondary, "Record arrivals", func() { forms.OpenAsPlanned(s.desk, s.data, asplanned.Arrival) }))
	s.above.Add(xwidget.NewBanner(xwidget.BannerWarning, "", words, actions...))
}
