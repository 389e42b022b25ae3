package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// acceptedInstead returns a booking of the guest's that another host has accepted. The booking to replace may be zero.
func acceptedInstead(m *fixture.Market, old core.ID, dates core.Range) core.ID {
	host := m.Join("Uma Shah", "RXX", core.RoleHost)
	id := m.Lead.Do(bookings.RequestBooking{Room: host.Room(), Arrivals: []core.ID{m.ArrivalID}, Dates: dates, Instead: old}).Began[0]
	m.Later()
	host.Do(bookings.AcceptBooking{Booking: id})
	m.Later()
	return id
}

// movedIn books 7 December to 4 January, and records the arrival.
func movedIn(m *fixture.Market) core.ID {
	id := m.Booked()
	m.AdvanceTo(m.Dates.From + 1)
	m.Lead.Do(bookings.MarkArrived{Booking: id, On: m.Dates.From})
	return id
}

func TestFinishingAMove(t *testing.T) {
	lead, host := func(m *fixture.Market) *markettest.Device { return m.Lead }, func(m *fixture.Market) *markettest.Device { return m.Host }
	for name, c := range map[string]struct {
		by         func(*fixture.Market) *markettest.Device
		from, on   core.Date // the night that the new room is requested for, and the date entered
		left, came core.Date
		state      core.BookingState
	}{
		"today":             {lead, fixture.Day(12, 16), 0, fixture.Day(12, 16), fixture.Day(12, 16), core.StateArrived},
		"yesterday":         {lead, fixture.Day(12, 16), fixture.Day(12, 15), fixture.Day(12, 15), fixture.Day(12, 16), core.StateArrived},
		"after staying on":  {lead, fixture.Day(1, 7), fixture.Day(1, 6), fixture.Day(1, 4), fixture.Day(1, 7), core.StateArrived},
		"by the first host": {host, fixture.Day(12, 16), fixture.Day(12, 15), fixture.Day(12, 15), 0, core.StateAccepted},
	} {
		t.Run(name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			old := movedIn(m)
			m.AdvanceTo(c.from)
			next := acceptedInstead(m, old, fixture.Nights(c.from, c.from+28))
			c.by(m).Do(bookings.MoveBooking{Booking: old, To: next, On: c.on, Finish: true})
			expect.Equal(t, m.Booking(old).State, core.StateMoved)
			expect.Equal(t, m.Booking(old).LeftOn, c.left)
			expect.Equal(t, m.Booking(next).State, c.state)
			expect.Equal(t, m.Booking(next).ArrivedOn, c.came)
		})
	}
}

func TestAMoveThatIsEnteredLateCountsEachNightOnce(t *testing.T) {
	m := fixture.NewMarket(t)
	old, moved := movedIn(m), fixture.Day(12, 14)
	m.AdvanceTo(moved + 2)
	next := acceptedInstead(m, old, fixture.Nights(moved, moved+28))
	m.Lead.Do(bookings.MoveBooking{Booking: old, To: next, Finish: true})
	expect.Equal(t, m.Booking(old).LeftOn, moved)
	expect.Equal(t, m.Booking(next).ArrivedOn, moved)
	expect.Equal(t, m.Booking(next).State, core.StateArrived)
}

func TestAMoveBeforeTheArrivalOnlyConfirmsTheNewRoom(t *testing.T) {
	m := fixture.NewMarket(t)
	old := m.Booked()
	next := acceptedInstead(m, old, m.Dates)
	m.Lead.Do(bookings.MoveBooking{Booking: old, To: next, Finish: true})
	expect.Equal(t, m.Booking(old).State, core.StateMoved)
	expect.Equal(t, m.Booking(next).State, core.StateConfirmed)
}

func TestConfirmingCancelsAnUnavailableRoomUnlessAskedToKeepIt(t *testing.T) {
	for keep, want := range map[bool]core.BookingState{false: core.StateCancelled, true: core.StateConfirmed} {
		m := fixture.NewMarket(t)
		stopped := m.Booked()
		m.Founder.Do(safety.StopPlacements{Subject: m.Host.Person})
		m.Lead.Do(bookings.ConfirmBooking{Booking: acceptedInstead(m, core.ID{}, m.Dates), KeepOthers: keep})
		expect.Equal(t, m.Booking(stopped).State, want, keep)
	}
}

func TestAMoveEndsNoOtherBooking(t *testing.T) {
	m := fixture.NewMarket(t)
	old := movedIn(m)
	host := m.Join("Vic Lane", "RXX", core.RoleHost)
	later := m.Lead.Booked(host, host.Room(), m.ArrivalID, fixture.Nights(fixture.Day(1, 4), fixture.Day(1, 18)))
	m.Founder.Do(safety.StopPlacements{Subject: host.Person})
	next := acceptedInstead(m, old, fixture.Nights(m.Today(), fixture.Day(1, 18)))
	m.Lead.Do(bookings.MoveBooking{Booking: old, To: next, Finish: true})
	expect.Equal(t, m.Booking(later).State, core.StateConfirmed)
}

func TestAGuestCanMoveOnceTheNewBookingStarts(t *testing.T) {
	for first, canMove := range map[core.Date]bool{fixture.Day(12, 8): true, fixture.Day(12, 9): false} {
		m := fixture.NewMarket(t)
		old := movedIn(m) // it is now 8 December
		next := acceptedInstead(m, old, fixture.Nights(first, fixture.Day(1, 18)))
		leaves, err := bookings.MovesFrom(m.Lead.View(), m.Booking(next))
		expect.NoError(t, err)
		expect.Equal(t, leaves == old, canMove, first)
		for _, about := range []core.ID{old, next} {
			gap := command.Gap{Kind: core.GapDouble, About: about, Nights: fixture.Nights(first, fixture.Day(1, 4))}
			from, to := bookings.PlannedMove(m.Lead.View(), &gap, m.ArrivalID)
			expect.Equal(t, []*core.Booking{from, to}, []*core.Booking{m.Booking(old), m.Booking(next)})
		}
	}
}

func TestAnotherTrustTakingOverIsNotAMove(t *testing.T) {
	m := fixture.NewMarket(t)
	old := movedIn(m)
	lead := m.Join("Ruth Vale", "RA2", core.RoleLead)
	m.Join("Cora Price", "RTP", core.RoleLead|core.RoleCoordinator).Do(arrivals.MoveArrival{Arrival: m.ArrivalID, Org: "RA2"})
	request := lead.Do(bookings.TakeOverWay(m.Booking(old), m.RoomID, m.Today()).Do).Began[0]
	from, err := bookings.MovesFrom(lead.View(), m.Booking(request))
	expect.NoError(t, err)
	expect.Equal(t, from, core.ID{})
}

func TestConfirmingLeavesTheRoomOfAnotherSharer(t *testing.T) {
	m := fixture.NewMarket(t, func(c *rooms.ListRoom) { c.Facts.Guests = 2 })
	both := []core.ID{m.ArrivalID, m.Lead.Arrival()}
	shared := m.Lead.Do(bookings.RequestBooking{Room: m.RoomID, Arrivals: both, Dates: m.Dates}).Began[0]
	m.Host.Do(bookings.AcceptBooking{Booking: shared})
	m.Lead.Do(bookings.ConfirmBooking{Booking: shared})
	m.Founder.Do(safety.StopPlacements{Subject: m.Host.Person})
	m.Lead.Do(bookings.ConfirmBooking{Booking: acceptedInstead(m, core.ID{}, m.Dates)})
	expect.Equal(t, m.Booking(shared).State, core.StateConfirmed)
}

func TestAPlannedMoveOnlyChangesTheFirstNightForALateLanding(t *testing.T) {
	const hour = 3600
	for name, c := range map[string]struct {
		delay core.Instant // from 06:05 before the first night
		label string
		from  core.Date
	}{
		"the next evening":       {36 * hour, "Propose the leaving date", fixture.Day(12, 7)},
		"after midnight, 2 days": {43 * hour, "Propose new dates", fixture.Day(12, 8)},
		"4 days late":            {108 * hour, "Propose new dates", fixture.Day(12, 11)},
	} {
		m := fixture.NewMarket(t)
		old := m.Booked()
		next := acceptedInstead(m, old, fixture.Nights(fixture.Day(12, 21), fixture.Day(1, 18)))
		fixture.EditArrival(t, m.Lead, m.ArrivalID, func(f *core.ArrivalFacts, _ *core.Personal) { f.At += c.delay })
		_, err := m.Lead.Try(bookings.ConfirmBooking{Booking: next})
		way := command.WayIn(err)
		expect.NotEqual(t, way, nil, name)
		expect.Equal(t, way.Label, c.label, name)
		expect.Equal(t, way.Do.(bookings.ProposeChange).Dates, fixture.Nights(c.from, fixture.Day(12, 21)), name)
	}
}
