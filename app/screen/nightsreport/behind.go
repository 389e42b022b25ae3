package nightsreport

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// openRow shows the stays behind a group.
func (s *screen) openRow(r nights.Row) {
	f := s.f
	switch s.by {
	case nights.ByHostOrg:
		f.HostOrg = r.HostOrg
	case nights.ByGuestOrg:
		f.GuestOrg = r.GuestOrg
	case nights.ByArea:
		f.Area = r.Area
	case nights.ByGroup:
		f.Group = r.Group
	case nights.BySupply:
		f.Supply = r.Supply
	default:
		f.WithMonth = r.Month
	}
	s.open(s.keyOf(r), f, func(*nights.Stay) {})
}

// open shows the stays that match a filter. trim removes the nights that the figure does not count.
func (s *screen) open(title string, f nights.Filter, trim func(*nights.Stay)) {
	f.By = 0
	var whole []nights.Row
	ui.LoadOrFail(s.desk, &s.staysLoad, func(ctx context.Context) (_ []nights.Stay, err error) {
		if whole, err = s.data.Nights(ctx, f); err != nil {
			return nil, err
		}
		return s.data.Stays(ctx, f)
	}, func(stays []nights.Stay) {
		for i := range stays {
			trim(&stays[i])
		}
		stays = slices.DeleteFunc(stays, func(st nights.Stay) bool { return st.Paid.Nights()+st.Planned.Nights() == 0 })
		grid := xwidget.NewTwoLineGrid([]xwidget.Column[nights.Stay]{
			{Title: "Guest", Cell: s.guestCell},
			{Title: "Room", Flex: 1.4, Cell: func(r nights.Stay) xwidget.Cell { return xwidget.Cell{Text: r.Title, Secondary: r.Area} }},
			{Title: "Provided", Width: 90, Right: true, Text: func(r nights.Stay) string { return strconv.Itoa(r.SleptIn(r.Paid)) }},
			{Title: "Planned", Width: 90, Right: true, Text: func(r nights.Stay) string { return strconv.Itoa(r.Planned.Nights()) }},
			{Title: "Rent", Width: 130, Right: true, Cell: func(r nights.Stay) xwidget.Cell {
				return xwidget.Cell{Text: r.Rent().String(), Secondary: weekly(r, r.Week.Week())}
			}},
			{Title: "Saved", Width: 140, Right: true, Cell: savedCell},
		}, xwidget.RowsOf(&stays))
		summary := []string{sumOf(stays)}
		if len(whole) > 0 && slices.ContainsFunc(stays, func(st nights.Stay) bool { return st.Paid.Nights() > 0 }) {
			summary = append(summary, report.SavingNotes(whole[0], true)...)
		}
		closeSheet := s.desk.Sheet(title, xwidget.Wide(xwidget.Frame(xwidget.Edges{
			Top: xwidget.Inset(0, 0, look.Space16, 0, xwidget.NewText(xwidget.Body, strings.Join(summary, " "))),
		}, grid)))
		grid.OnActivated = func(i int) {
			if i < len(stays) && stays[i].Imported != nil {
				s.desk.Toast("This stay has no booking. To change it, correct your list of stays and import it again.", nil)
			} else if i < len(stays) {
				closeSheet()
				s.desk.Go(ui.ToID(ui.PageBooking, stays[i].Booking))
			}
		}
	})
}

// weekly leaves out a weekly figure that does not apply to the whole stay.
func weekly(s nights.Stay, figure string) string {
	if len(s.Earlier) > 0 {
		return ""
	}
	return figure
}

func savedCell(s nights.Stay) xwidget.Cell {
	switch {
	case s.NotCapped && s.Saving() == 0:
		return xwidget.Cell{Text: "Not capped"}
	case s.AvgWeek <= 0:
		return xwidget.Cell{Text: saved(s.Saving(), s.SavingUnknown())}
	}
	return xwidget.Cell{Text: s.Saving().String(), Secondary: weekly(s, "average "+s.AvgWeek.String())}
}

// sumOf says what the stays add up to.
func sumOf(stays []nights.Stay) string {
	var sum nights.Row
	for i := range stays {
		s := &stays[i]
		sum.Nights, sum.Planned = sum.Nights+s.SleptIn(s.Paid), sum.Planned+s.Planned.Nights()
		sum.Rent, sum.Saving = sum.Rent+s.Rent(), sum.Saving+s.Saving()
		if s.SavingUnknown() {
			sum.NoAverage += s.Paid.Nights()
		}
	}
	var parts []string
	if sum.SavingUnknown() {
		parts = append(parts, fmt.Sprintf("%s provided (%s in rent, saving not known)", plural.Of(sum.Nights, "night"), sum.Rent))
	} else if sum.Nights > 0 || sum.Rent > 0 {
		parts = append(parts, fmt.Sprintf("%s provided (%s in rent, %s saved compared with average rent)", plural.Of(sum.Nights, "night"), sum.Rent, sum.Saving))
	}
	if sum.Planned > 0 {
		parts = append(parts, plural.Of(sum.Planned, "night")+" planned")
	}
	if len(parts) == 0 {
		return "There are no stays to show."
	}
	return plural.Of(len(stays), "stay") + ": " + strings.Join(parts, " and ") + ". Select a stay to view its booking."
}

// guestCell shows who stayed, and when.
func (s *screen) guestCell(st nights.Stay) xwidget.Cell {
	when := cmp.Or(st.Occupied(), st.Paid)
	if when.Nights() <= 0 {
		when = st.Planned
	}
	when.To = max(when.To, st.Planned.To)
	return xwidget.Cell{Text: cmp.Or(st.Guest, s.desk.Reference().StaffGroupLabel(st.Group)), Secondary: when.From.Short() + " to " + when.To.Short(), Bold: true}
}
