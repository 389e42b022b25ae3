package sqlite_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestBookingsAreFound(t *testing.T) {
	s, _ := storetest.Found(t)
	r := lodging(t, s)
	residence := storetest.Do(t, s, storetest.Listing(func(c *rooms.ListRoom) {
		c.Facts.Supply, c.Facts.Host, c.Facts.Outcode = core.SupplyTrust, core.ID{}, "GU16"
		c.Words.Title = "Residence, second floor"
	})).Began[0]
	var people []core.ID
	for _, name := range []string{"Zara", "Adaeze"} {
		people = append(people, storetest.Do(t, s, storetest.Nurse(date(2026, 12, 7), name, "Nwosu")).Began[0])
	}
	first := storetest.Do(t, s, bookings.RequestBooking{Room: r, Arrivals: people[:1], Dates: core.Range{From: date(2026, 12, 7), To: date(2027, 1, 4)}}).Began[0]
	second := storetest.Do(t, s, bookings.RequestBooking{Room: residence, Arrivals: people[1:], Dates: core.Range{From: date(2026, 12, 20), To: date(2027, 2, 1)}}).Began[0]
	storetest.Do(t, s, bookings.AcceptBooking{Booking: second})
	for name, want := range map[string]struct {
		filter   bookings.BookingFilter
		bookings []core.ID
	}{
		"all":                 {bookings.BookingFilter{}, []core.ID{second, first}},
		"mine":                {bookings.BookingFilter{Mine: true}, []core.ID{second, first}},
		"of a room":           {bookings.BookingFilter{Room: r}, []core.ID{first}},
		"of an arrival":       {bookings.BookingFilter{Arrival: people[1]}, []core.ID{second}},
		"requested":           {bookings.BookingFilter{States: []core.BookingState{core.StateRequested, core.StateDraft}}, []core.ID{first}},
		"by guest's trust":    {bookings.BookingFilter{GuestOrg: "RA2"}, []core.ID{second, first}},
		"by another trust":    {bookings.BookingFilter{HostOrg: "RXX"}, nil},
		"in December":         {bookings.BookingFilter{From: date(2026, 12, 1), To: date(2026, 12, 20)}, []core.ID{first}},
		"the first night in":  {bookings.BookingFilter{Starts: core.Range{From: date(2026, 12, 1), To: date(2026, 12, 20)}}, []core.ID{first}},
		"none starts in":      {bookings.BookingFilter{Starts: core.Range{To: date(2026, 11, 1)}}, nil},
		"from the last day":   {bookings.BookingFilter{From: date(2027, 1, 4)}, []core.ID{second}},
		"a guest's name":      {bookings.BookingFilter{Text: "adaeze"}, []core.ID{second}},
		"a name with accents": {bookings.BookingFilter{Text: "Ádaeze"}, []core.ID{second}},
		"words in any order":  {bookings.BookingFilter{Text: "gu16 residence"}, []core.ID{second}},
		"a title":             {bookings.BookingFilter{Text: "RESIDENCE"}, []core.ID{second}},
		"an outcode":          {bookings.BookingFilter{Text: "gu16"}, []core.ID{second}},
		"a host's name":       {bookings.BookingFilter{Text: "Maya"}, []core.ID{first}},
		"a name and a state":  {bookings.BookingFilter{Text: "zara", States: []core.BookingState{core.StateAccepted}}, nil},
		"page two":            {bookings.BookingFilter{Offset: 1, Limit: 1}, []core.ID{first}},
		"by first night":      {bookings.BookingFilter{Sort: "dates"}, []core.ID{first, second}},
		"by last night":       {bookings.BookingFilter{Sort: "dates", Desc: true}, []core.ID{second, first}},
		"by guest":            {bookings.BookingFilter{Sort: "guest"}, []core.ID{second, first}},
		"by guest, Z first":   {bookings.BookingFilter{Sort: "guest", Desc: true}, []core.ID{first, second}},
		"by room":             {bookings.BookingFilter{Sort: "room"}, []core.ID{first, second}},
		"by room, Z first":    {bookings.BookingFilter{Sort: "room", Desc: true}, []core.ID{second, first}},
		"by rent":             {bookings.BookingFilter{Sort: "rent", Desc: true}, []core.ID{second, first}},
		"by state":            {bookings.BookingFilter{Sort: "state"}, []core.ID{first, second}},
		"by what is next":     {bookings.BookingFilter{Sort: "next"}, []core.ID{first, second}},
		"by guest, page two":  {bookings.BookingFilter{Sort: "guest", Offset: 1, Limit: 1}, []core.ID{first}},
		"by a strange order":  {bookings.BookingFilter{Sort: "colour"}, []core.ID{first, second}},
		"nothing like it":     {bookings.BookingFilter{Text: "_"}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			var ids []core.ID
			for _, row := range must[[]bookings.BookingRow](t)(s.Bookings(ctx, want.filter)) {
				ids = append(ids, row.Booking)
			}
			if !slices.Equal(ids, want.bookings) {
				t.Errorf("found %v, not %v (first %s, second %s)", ids, want.bookings, first, second)
			}
			if want.filter.Limit == 0 {
				if n := must[int](t)(s.CountBookings(ctx, want.filter)); n != len(want.bookings) {
					t.Errorf("counted %d", n)
				}
			}
		})
	}
	rows := must[[]bookings.BookingRow](t)(s.Bookings(ctx, bookings.BookingFilter{Room: r}))
	b := rows[0]
	expect.Equal(t, b.Guest, "Zara Nwosu")
	expect.Equal(t, b.Side, core.SideHost)
	expect.Equal(t, b.RoomTitle, "Quiet room near the hospital")
	expect.NotEqual(t, b.Deadline, 0)
}
