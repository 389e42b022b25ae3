package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestACheckCanBeMarkedAsAMistake(t *testing.T) {
	byHost := func(adult, date int) marketplace.RecordRightToRent {
		return marketplace.RecordRightToRent{ByHost: true, Adult: adult, On: day(12, date)}
	}
	for name, c := range map[string]struct {
		adults, wrong int
		recorded      []marketplace.RecordRightToRent
		checks, seen  int // afterwards
		counts        bool
	}{
		"the only check":           {1, 0, []marketplace.RecordRightToRent{byHost(1, 1)}, 0, 0, false},
		"the later of 2":           {1, 0, []marketplace.RecordRightToRent{byHost(1, 1), byHost(1, 2)}, 1, 1, true},
		"one of 2 on the same day": {1, 0, []marketplace.RecordRightToRent{byHost(1, 1), byHost(1, 1)}, 1, 1, true},
		"the first adult's":        {2, 1, []marketplace.RecordRightToRent{byHost(1, 1), byHost(2, 2)}, 1, 0, false},
		"the second adult's":       {2, 2, []marketplace.RecordRightToRent{byHost(1, 1), byHost(2, 1)}, 1, 0, false},
		"a lead's own":             {1, 0, []marketplace.RecordRightToRent{{On: day(12, 1)}}, 0, 0, false},
		"beside a lead's own":      {1, 0, []marketplace.RecordRightToRent{{On: day(12, 1)}, byHost(1, 2)}, 0, 1, false},
	} {
		m := newMarket(t)
		id := m.booked()
		m.AdvanceTo(day(12, 3))
		m.lead.Do(marketplace.CountAdults{Booking: id, Adults: c.adults})
		for _, check := range c.recorded {
			check.Booking = id
			m.lead.Do(check)
		}
		steps := len(m.Booking(id).Trail)
		m.lead.Do(marketplace.MisfileRightToRent{Booking: id, Adult: c.wrong})
		b := m.Booking(id)
		status := m.Room(m.room).RightToRent(b, m.Instant())
		expect.Equal(t, [3]int{len(b.Checks), len(b.RightToRent), len(b.Trail)}, [3]int{c.checks, c.seen, steps + 1}, name)
		expect.Equal(t, [2]bool{status.Seen, status.Due}, [2]bool{c.counts, !c.counts}, name)
	}
}

func TestTwoPeopleWhoNoticeOneMistakeWithdrawOneCheck(t *testing.T) {
	m := newMarket(t)
	id := m.booked()
	m.AdvanceTo(day(12, 3))
	m.host.Do(marketplace.RecordRightToRent{Booking: id, On: day(12, 1)})
	m.host.Do(marketplace.RecordRightToRent{Booking: id, On: day(12, 2)})
	offline, err := marketplace.MisfileRightToRent{Booking: id}.Decide(m.host.View())
	expect.NoError(t, err)
	m.lead.Do(marketplace.MisfileRightToRent{Booking: id})
	m.host.Write(offline...)
	expect.Equal(t, m.Booking(id).OldestCheck(), day(12, 1))
}

func TestAMistakeNeedsOneCheckAndSomeoneWhoMayRecordIt(t *testing.T) {
	m := newMarket(t)
	id := m.booked()
	_, err := m.lead.Try(marketplace.MisfileRightToRent{Booking: id})
	sentence(t, err, marketplace.Refused, "no right to rent check")
	m.lead.Do(marketplace.CountAdults{Booking: id, Adults: 3})
	m.host.Do(marketplace.RecordRightToRent{Booking: id})
	m.host.Do(marketplace.RecordRightToRent{Booking: id})
	_, err = m.lead.Try(marketplace.MisfileRightToRent{Booking: id})
	sentence(t, err, marketplace.Invalid, "More than one adult")
	for _, adult := range []int{-1, 3, 99} {
		_, err = m.lead.Try(marketplace.MisfileRightToRent{Booking: id, Adult: adult})
		sentence(t, err, marketplace.Invalid, "This adult has no")
	}

	stranger := m.Join("Vic Volunteer", "RA2", marketplace.RoleVolunteer)
	_, err = stranger.Try(marketplace.MisfileRightToRent{Booking: id, Adult: 1})
	expect.Equal(t, marketplace.CodeOf(err), marketplace.NotAllowed)
	stranger.Write(marketplace.Draft{Fact: &marketplace.RightToRentMisfiled{Room: m.room, Booking: id, Check: m.Booking(id).Checks[0].Ref}})
	expect.Len(t, m.Booking(id).Checks, 2)
}
