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
)

// shortages returns the most that each group of hospitals is ever short by.
func shortages(t *testing.T, s *sqlite.Store) map[string]int {
	t.Helper()
	worst := map[string]int{}
	for _, month := range sure(s.BedShortages(t.Context())).Months {
		for _, g := range month.Groups {
			worst[g.Name()] = max(worst[g.Name()], g.Short)
		}
	}
	return worst
}

const farnhamRoad = "Farnham Road Hospital" // in Guildford, as the rooms are

func TestShortageOfRoomsWithinReach(t *testing.T) {
	h := newPlacement(t, core.RoleHost)
	theArrival(t, h.other, h.c, "RTP")
	h.share()
	expect.Equal(t, shortages(t, h.coordinator), map[string]int{"East Surrey Hospital": 1})
	expect.Equal(t, shortages(t, h.lead), map[string]int{"East Surrey Hospital": 1}, "another trust's lead")
	whole := sure(h.lead.BedShortages(t.Context()))
	expect.Equal(t, sure(h.host.BedShortages(t.Context())), whole.Public())
}

func TestShortageAfterAStopIsKeptFromTheHost(t *testing.T) {
	h := newPlacement(t, core.RoleHost|core.RoleLead)
	live(t, h.host, h.c, 1)
	h.share()
	before := sure(h.host.BedShortages(t.Context()))
	h.feelsUnsafe()
	expect.Equal(t, shortages(t, h.lead), map[string]int{farnhamRoad: 1})
	expect.Equal(t, sure(h.host.BedShortages(t.Context())), before)
}

func TestShortageOnlyCountsRoomsThatCanBeBooked(t *testing.T) {
	relist := func(p *plan, room core.ID, edit func(*core.RoomFacts)) {
		facts, today := sure(p.host.RoomDetail(p.t.Context(), room)).Facts, core.DateOf(p.c.now)
		edit(&facts)
		p.do(p.host, rooms.BlockDates{Room: room, Ranges: []core.Range{p.dates}})
		other := p.do(p.host, rooms.ListRoom{
			Facts: facts, Words: rooms.RoomWords{Title: "Attic"}, Week: 11000, Live: true,
			Safety: rooms.RoomSafety{VouchedBy: "Ann", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today},
		})
		p.do(p.host, rooms.BlockDates{Room: other, Ranges: []core.Range{{From: p.dates.To, To: p.dates.To + 1}}})
	}
	for name, c := range map[string]struct {
		change func(p *plan, room, guest core.ID)
		short  int
	}{
		"another free room": {func(p *plan, room, _ core.ID) { relist(p, room, func(*core.RoomFacts) {}) }, 0},
		"too little notice": {func(p *plan, room, _ core.ID) { relist(p, room, func(f *core.RoomFacts) { f.NoticeDays = 40 }) }, 0},
		"too few nights":    {func(p *plan, room, _ core.ID) { relist(p, room, func(f *core.RoomFacts) { f.MinNights = 70 }) }, 1},
		"a request is neither a bed nor a room taken": {func(p *plan, room, guest core.ID) {
			p.do(p.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: p.dates})
			theArrival(p.t, p.lead, p.c, "RXX")
		}, 1},
		"a home with 3 rooms takes 2 lodgers": {func(p *plan, room, _ core.ID) {
			home := sure(p.host.RoomDetail(p.t.Context(), p.room)).Facts.Home
			relist(p, room, func(f *core.RoomFacts) { f.Home = home })
			relist(p, live(p.t, p.host, p.c, 2), func(f *core.RoomFacts) { f.Home = home })
			theArrival(p.t, p.lead, p.c, "RXX")
		}, 1},
		"a required approval also affects the guest who is booked": {func(p *plan, _, _ core.ID) {
			policy := safety.UsualPolicy()
			policy.Required = true
			p.do(p.founder, policy)
		}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPlan(t)
			room, guest := live(t, p.host, p.c, 1), theArrival(t, p.lead, p.c, "RXX")
			p.meet()
			expect.Equal(t, shortages(t, p.lead)[farnhamRoad], 0)
			c.change(p, room, guest)
			expect.Equal(t, shortages(t, p.lead)[farnhamRoad], c.short)
		})
	}
}

func TestShortageCountsABedThatMayBeListedTwiceOnce(t *testing.T) {
	p := newTwice(t)
	free := func() int { return sure(p.lead.BedShortages(t.Context())).Months[cohort.OutlookMonths-1].Hardest.Free }
	before := free()
	p.merge()
	expect.Equal(t, free(), before-1)
}
