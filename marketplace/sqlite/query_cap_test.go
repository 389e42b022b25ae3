package sqlite_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func changeCap(t *testing.T, s *sqlite.Store, c rentcap.Change) rooms.SetCap {
	t.Helper()
	ref := must[*assets.Reference](t)(assets.Builtin())
	p := must[*rentcap.Proposal](t)(rentcap.Propose(ref, must[[]rooms.CapPolicy](t)(s.CapPolicies(ctx)), c))
	storetest.Do(t, s, p)
	return p.Cap
}

func inHall(c *rooms.ListRoom) { c.Facts.Supply = core.SupplyUniversity }

// Whatever happens to the cap and the rents, commands and queries agree with a plain model, and no booking changes.
func TestHomesOnlyInRandomHistories(t *testing.T) {
	s, c := storetest.Found(t, storetest.CapForEngland(t))
	today, random := core.DateOf(c.Time), rand.New(rand.NewPCG(1, 2))
	home, hall := lodging(t, s), storetest.Do(t, s, storetest.Listing(inHall)).Began[0]
	host := must[rooms.RoomDetail](t)(s.RoomDetail(ctx, home)).Facts.Host
	posing := lodging(t, s, inHall, func(c *rooms.ListRoom) { c.Facts.Host = host })
	roomIDs := []core.ID{home, hall, posing}
	weeks := map[core.ID]core.Pence{home: 110_00, hall: 200_00, posing: 110_00}
	storetest.Do(t, s, rentcap.CapHomesOnly{})
	storetest.Do(t, s, rooms.PriceRoom{Room: hall, Week: weeks[hall]})
	guest := storetest.Do(t, s, storetest.Nurse(today+10, "Adaeze", "Nwosu")).Began[:1]
	booking := storetest.Do(t, s, bookings.RequestBooking{Room: hall, Arrivals: guest, Dates: core.Range{From: today + 10, To: today + 38}}).Began[0]
	storetest.Do(t, s, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
	booked := must[bookings.BookingDetail](t)(s.BookingDetail(ctx, booking)).Fold
	next := bookings.RequestBooking{
		Arrivals: storetest.Do(t, s, storetest.Nurse(today+50, "Bola", "Eze")).Began[:1], Dates: core.Range{From: today + 50, To: today + 78},
	}

	homesOnly := true
	for range 24 {
		change := rentcap.Change{From: today, Percent: 60 + random.IntN(41)}
		if random.IntN(2) == 0 {
			homesOnly = !homesOnly
			change.HomesOnly = &homesOnly
		}
		policy, over := changeCap(t, s, change), 0
		for _, id := range roomIDs {
			forbids := func(week core.Pence) bool {
				return int(week) > 154_07*change.Percent/100 && (id != hall || !homesOnly)
			}
			week := core.Pence(90_00 + random.IntN(100_00))
			_, err := s.Do(ctx, rooms.PriceRoom{Room: id, Week: week})
			expect.Equal(t, err != nil, forbids(week), err)
			if err == nil {
				weeks[id] = week
			}
			want := forbids(weeks[id])
			if want {
				over++
			}
			next.Room = id
			_, err = s.Do(ctx, command.Preview{Commands: []command.Command{next}})
			expect.Equal(t, err != nil, want, err)
			hits := must[[]bookings.RoomHit](t)(s.FindRooms(ctx, bookings.RoomSearch{}))
			expect.Equal(t, slices.ContainsFunc(hits, func(h bookings.RoomHit) bool { return h.Room == id }), !want)
		}
		expect.Equal(t, must[int](t)(s.CountRooms(ctx, rooms.RoomFilter{Reprice: true})), over)
		expect.Equal(t, must[rooms.CapPreview](t)(s.RoomsOver(ctx, policy)).Over, over)
		expect.Equal(t, must[[]rooms.CapPolicy](t)(s.CapPolicies(ctx))[0].Over, over)
		expect.Equal(t, must[query.Today](t)(s.Today(ctx)).FreeTonight, len(roomIDs)-over)
		expect.Equal(t, must[bookings.BookingDetail](t)(s.BookingDetail(ctx, booking)).Fold, booked)
	}
}

func TestHomesOnlyOutlastsACapThatIsDueToStart(t *testing.T) {
	s, c := storetest.Found(t, storetest.CapForEngland(t))
	later := core.DateOf(c.Time) + 30
	changeCap(t, s, rentcap.Change{From: later, Percent: 80})
	storetest.Do(t, s, rentcap.CapHomesOnly{})
	hall := storetest.Do(t, s, storetest.Listing(inHall, func(c *rooms.ListRoom) { c.Week = 200_00 })).Began[0]
	c.SetDay(later)
	d := must[rooms.RoomDetail](t)(s.RoomDetail(ctx, hall))
	expect.Equal(t, d.NotCapped, true)
	expect.Equal(t, d.CapPercent, 80)
}
