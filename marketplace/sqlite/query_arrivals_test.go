package sqlite_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestArrivalsAreFoundAndSortedByNamesThatAreSealed(t *testing.T) {
	s, c := storetest.Found(t)
	r := lodging(t, s)
	ids := map[string]core.ID{}
	for i, name := range []string{"Zara", "Adaeze", "Milan", "Beatriz"} {
		ids[name] = storetest.Do(t, s, storetest.Nurse(date(2026, 12, 7)+core.Date(i), name, "Nwosu", func(c *arrivals.RecordArrival) {
			c.Facts.Group = []string{"nurse", "midwife", "doctor", "nurse"}[i]
			c.Facts.Needs = core.NeedStepFree
		})).Began[0]
	}
	stay := core.Range{From: date(2026, 12, 8), To: date(2027, 1, 5)}
	b := storetest.Do(t, s, bookings.RequestBooking{Room: r, Arrivals: []core.ID{ids["Adaeze"]}, Dates: stay}).Began[0]
	storetest.Do(t, s, bookings.AcceptBooking{Booking: b})
	storetest.Do(t, s, arrivals.CloseArrival{Arrival: ids["Beatriz"], Reason: core.ReasonArrivalCancelled})

	for name, want := range map[string]struct {
		filter guests.ArrivalFilter
		names  []string
	}{
		"by landing":         {guests.ArrivalFilter{}, []string{"Zara Nwosu", "Adaeze Nwosu", "Milan Nwosu"}},
		"latest first":       {guests.ArrivalFilter{Desc: true}, []string{"Milan Nwosu", "Adaeze Nwosu", "Zara Nwosu"}},
		"by name":            {guests.ArrivalFilter{Sort: "name", Closed: true}, []string{"Adaeze Nwosu", "Beatriz Nwosu", "Milan Nwosu", "Zara Nwosu"}},
		"by name, page two":  {guests.ArrivalFilter{Sort: "name", Offset: 2, Limit: 2}, []string{"Zara Nwosu"}},
		"by name, backwards": {guests.ArrivalFilter{Sort: "name", Desc: true, Limit: 1}, []string{"Zara Nwosu"}},
		"by bed":             {guests.ArrivalFilter{Sort: "bed", Desc: true}, []string{"Adaeze Nwosu", "Milan Nwosu", "Zara Nwosu"}},
		"by group":           {guests.ArrivalFilter{Sort: "group"}, []string{"Milan Nwosu", "Adaeze Nwosu", "Zara Nwosu"}},
		"without a bed":      {guests.ArrivalFilter{WithoutBed: true}, []string{"Zara Nwosu", "Milan Nwosu"}},
		"on one day":         {guests.ArrivalFilter{From: date(2026, 12, 8), To: date(2026, 12, 9)}, []string{"Adaeze Nwosu"}},
		"of another trust":   {guests.ArrivalFilter{Org: "RXX"}, []string{}},
		"with a name":        {guests.ArrivalFilter{Text: " mILan "}, []string{"Milan Nwosu"}},
		"family name first":  {guests.ArrivalFilter{Text: "Nwosu, Mílan"}, []string{"Milan Nwosu"}},
		"with an airport":    {guests.ArrivalFilter{Text: "lhr", Limit: 1}, []string{"Zara Nwosu"}},
		"with a reference":   {guests.ArrivalFilter{Text: "a001", Limit: 2}, []string{"Zara Nwosu", "Adaeze Nwosu"}},
		"with a wildcard":    {guests.ArrivalFilter{Text: "%"}, []string{}},
	} {
		t.Run(name, func(t *testing.T) {
			names := []string{}
			for _, row := range must[[]guests.ArrivalRow](t)(s.Arrivals(ctx, want.filter)) {
				names = append(names, row.Name)
			}
			if !slices.Equal(names, want.names) {
				t.Errorf("the rows are %q, not %q", names, want.names)
			}
			if want.filter.Limit == 0 {
				if n := must[int](t)(s.CountArrivals(ctx, want.filter)); n != len(want.names) {
					t.Errorf("counted %d", n)
				}
			}
		})
	}

	d := must[arrivals.ArrivalDetail](t)(s.ArrivalDetail(ctx, ids["Adaeze"]))
	expect.Equal(t, d.Given, "Adaeze")
	expect.Equal(t, d.Family, "Nwosu")
	expect.Equal(t, d.Flight, "BA 076")
	expect.Equal(t, d.Email, "nurse@example.org")
	expect.Equal(t, d.Ref, "A001")
	expect.Equal(t, d.Mine, true)
	expect.Equal(t, d.Needs, core.NeedStepFree)
	expect.Equal(t, d.Booking, b)
	expect.Equal(t, d.BedState, core.StateAccepted)
	expect.Equal(t, d.BedRoom, r)
	expect.Len(t, d.Bookings, 1)
	// An acceptance that nobody confirmed is no bed any more.
	c.SetDay(date(2026, 11, 20))
	if n := must[int](t)(s.CountArrivals(ctx, guests.ArrivalFilter{WithoutBed: true})); n != 3 {
		t.Errorf("after the deadline %d are without a bed", n)
	}
	c.SetDay(date(2026, 12, 4))
	tile := must[query.Today](t)(s.Today(ctx)).ArrivingIn7
	if n := must[int](t)(s.CountArrivals(ctx, guests.ArrivalFilter{Within7: true})); n != tile || n == 0 {
		t.Errorf("the home page counts %d within a week, and opens %d", tile, n)
	}
}
