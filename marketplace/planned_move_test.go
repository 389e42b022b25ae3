package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

// acceptedInstead returns a booking of the guest's that another host has accepted. The booking to replace may be zero.
func (m *market) acceptedInstead(old marketplace.ID, dates marketplace.Range) marketplace.ID {
	host := m.Join("Uma Shah", "RXX", marketplace.RoleHost)
	id := m.lead.Do(marketplace.RequestBooking{Room: host.Room(), Arrivals: []marketplace.ID{m.arrival}, Dates: dates, Instead: old}).Began[0]
	m.Later()
	host.Do(marketplace.AcceptBooking{Booking: id})
	m.Later()
	return id
}

// movedIn books 7 December to 4 January, and records the arrival.
func (m *market) movedIn() marketplace.ID {
	id := m.booked()
	m.AdvanceTo(m.dates.From + 1)
	m.lead.Do(marketplace.MarkArrived{Booking: id, On: m.dates.From})
	return id
}

func TestFinishingAMove(t *testing.T) {
	lead, host := func(m *market) *markettest.Device { return m.lead }, func(m *market) *markettest.Device { return m.host }
	for name, c := range map[string]struct {
		by         func(*market) *markettest.Device
		from, on   marketplace.Date // the night that the new room is requested for, and the date entered
		left, came marketplace.Date
		state      marketplace.BookingState
	}{
		"today":             {lead, day(12, 16), 0, day(12, 16), day(12, 16), marketplace.StateArrived},
		"yesterday":         {lead, day(12, 16), day(12, 15), day(12, 15), day(12, 16), marketplace.StateArrived},
		"after staying on":  {lead, day(1, 7), day(1, 6), day(1, 4), day(1, 7), marketplace.StateArrived},
		"by the first host": {host, day(12, 16), day(12, 15), day(12, 15), 0, marketplace.StateAccepted},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMarket(t)
			old := m.movedIn()
			m.AdvanceTo(c.from)
			next := m.acceptedInstead(old, nights(c.from, c.from+28))
			c.by(m).Do(marketplace.MoveBooking{Booking: old, To: next, On: c.on, Finish: true})
			expect.Equal(t, m.Booking(old).State, marketplace.StateMoved)
			expect.Equal(t, m.Booking(old).LeftOn, c.left)
			expect.Equal(t, m.Booking(next).State, c.state)
			expect.Equal(t, m.Booking(next).ArrivedOn, c.came)
		})
	}
}

func TestAMoveThatIsEnteredLateCountsEachNightOnce(t *testing.T) {
	m := newMarket(t)
	old, moved := m.movedIn(), day(12, 14)
	m.AdvanceTo(moved + 2)
	next := m.acceptedInstead(old, nights(moved, moved+28))
	m.lead.Do(marketplace.MoveBooking{Booking: old, To: next, Finish: true})
	expect.Equal(t, m.Booking(old).LeftOn, moved)
	expect.Equal(t, m.Booking(next).ArrivedOn, moved)
	expect.Equal(t, m.Booking(next).State, marketplace.StateArrived)
}

func TestAMoveBeforeTheArrivalOnlyConfirmsTheNewRoom(t *testing.T) {
	m := newMarket(t)
	old := m.booked()
	next := m.acceptedInstead(old, m.dates)
	m.lead.Do(marketplace.MoveBooking{Booking: old, To: next, Finish: true})
	expect.Equal(t, m.Booking(old).State, marketplace.StateMoved)
	expect.Equal(t, m.Booking(next).State, marketplace.StateConfirmed)
}

func TestConfirmingCancelsAnUnavailableRoomUnlessAskedToKeepIt(t *testing.T) {
	for keep, want := range map[bool]marketplace.BookingState{false: marketplace.StateCancelled, true: marketplace.StateConfirmed} {
		m := newMarket(t)
		stopped := m.booked()
		m.Founder.Do(safety.StopPlacements{Subject: m.host.Person})
		m.lead.Do(marketplace.ConfirmBooking{Booking: m.acceptedInstead(marketplace.ID{}, m.dates), KeepOthers: keep})
		expect.Equal(t, m.Booking(stopped).State, want, keep)
	}
}

func TestAMoveEndsNoOtherBooking(t *testing.T) {
	m := newMarket(t)
	old := m.movedIn()
	host := m.Join("Vic Lane", "RXX", marketplace.RoleHost)
	later := m.lead.Booked(host, host.Room(), m.arrival, nights(day(1, 4), day(1, 18)))
	m.Founder.Do(safety.StopPlacements{Subject: host.Person})
	next := m.acceptedInstead(old, nights(m.Today(), day(1, 18)))
	m.lead.Do(marketplace.MoveBooking{Booking: old, To: next, Finish: true})
	expect.Equal(t, m.Booking(later).State, marketplace.StateConfirmed)
}

func TestAGuestCanMoveOnceTheNewBookingStarts(t *testing.T) {
	for first, canMove := range map[marketplace.Date]bool{day(12, 8): true, day(12, 9): false} {
		m := newMarket(t)
		old := m.movedIn() // it is now 8 December
		next := m.acceptedInstead(old, nights(first, day(1, 18)))
		leaves, err := m.Booking(next).MovesFrom(m.lead.View())
		expect.NoError(t, err)
		expect.Equal(t, leaves == old, canMove, first)
		for _, about := range []marketplace.ID{old, next} {
			gap := marketplace.Gap{Kind: marketplace.GapDouble, About: about, Nights: nights(first, day(1, 4))}
			from, to := gap.PlannedMove(m.lead.View(), m.arrival)
			expect.Equal(t, []*marketplace.Booking{from, to}, []*marketplace.Booking{m.Booking(old), m.Booking(next)})
		}
	}
}

func TestAnotherTrustTakingOverIsNotAMove(t *testing.T) {
	m := newMarket(t)
	old := m.movedIn()
	lead := m.Join("Ruth Vale", "RA2", marketplace.RoleLead)
	m.Join("Cora Price", "RTP", marketplace.RoleLead|marketplace.RoleCoordinator).Do(marketplace.MoveArrival{Arrival: m.arrival, Org: "RA2"})
	request := lead.Do(m.Booking(old).TakeOverWay(m.room, m.Today()).Do).Began[0]
	from, err := m.Booking(request).MovesFrom(lead.View())
	expect.NoError(t, err)
	expect.Equal(t, from, marketplace.ID{})
}

func TestConfirmingLeavesTheRoomOfAnotherSharer(t *testing.T) {
	m := newMarket(t, func(c *marketplace.ListRoom) { c.Facts.Guests = 2 })
	both := []marketplace.ID{m.arrival, m.lead.Arrival()}
	shared := m.lead.Do(marketplace.RequestBooking{Room: m.room, Arrivals: both, Dates: m.dates}).Began[0]
	m.host.Do(marketplace.AcceptBooking{Booking: shared})
	m.lead.Do(marketplace.ConfirmBooking{Booking: shared})
	m.Founder.Do(safety.StopPlacements{Subject: m.host.Person})
	m.lead.Do(marketplace.ConfirmBooking{Booking: m.acceptedInstead(marketplace.ID{}, m.dates)})
	expect.Equal(t, m.Booking(shared).State, marketplace.StateConfirmed)
}

func TestAPlannedMoveOnlyChangesTheFirstNightForALateLanding(t *testing.T) {
	const hour = 3600
	for name, c := range map[string]struct {
		delay marketplace.Instant // from 06:05 before the first night
		label string
		from  marketplace.Date
	}{
		"the next evening":       {36 * hour, "Propose the leaving date", day(12, 7)},
		"after midnight, 2 days": {43 * hour, "Propose new dates", day(12, 8)},
		"4 days late":            {108 * hour, "Propose new dates", day(12, 11)},
	} {
		m := newMarket(t)
		old := m.booked()
		next := m.acceptedInstead(old, nights(day(12, 21), day(1, 18)))
		edit(t, m.lead, m.arrival, func(f *marketplace.ArrivalFacts, _ *marketplace.Personal) { f.At += c.delay })
		_, err := m.lead.Try(marketplace.ConfirmBooking{Booking: next})
		way := marketplace.WayIn(err)
		expect.NotEqual(t, way, nil, name)
		expect.Equal(t, way.Label, c.label, name)
		expect.Equal(t, way.Do.(marketplace.ProposeChange).Dates, nights(c.from, day(12, 21)), name)
	}
}
