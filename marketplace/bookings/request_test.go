package bookings_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestDraftIsSent(t *testing.T) {
	m := fixture.NewMarket(t)
	draft := bookings.DraftBooking{Room: m.RoomID, Arrivals: []core.ID{m.ArrivalID}, Dates: m.Dates, Note: "Two bags"}
	receipt := m.Lead.Do(draft)
	id := receipt.Began[0]
	got := m.Booking(id)
	expect.Equal(t, got.State, core.StateDraft)
	expect.Equal(t, got.Lapses(), 0)
	_, err := m.Host.Try(bookings.AcceptBooking{Booking: id})
	fixture.ExpectError(t, err, core.Refused, "has not been sent yet")
	m.Later()
	m.Lead.Do(bookings.RequestBooking{Booking: id})
	b := m.Booking(id)
	expect.Equal(t, b.State, core.StateRequested)
	expect.Equal(t, b.Dates, m.Dates)
	expect.Equal(t, b.RequestedAt, m.Instant())
	if f, _ := m.Host.View().Opened(b.Began); f[core.FieldNote] != "Two bags" {
		t.Errorf("the note is %q", f[core.FieldNote])
	}
	_, err = m.Lead.Try(bookings.RequestBooking{Booking: id})
	fixture.ExpectError(t, err, core.Refused, "has already been sent")
	undo, ok := command.Undo(draft, receipt)
	if !ok {
		t.Fatal("a draft cannot be undone")
	}
	m.Lead.Do(undo)
	if b := m.Booking(id); b.State != core.StateWithdrawn {
		t.Errorf("undone it is %v", b.State)
	}
	m.CheckRefold(2, 5)
}

func TestRequestIsRefused(t *testing.T) {
	m := fixture.NewMarket(t, func(c *rooms.ListRoom) {
		c.Facts.MinNights, c.Facts.MaxNights, c.Facts.NoticeDays, c.Facts.GapDays = 7, 60, 14, 2
	})
	m.Booked()
	twin := m.Host.Room(func(c *rooms.ListRoom) { c.Facts.Home = m.Room(m.RoomID).Facts.Home })
	third := m.Host.Room(func(c *rooms.ListRoom) { c.Facts.Home = m.Room(m.RoomID).Facts.Home })
	m.Lead.Booked(m.Host, twin, m.Lead.Arrival(), m.Dates)
	elsewhere := m.Founder.Room()
	paused, draft := m.Host.Room(), m.Host.Room(func(c *rooms.ListRoom) { c.Live = false })
	m.Host.Do(rooms.SetListingState{Room: paused, To: core.RoomPaused})
	retired := m.Host.Room()
	m.Host.Do(rooms.SetListingState{Room: retired, To: core.RoomRetired})
	fresh, closed, abroad := m.Lead.Arrival(), m.Lead.Arrival(), m.Founder.Arrival()
	m.Lead.Do(arrivals.CloseArrival{Arrival: closed, Reason: core.ReasonPlansChanged})
	ask := func(room core.ID, dates core.Range, who ...core.ID) bookings.RequestBooking {
		return bookings.RequestBooking{Room: room, Arrivals: who, Dates: dates}
	}
	free := m.Stay(100, 10)
	waiting := m.Lead.Arrival()
	m.Lead.Do(ask(m.RoomID, free, waiting))
	for _, c := range []struct {
		name string
		by   *markettest.Device
		ask  bookings.RequestBooking
		code core.Code
		want string
	}{
		{"nobody", m.Lead, ask(m.RoomID, free), core.Invalid, "Choose who will stay"},
		{"no dates", m.Lead, ask(m.RoomID, core.Range{}, fresh), core.Invalid, "Enter the first night"},
		{"years ago", m.Lead, ask(m.RoomID, m.Stay(-900, 10), fresh), core.Invalid, "is more than 2 years ago"},
		{"too short", m.Lead, ask(m.RoomID, m.Stay(100, 6), fresh), core.Refused, "minimum stay in this room is 7 nights, but your request is for 6 nights"},
		{"too long", m.Lead, ask(m.RoomID, m.Stay(100, 61), fresh), core.Refused, "maximum stay in this room is 60 nights"},
		{"too soon", m.Lead, ask(m.RoomID, m.Stay(13, 10), fresh), core.Refused, "at least 14 days before a stay starts. The first night must be 16 November 2026 or later"},
		{"taken", m.Lead, ask(m.RoomID, m.Stay(40, 10), fresh), core.NotFree, "It is available for the same length of stay from 6 January 2027."},
		{"within the gap", m.Lead, ask(m.RoomID, core.Range{From: m.Dates.To + 1, To: m.Dates.To + 10}, fresh), core.NotFree, "The host needs a gap of 2 days between guests"},
		{"too many people", m.Lead, ask(m.RoomID, free, fresh, waiting), core.Refused, "sleeps 1 guest, but your request is for 2 guests"},
		{"the same person twice", m.Lead, ask(m.RoomID, free, fresh, fresh), core.Invalid, "twice"},
		{"a closed arrival", m.Lead, ask(m.RoomID, free, closed), core.Refused, "is closed (plans changed)"},
		{"another organisation's arrival", m.Lead, ask(m.RoomID, free, abroad), core.NotAllowed, "Only a lead at Royal Surrey NHS Foundation Trust"},
		{"asked already", m.Lead, ask(m.RoomID, free, waiting), core.Refused, "You have already requested this room for Adaeze Nwosu"},
		{"booked elsewhere", m.Lead, ask(elsewhere, m.Dates, m.ArrivalID), core.Refused, "Adaeze Nwosu already has a room on some of these nights."},
		{"the home is full", m.Lead, ask(third, m.Dates, fresh), core.Refused, "only take 2 lodgers at a time, and 2 are already booked"},
		{"paused", m.Lead, ask(paused, free, fresh), core.Refused, "has paused this listing"},
		{"a draft", m.Lead, ask(draft, free, fresh), core.Refused, "has not been published yet"},
		{"retired", m.Lead, ask(retired, free, fresh), core.Refused, "no longer available"},
		{"no such room", m.Lead, ask(core.ID{9}, free, fresh), core.NotFound, "not here"},
		{"a host", m.Host, ask(m.RoomID, free, fresh), core.NotAllowed, "can change this arrival’s record"},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := c.by.Try(c.ask)
			fixture.ExpectError(t, err, c.code, c.want)
		})
	}
	m.AdvanceTo(rooms.ConfirmedUntil(m.Room(m.RoomID)) + 1)
	_, err := m.Lead.Try(ask(m.RoomID, m.Stay(100, 10), fresh))
	fixture.ExpectError(t, err, core.Refused, "has not confirmed in the last 6 months that this room is available")
}

func TestTwoPeopleInOneRoom(t *testing.T) {
	m := fixture.NewMarket(t, func(c *rooms.ListRoom) { c.Facts.Guests = 2 })
	partner := m.Lead.Arrival(func(c *arrivals.RecordArrival) { c.Personal.Given, c.Facts.Group = "Chidi", "midwife" })
	b := m.Booking(m.Lead.Do(bookings.RequestBooking{Room: m.RoomID, Arrivals: []core.ID{m.ArrivalID, partner}, Dates: m.Dates}).Began[0])
	if f, _ := m.Host.View().Opened(b.Began); f[core.FieldName] != "Adaeze Nwosu\nChidi Nwosu" {
		t.Errorf("the names are %q", f[core.FieldName])
	}
	if !slices.Equal(b.Facts.Groups, []string{"nurse", "midwife"}) {
		t.Errorf("the groups are %v", b.Facts.Groups)
	}
}

// TestDeadlines is about how long the other side has to answer.
func TestDeadlines(t *testing.T) {
	at := func(day, hour, minute int) time.Time {
		return time.Date(2026, time.December, day, hour, minute, 0, 0, core.London)
	}
	for _, c := range []struct {
		name      string
		now, want time.Time
		first     int // of December
	}{
		{"weeks ahead: 72 hours", at(1, 9, 0), at(4, 9, 0), 30},
		{"over a weekend", at(3, 9, 0), at(8, 9, 0), 30},
		{"not on Saturday after a late evening", at(1, 21, 0), at(7, 12, 0), 30},
		{"two days ahead: the evening before", at(5, 9, 0), at(6, 18, 0), 7},
		{"on the evening before: the day itself", at(6, 17, 0), at(7, 18, 0), 7},
		{"on the day", at(7, 9, 0), at(7, 18, 0), 7},
		{"on the evening of the day: until its end", at(7, 19, 0), time.Date(2026, time.December, 7, 23, 59, 59, 0, core.London), 7},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			m.SetNow(c.now)
			from := core.NewDate(2026, time.December, c.first)
			id := m.Lead.Request(m.RoomID, m.ArrivalID, core.Range{From: from, To: from + 20})
			if b := m.Booking(id); b.Facts.Deadline != core.InstantOf(c.want) {
				t.Errorf("to be answered by %s, want %s", b.Facts.Deadline, c.want)
			}
			m.Host.Do(bookings.AcceptBooking{Booking: id})
			if b := m.Booking(id); b.ConfirmBy != core.InstantOf(c.want) {
				t.Errorf("to be confirmed by %s, want %s", b.ConfirmBy, c.want)
			}
		})
	}
}

func TestRequestLapses(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Advance(72 * time.Hour)
	if s := m.Booking(id).StateAt(m.Instant()); s != core.StateRequested {
		t.Errorf("at the deadline it is %v", s)
	}
	m.Advance(time.Second)
	if s := m.Booking(id).StateAt(m.Instant()); s != core.StateExpired {
		t.Errorf("past the deadline it is %v", s)
	}
	for _, c := range []command.Command{bookings.AcceptBooking{Booking: id}, bookings.DeclineBooking{Booking: id}} {
		_, err := m.Host.Try(c)
		fixture.ExpectError(t, err, core.Refused, "The host did not answer by 5 November 2026, 09:01")
	}
	// A keeper that takes the nights all the same holds them only until it sees that it was late.
	m.Later()
	ref := m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
		Booking: id, By: m.Host.Person, Deadline: m.Instant() + 1000, Dates: m.Dates,
	}})[0]
	v := fixture.VerdictOn(m.World, m.RoomID, ref)
	expect.Equal(t, v.Outcome, core.Void)
	expect.Equal(t, v.Why, "late")
	expect.Equal(t, m.Room(m.RoomID).Free(m.Dates), true) // accepted too late
	expect.Equal(t, m.Booking(id).State, core.StateRequested)
	m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.CheckRefold(1, 5)
}
