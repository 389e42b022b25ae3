package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func (p *planned) correctRent(week m.Pence, from m.Date) *planned {
	return p.then(p.lead, m.CorrectBooking{Booking: p.booking, Week: week, From: from}).
		then(p.host, m.AnswerChange{Booking: p.booking, Agree: true})
}

func TestCorrectedRentNeedsBothSidesAndTheCap(t *testing.T) {
	p := newPlanned(t).stayFor(10)
	was, room := p.Booking(p.booking).Week, p.RoomIDs()[0]
	_, err := p.lead.Try(m.CorrectBooking{Booking: p.booking, Week: 40000})
	expect.Equal(t, m.CodeOf(err), m.OverCap)
	p.host.Write(m.Draft{Fact: &m.BookingRepriced{
		Room: room, Booking: p.booking, Side: m.SideHost, From: m.MinDate, Week: 40000, Cap: p.Room(room).Cap, Deadline: p.Instant() + 3600,
	}})
	expect.Equal(t, len(p.Booking(p.booking).Changes), 0)

	change := p.host.Do(m.CorrectBooking{Booking: p.booking, Week: 7000, Agreed: true}).Began[0]
	p.host.Write(m.Draft{Fact: &m.RepricingAnswered{Room: room, Booking: p.booking, Change: change, Agree: true}})
	expect.Equal(t, p.Booking(p.booking).Week, was)
	p.then(p.lead, m.AnswerChange{Booking: p.booking, Agree: true})
	_, rent := p.Booking(p.booking).SleptBy(p.Today())
	expect.Equal(t, rent, 10000)
}

func TestCorrectedRentFromAnyNight(t *testing.T) {
	p := newPlanned(t).stayFor(10)
	first := p.Booking(p.booking).ArrivedOn
	for _, c := range []struct {
		week, want m.Pence
		from       m.Date
	}{{7000, 10000, 0}, {1400, 6000, first + 5}, {700, 5800, first + 8}, {1400, 3600, first + 2}, {7000, 10000, first + 2}} {
		_, rent := p.correctRent(c.week, c.from).Booking(p.booking).SleptBy(p.Today())
		expect.Equal(t, rent, c.want, c)
	}
	expect.Equal(t, p.Booking(p.booking).Rents(), "£70.00 a week")
}

func TestVersionsAgreeOnDatesAfterACorrectedRent(t *testing.T) {
	p := newPlanned(t).stayFor(10)
	was := *p.Booking(p.booking)
	unlisted, longer := was.Week+1, m.Range{From: was.Dates.From, To: was.Dates.To + 2}
	agree := m.AnswerChange{Booking: p.booking, Agree: true}
	p.correctRent(unlisted, 0).then(p.lead, m.ProposeChange{Booking: p.booking, Dates: longer}).then(p.host, agree)
	older, _ := p.olderRoom().BookingByID(p.booking)
	expect.Equal(t, []m.Range{older.Dates, older.Held, p.Booking(p.booking).Dates}, []m.Range{longer, longer, longer})
	expect.Equal(t, []m.Pence{older.Week, p.Booking(p.booking).Week}, []m.Pence{was.Week, unlisted})

	p.then(p.lead, m.ProposeChange{Booking: p.booking, Week: was.Week}).then(p.host, agree)
	expect.Equal(t, p.Booking(p.booking).Rents(), unlisted.Week()+", then "+was.Week.Week()+" from "+p.Today().Long())
}

func TestReinstatingNeedsALeadAndFreeNights(t *testing.T) {
	p := newPlanned(t)
	reinstate := m.CorrectBooking{Booking: p.booking, Reinstate: true}
	p.then(p.lead, m.CancelBooking{Booking: p.booking})
	_, err := p.host.Try(reinstate)
	expect.Equal(t, m.CodeOf(err), m.NotAllowed)
	p.lead.Booked(p.host, p.RoomIDs()[0], p.lead.Arrival(), p.Booking(p.booking).Dates)
	_, err = p.lead.Try(reinstate)
	expect.Equal(t, m.CodeOf(err), m.NotFree)
}
