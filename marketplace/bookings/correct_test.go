package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/nights"
)

func correctRent(p *fixture.Planned, week core.Pence, from core.Date) *fixture.Planned {
	return p.Then(p.Lead, bookings.CorrectBooking{Booking: p.BookingID, Week: week, From: from}).
		Then(p.Host, bookings.AnswerChange{Booking: p.BookingID, Agree: true})
}

func TestCorrectedRentNeedsBothSidesAndTheCap(t *testing.T) {
	p := fixture.NewPlanned(t).StayFor(10)
	was, room := p.Booking(p.BookingID).Week, p.RoomIDs()[0]
	_, err := p.Lead.Try(bookings.CorrectBooking{Booking: p.BookingID, Week: 40000})
	expect.Equal(t, core.CodeOf(err), core.OverCap)
	p.Host.Write(core.Draft{Fact: &core.BookingRepriced{
		Room: room, Booking: p.BookingID, Side: core.SideHost, From: core.MinDate, Week: 40000, Cap: p.Room(room).Cap, Deadline: p.Instant() + 3600,
	}})
	expect.Equal(t, len(p.Booking(p.BookingID).Changes), 0)

	change := p.Host.Do(bookings.CorrectBooking{Booking: p.BookingID, Week: 7000, Agreed: true}).Began[0]
	p.Host.Write(core.Draft{Fact: &core.RepricingAnswered{Room: room, Booking: p.BookingID, Change: change, Agree: true}})
	expect.Equal(t, p.Booking(p.BookingID).Week, was)
	p.Then(p.Lead, bookings.AnswerChange{Booking: p.BookingID, Agree: true})
	_, rent := nights.SleptBy(p.Booking(p.BookingID), p.Today())
	expect.Equal(t, rent, 10000)
}

func TestCorrectedRentFromAnyNight(t *testing.T) {
	p := fixture.NewPlanned(t).StayFor(10)
	first := p.Booking(p.BookingID).ArrivedOn
	for _, c := range []struct {
		week, want core.Pence
		from       core.Date
	}{{7000, 10000, 0}, {1400, 6000, first + 5}, {700, 5800, first + 8}, {1400, 3600, first + 2}, {7000, 10000, first + 2}} {
		_, rent := nights.SleptBy(correctRent(p, c.week, c.from).Booking(p.BookingID), p.Today())
		expect.Equal(t, rent, c.want, c)
	}
	expect.Equal(t, p.Booking(p.BookingID).Rents(), "£70.00 a week")
}

func TestVersionsAgreeOnDatesAfterACorrectedRent(t *testing.T) {
	p := fixture.NewPlanned(t).StayFor(10)
	was := *p.Booking(p.BookingID)
	unlisted, longer := was.Week+1, core.Range{From: was.Dates.From, To: was.Dates.To + 2}
	agree := bookings.AnswerChange{Booking: p.BookingID, Agree: true}
	correctRent(p, unlisted, 0).Then(p.Lead, bookings.ProposeChange{Booking: p.BookingID, Dates: longer}).Then(p.Host, agree)
	older, _ := olderRoom(p).BookingByID(p.BookingID)
	expect.Equal(t, []core.Range{older.Dates, older.Held, p.Booking(p.BookingID).Dates}, []core.Range{longer, longer, longer})
	expect.Equal(t, []core.Pence{older.Week, p.Booking(p.BookingID).Week}, []core.Pence{was.Week, unlisted})

	p.Then(p.Lead, bookings.ProposeChange{Booking: p.BookingID, Week: was.Week}).Then(p.Host, agree)
	expect.Equal(t, p.Booking(p.BookingID).Rents(), unlisted.Week()+", then "+was.Week.Week()+" from "+p.Today().Long())
}

func TestReinstatingNeedsALeadAndFreeNights(t *testing.T) {
	p := fixture.NewPlanned(t)
	reinstate := bookings.CorrectBooking{Booking: p.BookingID, Reinstate: true}
	p.Then(p.Lead, bookings.CancelBooking{Booking: p.BookingID})
	_, err := p.Host.Try(reinstate)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	p.Lead.Booked(p.Host, p.RoomIDs()[0], p.Lead.Arrival(), p.Booking(p.BookingID).Dates)
	_, err = p.Lead.Try(reinstate)
	expect.Equal(t, core.CodeOf(err), core.NotFree)
}
