package arrivals

import (
	"cmp"
	"slices"
	"strconv"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/orgname"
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
			{key: "month", position: 3, ahead: true, question: "Landing month", label: "Any month", options: s.months, apply: inMonth},
			{key: "within7", position: 4, ahead: true, label: "Within 7 days", icon: look.IconArrivals, apply: func(q *query, _ string) { q.Within7 = true }},
		}},
		{gridColumn{Title: "Trust", Flex: 1.5, HideBelow: 960, Text: func(r row) string { return s.trustName(r.Org) }}, []filter{
			{key: "org", position: 2, question: "Trust", label: "All trusts", options: func() []xwidget.Option { return s.trusts(s.f.Load().Org) }, width: 188, apply: func(q *query, code string) { q.Org = code }},
		}},
		{gridColumn{Title: "Workplace", Flex: 1.5, HideBelow: 1400, Text: func(r row) string { return ref.SiteName(r.Site) }}, nil},
		{gridColumn{Title: "Nights", Width: 52, HideBelow: 1240, Right: true, Text: nights}, nil},
		{gridColumn{Title: "Bed", Width: bedWidth, Sort: "bed", Cell: s.bed}, []filter{
			{key: "nobed", position: 1, label: "Without a bed", icon: look.IconBed, apply: func(q *query, _ string) { q.WithoutBed = true }},
			{key: "closed", position: 5, label: "Include closed", icon: look.IconEye, widens: true, apply: func(q *query, _ string) { q.Closed = true }},
		}},
		{gridColumn{Title: "Pickup", Width: pickupWidth, HideBelow: 800, Cell: s.pickup}, nil},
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
	return orgname.Short(s.desk.Reference().OrganisationName(code))
}

func (s *screen) bed(r row) xwidget.Cell {
	return s.travel.cell(r.Arrival, r.At, marketplace.WantBed, standing.BedOf(&r, s.desk.Now()))
}

func (s *screen) pickup(r row) xwidget.Cell {
	return s.travel.cell(r.Arrival, r.At, marketplace.WantPickup, standing.PickupOf(&r, s.desk.Now()))
}
