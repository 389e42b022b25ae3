package sqlite_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// keepsEveryNight expects bookings that hold all the nights of the first guest's stay.
func (p *plan) keepsEveryNight(s *sqlite.Store, bookings []core.ID, history []string) {
	p.t.Helper()
	nights := 0
	for _, id := range bookings {
		switch b := sure(s.BookingDetail(p.t.Context(), id)); {
		case b.State.In(core.StateAccepted, core.StateConfirmed, core.StateArrived):
			nights += b.Dates.Nights()
		case b.State == core.StateMoved && !b.Fold.LeftOn.IsZero():
			nights += int(b.Fold.LeftOn - b.Dates.From)
		}
	}
	expect.Equal(p.t, nights, p.dates.Nights(), history)
}

// Each side answers on its own computer, perhaps without having heard from the other.
func TestNoLapseOrRefusalShortensTheFirstGuestsStay(t *testing.T) {
	for seed := range expect.Rounds(uint64(300)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			p, random := newPlan(t), rand.New(rand.NewPCG(seed, 0))
			asked := []int{-9, 0, 3}[random.IntN(3)]
			if p.day(asked); asked >= 0 {
				p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
			}
			joins := max(asked, 0) + 8*random.IntN(2)
			request := p.askToShare(core.Date(joins))
			history := []string{fmt.Sprint("asked on ", asked, " for ", joins)}
			try := func(s *sqlite.Store, c command.Command) {
				if !sure(s.BookingDetail(t.Context(), request)).Fold.ConfirmedAt.IsZero() {
					return // ending it now is a decision about all its guests
				}
				if _, err := s.Do(t.Context(), c); err == nil {
					history = append(history, fmt.Sprintf("%T", c))
				}
			}
			acts := []func(){
				func() { try(p.host, bookings.AcceptBooking{Booking: request}) },
				func() { try(p.host, bookings.AcceptBooking{Booking: request}) },
				func() { try(p.host, bookings.DeclineBooking{Booking: request}) },
				func() { try(p.host, bookings.ReleaseBooking{Booking: request}) },
				func() { try(p.host, bookings.CancelBooking{Booking: request, Reason: core.ReasonPlansChanged}) },
				func() { try(p.lead, bookings.WithdrawBooking{Booking: request}) },
				func() { try(p.founder, bookings.WithdrawBooking{Booking: request}) },
				func() { even(t, p.founder, p.host); history = append(history, "the lead is away") },
				func() { p.c.now = p.c.now.AddDate(0, 0, 5); history = append(history, "5 days") },
			}
			for _, i := range random.Perm(len(acts))[:5] {
				acts[i]()
				p.c.now = p.c.now.Add(time.Minute)
			}
			p.meet()
			p.meet()
			for _, s := range []*sqlite.Store{p.lead, p.host} {
				p.keepsEveryNight(s, []core.ID{p.booking, request}, history)
			}
		})
	}
}

func TestASharedBookingWaitsForALeadWhoIsAway(t *testing.T) {
	p := newPlan(t)
	p.day(0)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	request := p.askToShare(8)
	do(t, p.host, bookings.AcceptBooking{Booking: request})
	even(t, p.founder, p.host)
	accepted := sure(p.founder.BookingDetail(t.Context(), request)).Fold
	expect.AtMost(t, bookings.ConfirmDue(&accepted).Date(), p.dates.From+8)
	p.c.now = p.c.now.AddDate(0, 0, 10)
	p.equal(p.tasksOf(p.host, command.TaskMarkLeft)+p.tasksOf(p.host, command.TaskReleaseNights), 0)
	p.c.now = p.c.now.AddDate(0, 0, 30)
	p.meet()
	p.equal(sure(p.lead.BookingDetail(t.Context(), request)).State, core.StateConfirmed)
}

func TestAStayOutlastsATakeOverThatIsNeverConfirmed(t *testing.T) {
	p := newPlan(t)
	newLead := invite(t, p.founder, p.c, t.TempDir(), "Ruth Vale", "RA2", core.RoleLead)
	p.day(0)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.day(3)
	p.do(p.founder, arrivals.MoveArrival{Arrival: p.guest, Org: "RA2"})
	even(t, p.founder, newLead)
	first := p.stay(p.lead).Fold
	request := do(t, newLead, bookings.TakeOverWay(&first, p.room, p.dates.From+3).Do).Began[0]
	even(t, p.host, newLead)
	p.do(p.host, bookings.AcceptBooking{Booking: request})
	p.day(12)
	p.keepsEveryNight(p.lead, []core.ID{p.booking, request}, nil)
	p.do(p.founder, bookings.WithdrawBooking{Booking: request})
	p.meet()
	p.equal(p.stay(p.lead).State, core.StateArrived)
	p.keepsEveryNight(p.lead, []core.ID{p.booking, request}, nil)
}
