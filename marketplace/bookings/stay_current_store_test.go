package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// beginUnbooked moves to the 11th day of a stay that Settle does not have.
func beginUnbooked(p *storetest.Plan) {
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
	p.SetDay(10)
}

func requestLate(p *storetest.Plan) {
	p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
}

func currentStayOf(p *storetest.Plan) bookings.BookCurrentStay {
	return bookings.BookCurrentStay{Room: p.Room, Arrivals: []core.ID{p.Guest}, Nights: p.Dates}
}

// wantOneStay expects someone to see one stay, with these nights.
func wantOneStay(p *storetest.Plan, s *sqlite.Store, state core.BookingState, nights core.Range) {
	p.T.Helper()
	var stays []bookings.BookingRow
	for _, b := range storetest.Must(s.Bookings(p.T.Context(), bookings.BookingFilter{Room: p.Room})) {
		if !b.ArrivedOn.IsZero() {
			stays = append(stays, b)
		}
	}
	expect.Len(p.T, stays, 1)
	expect.Equal(p.T, stays[0].State, state)
	p.Booking = stays[0].Booking
	expect.Equal(p.T, p.Stay(s).Fold.Noted.Nights, []core.Range{nights})
}

var currentStays = map[string]func(*storetest.Plan){
	"a request has its true dates until it is confirmed": func(p *storetest.Plan) {
		requestLate(p)
		wantOneStay(p, p.Host, core.StateRequested, p.Dates)
		p.WantTask(p.Host, "from "+p.Dates.String())
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 1) // nobody is waiting for a bed, so it has not expired
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		p.Do(p.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		expect.NotEqual(p.T, storetest.Must(payment.ReadMonth(p.T.Context(), p.Lead, "RXX", p.Dates.From, core.DateOf(p.Clock.Time))).Owed, 0)
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 1)
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		wantOneStay(p, p.Host, core.StateArrived, p.Dates)
		p.Equal(p.Stay(p.Lead).RTRFrom, p.Dates.From-28)
	},
	"a declined request keeps the nights so far": func(p *storetest.Plan) {
		requestLate(p)
		p.Do(p.Host, bookings.DeclineBooking{Booking: p.Booking})
		wantOneStay(p, p.Lead, core.StateDeclined, core.Range{From: p.Dates.From, To: p.Dates.From + 10})
		p.WantTask(p.Lead, "has no bed")
	},
	"so does one that is withdrawn": func(p *storetest.Plan) {
		requestLate(p)
		p.Do(p.Lead, bookings.WithdrawBooking{Booking: p.Booking})
		wantOneStay(p, p.Lead, core.StateWithdrawn, core.Range{From: p.Dates.From, To: p.Dates.From + 10})
	},
	"if it expires, she is still there and the lead is asked": func(p *storetest.Plan) {
		requestLate(p)
		p.SetDay(17)
		wantOneStay(p, p.Lead, core.StateExpired, p.Dates)
		p.WantTask(p.Lead, "but the booking has ended")
	},
	"someone who answers for the host books it in one step": func(p *storetest.Plan) {
		p.Do(p.Founder, currentStayOf(p))
		p.Share()
		wantOneStay(p, p.Host, core.StateArrived, p.Dates)
	},
	"another trust's host is asked": func(p *storetest.Plan) {
		p.Do(p.Lead, currentStayOf(p))
		wantOneStay(p, p.Host, core.StateRequested, p.Dates)
	},
	"past nights at another rent do not look like the end of the stay": func(p *storetest.Plan) {
		next := p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates, PastWeek: 50_00})
		p.Do(p.Host, bookings.AcceptBooking{Booking: next})
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: next})
		past := storetest.Must(p.Lead.Bookings(p.T.Context(), bookings.BookingFilter{Room: p.Room, States: []core.BookingState{core.StateCompleted}}))
		p.Booking = past[0].Booking
		p.Equal(p.Stay(p.Lead).StaysOn, true)
		p.Do(p.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		page, _ := readPack(p)
		expect.Contains(p.T, page, "for 28 nights from")
	},
	"the trust's first answer covers her, and a later one does not": func(p *storetest.Plan) {
		requestLate(p)
		p.Do(p.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		p.Do(p.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		p.Equal(storetest.Must(p.Lead.WhoPays(p.T.Context(), p.Booking)).Terms.Payer, core.PayerTrust)
	},
}

func TestAStayThatHasBegunIsOneBooking(t *testing.T) {
	for name, play := range currentStays {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := storetest.NewPlan(t)
			beginUnbooked(p)
			play(p)
		})
	}
}

func TestAPastFirstNightDoesNotGetRoundAStop(t *testing.T) {
	for name, byCoordinator := range map[string]bool{"lead": false, "coordinator": true} {
		t.Run(name, func(t *testing.T) {
			k := storetest.NewKeptAway(t, core.RoleHost)
			k.BookWithHana()
			room := storetest.Must(k.Lead.BookingDetail(t.Context(), k.WithHana)).Room
			k.Do(k.Lead, bookings.CancelBooking{Booking: k.WithHana})
			k.StopHana()
			k.Clock.SetDay(k.Dates.From + 3)
			by := k.Lead
			if byCoordinator {
				by = k.Coordinator
			}
			k.WantRefused(by, bookings.RequestBooking{Room: room, Arrivals: []core.ID{k.Guest}, Dates: k.Dates}, "really lives there now")
			_, err := by.Do(t.Context(), bookings.BookCurrentStay{Room: room, Arrivals: []core.ID{k.Guest}, Nights: k.Dates})
			k.Do(by, command.WayIn(err).Do)
			k.WantAll("the lead's tasks", k.Pages(k.Lead), "needs to move")
		})
	}
}

func TestAStayWhoseRemainingNightsWereTakenKeepsItsPastOnes(t *testing.T) {
	p := storetest.NewPlan(t)
	beginUnbooked(p)
	storetest.Do(t, p.Host, rooms.BlockDates{Room: p.Room, Ranges: []core.Range{{From: p.Dates.To - 3, To: p.Dates.To}}}) // not shared yet
	p.Do(p.Founder, currentStayOf(p))
	p.Share()
	wantOneStay(p, p.Lead, core.StateDeclined, core.Range{From: p.Dates.From, To: p.Dates.From + 10})
}
