package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// shortages returns the most that each group of hospitals is ever short by.
func shortages(t *testing.T, s *sqlite.Store) map[string]int {
	t.Helper()
	worst := map[string]int{}
	for _, month := range storetest.Must(s.BedShortages(t.Context())).Months {
		for _, g := range month.Groups {
			worst[g.Name()] = max(worst[g.Name()], g.Short)
		}
	}
	return worst
}

const farnhamRoad = "Farnham Road Hospital" // in Guildford, as the rooms are

func TestShortageOfRoomsWithinReach(t *testing.T) {
	h := newPlacement(t, core.RoleHost|core.RoleGuardian)
	storetest.AddArrival(t, h.other, h.c, "RTP")
	h.share()
	expect.Equal(t, shortages(t, h.coordinator), map[string]int{"East Surrey Hospital": 1})
	expect.Equal(t, shortages(t, h.lead), map[string]int{"East Surrey Hospital": 1}, "another trust's lead")
	whole := storetest.Must(h.lead.BedShortages(t.Context()))
	expect.Equal(t, storetest.Must(h.host.BedShortages(t.Context())), whole.Public())
}

func TestShortageAfterAStopIsKeptFromTheHost(t *testing.T) {
	h := newPlacement(t, core.RoleHost|core.RoleLead)
	storetest.AddRoom(t, h.host, h.c, 1)
	h.share()
	before := storetest.Must(h.host.BedShortages(t.Context()))
	h.feelsUnsafe()
	expect.Equal(t, shortages(t, h.lead), map[string]int{farnhamRoad: 1})
	expect.Equal(t, storetest.Must(h.host.BedShortages(t.Context())), before)
}

func TestShortageOnlyCountsRoomsThatCanBeBooked(t *testing.T) {
	relist := func(p *storetest.Plan, room core.ID, edit func(*core.RoomFacts)) {
		facts, today := storetest.Must(p.Host.RoomDetail(p.T.Context(), room)).Facts, core.DateOf(p.Clock.Time)
		edit(&facts)
		p.Do(p.Host, rooms.BlockDates{Room: room, Ranges: []core.Range{p.Dates}})
		other := p.Do(p.Host, rooms.ListRoom{
			Facts: facts, Words: rooms.RoomWords{Title: "Attic"}, Week: 11000, Live: true,
			Safety: rooms.RoomSafety{VouchedBy: "Ann", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today},
		})
		p.Do(p.Host, rooms.BlockDates{Room: other, Ranges: []core.Range{{From: p.Dates.To, To: p.Dates.To + 1}}})
	}
	for name, c := range map[string]struct {
		change func(p *storetest.Plan, room, guest core.ID)
		short  int
	}{
		"another free room": {func(p *storetest.Plan, room, _ core.ID) { relist(p, room, func(*core.RoomFacts) {}) }, 0},
		"too little notice": {func(p *storetest.Plan, room, _ core.ID) {
			relist(p, room, func(f *core.RoomFacts) { f.NoticeDays = 40 })
		}, 0},
		"too few nights": {func(p *storetest.Plan, room, _ core.ID) {
			relist(p, room, func(f *core.RoomFacts) { f.MinNights = 70 })
		}, 1},
		"a request is neither a bed nor a room taken": {func(p *storetest.Plan, room, guest core.ID) {
			p.Do(p.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: p.Dates})
			storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
		}, 1},
		"a home with 3 rooms takes 2 lodgers": {func(p *storetest.Plan, room, _ core.ID) {
			home := storetest.Must(p.Host.RoomDetail(p.T.Context(), p.Room)).Facts.Home
			relist(p, room, func(f *core.RoomFacts) { f.Home = home })
			relist(p, storetest.AddRoom(p.T, p.Host, p.Clock, 2), func(f *core.RoomFacts) { f.Home = home })
			storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
		}, 1},
		"a required approval also affects the guest who is booked": {func(p *storetest.Plan, _, _ core.ID) {
			policy := safety.UsualPolicy()
			policy.Required = true
			p.Do(p.Founder, policy)
		}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			p := storetest.NewPlan(t)
			room, guest := storetest.AddRoom(t, p.Host, p.Clock, 1), storetest.AddArrival(t, p.Lead, p.Clock, "RXX")
			p.Share()
			expect.Equal(t, shortages(t, p.Lead)[farnhamRoad], 0)
			c.change(p, room, guest)
			expect.Equal(t, shortages(t, p.Lead)[farnhamRoad], c.short)
		})
	}
}

func TestShortageCountsABedThatMayBeListedTwiceOnce(t *testing.T) {
	p := newTwice(t)
	free := func() int {
		return storetest.Must(p.Lead.BedShortages(t.Context())).Months[cohort.OutlookMonths-1].Hardest.Free
	}
	before := free()
	p.merge()
	expect.Equal(t, free(), before-1)
}
