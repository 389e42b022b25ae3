package nights_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/nights"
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

func TestStaysOf(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked() // 7 December to 4 January
	stay := func(today core.Date) nights.Stay {
		t.Helper()
		stays := markettest.StaysOf(m.System(), m.Room(m.RoomID), today)
		if len(stays) == 0 {
			return nights.Stay{}
		}
		return stays[0]
	}
	s := stay(fixture.Day(11, 5)) // before the arrival
	expect.Equal(t, s.Planned, m.Dates)
	expect.Equal(t, s.Paid.Nights(), 0)
	expect.Equal(t, s.HostOrg, "RXX")
	expect.Equal(t, s.GuestOrg, "RTP")
	expect.Equal(t, s.Area, "Guildford")
	expect.Equal(t, s.Group, "nurse")
	expect.Equal(t, s.Week, 11000)
	expect.Equal(t, s.AvgWeek, 13079)
	expect.Equal(t, s.People, 1)
	expect.Equal(t, s.Persons, []core.ID{m.ArrivalID})
	if s := stay(fixture.Day(12, 10)); s.Planned != fixture.Nights(fixture.Day(12, 10), m.Dates.To) || s.Paid.Nights() != 0 {
		t.Errorf("nobody said that the guest came, and %v were slept, %v are planned", s.Paid, s.Planned)
	}
	m.AdvanceTo(fixture.Day(12, 9))
	m.Host.Do(bookings.MarkArrived{Booking: id, On: fixture.Day(12, 8)})
	for _, c := range []struct {
		today          core.Date
		slept, planned int
	}{{fixture.Day(12, 8), 0, 27}, {fixture.Day(12, 9), 1, 26}, {fixture.Day(1, 4), 27, 0}, {fixture.Day(3, 1), 27, 0}} {
		if s := stay(c.today); s.Paid.Nights() != c.slept || s.Planned.Nights() != c.planned {
			t.Errorf("on %s %d nights were slept and %d planned, want %d and %d", c.today.Long(), s.Paid.Nights(), s.Planned.Nights(), c.slept, c.planned)
		}
	}
	m.AdvanceTo(fixture.Day(12, 20))
	m.Host.Do(bookings.MarkLeft{Booking: id, On: fixture.Day(12, 18)})
	if s := stay(fixture.Day(12, 20)); s.Paid != fixture.Nights(fixture.Day(12, 8), fixture.Day(12, 18)) || s.Planned.Nights() != 0 {
		t.Errorf("left early, %v were slept and %v are planned", s.Paid, s.Planned)
	}
}

func TestPlannedNightsLapse(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	count := func() int { return len(markettest.StaysOf(m.System(), m.Room(m.RoomID), m.Today())) }
	if count() != 0 {
		t.Error("a request counts as planned")
	}
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	if count() != 1 {
		t.Error("an acceptance is not planned")
	}
	m.Advance(96 * time.Hour)
	if count() != 0 {
		t.Error("an acceptance that lapsed counts as planned")
	}
}
