package bookings_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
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
			if b.State != c.want || b.By != c.side || b.Held.Nights() > 0 {
				t.Errorf("it is %v by %v and holds %v", b.State, b.By, b.Held)
			}
			hostCancelled := c.want == core.StateCancelled && c.side == core.SideHost
			expect.Equal(t, m.Room(m.RoomID).Free(m.Dates), !hostCancelled)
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

func TestALeadHasThreeWorkingDaysToConfirm(t *testing.T) {
	at := func(day, hour, minute, second int) time.Time {
		return time.Date(2026, time.December, day, hour, minute, second, 0, core.London)
	}
	for name, c := range map[string]struct{ yes, by time.Time }{
		"early on Friday":  {at(4, 6, 27, 0), at(9, 12, 0, 0)},
		"on Saturday":      {at(5, 9, 0, 0), at(9, 23, 59, 59)},
		"before Christmas": {at(23, 12, 0, 0), at(30, 12, 0, 0)},
	} {
		t.Run(name, func(t *testing.T) {
			m, from := fixture.NewMarket(t), core.NewDate(2027, time.January, 11)
			m.SetNow(c.yes)
			id := m.Lead.Request(m.RoomID, m.ArrivalID, core.Range{From: from, To: from + 20})
			m.Host.Do(bookings.AcceptBooking{Booking: id})
			expect.Equal(t, m.Booking(id).ConfirmBy, core.InstantOf(c.by))
		})
	}
}

func TestNoShow(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	m.AdvanceTo(m.Dates.From)
	m.Host.Do(bookings.MarkNoShow{Booking: id})
	if b := m.Booking(id); b.State != core.StateNoShow || b.Held.Nights() > 0 || !m.Room(m.RoomID).Free(m.Dates) {
		t.Errorf("it is %v and holds %v", b.State, b.Held)
	}
	_, err := m.Host.Try(bookings.MarkArrived{Booking: id})
	fixture.ExpectError(t, err, core.Refused, "the booking’s status is “Did not arrive”.")
}

func TestMoveBooking(t *testing.T) {
	t.Run("before the arrival", func(t *testing.T) {
		m := fixture.NewMarket(t)
		id := m.Booked()
		other := m.Founder.Room()
		_, err := m.Lead.Try(bookings.RequestBooking{Room: other, Arrivals: []core.ID{m.ArrivalID}, Dates: m.Dates})
		fixture.ExpectError(t, err, core.Refused, "already has a room on some of these nights")
		to := m.Lead.Do(bookings.RequestBooking{Room: other, Arrivals: []core.ID{m.ArrivalID}, Dates: m.Dates, Instead: id}).Began[0]
		_, err = m.Lead.Try(bookings.MoveBooking{Booking: id, To: to})
		fixture.ExpectError(t, err, core.Refused, "has not accepted the request for the new room yet")
		m.Founder.Do(bookings.AcceptBooking{Booking: to})
		m.Lead.Do(bookings.MoveBooking{Booking: id, To: to})
		m.Lead.Do(bookings.ConfirmBooking{Booking: to})
		if b := m.Booking(id); b.State != core.StateMoved || b.MovedTo != to || b.Held.Nights() > 0 {
			t.Errorf("it is %v to %s and holds %v", b.State, b.MovedTo, b.Held)
		}
		if b := m.Booking(to); b.State != core.StateConfirmed {
			t.Errorf("the other is %v", b.State)
		}
	})
	t.Run("during the stay", func(t *testing.T) {
		m := fixture.NewMarket(t)
		id := m.Booked()
		m.AdvanceTo(m.Dates.From)
		m.Lead.Do(bookings.MarkArrived{Booking: id})
		m.AdvanceTo(m.Dates.From + 5)
		other := m.Founder.Room()
		rest := core.Range{From: m.Dates.From + 7, To: m.Dates.To}
		to := m.Lead.Do(bookings.RequestBooking{Room: other, Arrivals: []core.ID{m.ArrivalID}, Dates: rest, Instead: id}).Began[0]
		m.Founder.Do(bookings.AcceptBooking{Booking: to})
		m.Lead.Do(bookings.ConfirmBooking{Booking: to})
		_, err := m.Lead.Try(bookings.MoveBooking{Booking: id, To: to, On: rest.From})
		fixture.ExpectError(t, err, core.Invalid, "Enter the date the guest moved")
		m.AdvanceTo(rest.From)
		_, err = m.Lead.Try(bookings.MoveBooking{Booking: id, To: id})
		fixture.ExpectError(t, err, core.Invalid, "must be a different booking for the same guest")
		m.Lead.Do(bookings.MoveBooking{Booking: id, To: to})
		b := m.Booking(id)
		if b.State != core.StateMoved || b.LeftOn != rest.From || b.Held.To != rest.From {
			t.Errorf("it is %v, left on %s, holds %v", b.State, b.LeftOn.Long(), b.Held)
		}
		stays := markettest.StaysOf(m.System(), m.Room(m.RoomID), m.Dates.To)
		expect.Len(t, stays, 1)
		expect.Equal(t, stays[0].Paid.Nights(), 7)
		m.CheckRefold(1, 5)
	})
}
