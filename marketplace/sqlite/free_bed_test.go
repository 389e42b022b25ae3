package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// askToShare requests the second bed of the plan's room from a night of its stay.
func (p *plan) askToShare(night m.Date) (request m.ID) {
	const noon = 12 * 60 * 60
	sharer := do(p.t, p.lead, m.RecordArrival{
		Facts:    m.ArrivalFacts{Org: "RXX", Group: "nurse", At: m.InstantOf((p.dates.From + night).Time()) + noon, Airport: "LHR", Nights: 28},
		Personal: m.Personal{Given: "Adaeze", Family: "Nwosu"},
	}).Began[0]
	add := m.AddGuest{Booking: p.booking, Arrival: sharer, From: p.dates.From + night}
	p.refuses(p.lead, add, "This room sleeps 1 guest")
	room := sure(p.host.RoomDetail(p.t.Context(), p.room))
	room.Facts.Guests, room.Facts.GapDays = 2, 2
	p.do(p.host, m.ChangeRoom{Room: p.room, Facts: room.Facts})
	return p.do(p.lead, add)
}

func TestAFreeBedIsFilledWithOneAnswer(t *testing.T) {
	for name, c := range map[string]struct{ asked, joins int }{
		"from the start": {-9, 0}, "later, before the stay": {-9, 5}, "on the first night": {0, 0}, "tonight": {5, 5}, "later": {3, 8},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPlan(t)
			if p.day(c.asked); c.asked >= 0 {
				p.do(p.lead, m.MarkArrived{Booking: p.booking, On: p.dates.From})
			}
			request := p.askToShare(m.Date(c.joins))
			p.equal(p.stay(p.host).Dates, p.dates)
			p.equal(p.tasksOf(p.host, m.TaskAnswerRequest)+p.tasksOf(p.host, m.TaskAnswerChange), 1)
			p.do(p.host, m.AcceptBooking{Booking: request})
			p.equal(p.page(p.lead).BedGap, m.Gap{})

			p.day(10)
			for _, id := range []m.ID{p.booking, request} {
				if b := sure(p.lead.BookingDetail(t.Context(), id)); b.State == m.StateConfirmed {
					p.do(p.lead, m.MarkArrived{Booking: id, On: b.Dates.From})
				}
			}
			total := sure(p.lead.Nights(t.Context(), m.NightsFilter{}))[0]
			expect.Equal(t, []int{total.Nights, total.Planned, total.People}, []int{10, 18, 2})
			p.equal(p.tasksOf(p.lead, m.TaskMarkLeft), 0)
			p.do(p.lead, m.ProposeChange{Booking: request, Dates: m.Range{From: p.dates.From + m.Date(c.joins), To: p.dates.To + 1}})
		})
	}
}

func TestAGuestKeepsHerBedIfNobodyJoinsHer(t *testing.T) {
	for name, end := range map[string]func(*plan, m.ID){
		"declined":  func(p *plan, id m.ID) { p.do(p.host, m.DeclineBooking{Booking: id}) },
		"withdrawn": func(p *plan, id m.ID) { p.do(p.lead, m.WithdrawBooking{Booking: id}) },
		"expired":   func(p *plan, _ m.ID) { p.day(-1) },
	} {
		p := newPlan(t)
		end(p, p.askToShare(5))
		_, err := p.host.Do(t.Context(), m.AnswerChange{Booking: p.booking, Agree: true})
		expect.Equal(t, m.CodeOf(err), m.Changed, name)
		expect.Equal(t, p.stay(p.lead).Dates, p.dates, name)
		expect.Equal(t, p.page(p.lead).BedGap, m.Gap{}, name)
	}
}

func TestAStayKeepsItsTermsAndCheckWhenSomeoneJoins(t *testing.T) {
	p := newPlan(t)
	p.day(0)
	p.do(p.lead, m.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.host, m.RecordRightToRent{Booking: p.booking, On: p.dates.From - 27})
	p.do(p.lead, payment.Set{Booking: p.booking, Terms: m.PaymentTerms{Payer: m.PayerTrust, Nights: 10}})
	p.do(p.lead, m.ProposeChange{Booking: p.booking, Week: 5000})
	p.do(p.host, m.AnswerChange{Booking: p.booking, Agree: true})
	room, first := sure(p.lead.RoomDetail(t.Context(), p.room)), p.stay(p.lead)
	expect.Contains(t, room.SharingRentWarning(&first.Fold), "not the agreed £50.00")
	request := p.askToShare(8)
	p.do(p.host, m.AcceptBooking{Booking: request})
	p.day(9)
	b := sure(p.lead.BookingDetail(t.Context(), request))
	checks := b.Fold.AdultChecks(p.dates.From + 9)
	expect.Equal(t, []bool{checks[0].Counts, checks[1].Counts}, []bool{true, false})
	p.equal(sure(payment.Read(t.Context(), p.lead, &b)).Terms.Nights, 2)
	p.equal(p.tasksOf(p.lead, m.TaskMarkLeft)+p.tasksOf(p.host, m.TaskMarkLeft), 0)
}
