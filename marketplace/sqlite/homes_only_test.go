package sqlite_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/rents"
	"settle.example/settle/marketplace/sqlite"
)

func changeCap(t *testing.T, s *sqlite.Store, c rents.Change) marketplace.SetCap {
	t.Helper()
	ref := must[*assets.Reference](t)(assets.Builtin())
	p := must[*rents.Proposal](t)(rents.Propose(ref, must[[]marketplace.CapPolicy](t)(s.CapPolicies(ctx)), c))
	do(t, s, p)
	return p.Cap
}

func inHall(c *marketplace.ListRoom) { c.Facts.Supply = marketplace.SupplyUniversity }

// Whatever happens to the cap and the rents, commands and queries agree with a plain model, and no booking changes.
func TestHomesOnlyInRandomHistories(t *testing.T) {
	s, c := found(t, capForEngland(t))
	today, random := marketplace.DateOf(c.now), rand.New(rand.NewPCG(1, 2))
	home, hall := lodging(t, s), do(t, s, room(inHall)).Began[0]
	host := must[marketplace.RoomDetail](t)(s.RoomDetail(ctx, home)).Facts.Host
	posing := lodging(t, s, inHall, func(c *marketplace.ListRoom) { c.Facts.Host = host })
	rooms := []marketplace.ID{home, hall, posing}
	weeks := map[marketplace.ID]marketplace.Pence{home: 110_00, hall: 200_00, posing: 110_00}
	do(t, s, rents.CapHomesOnly{})
	do(t, s, marketplace.PriceRoom{Room: hall, Week: weeks[hall]})
	guest := do(t, s, nurse(today+10, "Adaeze", "Nwosu")).Began[:1]
	booking := do(t, s, marketplace.RequestBooking{Room: hall, Arrivals: guest, Dates: marketplace.Range{From: today + 10, To: today + 38}}).Began[0]
	do(t, s, marketplace.AcceptBooking{Booking: booking, Via: marketplace.ViaPhone})
	booked := must[marketplace.BookingDetail](t)(s.BookingDetail(ctx, booking)).Fold
	next := marketplace.RequestBooking{
		Arrivals: do(t, s, nurse(today+50, "Bola", "Eze")).Began[:1], Dates: marketplace.Range{From: today + 50, To: today + 78},
	}

	homesOnly := true
	for range 24 {
		change := rents.Change{From: today, Percent: 60 + random.IntN(41)}
		if random.IntN(2) == 0 {
			homesOnly = !homesOnly
			change.HomesOnly = &homesOnly
		}
		policy, over := changeCap(t, s, change), 0
		for _, id := range rooms {
			forbids := func(week marketplace.Pence) bool {
				return int(week) > 154_07*change.Percent/100 && (id != hall || !homesOnly)
			}
			week := marketplace.Pence(90_00 + random.IntN(100_00))
			_, err := s.Do(ctx, marketplace.PriceRoom{Room: id, Week: week})
			expect.Equal(t, err != nil, forbids(week), err)
			if err == nil {
				weeks[id] = week
			}
			want := forbids(weeks[id])
			if want {
				over++
			}
			next.Room = id
			_, err = s.Do(ctx, marketplace.Preview{Commands: []marketplace.Command{next}})
			expect.Equal(t, err != nil, want, err)
			hits := must[[]marketplace.RoomHit](t)(s.FindRooms(ctx, marketplace.RoomSearch{}))
			expect.Equal(t, slices.ContainsFunc(hits, func(h marketplace.RoomHit) bool { return h.Room == id }), !want)
		}
		expect.Equal(t, must[int](t)(s.CountRooms(ctx, marketplace.RoomFilter{Reprice: true})), over)
		expect.Equal(t, must[marketplace.CapPreview](t)(s.RoomsOver(ctx, policy)).Over, over)
		expect.Equal(t, must[[]marketplace.CapPolicy](t)(s.CapPolicies(ctx))[0].Over, over)
		expect.Equal(t, must[marketplace.Today](t)(s.Today(ctx)).FreeTonight, len(rooms)-over)
		expect.Equal(t, must[marketplace.BookingDetail](t)(s.BookingDetail(ctx, booking)).Fold, booked)
	}
}

func TestHomesOnlyOutlastsACapThatIsDueToStart(t *testing.T) {
	s, c := found(t, capForEngland(t))
	later := marketplace.DateOf(c.now) + 30
	changeCap(t, s, rents.Change{From: later, Percent: 80})
	do(t, s, rents.CapHomesOnly{})
	hall := do(t, s, room(inHall, func(c *marketplace.ListRoom) { c.Week = 200_00 })).Began[0]
	c.set(later)
	d := must[marketplace.RoomDetail](t)(s.RoomDetail(ctx, hall))
	expect.Equal(t, d.NotCapped, true)
	expect.Equal(t, d.CapPercent, 80)
}
