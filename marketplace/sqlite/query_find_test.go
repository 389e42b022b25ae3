package sqlite_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// A home takes no more lodgers than it says, in whichever of its rooms.
func TestFullHomeIsNotFound(t *testing.T) {
	s, _ := storetest.Found(t)
	home := storetest.Do(t, s, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}).Began[0]
	in := func(c *rooms.ListRoom) { c.Facts.Home = home }
	r := storetest.Do(t, s, storetest.Listing(in)).Began[0]
	other := storetest.Do(t, s, storetest.Listing(in)).Began[0]
	elsewhere := storetest.Do(t, s, storetest.Listing(func(c *rooms.ListRoom) { c.Facts.Home, c.Week = home, 11500 }, func(c *rooms.ListRoom) {
		c.Facts.Home = storetest.Do(t, s, rooms.AddHome{LodgerLimit: 1, Address: "2 Mill Lane"}).Began[0]
	})).Began[0]
	arrival := storetest.Do(t, s, storetest.Nurse(date(2026, 12, 7), "Adaeze", "Nwosu")).Began[0]
	b := storetest.Do(t, s, bookings.RequestBooking{Room: r, Arrivals: []core.ID{arrival}, Dates: core.Range{From: date(2026, 12, 7), To: date(2026, 12, 21)}}).Began[0]
	storetest.Do(t, s, bookings.AcceptBooking{Booking: b})
	for name, want := range map[string]struct {
		dates core.Range
		near  bool
		limit int
		rooms []core.ID
	}{
		"while somebody is there": {core.Range{From: date(2026, 12, 20), To: date(2027, 1, 5)}, true, 0, []core.ID{elsewhere}},
		"the first alone":         {core.Range{From: date(2026, 12, 20), To: date(2027, 1, 5)}, false, 1, []core.ID{elsewhere}},
		"from the day they leave": {core.Range{From: date(2026, 12, 21), To: date(2027, 1, 5)}, false, 0, []core.ID{r, other, elsewhere}},
	} {
		t.Run(name, func(t *testing.T) {
			var ids []core.ID
			for _, h := range must[[]bookings.RoomHit](t)(s.FindRooms(ctx, bookings.RoomSearch{
				Dates: want.dates, Near: want.near, Lat: 51.24, Lon: -0.6, Limit: want.limit,
			})) {
				ids = append(ids, h.Room)
			}
			slices.SortFunc(ids, func(a, b core.ID) int { return slices.Index(want.rooms, a) - slices.Index(want.rooms, b) })
			if !slices.Equal(ids, want.rooms) {
				t.Errorf("found %v, not %v", ids, want.rooms)
			}
		})
	}
}

// A room is found exactly when asking for it would not be refused.
func TestSearchFindsWhatMayBeAskedFor(t *testing.T) {
	w, s := past(t, markettest.HistoryOptions{Seed: 2, Rooms: 24, Days: 120}, func(w *markettest.World) {
		for i, id := range w.RoomIDs() {
			if i%3 == 0 {
				_, _ = w.Founder.Try(bookings.RequestBooking{Room: id, Arrivals: []core.ID{w.Founder.Arrival()}, Dates: w.Stay(30+i, 20)})
			}
		}
	})
	random := rand.New(rand.NewPCG(5, 5))
	lead := w.Founder
	arrival := lead.Arrival()
	found, refused, questions := 0, 0, 0
	for i := range 60 {
		if i%20 == 10 {
			w.Advance(50 * 24 * time.Hour)
		}
		dates := w.Stay(random.IntN(90), 1+random.IntN(60))
		search := bookings.RoomSearch{Dates: dates, Near: i%2 == 0, Lat: 51.2 + random.Float64()/5, Lon: -0.8 + random.Float64()/2, Limit: 500}
		hits := must[[]bookings.RoomHit](t)(s.FindRooms(ctx, search))
		there := map[core.ID]bool{}
		for n, h := range hits {
			there[h.Room] = true
			asked := 0
			for _, b := range w.Room(h.Room).Bookings {
				if b.StateAt(w.Instant()) == core.StateRequested && b.Dates.Overlaps(dates) {
					asked++
				}
			}
			if h.Asked != asked {
				t.Errorf("%d ask for hit %d, not %d", asked, n, h.Asked)
			}
			questions += asked
			switch {
			case n == 0:
			case search.Near && h.DistanceKM < hits[n-1].DistanceKM:
				t.Errorf("hit %d is nearer than the one before", n)
			case !search.Near && h.Week < hits[n-1].Week:
				t.Errorf("hit %d is cheaper than the one before", n)
			}
		}
		for _, id := range w.RoomIDs() {
			_, err := bookings.RequestBooking{Room: id, Arrivals: []core.ID{arrival}, Dates: dates}.Decide(lead.View())
			if (err == nil) != there[id] {
				t.Errorf("%s: found %v, but asking says %v", w.Room(id).Facts.Outcode, there[id], err)
			}
			if err == nil {
				found++
			} else {
				refused++
			}
		}
		fewer := search
		fewer.Limit = 3
		some := must[[]bookings.RoomHit](t)(s.FindRooms(ctx, fewer))
		if !slices.Equal(some, hits[:min(3, len(hits))]) {
			t.Errorf("the first three of %d are others than when only three are wanted", len(hits))
		}
	}
	if found == 0 || refused == 0 || questions == 0 {
		t.Errorf("nothing was compared: %d found, %d refused, %d asked for", found, refused, questions)
	}
}

func TestSearchFilters(t *testing.T) {
	w, s := past(t, markettest.HistoryOptions{Seed: 4, Rooms: 30, Days: 20})
	dates := w.Stay(60, 28)
	all := must[[]bookings.RoomHit](t)(s.FindRooms(ctx, bookings.RoomSearch{Dates: dates, Near: true, Lat: 51.3, Lon: -0.4}))
	if len(all) < 10 {
		t.Fatalf("only %d rooms to choose from", len(all))
	}
	for name, c := range map[string]struct {
		search bookings.RoomSearch
		keep   func(bookings.RoomHit) bool
	}{
		"features":     {bookings.RoomSearch{Features: core.Wifi | core.Garden}, func(h bookings.RoomHit) bool { return h.Features.Has(core.Wifi | core.Garden) }},
		"rent":         {bookings.RoomSearch{MaxWeek: 10000}, func(h bookings.RoomHit) bool { return h.Week <= 10000 }},
		"distance":     {bookings.RoomSearch{WithinKM: 12}, func(h bookings.RoomHit) bool { return h.DistanceKM <= 12 }},
		"bathroom":     {bookings.RoomSearch{Bathroom: core.BathroomPrivate}, func(h bookings.RoomHit) bool { return h.Bathroom == core.BathroomPrivate }},
		"organisation": {bookings.RoomSearch{HostOrg: "RXX"}, func(h bookings.RoomHit) bool { return h.HostOrg == "RXX" }},
		"supply":       {bookings.RoomSearch{Supply: []core.Supply{core.SupplyHome}}, func(bookings.RoomHit) bool { return true }},
		"other supply": {bookings.RoomSearch{Supply: []core.Supply{core.SupplyTrust, core.SupplyUniversity}}, func(bookings.RoomHit) bool { return false }},
		"two guests":   {bookings.RoomSearch{Guests: 2}, func(bookings.RoomHit) bool { return false }},
	} {
		t.Run(name, func(t *testing.T) {
			c.search.Dates, c.search.Near, c.search.Lat, c.search.Lon = dates, true, 51.3, -0.4
			got := must[[]bookings.RoomHit](t)(s.FindRooms(ctx, c.search))
			want := slices.DeleteFunc(slices.Clone(all), func(h bookings.RoomHit) bool { return !c.keep(h) })
			if !slices.Equal(got, want) {
				t.Errorf("found %d instead of %d:\n%s", len(got), len(want), fmt.Sprintln(got, want))
			}
		})
	}
}

func TestSearchRefusesNonsense(t *testing.T) {
	s, _ := storetest.Found(t)
	for name, search := range map[string]bookings.RoomSearch{
		"backwards": {Dates: core.Range{From: date(2027, 1, 4), To: date(2026, 12, 7)}},
		"for ever":  {Dates: core.Range{From: date(2027, 1, 4), To: date(2037, 1, 4)}},
		"nowhere":   {Near: true, Lat: 151},
	} {
		if _, err := s.FindRooms(ctx, search); core.CodeOf(err) != core.Invalid {
			t.Errorf("%s: %v", name, err)
		}
	}
}
