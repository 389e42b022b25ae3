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

func TestBookingFromRequestToDeparture(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Do(bookings.RequestBooking{Room: m.RoomID, Arrivals: []core.ID{m.ArrivalID}, Dates: m.Dates, Note: "Lands at six"}).Began[0]
	b := m.Booking(id)
	expect.Equal(t, b.State, core.StateRequested)
	expect.Equal(t, b.Facts.GuestOrg, "RTP")
	expect.Equal(t, b.Week, 11000)
	expect.AtMost(t, b.Held.Nights(), 0)
	expect.Equal(t, b.Lapses(), m.Instant()+72*3600)
	sealed := func(d *markettest.Device, ref core.Ref) map[core.Field]string {
		fields, err := d.View().Opened(ref)
		if err != nil {
			t.Error(err)
		}
		return fields
	}
	if f := sealed(m.Host, b.Began); f[core.FieldName] != "Adaeze Nwosu" || f[core.FieldNote] != "Lands at six" {
		t.Errorf("the host reads %v", f)
	}
	stranger := m.Join("Ewa Nowak", "RA2", core.RoleLead)
	if f := sealed(stranger, b.Began); len(f) != 0 {
		t.Errorf("a lead elsewhere reads %v", f)
	}
	m.Later()
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	b = m.Booking(id)
	expect.Equal(t, b.State, core.StateAccepted)
	expect.Equal(t, b.Held, m.Dates)
	expect.Equal(t, b.AcceptedBy, m.Host.Person)
	expect.Equal(t, b.ConfirmBy, m.Instant()+72*3600)
	if f := sealed(m.Lead, b.Accepted); f[core.FieldAddress] != "1 Mill Lane, Guildford GU1 3XX" || f[core.FieldPhone] == "" || f[core.FieldDoorNotes] == "" || f[core.FieldEmail] != "" {
		t.Errorf("the lead reads %v", f)
	}
	if f := sealed(stranger, b.Accepted); len(f) != 0 {
		t.Errorf("a lead elsewhere reads %v", f)
	}
	m.Later()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	m.AdvanceTo(m.Dates.From + 1)
	m.Lead.Do(bookings.MarkArrived{Booking: id, On: m.Dates.From})
	m.Host.Do(bookings.RecordRightToRent{Booking: id})
	m.AdvanceTo(m.Dates.To)
	m.Host.Do(bookings.MarkLeft{Booking: id})
	b = m.Booking(id)
	expect.Equal(t, b.State, core.StateCompleted)
	expect.Equal(t, b.ArrivedOn, m.Dates.From)
	expect.Equal(t, b.LeftOn, m.Dates.To)
	expect.Equal(t, b.Held, m.Dates)
	want := "asked for the room; accepted; confirmed; marked the arrival on 7 December 2026; saw the right to rent check on 8 December 2026; marked the departure on 4 January 2027"
	if got := fixture.Trail(b); got != want {
		t.Errorf("its history is %q", got)
	}
	if by := b.Trail[1].By; by != m.Host.Person {
		t.Errorf("accepted by %s", by)
	}
	m.CheckRefold(1, 10)
}

func TestOneLeavesAndAnotherArrives(t *testing.T) {
	m := fixture.NewMarket(t)
	m.Booked()
	next := core.Range{From: m.Dates.To, To: m.Dates.To + 14}
	second := m.Lead.Booked(m.Host, m.RoomID, m.Lead.Arrival(), next)
	b := m.Booking(second)
	expect.Equal(t, b.State, core.StateConfirmed)
	expect.Equal(t, b.Held, next)
}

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
	m.Host.Do(bookings.MoveRoom{Room: paused, To: core.RoomPaused})
	retired := m.Host.Room()
	m.Host.Do(bookings.MoveRoom{Room: retired, To: core.RoomRetired})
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

func TestAcceptanceLapses(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	_, err := m.Host.Try(bookings.ReleaseBooking{Booking: id})
	fixture.ExpectError(t, err, core.Refused, "The lead has until")
	m.Advance(72*time.Hour + time.Second)
	b := m.Booking(id)
	if b.StateAt(m.Instant()) != core.StateExpired || b.Held != m.Dates {
		t.Errorf("past the deadline it is %v and holds %v", b.StateAt(m.Instant()), b.Held)
	}
	_, err = m.Lead.Try(bookings.ConfirmBooking{Booking: id})
	fixture.ExpectError(t, err, core.Refused, "The booking was not confirmed by")
	ref := m.Lead.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingConfirmed{Booking: id}})[0]
	expect.Equal(t, fixture.VerdictOn(m.World, m.RoomID, ref).Why, "late")
	if got := b.Actions(m.Instant(), core.SideHost); !slices.Equal(got, []core.BookingAction{core.ActRelease}) {
		t.Errorf("the host may %v", got)
	}
	m.Host.Do(bookings.ReleaseBooking{Booking: id})
	if b := m.Booking(id); b.State != core.StateExpired || b.Held.Nights() > 0 {
		t.Errorf("released it is %v and holds %v", b.State, b.Held)
	}
	m.CheckRefold(1, 5)
}

func TestWithdrawDeclineCancel(t *testing.T) {
	for _, c := range []struct {
		name  string
		to    core.BookingState // where it stands before
		by    string
		act   func(core.ID) command.Command
		want  core.BookingState
		side  core.Side
		trail string
	}{
		{
			"the lead withdraws a request", core.StateRequested, "lead", func(b core.ID) command.Command { return bookings.WithdrawBooking{Booking: b} },
			core.StateWithdrawn, core.SideGuest, "withdrew the request",
		},
		{
			"the lead withdraws what was accepted", core.StateAccepted, "lead", func(b core.ID) command.Command { return bookings.WithdrawBooking{Booking: b} },
			core.StateWithdrawn, core.SideGuest, "withdrew the request",
		},
		{"the host declines", core.StateRequested, "host", func(b core.ID) command.Command {
			return bookings.DeclineBooking{Booking: b, Reason: core.ReasonHomeRepairs}
		}, core.StateDeclined, core.SideHost, "declined: repairs in the home"},
		{
			"the host cancels what was accepted", core.StateAccepted, "host", func(b core.ID) command.Command { return bookings.CancelBooking{Booking: b} },
			core.StateCancelled, core.SideHost, "cancelled",
		},
		{"the lead cancels what was confirmed", core.StateConfirmed, "lead", func(b core.ID) command.Command {
			return bookings.CancelBooking{Booking: b, Reason: core.ReasonArrivalDelayed}
		}, core.StateCancelled, core.SideGuest, "cancelled: the arrival is delayed"},
		{"a coordinator cancels for the host", core.StateConfirmed, "coordinator", func(b core.ID) command.Command {
			return bookings.CancelBooking{Booking: b, Side: core.SideHost, Reason: core.ReasonSafety}
		}, core.StateCancelled, core.SideHost, "cancelled: a safety concern"},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
			m.Later()
			if c.to >= core.StateAccepted {
				m.Host.Do(bookings.AcceptBooking{Booking: id})
			}
			m.Later()
			if c.to >= core.StateConfirmed {
				m.Lead.Do(bookings.ConfirmBooking{Booking: id})
			}
			m.Later()
			by := map[string]*markettest.Device{"lead": m.Lead, "host": m.Host, "coordinator": m.Founder}[c.by]
			by.Do(c.act(id))
			b := m.Booking(id)
			if b.State != c.want || b.By != c.side || b.Held.Nights() > 0 || !m.Room(m.RoomID).Free(m.Dates) {
				t.Errorf("it is %v by %v and holds %v", b.State, b.By, b.Held)
			}
			got := b.Trail[len(b.Trail)-1]
			expect.Equal(t, got.What, c.trail)
			expect.Equal(t, got.By, by.Person)
			if _, err := by.Try(c.act(id)); core.CodeOf(err) != core.Refused {
				t.Errorf("it can be done twice: %v", err)
			}
			m.CheckRefold(1, 5)
		})
	}
}

func TestLeadAcceptsByPhone(t *testing.T) {
	m := fixture.NewMarket(t)
	theirLead := m.Join("Ana Costa", "RXX", core.RoleLead)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	m.Host.Offline() // the keeper
	theirLead.Do(bookings.AcceptBooking{Booking: id})
	b := m.Booking(id)
	expect.Equal(t, b.State, core.StateRequested) // before the keeper answers
	expect.Equal(t, b.ConsentBy, theirLead.Person)
	expect.AtMost(t, b.Held.Nights(), 0)
	_, err := theirLead.Try(bookings.AcceptBooking{Booking: id})
	fixture.ExpectError(t, err, core.Refused, "will be held when the computer that manages this room’s calendar connects")
	m.Advance(96 * time.Hour) // the deadline passes while the keeper is off
	if s := m.Booking(id).StateAt(m.Instant()); s != core.StateRequested {
		t.Errorf("a consent in time does not keep the request alive: %v", s)
	}
	m.Host.Online()
	b = m.Booking(id)
	expect.Equal(t, b.State, core.StateAccepted) // after the keeper answered
	expect.Equal(t, b.AcceptedBy, m.Host.Person)
	expect.Equal(t, b.RecordedBy, theirLead.Person)
	expect.Equal(t, b.Via, core.ViaPhone)
	expect.Equal(t, b.Held, m.Dates)
	expect.Equal(t, b.ConfirmBy, m.Instant()+5*24*3600) // three working days from a Friday
	if got := fixture.Trail(b); got != "asked for the room; agreed by phone; accepted by phone" {
		t.Errorf("its history is %q", got)
	}
	m.CheckRefold(1, 10)
}

func TestKeeperDeclinesAConsentToTakenNights(t *testing.T) {
	m := fixture.NewMarket(t)
	laptop := m.Host.Second()
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	m.Host.Offline()
	laptop.Do(bookings.AcceptBooking{Booking: id})
	m.Host.Do(rooms.BlockDates{Room: m.RoomID, Ranges: []core.Range{{From: m.Dates.From + 3, To: m.Dates.From + 4}}})
	m.Later()
	m.Host.Online()
	b := m.Booking(id)
	if b.State != core.StateDeclined || b.Reason != core.ReasonDatesNoLongerFree || b.Held.Nights() > 0 {
		t.Errorf("it is %v because of %v, holding %v", b.State, b.Reason, b.Held)
	}
	m.CheckRefold(1, 10)
}
