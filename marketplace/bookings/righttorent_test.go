package bookings_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestRightToRent(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked() // first night 7 December
	check := func(where string, due, seen bool, note string) {
		t.Helper()
		r := m.Room(m.RoomID)
		c := bookings.RightToRentOf(r, m.Booking(id), m.Instant())
		expect.Equal(t, c.Needed, true, where)
		expect.Equal(t, c.From, fixture.Day(11, 9), where)
		expect.Equal(t, c.By, fixture.Day(12, 7), where)
		expect.Equal(t, c.Due, due, where)
		expect.Equal(t, c.Seen, seen, where)
		if got := bookings.RightToRentNote(r, m.Booking(id), m.Instant()); !strings.Contains(got, note) {
			t.Errorf("%s: %q, want %q", where, got, note)
		}
	}
	check("before the window", false, false, "can be done from 9 November 2026, 28 days before the first night")
	m.AdvanceTo(fixture.Day(11, 8))
	check("the day before it opens", false, false, "can be done from 9 November 2026")
	m.AdvanceTo(fixture.Day(11, 9))
	check("the window is open", true, false, "Do the right to rent check now. It must be done before the first night (7 December 2026).")
	m.AdvanceTo(fixture.Day(12, 7))
	check("the first night", true, false, "was due before the first night (7 December 2026)")
	_, err := m.Host.Try(bookings.RecordRightToRent{Booking: id, On: fixture.Day(12, 8)})
	fixture.ExpectError(t, err, core.Invalid, "today or in the past")
	_, err = m.Lead.Try(bookings.RecordRightToRent{Booking: id, By: m.Founder.Person})
	fixture.ExpectError(t, err, core.Invalid, "you or the host")
	m.Lead.Do(bookings.RecordRightToRent{Booking: id, On: fixture.Day(12, 5), By: m.Host.Person})
	check("seen", false, true, "was done on 5 December 2026.")
	if c := bookings.RightToRentOf(m.Room(m.RoomID), m.Booking(id), m.Instant()); c.SeenBy != m.Host.Person {
		t.Errorf("seen by %s", c.SeenBy)
	}
}

func TestRightToRentIsNotAlwaysNeeded(t *testing.T) {
	for _, c := range []struct {
		name     string
		supply   core.Supply
		hostOrg  string
		guestOrg string
		want     string
	}{
		{"a home", core.SupplyHome, "RXX", "RXX", ""},
		{"a university residence", core.SupplyUniversity, "RXX", "RTP", "student accommodation is exempt"},
		{"a trust's room for its own staff", core.SupplyTrust, "RXX", "RXX", "accommodation that an employer provides with a job is exempt"},
		{"a trust's room for others' staff", core.SupplyTrust, "RXX", "RTP", ""},
	} {
		r := &core.Room{Facts: core.RoomFacts{Supply: c.supply, HostOrg: c.hostOrg}}
		b := &core.Booking{State: core.StateConfirmed, Facts: core.BookingFacts{GuestOrg: c.guestOrg}, Dates: fixture.Nights(fixture.Day(12, 7), fixture.Day(1, 4))}
		now := core.Instant(fixture.Day(12, 1).Time().Unix())
		got := bookings.RightToRentOf(r, b, now)
		expect.Equal(t, got.Needed, c.want == "", c.name)
		expect.Equal(t, got.Due, got.Needed, c.name)
		if note := bookings.RightToRentNote(r, b, now); !strings.Contains(note, c.want) {
			t.Errorf("%s: %q", c.name, note)
		}
	}
}

func TestRightToRentForEachAdult(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	m.AdvanceTo(fixture.Day(11, 20))
	due := func(after string, want bool, forOlder int) {
		t.Helper()
		b := m.Booking(id)
		expect.Equal(t, bookings.RightToRentOf(m.Room(m.RoomID), b, m.Instant()).Due, want, after)
		expect.Len(t, b.RightToRent, forOlder, after)
	}
	_, err := m.Host.Try(bookings.RecordRightToRent{Booking: id, Adult: 2})
	fixture.ExpectError(t, err, core.Invalid, "This booking is for 1 adult")
	m.Lead.Do(bookings.CountAdults{Booking: id, Adults: 2})
	m.Host.Do(bookings.RecordRightToRent{Booking: id})
	due("one of two", true, 0)
	m.Later()
	ref := m.Lead.Do(bookings.RecordRightToRent{Booking: id, ByAgent: true, Until: fixture.Day(12, 31)}).Refs[0]
	due("both", false, 1)
	for d, want := range map[*markettest.Device]string{m.Host: "2026-12-31", m.Join("Bo Example", "RA2", core.RoleLead): ""} {
		if fields, err := d.View().Opened(ref); err != nil || fields[core.FieldPermission] != want {
			t.Errorf("opened %v, %v; want %q", fields, err, want)
		}
	}
	drafts, err := amend.EraseSubject{Subject: m.ArrivalID}.Decide(m.Founder.View())
	if err != nil || !slices.Contains(drafts[0].Fact.(*core.PartsErased).Refs, ref) {
		t.Errorf("the end of permission is not erased with the arrival: %v", err)
	}
}

func TestALeadsWordDoesNotCoverTheHost(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	m.AdvanceTo(fixture.Day(11, 20))
	m.Lead.Do(bookings.RecordRightToRent{Booking: id})
	r, b := m.Room(m.RoomID), m.Booking(id)
	if note := bookings.RightToRentNote(r, b, m.Instant()); !bookings.RightToRentOf(r, b, m.Instant()).Due || !strings.Contains(note, "does not give the host legal protection") {
		t.Error(note)
	}
}
