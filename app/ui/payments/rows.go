package payments

import (
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// row is a stay in the month, or an adjustment to an earlier list.
type row struct {
	booking             marketplace.ID
	host, stay, details xwidget.Cell
	owed                string
}

var columns = []xwidget.Column[row]{
	{Title: "Host", Flex: 2, Cell: func(r row) xwidget.Cell { return r.host }},
	{Title: "Guest and room", Flex: 3, Cell: func(r row) xwidget.Cell { return r.stay }},
	{Title: "Details", Flex: 3, HideBelow: 560, Cell: func(r row) xwidget.Cell { return r.details }},
	{Title: "Owed", Width: 96, Right: true, Bold: true, Text: func(r row) string { return r.owed }},
}

// rowsOf lists the stays that need a payer, then the adjustments, then each host's stays.
func rowsOf(m *payment.Month) (rows []row) {
	for _, l := range m.Unrecorded {
		rows = append(rows, row{
			l.Booking,
			xwidget.Cell{Text: "Not included", Warning: "No payer recorded"},
			xwidget.Cell{Text: l.Guest, Secondary: l.Room},
			xwidget.Cell{Text: l.Week.Week()},
			"",
		})
	}
	for _, a := range m.Adjustments() {
		rows = append(rows, row{
			a.Booking,
			xwidget.Cell{Text: a.Host, Bold: true, Secondary: "Adjustment for " + a.Month.Time().Format("January 2006")},
			xwidget.Cell{Text: a.Guest, Secondary: a.Room},
			xwidget.Cell{Text: a.Calculation},
			a.Owed.String(),
		})
	}
	for _, h := range m.Hosts {
		host := xwidget.Cell{Text: h.Name, Bold: true, Secondary: h.Reference()}
		if len(h.Lines) > 1 {
			host.Secondary = h.Owed.String() + " in total for " + plural.Of(len(h.Lines), "stay")
		}
		for _, l := range h.Lines {
			rows = append(rows, row{l.Booking, host, xwidget.Cell{Text: l.Guest, Secondary: l.Room}, describe(l), l.Owed.String()})
		}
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

func describe(l payment.Line) xwidget.Cell {
	stayed, ahead := fmt.Sprintf("%s for %s", l.Owed, plural.Of(l.Nights, "night")), l.Booked.String()+" for future nights"
	switch {
	case l.Disputed:
		return xwidget.Cell{Text: stayed, Warning: "Records of this stay disagree"}
	case l.ArrivalUnchecked:
		return xwidget.Cell{Text: l.Booked.String() + " not owed yet", Warning: "Guest’s arrival not recorded"}
	case l.Nights == 0:
		return xwidget.Cell{Text: ahead}
	case l.Booked > 0:
		return xwidget.Cell{Text: stayed, Secondary: ahead}
	}
	return xwidget.Cell{Text: stayed}
}

func totals(m *payment.Month) string {
	words := fmt.Sprintf("%s is owed to hosts for %s", m.Owed, plural.Of(m.Nights, "night"))
	if m.Progress().Paid != 0 || m.List.Total() != m.Owed { // a different amount is left to pay
		words = fmt.Sprintf("The rent for %s is %s", plural.Of(m.Nights, "night"), m.Owed)
	}
	if m.FromGuest != 0 {
		words += fmt.Sprintf(", including %s to collect from guests", m.FromGuest)
	}
	if m.Booked != 0 {
		words += fmt.Sprintf(". Another %s is booked but not owed yet", m.Booked)
	}
	return words + "."
}

// notices returns one banner with all that the reader must know before paying, or none.
func notices(m *payment.Month, unbooked string) []fyne.CanvasObject {
	kind, all := xwidget.BannerInfo, slices.Concat(m.Warnings(), m.ListNotes())
	if unbooked != "" {
		all = append(all, unbooked)
	}
	const mostChecks = 3
	checks := m.Checks()
	for _, c := range checks[:min(len(checks), mostChecks)] {
		all = append(all, c.Text)
	}
	if len(checks) > mostChecks {
		all = append(all, "Other stays to check are marked below, and explained in the exported list.")
	}
	if m.MayBePaidOutside() {
		all = append(all, "If every host has already been paid for this month, select “Paid outside Settle” instead of exporting it.")
	}
	if others := m.OtherMonths(); others != "" {
		all = append(all, others)
	}
	if m.Warnings() != nil || unbooked != "" || checks != nil {
		kind = xwidget.BannerWarning
	}
	if m.Adjustments() != nil && m.List.Refusal() == nil {
		all = append(all, "With adjustments, the exported list comes to "+m.List.Total().String()+".")
	}
	if len(all) == 0 {
		return nil
	}
	return []fyne.CanvasObject{xwidget.NewBanner(kind, "", strings.Join(all, "\n"))}
}
