package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
)

// askToShare requests the second bed of the plan's room from a night of its stay.
func (p *plan) askToShare(night core.Date) (request core.ID) {
	const noon = 12 * 60 * 60
	sharer := do(p.t, p.lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf((p.dates.From + night).Time()) + noon, Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	}).Began[0]
	add := bookings.AddGuest{Booking: p.booking, Arrival: sharer, From: p.dates.From + night}
	p.refuses(p.lead, add, "This room sleeps 1 guest")
	room := sure(p.host.RoomDetail(p.t.Context(), p.room))
	room.Facts.Guests, room.Facts.GapDays = 2, 2
	p.do(p.host, rooms.ChangeRoom{Room: p.room, Facts: room.Facts})
	return p.do(p.lead, add)
}

func TestAFreeBedIsFilledWithOneAnswer(t *testing.T) {
	for name, c := range map[string]struct{ asked, joins int }{
		"from the start": {-9, 0}, "later, before the stay": {-9, 5}, "on the first night": {0, 0}, "tonight": {5, 5}, "later": {3, 8},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPlan(t)
			if p.day(c.asked); c.asked >= 0 {
				p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
			}
			request := p.askToShare(core.Date(c.joins))
			p.equal(p.stay(p.host).Dates, p.dates)
			p.equal(p.tasksOf(p.host, command.TaskAnswerRequest)+p.tasksOf(p.host, command.TaskAnswerChange), 1)
			p.do(p.host, bookings.AcceptBooking{Booking: request})
			p.equal(p.page(p.lead).BedGap, command.Gap{})

			p.day(10)
			for _, id := range []core.ID{p.booking, request} {
				if b := sure(p.lead.BookingDetail(t.Context(), id)); b.State == core.StateConfirmed {
					p.do(p.lead, bookings.MarkArrived{Booking: id, On: b.Dates.From})
				}
			}
			total := sure(p.lead.Nights(t.Context(), nights.Filter{}))[0]
			expect.Equal(t, []int{total.Nights, total.Planned, total.People}, []int{10, 18, 2})
			p.equal(p.tasksOf(p.lead, command.TaskMarkLeft), 0)
			p.do(p.lead, bookings.ProposeChange{Booking: request, Dates: core.Range{From: p.dates.From + core.Date(c.joins), To: p.dates.To + 1}})
		})
	}
}

func TestAGuestKeepsHerBedIfNobodyJoinsHer(t *testing.T) {
	for name, end := range map[string]func(*plan, core.ID){
		"declined":  func(p *plan, id core.ID) { p.do(p.host, bookings.DeclineBooking{Booking: id}) },
		"withdrawn": func(p *plan, id core.ID) { p.do(p.lead, bookings.WithdrawBooking{Booking: id}) },
		"expired":   func(p *plan, _ core.ID) { p.day(-1) },
	} {
		p := newPlan(t)
		end(p, p.askToShare(5))
		_, err := p.host.Do(t.Context(), bookings.AnswerChange{Booking: p.booking, Agree: true})
		expect.Equal(t, core.CodeOf(err), core.Changed, name)
		expect.Equal(t, p.stay(p.lead).Dates, p.dates, name)
		expect.Equal(t, p.page(p.lead).BedGap, command.Gap{}, name)
	}
}

func TestAStayKeepsItsTermsAndCheckWhenSomeoneJoins(t *testing.T) {
	p := newPlan(t)
	p.day(0)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.host, bookings.RecordRightToRent{Booking: p.booking, On: p.dates.From - 27})
	p.do(p.lead, payment.Set{Booking: p.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 10}})
	p.do(p.lead, bookings.ProposeChange{Booking: p.booking, Week: 5000})
	p.do(p.host, bookings.AnswerChange{Booking: p.booking, Agree: true})
	room, first := sure(p.lead.RoomDetail(t.Context(), p.room)), p.stay(p.lead)
	expect.Contains(t, room.SharingRentWarning(&first.Fold), "not the agreed £50.00")
	request := p.askToShare(8)
	p.do(p.host, bookings.AcceptBooking{Booking: request})
	p.day(9)
	b := sure(p.lead.BookingDetail(t.Context(), request))
	checks := bookings.AdultChecks(&b.Fold, p.dates.From+9)
	expect.Equal(t, []bool{checks[0].Counts, checks[1].Counts}, []bool{true, false})
	p.equal(sure(payment.ReadStay(t.Context(), p.lead, &b)).Terms.Nights, 2)
	p.equal(p.tasksOf(p.lead, command.TaskMarkLeft)+p.tasksOf(p.host, command.TaskMarkLeft), 0)
}
