package bookings_test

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
	"settle.example/settle/marketplace/sqlite/storetest"
)

// askToShare requests the second bed of the plan's room from a night of its stay.
func askToShare(p *storetest.Plan, night core.Date) (request core.ID) {
	const noon = 12 * 60 * 60
	sharer := storetest.Do(p.T, p.Lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf((p.Dates.From + night).Time()) + noon, Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	}).Began[0]
	add := bookings.AddGuest{Booking: p.Booking, Arrival: sharer, From: p.Dates.From + night}
	p.WantRefused(p.Lead, add, "This room sleeps 1 guest")
	room := storetest.Must(p.Host.RoomDetail(p.T.Context(), p.Room))
	room.Facts.Guests, room.Facts.GapDays = 2, 2
	p.Do(p.Host, rooms.ChangeRoom{Room: p.Room, Facts: room.Facts})
	return p.Do(p.Lead, add)
}

func TestAFreeBedIsFilledWithOneAnswer(t *testing.T) {
	for name, c := range map[string]struct{ asked, joins int }{
		"from the start": {-9, 0}, "later, before the stay": {-9, 5}, "on the first night": {0, 0}, "tonight": {5, 5}, "later": {3, 8},
	} {
		t.Run(name, func(t *testing.T) {
			p := storetest.NewPlan(t)
			if p.SetDay(c.asked); c.asked >= 0 {
				p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
			}
			request := askToShare(p, core.Date(c.joins))
			p.Equal(p.Stay(p.Host).Dates, p.Dates)
			p.Equal(p.CountTasks(p.Host, command.TaskAnswerRequest)+p.CountTasks(p.Host, command.TaskAnswerChange), 1)
			p.Do(p.Host, bookings.AcceptBooking{Booking: request})
			p.Equal(p.Page(p.Lead).BedGap, command.Gap{})

			p.SetDay(10)
			for _, id := range []core.ID{p.Booking, request} {
				if b := storetest.Must(p.Lead.BookingDetail(t.Context(), id)); b.State == core.StateConfirmed {
					p.Do(p.Lead, bookings.MarkArrived{Booking: id, On: b.Dates.From})
				}
			}
			total := storetest.Must(p.Lead.Nights(t.Context(), nights.Filter{}))[0]
			expect.Equal(t, []int{total.Nights, total.Planned, total.People}, []int{10, 18, 2})
			p.Equal(p.CountTasks(p.Lead, command.TaskMarkLeft), 0)
			p.Do(p.Lead, bookings.ProposeChange{Booking: request, Dates: core.Range{From: p.Dates.From + core.Date(c.joins), To: p.Dates.To + 1}})
		})
	}
}

func TestAGuestKeepsHerBedIfNobodyJoinsHer(t *testing.T) {
	for name, end := range map[string]func(*storetest.Plan, core.ID){
		"declined":  func(p *storetest.Plan, id core.ID) { p.Do(p.Host, bookings.DeclineBooking{Booking: id}) },
		"withdrawn": func(p *storetest.Plan, id core.ID) { p.Do(p.Lead, bookings.WithdrawBooking{Booking: id}) },
		"expired":   func(p *storetest.Plan, _ core.ID) { p.SetDay(-1) },
	} {
		p := storetest.NewPlan(t)
		end(p, askToShare(p, 5))
		_, err := p.Host.Do(t.Context(), bookings.AnswerChange{Booking: p.Booking, Agree: true})
		expect.Equal(t, core.CodeOf(err), core.Changed, name)
		expect.Equal(t, p.Stay(p.Lead).Dates, p.Dates, name)
		expect.Equal(t, p.Page(p.Lead).BedGap, command.Gap{}, name)
	}
}

func TestAStayKeepsItsTermsAndCheckWhenSomeoneJoins(t *testing.T) {
	p := storetest.NewPlan(t)
	p.SetDay(0)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	p.Do(p.Host, bookings.RecordRightToRent{Booking: p.Booking, On: p.Dates.From - 27})
	p.Do(p.Lead, payment.Set{Booking: p.Booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 10}})
	p.Do(p.Lead, bookings.ProposeChange{Booking: p.Booking, Week: 5000})
	p.Do(p.Host, bookings.AnswerChange{Booking: p.Booking, Agree: true})
	room, first := storetest.Must(p.Lead.RoomDetail(t.Context(), p.Room)), p.Stay(p.Lead)
	expect.Contains(t, room.SharingRentWarning(&first.Fold), "not the agreed £50.00")
	request := askToShare(p, 8)
	p.Do(p.Host, bookings.AcceptBooking{Booking: request})
	p.SetDay(9)
	b := storetest.Must(p.Lead.BookingDetail(t.Context(), request))
	checks := bookings.AdultChecks(&b.Fold, p.Dates.From+9)
	expect.Equal(t, []bool{checks[0].Counts, checks[1].Counts}, []bool{true, false})
	p.Equal(storetest.Must(payment.ReadStay(t.Context(), p.Lead, &b)).Terms.Nights, 2)
	p.Equal(p.CountTasks(p.Lead, command.TaskMarkLeft)+p.CountTasks(p.Host, command.TaskMarkLeft), 0)
}
