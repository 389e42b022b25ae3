package arrivals

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

type (
	row        = marketplace.ArrivalRow
	query      = marketplace.ArrivalFilter
	gridColumn = xwidget.Column[row]
)

// column is a column of the grid with the filters on its values.
type column struct {
	gridColumn
	filters []filter
}

// defaultSort is the store's order where a query names none.
const defaultSort = "at"

// columns defines the grid. The route, the query and the filter bar all follow from this list.
func (s *screen) columns() []column {
	ref := s.desk.Reference()
	all := []column{
		{gridColumn{Title: "Name", Flex: 2, Sort: "name", Bold: true, Text: func(r row) string { return cmp.Or(r.Name, r.Alias) }}, nil},
		{gridColumn{Title: "Staff group", HideBelow: 1240, Sort: "group", Text: func(r row) string { return ref.StaffGroupLabel(r.Group) }}, nil},
		{gridColumn{Title: "Landing", Width: 176, Sort: defaultSort, Text: lands}, []filter{
			{key: "past", position: 5, label: "Include past", icon: look.IconClock, widens: true, apply: func(q *query, _ string) { q.From = 0 }},
			{key: "month", position: 2, label: "Any month", options: s.months, apply: inMonth},
			{key: "within7", position: 3, label: "Within 7 days", icon: look.IconArrivals, apply: func(q *query, _ string) { q.Within7 = true }},
		}},
		{gridColumn{Title: "Trust", Flex: 1.5, HideBelow: 960, Text: func(r row) string { return s.trustName(r.Org) }}, []filter{
			{key: "org", position: 1, label: "All trusts", options: func() []xwidget.Option { return s.trusts(s.f.Org) }, width: 188, apply: func(q *query, code string) { q.Org = code }},
		}},
		{gridColumn{Title: "Workplace", Flex: 1.5, HideBelow: 1400, Text: func(r row) string { return ref.SiteName(r.Site) }}, nil},
		{gridColumn{Title: "Nights", Width: 52, HideBelow: 1240, Right: true, Text: nights}, nil},
		{gridColumn{Title: "Bed", Width: 148, Sort: "bed", Cell: s.bed}, []filter{
			{key: "nobed", position: 4, label: "Without a bed", icon: look.IconBed, apply: func(q *query, _ string) { q.WithoutBed = true }},
			{key: "closed", position: 6, label: "Include closed", icon: look.IconEye, widens: true, apply: func(q *query, _ string) { q.Closed = true }},
		}},
		{gridColumn{Title: "Volunteers", Width: 140, HideBelow: 840, Cell: welcome}, nil},
		{gridColumn{Title: "Travel", Width: 148, Cell: s.travelCell}, nil},
	}
	return slices.DeleteFunc(all, func(c column) bool {
		return !seesAllTrusts(s.desk) && slices.ContainsFunc(c.filters, func(f filter) bool { return f.key == "org" })
	})
}

func nights(r row) string {
	if r.Nights == 0 {
		return ""
	}
	return strconv.Itoa(r.Nights)
}

// lands formats the time and airport: 8 Dec 2026, 06:30 LHR.
func lands(r row) string {
	return marketplace.LandingWords(r.At, "2 Jan 2006") + " " + r.Airport
}

// trustName returns an organisation's name without the suffix that all trusts share.
func (s entrance) trustName(code string) string {
	return strings.TrimSuffix(strings.TrimSuffix(s.desk.Reference().OrganisationName(code), " NHS Foundation Trust"), " NHS Trust")
}

// bed shows the booking's state, or that there is no bed.
func (s *screen) bed(r row) xwidget.Cell {
	if g := r.BedGap; g.Kind != 0 && r.BedState != marketplace.StateRequested && (!g.All || g.Cause != marketplace.CauseNone) {
		return xwidget.TagCell(standing.GapTag(g))
	}
	if r.Closed {
		return xwidget.Cell{Tag: "Closed", Tone: look.Neutral}
	}
	if r.Booking.IsZero() {
		need := marketplace.Provided{State: marketplace.ProvisionMissing, Label: "No bed"}
		switch {
		case r.BedArranged:
			need = marketplace.Provided{State: marketplace.ProvisionDone, Label: "Arranged"}
		case r.At.Date() < marketplace.DateOf(s.desk.Now()) && r.BedGap.Kind == 0:
			need = marketplace.Provided{State: marketplace.ProvisionNotNeeded, Label: "None recorded"}
		}
		return xwidget.TagCell(standing.NeedTag(marketplace.WantBed, need))
	}
	return xwidget.TagCell(standing.Tag(r.BedState))
}

// welcome shows the pickup's state, or the buddy's if there is no pickup.
func welcome(r row) xwidget.Cell {
	switch {
	case r.PickupGap.Kind != 0:
		return xwidget.TagCell(standing.GapTag(r.PickupGap))
	case r.HasPickup:
		return pairing("Pickup", r.Pickup)
	case r.HasBuddy:
		return pairing("Buddy", r.Buddy)
	}
	return xwidget.Cell{}
}

func pairing(what string, state marketplace.PairingState) xwidget.Cell {
	return xwidget.TagCell(standing.Tone(state), what+": "+strings.ToLower(standing.Word(state)))
}
