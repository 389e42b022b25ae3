package marketplace_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func TestRightToRent(t *testing.T) {
	m := newMarket(t)
	id := m.booked() // first night 7 December
	check := func(where string, due, seen bool, note string) {
		t.Helper()
		r := m.Room(m.room)
		c := r.RightToRent(m.Booking(id), m.Instant())
		expect.Equal(t, c.Needed, true, where)
		expect.Equal(t, c.From, day(11, 9), where)
		expect.Equal(t, c.By, day(12, 7), where)
		expect.Equal(t, c.Due, due, where)
		expect.Equal(t, c.Seen, seen, where)
		if got := r.RightToRentNote(m.Booking(id), m.Instant()); !strings.Contains(got, note) {
			t.Errorf("%s: %q, want %q", where, got, note)
		}
	}
	check("before the window", false, false, "can be done from 9 November 2026, 28 days before the first night")
	m.AdvanceTo(day(11, 8))
	check("the day before it opens", false, false, "can be done from 9 November 2026")
	m.AdvanceTo(day(11, 9))
	check("the window is open", true, false, "Do the right to rent check now. It must be done before the first night (7 December 2026).")
	m.AdvanceTo(day(12, 7))
	check("the first night", true, false, "was due before the first night (7 December 2026)")
	_, err := m.host.Try(marketplace.RecordRightToRent{Booking: id, On: day(12, 8)})
	sentence(t, err, marketplace.Invalid, "today or in the past")
	_, err = m.lead.Try(marketplace.RecordRightToRent{Booking: id, By: m.Founder.Person})
	sentence(t, err, marketplace.Invalid, "you or the host")
	m.lead.Do(marketplace.RecordRightToRent{Booking: id, On: day(12, 5), By: m.host.Person})
	check("seen", false, true, "was done on 5 December 2026.")
	if c := m.Room(m.room).RightToRent(m.Booking(id), m.Instant()); c.SeenBy != m.host.Person {
		t.Errorf("seen by %s", c.SeenBy)
	}
}

func TestRightToRentIsNotAlwaysNeeded(t *testing.T) {
	for _, c := range []struct {
		name     string
		supply   marketplace.Supply
		hostOrg  string
		guestOrg string
		want     string
	}{
		{"a home", marketplace.SupplyHome, "RXX", "RXX", ""},
		{"a university residence", marketplace.SupplyUniversity, "RXX", "RTP", "student accommodation is exempt"},
		{"a trust's room for its own staff", marketplace.SupplyTrust, "RXX", "RXX", "accommodation that an employer provides with a job is exempt"},
		{"a trust's room for others' staff", marketplace.SupplyTrust, "RXX", "RTP", ""},
	} {
		r := &marketplace.Room{Facts: marketplace.RoomFacts{Supply: c.supply, HostOrg: c.hostOrg}}
		b := &marketplace.Booking{State: marketplace.StateConfirmed, Facts: marketplace.BookingFacts{GuestOrg: c.guestOrg}, Dates: nights(day(12, 7), day(1, 4))}
		now := marketplace.Instant(day(12, 1).Time().Unix())
		got := r.RightToRent(b, now)
		expect.Equal(t, got.Needed, c.want == "", c.name)
		expect.Equal(t, got.Due, got.Needed, c.name)
		if note := r.RightToRentNote(b, now); !strings.Contains(note, c.want) {
			t.Errorf("%s: %q", c.name, note)
		}
	}
}

func TestOccupier(t *testing.T) {
	for _, c := range []struct {
		shared              marketplace.Shared
		title, text, notice string
	}{
		{marketplace.SharedYes, "Excluded occupier", "does not need a court order", "reasonable notice. This is usually one rental payment period"},
		{marketplace.SharedNo, "Occupier with basic protection", "the host needs a court order", "notice to quit"},
		{marketplace.SharedUnknown, "The host has not said which rooms are shared", "Ask the host", "The host has not entered this yet"},
	} {
		room := marketplace.Room{Facts: marketplace.RoomFacts{Supply: marketplace.SupplyHome, Shared: c.shared}}
		room.Declarations = []marketplace.Declaration{{Premises: marketplace.MainHome}}
		occupier, ending := room.Tenure(marketplace.MinDate)
		title, text, notice := occupier.Title, occupier.Text, ending.Text
		if title != c.title || !strings.Contains(text, c.text) || !strings.Contains(notice, c.notice) {
			t.Errorf("%v: %q, %q, %q", c.shared, title, text, notice)
		}
		if strings.Contains(text+notice, "gov.uk") {
			t.Errorf("%v: sources belong in the list of rules: %q, %q", c.shared, text, notice)
		}
	}
}

func TestRightToRentForEachAdult(t *testing.T) {
	m := newMarket(t)
	id := m.booked()
	m.AdvanceTo(day(11, 20))
	due := func(after string, want bool, forOlder int) {
		t.Helper()
		b := m.Booking(id)
		expect.Equal(t, m.Room(m.room).RightToRent(b, m.Instant()).Due, want, after)
		expect.Len(t, b.RightToRent, forOlder, after)
	}
	_, err := m.host.Try(marketplace.RecordRightToRent{Booking: id, Adult: 2})
	sentence(t, err, marketplace.Invalid, "This booking is for 1 adult")
	m.lead.Do(marketplace.CountAdults{Booking: id, Adults: 2})
	m.host.Do(marketplace.RecordRightToRent{Booking: id})
	due("one of two", true, 0)
	m.Later()
	ref := m.lead.Do(marketplace.RecordRightToRent{Booking: id, ByAgent: true, Until: day(12, 31)}).Refs[0]
	due("both", false, 1)
	for d, want := range map[*markettest.Device]string{m.host: "2026-12-31", m.Join("Bo Example", "RA2", marketplace.RoleLead): ""} {
		if fields, err := d.View().Opened(ref); err != nil || fields[marketplace.FieldPermission] != want {
			t.Errorf("opened %v, %v; want %q", fields, err, want)
		}
	}
	drafts, err := marketplace.EraseSubject{Subject: m.arrival}.Decide(m.Founder.View())
	if err != nil || !slices.Contains(drafts[0].Fact.(*marketplace.PartsErased).Refs, ref) {
		t.Errorf("the end of permission is not erased with the arrival: %v", err)
	}
}

func TestALeadsWordDoesNotCoverTheHost(t *testing.T) {
	m := newMarket(t)
	id := m.booked()
	m.AdvanceTo(day(11, 20))
	m.lead.Do(marketplace.RecordRightToRent{Booking: id})
	r, b := m.Room(m.room), m.Booking(id)
	if note := r.RightToRentNote(b, m.Instant()); !r.RightToRent(b, m.Instant()).Due || !strings.Contains(note, "does not give the host legal protection") {
		t.Error(note)
	}
}

func TestAUniversitysFlatNeedsTheCheck(t *testing.T) {
	b := &marketplace.Booking{Facts: marketplace.BookingFacts{GuestOrg: "RTP"}}
	for p, want := range map[marketplace.Premises]bool{marketplace.StudentHall: false, marketplace.LetOnTenancy: true} {
		r := marketplace.Room{Facts: marketplace.RoomFacts{Supply: marketplace.SupplyUniversity, HostOrg: "UNIS"}, Declarations: []marketplace.Declaration{{Premises: p}}}
		if r.NeedsRightToRent(b) != want {
			t.Errorf("%s: want %v", p, want)
		}
	}
}
