package nights_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestADepartureEndsTheNightsBeforeTheCalendarReleasesThem(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked() // 7 December to 4 January
	m.AdvanceTo(fixture.Day(12, 20))
	m.Lead.Do(bookings.MarkArrived{Booking: id, On: fixture.Day(12, 7)})
	m.Host.Offline()
	m.Lead.Do(bookings.MarkLeft{Booking: id, On: fixture.Day(12, 14)})
	expect.Equal(t, m.Booking(id).Held, m.Dates)

	stay := markettest.StaysOf(m.System(), m.Room(m.RoomID), fixture.Day(2, 1))[0]
	expect.Equal(t, stay.Paid, fixture.Nights(fixture.Day(12, 7), fixture.Day(12, 14)))
	expect.Equal(t, stay.Rent(), 11000)
}

func TestNightsThatTheHostTookBackAreNotSlept(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	m.AdvanceTo(fixture.Day(12, 8))
	m.Lead.Do(bookings.MarkArrived{Booking: id, On: fixture.Day(12, 7)})
	room, b := *m.Room(m.RoomID), *m.Booking(id)
	b.State, b.Held.To = core.StateConflict, fixture.Day(12, 21)
	room.Bookings = []*core.Booking{&b}
	expect.Equal(t, markettest.StaysOf(m.System(), &room, fixture.Day(2, 1))[0].Paid, fixture.Nights(fixture.Day(12, 7), fixture.Day(12, 21)))
}

func TestAnAcceptanceIsPlannedUntilItsLastDayEnds(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	last := m.Booking(id).ConfirmBy.Date()
	expect.Len(t, markettest.StaysOf(m.System(), m.Room(m.RoomID), last), 1)
	expect.Len(t, markettest.StaysOf(m.System(), m.Room(m.RoomID), last+1), 0)
}
