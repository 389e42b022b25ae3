package sqlite_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// keepsEveryNight expects bookings that hold all the nights of the first guest's stay.
func (p *plan) keepsEveryNight(s *sqlite.Store, bookings []m.ID, history []string) {
	p.t.Helper()
	nights := 0
	for _, id := range bookings {
		switch b := sure(s.BookingDetail(p.t.Context(), id)); {
		case b.State.In(m.StateAccepted, m.StateConfirmed, m.StateArrived):
			nights += b.Dates.Nights()
		case b.State == m.StateMoved && !b.Fold.LeftOn.IsZero():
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
				p.do(p.lead, m.MarkArrived{Booking: p.booking, On: p.dates.From})
			}
			joins := max(asked, 0) + 8*random.IntN(2)
			request := p.askToShare(m.Date(joins))
			history := []string{fmt.Sprint("asked on ", asked, " for ", joins)}
			try := func(s *sqlite.Store, c m.Command) {
				if !sure(s.BookingDetail(t.Context(), request)).Fold.ConfirmedAt.IsZero() {
					return // ending it now is a decision about all its guests
				}
				if _, err := s.Do(t.Context(), c); err == nil {
					history = append(history, fmt.Sprintf("%T", c))
				}
			}
			acts := []func(){
				func() { try(p.host, m.AcceptBooking{Booking: request}) },
				func() { try(p.host, m.AcceptBooking{Booking: request}) },
				func() { try(p.host, m.DeclineBooking{Booking: request}) },
				func() { try(p.host, m.ReleaseBooking{Booking: request}) },
				func() { try(p.host, m.CancelBooking{Booking: request, Reason: m.ReasonPlansChanged}) },
				func() { try(p.lead, m.WithdrawBooking{Booking: request}) },
				func() { try(p.founder, m.WithdrawBooking{Booking: request}) },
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
				p.keepsEveryNight(s, []m.ID{p.booking, request}, history)
			}
		})
	}
}

func TestASharedBookingWaitsForALeadWhoIsAway(t *testing.T) {
	p := newPlan(t)
	p.day(0)
	p.do(p.lead, m.MarkArrived{Booking: p.booking, On: p.dates.From})
	request := p.askToShare(8)
	do(t, p.host, m.AcceptBooking{Booking: request})
	even(t, p.founder, p.host)
	accepted := sure(p.founder.BookingDetail(t.Context(), request)).Fold
	expect.AtMost(t, accepted.ConfirmDue().Date(), p.dates.From+8)
	p.c.now = p.c.now.AddDate(0, 0, 10)
	p.equal(p.tasksOf(p.host, m.TaskMarkLeft)+p.tasksOf(p.host, m.TaskReleaseNights), 0)
	p.c.now = p.c.now.AddDate(0, 0, 30)
	p.meet()
	p.equal(sure(p.lead.BookingDetail(t.Context(), request)).State, m.StateConfirmed)
}

func TestAStayOutlastsATakeOverThatIsNeverConfirmed(t *testing.T) {
	p := newPlan(t)
	newLead := invite(t, p.founder, p.c, t.TempDir(), "Ruth Vale", "RA2", m.RoleLead)
	p.day(0)
	p.do(p.lead, m.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.day(3)
	p.do(p.founder, m.MoveArrival{Arrival: p.guest, Org: "RA2"})
	even(t, p.founder, newLead)
	first := p.stay(p.lead).Fold
	request := do(t, newLead, first.TakeOverWay(p.room, p.dates.From+3).Do).Began[0]
	even(t, p.host, newLead)
	p.do(p.host, m.AcceptBooking{Booking: request})
	p.day(12)
	p.keepsEveryNight(p.lead, []m.ID{p.booking, request}, nil)
	p.do(p.founder, m.WithdrawBooking{Booking: request})
	p.meet()
	p.equal(p.stay(p.lead).State, m.StateArrived)
	p.keepsEveryNight(p.lead, []m.ID{p.booking, request}, nil)
}
