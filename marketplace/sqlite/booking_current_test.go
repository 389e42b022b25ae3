package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// beginsUnbooked moves to the 11th day of a stay that Settle does not have.
func (p *plan) beginsUnbooked() {
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
	p.day(10)
}

func (p *plan) requestLate() {
	p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
}

func (p *plan) currentStay() bookings.BookCurrentStay {
	return bookings.BookCurrentStay{Room: p.room, Arrivals: []core.ID{p.guest}, Nights: p.dates}
}

// staysFor expects someone to see one stay, with these nights.
func (p *plan) staysFor(s *sqlite.Store, state core.BookingState, nights core.Range) {
	p.t.Helper()
	var stays []bookings.BookingRow
	for _, b := range sure(s.Bookings(p.t.Context(), bookings.BookingFilter{Room: p.room})) {
		if !b.ArrivedOn.IsZero() {
			stays = append(stays, b)
		}
	}
	expect.Len(p.t, stays, 1)
	expect.Equal(p.t, stays[0].State, state)
	p.booking = stays[0].Booking
	expect.Equal(p.t, p.stay(s).Fold.Noted.Nights, []core.Range{nights})
}

var currentStays = map[string]func(*plan){
	"a request has its true dates until it is confirmed": func(p *plan) {
		p.requestLate()
		p.staysFor(p.host, core.StateRequested, p.dates)
		p.reads(p.host, "from "+p.dates.String())
		p.c.now = p.c.now.AddDate(0, 0, 1) // nobody is waiting for a bed, so it has not expired
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		p.do(p.lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		expect.NotEqual(p.t, sure(payment.ReadMonth(p.t.Context(), p.lead, "RXX", p.dates.From, core.DateOf(p.c.now))).Owed, 0)
		p.c.now = p.c.now.AddDate(0, 0, 1)
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
		p.staysFor(p.host, core.StateArrived, p.dates)
		p.equal(p.stay(p.lead).RTRFrom, p.dates.From-28)
	},
	"a declined request keeps the nights so far": func(p *plan) {
		p.requestLate()
		p.do(p.host, bookings.DeclineBooking{Booking: p.booking})
		p.staysFor(p.lead, core.StateDeclined, core.Range{From: p.dates.From, To: p.dates.From + 10})
		p.reads(p.lead, "has no bed")
	},
	"so does one that is withdrawn": func(p *plan) {
		p.requestLate()
		p.do(p.lead, bookings.WithdrawBooking{Booking: p.booking})
		p.staysFor(p.lead, core.StateWithdrawn, core.Range{From: p.dates.From, To: p.dates.From + 10})
	},
	"if it expires, she is still there and the lead is asked": func(p *plan) {
		p.requestLate()
		p.day(17)
		p.staysFor(p.lead, core.StateExpired, p.dates)
		p.reads(p.lead, "but the booking has ended")
	},
	"someone who answers for the host books it in one step": func(p *plan) {
		p.do(p.founder, p.currentStay())
		p.meet()
		p.staysFor(p.host, core.StateArrived, p.dates)
	},
	"another trust's host is asked": func(p *plan) {
		p.do(p.lead, p.currentStay())
		p.staysFor(p.host, core.StateRequested, p.dates)
	},
	"past nights at another rent do not look like the end of the stay": func(p *plan) {
		next := p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates, PastWeek: 50_00})
		p.do(p.host, bookings.AcceptBooking{Booking: next})
		p.do(p.lead, bookings.ConfirmBooking{Booking: next})
		past := sure(p.lead.Bookings(p.t.Context(), bookings.BookingFilter{Room: p.room, States: []core.BookingState{core.StateCompleted}}))
		p.booking = past[0].Booking
		p.equal(p.stay(p.lead).StaysOn, true)
		p.do(p.lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		page, _ := p.pack()
		expect.Contains(p.t, page, "for 28 nights from")
	},
	"the trust's first answer covers her, and a later one does not": func(p *plan) {
		p.requestLate()
		p.do(p.lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		p.do(p.lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		p.equal(sure(p.lead.WhoPays(p.t.Context(), p.booking)).Terms.Payer, core.PayerTrust)
	},
}

func TestAStayThatHasBegunIsOneBooking(t *testing.T) {
	for name, play := range currentStays {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newPlan(t)
			p.beginsUnbooked()
			play(p)
		})
	}
}

func TestAPastFirstNightDoesNotGetRoundAStop(t *testing.T) {
	for name, byCoordinator := range map[string]bool{"lead": false, "coordinator": true} {
		t.Run(name, func(t *testing.T) {
			k := newKeeping(t, core.RoleHost)
			k.hosts()
			room := sure(k.lead.BookingDetail(t.Context(), k.own)).Room
			k.do(k.lead, bookings.CancelBooking{Booking: k.own})
			k.stop()
			k.c.set(k.dates.From + 3)
			by := k.lead
			if byCoordinator {
				by = k.coordinator
			}
			k.refuses(by, bookings.RequestBooking{Room: room, Arrivals: []core.ID{k.guest}, Dates: k.dates}, "really lives there now")
			_, err := by.Do(t.Context(), bookings.BookCurrentStay{Room: room, Arrivals: []core.ID{k.guest}, Nights: k.dates})
			k.do(by, command.WayIn(err).Do)
			k.wantAll("the lead's tasks", k.pages(k.lead), "needs to move")
		})
	}
}

func TestAStayWhoseRemainingNightsWereTakenKeepsItsPastOnes(t *testing.T) {
	p := newPlan(t)
	p.beginsUnbooked()
	do(t, p.host, rooms.BlockDates{Room: p.room, Ranges: []core.Range{{From: p.dates.To - 3, To: p.dates.To}}}) // not shared yet
	p.do(p.founder, p.currentStay())
	p.meet()
	p.staysFor(p.lead, core.StateDeclined, core.Range{From: p.dates.From, To: p.dates.From + 10})
}
