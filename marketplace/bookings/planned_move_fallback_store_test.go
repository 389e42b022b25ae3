package bookings_test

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
	"settle.example/settle/marketplace/sqlite/storetest"
)

// wantEveryNightKept expects bookings that hold all the nights of the first guest's stay.
func wantEveryNightKept(p *storetest.Plan, s *sqlite.Store, bookings []core.ID, history []string) {
	p.T.Helper()
	nights := 0
	for _, id := range bookings {
		switch b := storetest.Must(s.BookingDetail(p.T.Context(), id)); {
		case b.State.In(core.StateAccepted, core.StateConfirmed, core.StateArrived):
			nights += b.Dates.Nights()
		case b.State == core.StateMoved && !b.Fold.LeftOn.IsZero():
			nights += int(b.Fold.LeftOn - b.Dates.From)
		}
	}
	expect.Equal(p.T, nights, p.Dates.Nights(), history)
}

// Each side answers on its own computer, perhaps without having heard from the other.
func TestNoLapseOrRefusalShortensTheFirstGuestsStay(t *testing.T) {
	for seed := range expect.Rounds(uint64(300)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			p, random := storetest.NewPlan(t), rand.New(rand.NewPCG(seed, 0))
			asked := []int{-9, 0, 3}[random.IntN(3)]
			if p.SetDay(asked); asked >= 0 {
				p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
			}
			joins := max(asked, 0) + 8*random.IntN(2)
			request := askToShare(p, core.Date(joins))
			history := []string{fmt.Sprint("asked on ", asked, " for ", joins)}
			try := func(s *sqlite.Store, c command.Command) {
				if !storetest.Must(s.BookingDetail(t.Context(), request)).Fold.ConfirmedAt.IsZero() {
					return // ending it now is a decision about all its guests
				}
				if _, err := s.Do(t.Context(), c); err == nil {
					history = append(history, fmt.Sprintf("%T", c))
				}
			}
			acts := []func(){
				func() { try(p.Host, bookings.AcceptBooking{Booking: request}) },
				func() { try(p.Host, bookings.AcceptBooking{Booking: request}) },
				func() { try(p.Host, bookings.DeclineBooking{Booking: request}) },
				func() { try(p.Host, bookings.ReleaseBooking{Booking: request}) },
				func() { try(p.Host, bookings.CancelBooking{Booking: request, Reason: core.ReasonPlansChanged}) },
				func() { try(p.Lead, bookings.WithdrawBooking{Booking: request}) },
				func() { try(p.Founder, bookings.WithdrawBooking{Booking: request}) },
				func() { storetest.Exchange(t, p.Founder, p.Host); history = append(history, "the lead is away") },
				func() { p.Clock.Time = p.Clock.Time.AddDate(0, 0, 5); history = append(history, "5 days") },
			}
			for _, i := range random.Perm(len(acts))[:5] {
				acts[i]()
				p.Clock.Time = p.Clock.Time.Add(time.Minute)
			}
			p.Share()
			p.Share()
			for _, s := range []*sqlite.Store{p.Lead, p.Host} {
				wantEveryNightKept(p, s, []core.ID{p.Booking, request}, history)
			}
		})
	}
}

func TestASharedBookingWaitsForALeadWhoIsAway(t *testing.T) {
	p := storetest.NewPlan(t)
	p.SetDay(0)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	request := askToShare(p, 8)
	storetest.Do(t, p.Host, bookings.AcceptBooking{Booking: request})
	storetest.Exchange(t, p.Founder, p.Host)
	accepted := storetest.Must(p.Founder.BookingDetail(t.Context(), request)).Fold
	expect.AtMost(t, bookings.ConfirmDue(&accepted).Date(), p.Dates.From+8)
	p.Clock.Time = p.Clock.Time.AddDate(0, 0, 10)
	p.Equal(p.CountTasks(p.Host, command.TaskMarkLeft)+p.CountTasks(p.Host, command.TaskReleaseNights), 0)
	p.Clock.Time = p.Clock.Time.AddDate(0, 0, 30)
	p.Share()
	p.Equal(storetest.Must(p.Lead.BookingDetail(t.Context(), request)).State, core.StateConfirmed)
}

func TestAStayOutlastsATakeOverThatIsNeverConfirmed(t *testing.T) {
	p := storetest.NewPlan(t)
	newLead := storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Ruth Vale", "RA2", core.RoleLead)
	p.SetDay(0)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	p.SetDay(3)
	p.Do(p.Founder, arrivals.MoveArrival{Arrival: p.Guest, Org: "RA2"})
	storetest.Exchange(t, p.Founder, newLead)
	first := p.Stay(p.Lead).Fold
	request := storetest.Do(t, newLead, bookings.TakeOverWay(&first, p.Room, p.Dates.From+3).Do).Began[0]
	storetest.Exchange(t, p.Host, newLead)
	p.Do(p.Host, bookings.AcceptBooking{Booking: request})
	p.SetDay(12)
	wantEveryNightKept(p, p.Lead, []core.ID{p.Booking, request}, nil)
	p.Do(p.Founder, bookings.WithdrawBooking{Booking: request})
	p.Share()
	p.Equal(p.Stay(p.Lead).State, core.StateArrived)
	wantEveryNightKept(p, p.Lead, []core.ID{p.Booking, request}, nil)
}
