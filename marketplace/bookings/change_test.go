package bookings_test

import (
	"fmt"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestChangeOfDates(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	longer := core.Range{From: m.Dates.From, To: m.Dates.To + 14}
	proposed := bookings.ProposeChange{Booking: id, Dates: longer}
	m.Lead.Do(proposed)
	b := m.Booking(id)
	c, ok := b.OpenChange(m.Instant())
	expect.Equal(t, ok, true)
	expect.Equal(t, c.Facts.Dates, longer)
	expect.Equal(t, c.By, m.Lead.Person)
	expect.Equal(t, b.Dates, m.Dates)
	_, err := m.Lead.Try(bookings.AnswerChange{Booking: id, Agree: true})
	fixture.ExpectError(t, err, core.NotAllowed, "You cannot accept or decline a change that you proposed")
	_, err = m.Host.Try(proposed)
	fixture.ExpectError(t, err, core.Refused, "Answer or withdraw that")
	m.Later()
	m.Host.Do(bookings.AnswerChange{Booking: id, Agree: true})
	b = m.Booking(id)
	expect.Equal(t, b.Dates, longer)
	expect.Equal(t, b.Held, longer)
	expect.Equal(t, b.State, core.StateConfirmed)
	expect.Equal(t, b.Changes[0].State, core.ChangeInEffect)
	m.CheckRefold(1, 10)
}

func TestChangeIsRefusedOrTakenBack(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	proposed := bookings.ProposeChange{Booking: id, Week: 10000}
	receipt := m.Host.Do(proposed)
	m.Lead.Do(bookings.AnswerChange{Booking: id})
	if c := m.Booking(id).Changes[0]; c.State != core.ChangeRefused {
		t.Errorf("refused it is %v", c.State)
	}
	_, err := m.Lead.Try(bookings.AnswerChange{Booking: id, Change: receipt.Began[0], Agree: true})
	fixture.ExpectError(t, err, core.Changed, "no longer waiting for an answer")
	receipt = m.Host.Do(proposed)
	undo, ok := command.Undo(proposed, receipt)
	if !ok {
		t.Fatal("a proposal cannot be undone")
	}
	m.Host.Do(undo)
	if _, open := m.Booking(id).OpenChange(m.Instant()); open {
		t.Error("taken back it is still open")
	}
	m.Host.Do(proposed)
	m.Lead.Do(bookings.AnswerChange{Booking: id, Agree: true})
	if b := m.Booking(id); b.Week != 10000 || b.Held != m.Dates {
		t.Errorf("the rent is %s", b.Week.Week())
	}
	m.Host.Do(bookings.ProposeChange{Booking: id, Dates: m.Stay(35, 30)})
	m.Advance(73 * time.Hour)
	b := m.Booking(id)
	if c := b.Changes[3]; c.StateAt(m.Instant()) != core.ChangeLapsed {
		t.Errorf("three days on it is %v", c.StateAt(m.Instant()))
	}
	ref := m.Lead.Write(core.Draft{Subject: m.RoomID, Fact: &core.ChangeAnswered{Change: b.Changes[3].ID, Agree: true}})[0]
	expect.Equal(t, fixture.VerdictOn(m.World, m.RoomID, ref).Why, "late")
}

func TestProposalIsRefused(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	m.Founder.Booked(m.Host, m.RoomID, m.Founder.Arrival(), core.Range{From: m.Dates.To + 7, To: m.Dates.To + 20})
	for _, c := range []struct {
		name string
		ask  bookings.ProposeChange
		code core.Code
		want string
	}{
		{"nothing new", bookings.ProposeChange{Dates: m.Dates}, core.Invalid, "The booking already has these dates and this rent."},
		{"taken nights", bookings.ProposeChange{Dates: core.Range{From: m.Dates.From, To: m.Dates.To + 8}}, core.NotFree, "is not available on some or all of the nights"},
		{"a higher rent that was never listed", bookings.ProposeChange{Week: 11500}, core.Refused, "You can only increase the rent to an amount that has been shown"},
		{"the past", bookings.ProposeChange{Dates: m.Stay(-1, 10)}, core.Invalid, "is in the past"},
		{"backwards", bookings.ProposeChange{Dates: core.Range{From: m.Dates.To, To: m.Dates.From}}, core.Invalid, "must be after the first night"},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.ask.Booking = id
			_, err := m.Lead.Try(c.ask)
			fixture.ExpectError(t, err, c.code, c.want)
		})
	}
	m.AdvanceTo(m.Dates.From + 3)
	m.Lead.Do(bookings.MarkArrived{Booking: id, On: m.Dates.From})
	_, err := m.Lead.Try(bookings.ProposeChange{Booking: id, Dates: core.Range{From: m.Dates.From + 1, To: m.Dates.To}})
	fixture.ExpectError(t, err, core.Refused, "cannot change the first night (7 December 2026)")
	_, err = m.Lead.Try(bookings.ProposeChange{Booking: id, Dates: core.Range{From: m.Dates.From, To: m.Dates.From + 1}})
	fixture.ExpectError(t, err, core.Refused, "record their departure instead.")
}

func TestAgreedChangeMeetsTakenNights(t *testing.T) {
	m := fixture.NewMarket(t)
	laptop := m.Host.Second()
	id := m.Booked()
	longer := core.Range{From: m.Dates.From, To: m.Dates.To + 14}
	m.Lead.Do(bookings.ProposeChange{Booking: id, Dates: longer})
	other := m.Founder.Request(m.RoomID, m.Founder.Arrival(), core.Range{From: m.Dates.To + 7, To: m.Dates.To + 20})
	m.Later()
	m.Host.Offline()
	m.Host.Do(bookings.AcceptBooking{Booking: other}) // the keeper does not know of the change yet
	laptop.Do(bookings.AnswerChange{Booking: id, Agree: true})
	m.Later()
	m.Host.Online()
	b := m.Booking(id)
	expect.Equal(t, b.Changes[0].State, core.ChangeNotFree)
	expect.Equal(t, b.Dates, m.Dates)
	expect.Equal(t, b.Held, m.Dates)
	expect.Equal(t, b.State, core.StateConfirmed)
	if o := m.Booking(other); o.State != core.StateAccepted {
		t.Errorf("the other is %v", o.State)
	}
	for _, v := range m.Verdicts(m.RoomID) {
		expect.Equal(t, v.Outcome, core.Applied) // the keeper's no is in effect too: it is no longer due
	}
	m.CheckRefold(1, 10)
}

func TestKeeperMovesNightsWithoutAgreement(t *testing.T) {
	for _, confirmed := range []bool{false, true} {
		t.Run(fmt.Sprintf("confirmed %v", confirmed), func(t *testing.T) {
			m := fixture.NewMarket(t)
			id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
			m.Later()
			m.Host.Do(bookings.AcceptBooking{Booking: id})
			if confirmed {
				m.Later()
				m.Lead.Do(bookings.ConfirmBooking{Booking: id})
			}
			change := m.Host.Do(bookings.ProposeChange{Booking: id, Dates: m.Stay(80, 28)}).Began[0]
			m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.ChangeAnswered{Change: change, Agree: true}})
			ref := m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperChanged{Change: change, Booking: id, Dates: m.Stay(80, 28)}})[0]
			expect.Equal(t, fixture.VerdictOn(m.World, m.RoomID, ref).Why, "not_agreed")
			if b := m.Booking(id); b.State != core.StateConflict || b.Dates != m.Dates || b.Week != 11000 {
				t.Errorf("moved by the keeper alone it is %v for %v", b.State, b.Dates)
			}
			m.CheckRefold(1, 5)
		})
	}
}

func TestRevocationKeepsAChangeInEffect(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	longer := core.Range{From: m.Dates.From, To: m.Dates.To + 14}
	m.Host.Do(bookings.ProposeChange{Booking: id, Dates: longer})
	last := m.Room(m.RoomID).Bookings[0].Trail // the lead's confirmation is good
	m.Lead.Do(bookings.AnswerChange{Booking: id, Agree: true})
	m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: &core.MemberRevoked{Device: m.Lead.ID, LastGood: last[2].Ref.Seq}})
	if b := m.Booking(id); b.Dates != longer || b.Held != longer || b.State != core.StateConfirmed {
		t.Errorf("the lead's computer revoked, the booking is %v for %v, holding %v", b.State, b.Dates, b.Held)
	}
	m.CheckRefold(1, 5)
}

func TestAChangeThatWaitsForTheHostsComputer(t *testing.T) {
	p := fixture.NewPlanned(t)
	p.Lead.Do(bookings.ProposeChange{Booking: p.BookingID, Side: core.SideGuest, Dates: core.Range{From: p.Dates.From, To: p.Dates.To + 7}})
	b := p.Booking(p.BookingID)
	expect.Equal(t, b.UnansweredExtension(), p.Dates.To+7)
	expect.Equal(t, b.AwaitsCalendar(), false)
	b.Changes[0].State = core.ChangeAgreed
	expect.Equal(t, b.UnansweredExtension(), 0)
	expect.Equal(t, b.AwaitsCalendar(), true)
}
