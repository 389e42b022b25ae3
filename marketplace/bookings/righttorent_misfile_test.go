package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestACheckCanBeMarkedAsAMistake(t *testing.T) {
	byHost := func(adult, date int) bookings.RecordRightToRent {
		return bookings.RecordRightToRent{ByHost: true, Adult: adult, On: fixture.Day(12, date)}
	}
	for name, c := range map[string]struct {
		adults, wrong int
		recorded      []bookings.RecordRightToRent
		checks, seen  int // afterwards
		counts        bool
	}{
		"the only check":           {1, 0, []bookings.RecordRightToRent{byHost(1, 1)}, 0, 0, false},
		"the later of 2":           {1, 0, []bookings.RecordRightToRent{byHost(1, 1), byHost(1, 2)}, 1, 1, true},
		"one of 2 on the same day": {1, 0, []bookings.RecordRightToRent{byHost(1, 1), byHost(1, 1)}, 1, 1, true},
		"the first adult's":        {2, 1, []bookings.RecordRightToRent{byHost(1, 1), byHost(2, 2)}, 1, 0, false},
		"the second adult's":       {2, 2, []bookings.RecordRightToRent{byHost(1, 1), byHost(2, 1)}, 1, 0, false},
		"a lead's own":             {1, 0, []bookings.RecordRightToRent{{On: fixture.Day(12, 1)}}, 0, 0, false},
		"beside a lead's own":      {1, 0, []bookings.RecordRightToRent{{On: fixture.Day(12, 1)}, byHost(1, 2)}, 0, 1, false},
	} {
		m := fixture.NewMarket(t)
		id := m.Booked()
		m.AdvanceTo(fixture.Day(12, 3))
		m.Lead.Do(bookings.CountAdults{Booking: id, Adults: c.adults})
		for _, check := range c.recorded {
			check.Booking = id
			m.Lead.Do(check)
		}
		steps := len(m.Booking(id).Trail)
		m.Lead.Do(bookings.MisfileRightToRent{Booking: id, Adult: c.wrong})
		b := m.Booking(id)
		status := bookings.RightToRentOf(m.Room(m.RoomID), b, m.Instant())
		expect.Equal(t, [3]int{len(b.Checks), len(b.RightToRent), len(b.Trail)}, [3]int{c.checks, c.seen, steps + 1}, name)
		expect.Equal(t, [2]bool{status.Seen, status.Due}, [2]bool{c.counts, !c.counts}, name)
	}
}

func TestTwoPeopleWhoNoticeOneMistakeWithdrawOneCheck(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	m.AdvanceTo(fixture.Day(12, 3))
	m.Host.Do(bookings.RecordRightToRent{Booking: id, On: fixture.Day(12, 1)})
	m.Host.Do(bookings.RecordRightToRent{Booking: id, On: fixture.Day(12, 2)})
	offline, err := bookings.MisfileRightToRent{Booking: id}.Decide(m.Host.View())
	expect.NoError(t, err)
	m.Lead.Do(bookings.MisfileRightToRent{Booking: id})
	m.Host.Write(offline...)
	expect.Equal(t, m.Booking(id).OldestCheck(), fixture.Day(12, 1))
}

func TestAMistakeNeedsOneCheckAndSomeoneWhoMayRecordIt(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	_, err := m.Lead.Try(bookings.MisfileRightToRent{Booking: id})
	fixture.ExpectError(t, err, core.Refused, "no right to rent check")
	m.Lead.Do(bookings.CountAdults{Booking: id, Adults: 3})
	m.Host.Do(bookings.RecordRightToRent{Booking: id})
	m.Host.Do(bookings.RecordRightToRent{Booking: id})
	_, err = m.Lead.Try(bookings.MisfileRightToRent{Booking: id})
	fixture.ExpectError(t, err, core.Invalid, "More than one adult")
	for _, adult := range []int{-1, 3, 99} {
		_, err = m.Lead.Try(bookings.MisfileRightToRent{Booking: id, Adult: adult})
		fixture.ExpectError(t, err, core.Invalid, "This adult has no")
	}

	stranger := m.Join("Vic Volunteer", "RA2", core.RoleVolunteer)
	_, err = stranger.Try(bookings.MisfileRightToRent{Booking: id, Adult: 1})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	stranger.Write(core.Draft{Fact: &core.RightToRentMisfiled{Room: m.RoomID, Booking: id, Check: m.Booking(id).Checks[0].Ref}})
	expect.Len(t, m.Booking(id).Checks, 2)
}
