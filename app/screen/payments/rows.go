package payments

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// row is a stay in the month, or an adjustment to an earlier list.
type row struct {
	booking             core.ID
	host, stay, details xwidget.Cell
	payment.Sums
}

var columns = []xwidget.Column[row]{
	{Title: "Host", Flex: 2, Cell: func(r row) xwidget.Cell { return r.host }},
	{Title: "Guest and room", Flex: 3, Cell: func(r row) xwidget.Cell { return r.stay }},
	{Title: "Details", Flex: 4, HideBelow: 560, Cell: func(r row) xwidget.Cell { return r.details }},
	{Title: "Already paid", Width: 116, Right: true, HideBelow: 700, Text: func(r row) string { return unlessZero(r.Paid) }},
	{Title: "To pay", Width: 96, Right: true, Bold: true, Text: func(r row) string { return r.ToPay.String() }},
}

// asShown keeps other months' later changes out of a list that has been sent, because they wait for the next export.
func asShown(m *payment.Month) *payment.Month {
	recorded, err := m.Copy()
	if err != nil || len(recorded.List.Rows) == 0 || !m.Progress().IsAsListed() {
		return m
	}
	shown := *m
	shown.List = recorded.List
	return &shown
}

// rowsOf lists the stays that need a payer, then each host's stays and adjustments.
func rowsOf(m *payment.Month) (rows []row) {
	for _, l := range m.Unrecorded {
		rows = append(rows, row{
			l.Booking,
			xwidget.Cell{Text: "Not included", Warning: "No payer recorded"},
			xwidget.Cell{Text: l.Guest, Secondary: l.Room},
			xwidget.Cell{Text: l.Week.Week()},
			payment.Sums{},
		})
	}
	lines, toPay := map[core.ID]payment.Line{}, map[payment.Payee]core.Pence{}
	for _, h := range m.Hosts {
		for _, l := range h.Lines {
			lines[l.Booking] = l
		}
	}
	for _, b := range m.Balances() {
		toPay[b.Payee] = b.ToPay
	}
	for _, s := range m.Stays() {
		host := xwidget.Cell{Text: s.Host, Bold: true, Secondary: s.Reference()}
		if toPay[s.Payee] != s.ToPay {
			host.Secondary = toPay[s.Payee].String() + " in total"
		}
		details := describe(s, lines[s.Booking], period(m, s.Booking))
		if s.Month != m.Days.From {
			details = xwidget.Cell{Text: s.Owed.String() + " for " + s.Month.Time().Format("January 2006"), Secondary: s.Calculation}
		}
		details = withRecovery(details, s.Sums)
		rows = append(rows, row{s.Booking, host, xwidget.Cell{Text: s.Guest, Secondary: s.Room}, details, s.Sums})
	}
	for _, c := range m.Checks() {
		for i := range rows {
			if rows[i].booking == c.Booking && rows[i].details.Warning == "" {
				rows[i].details.Warning = c.Label
			}
		}
	}
	return rows
}

// withRecovery explains a row whose To pay is not its rent, because the host was overpaid.
func withRecovery(details xwidget.Cell, s payment.Sums) xwidget.Cell {
	switch deducted := s.Owed - s.Paid - s.ToPay; {
	case s.ToRecover > 0:
		details.Secondary, details.Warning = "", s.ToRecover.String()+" to recover"
	case deducted > 0:
		details.Secondary = s.Owed.String() + ", less " + deducted.String() + " overpaid before"
	case deducted < 0:
		details.Secondary = (-deducted).String() + " is deducted from their other rent"
	}
	return details
}

func describe(s payment.StayBalance, l payment.Line, period string) xwidget.Cell {
	stayed, ahead := fmt.Sprintf("%s for %s", s.Owed, plural.Of(s.Nights, "night")), l.Booked.String()+" for future nights"
	switch {
	case l.Disputed:
		return xwidget.Cell{Text: cmp.Or(period, stayed), Warning: "Records of this stay disagree"}
	case l.ArrivalUnchecked:
		return xwidget.Cell{Text: l.Booked.String() + " not owed yet", Warning: "Guest’s arrival not recorded"}
	case s.Nights == 0 && l.Booked > 0:
		return xwidget.Cell{Text: ahead}
	case period == "":
		return xwidget.Cell{Text: stayed}
	case l.Booked > 0:
		stayed += ", and " + ahead
	}
	return xwidget.Cell{Text: period, Secondary: stayed}
}

// period gives the nights of a stay that the month's list pays for, and their rent: "1 to 28 December, £126 a week".
func period(m *payment.Month, booking core.ID) string {
	first, last := core.MaxDate, core.MinDate
	var rents []string
	rows := slices.DeleteFunc(slices.Clone(m.List.Rows), func(r core.RentRow) bool { return r.Booking != booking })
	for night := m.Days.From; night < m.Days.To; night++ {
		week := rentOn(rows, night)
		if week <= 0 {
			continue
		}
		first, last = min(first, night), night
		if rent := payment.Pounds(week); !slices.Contains(rents, rent) {
			rents = append(rents, rent)
		}
	}
	if rents == nil {
		return ""
	}
	nights := last.DayAndMonth()
	if first < last {
		nights = first.Time().Format("2 to ") + nights
	}
	return nights + ", " + plural.And(rents) + " a week"
}

func totals(m *payment.Month) string {
	words := m.Balances().Total().Headline()
	if m.FromGuest != 0 {
		words += fmt.Sprintf(" To collect from guests: %s.", m.FromGuest)
	}
	if m.Booked != 0 {
		words += fmt.Sprintf(" Another %s is booked but not owed yet.", m.Booked)
	}
	return words
}

// notices returns one banner with all that the reader must know before paying, or none.
func notices(m *payment.Month) []fyne.CanvasObject {
	kind, all := xwidget.BannerInfo, slices.Concat(m.Warnings(), m.ListNotes())
	const mostChecks = 3
	checks := m.Checks()
	for _, c := range checks[:min(len(checks), mostChecks)] {
		all = append(all, c.Text)
	}
	if len(checks) > mostChecks {
		all = append(all, "Other stays to check are marked below, and explained in the exported list.")
	}
	if m.MayBePaidOutside() {
		all = append(all, paidOutsideAdvice)
	}
	if others := m.OtherMonths(); others != "" {
		all = append(all, others)
	}
	if m.Warnings() != nil || checks != nil {
		kind = xwidget.BannerWarning
	}
	if changeCanWait(m.Progress()) {
		all = append(all, "This month has changed since it was paid. The difference will be on the next month’s list that you export.")
		if m.Balances().Total().ToRecover > 0 {
			all = append(all, payment.RepaidAdvice)
		}
	}
	if len(all) == 0 {
		return nil
	}
	return []fyne.CanvasObject{xwidget.NewBanner(kind, "", strings.Join(all, "\n"))}
}

// rentOn returns the weekly rent at which a night is paid, after any rows that take it back.
func rentOn(rows []core.RentRow, night core.Date) core.Pence {
	paid := map[core.Pence]int{}
	for _, r := range rows {
		if r.From <= night && night < r.From+core.Date(max(r.Nights, -r.Nights)) {
			paid[r.Week] += cmp.Compare(r.Nights, 0)
		}
	}
	maps.DeleteFunc(paid, func(_ core.Pence, times int) bool { return times <= 0 })
	return slices.Max(append(slices.Collect(maps.Keys(paid)), 0))
}
