package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func TestADepartureEndsTheNightsBeforeTheCalendarReleasesThem(t *testing.T) {
	m := newMarket(t)
	id := m.booked() // 7 December to 4 January
	m.AdvanceTo(day(12, 20))
	m.lead.Do(marketplace.MarkArrived{Booking: id, On: day(12, 7)})
	m.host.Offline()
	m.lead.Do(marketplace.MarkLeft{Booking: id, On: day(12, 14)})
	expect.Equal(t, m.Booking(id).Held, m.dates)

	stay := markettest.StaysOf(m.System(), m.Room(m.room), day(2, 1))[0]
	expect.Equal(t, stay.Paid, nights(day(12, 7), day(12, 14)))
	expect.Equal(t, stay.Rent(), 11000)
}

func TestNightsThatTheHostTookBackAreNotSlept(t *testing.T) {
	m := newMarket(t)
	id := m.booked()
	m.AdvanceTo(day(12, 8))
	m.lead.Do(marketplace.MarkArrived{Booking: id, On: day(12, 7)})
	room, b := *m.Room(m.room), *m.Booking(id)
	b.State, b.Held.To = marketplace.StateConflict, day(12, 21)
	room.Bookings = []*marketplace.Booking{&b}
	expect.Equal(t, markettest.StaysOf(m.System(), &room, day(2, 1))[0].Paid, nights(day(12, 7), day(12, 21)))
}

func TestAnAcceptanceIsPlannedUntilItsLastDayEnds(t *testing.T) {
	m := newMarket(t)
	id := m.lead.Request(m.room, m.arrival, m.dates)
	m.host.Do(marketplace.AcceptBooking{Booking: id})
	last := m.Booking(id).ConfirmBy.Date()
	expect.Len(t, markettest.StaysOf(m.System(), m.Room(m.room), last), 1)
	expect.Len(t, markettest.StaysOf(m.System(), m.Room(m.room), last+1), 0)
}
