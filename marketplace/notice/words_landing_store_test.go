package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// olderConfirmation is what versions before 0.6.0 wrote.
type olderConfirmation struct{ room, booking core.ID }

func (c olderConfirmation) Decide(command.View) ([]core.Draft, error) {
	return []core.Draft{{Subject: c.room, Fact: &core.BookingConfirmed{Booking: c.booking}}}, nil
}

// delayOffline moves the landing on a colleague's computer, which it returns without sharing.
func delayOffline(p *storetest.Plan) *sqlite.Store {
	colleague := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Lea Osei", "RXX", core.RoleLead)
	for range 2 {
		p.Share()
		storetest.Exchange(p.T, p.Founder, colleague)
	}
	p.Change(colleague, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 3600 })
	return colleague
}

func untoldLandings(p *storetest.Plan, about core.ID) (n int) {
	for _, x := range storetest.Must(p.Lead.Notices(p.T.Context(), about)) {
		if x.Current && x.Key.Kind == "landing_moved" && x.State != "telephoned" {
			n++
		}
	}
	return n
}

func TestAHostHearsOfALandingThatTheConfirmationMissed(t *testing.T) {
	for name, c := range map[string]struct {
		heard, older bool
		want         int
	}{
		"the lead had not heard":         {want: 1},
		"the lead had heard":             {heard: true},
		"an upgrade sends nothing again": {heard: true, older: true},
	} {
		t.Run(name, func(t *testing.T) {
			p := storetest.NewPlan(t)
			p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
			p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
			p.Do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
			colleague := delayOffline(p)
			tell := func(s *sqlite.Store) {
				p.Do(s, storetest.Must(s.Notices(t.Context(), p.Booking))[0].Told(core.InstantOf(p.Clock.Time)))
			}
			tell(colleague)
			if c.heard {
				p.HearFrom(colleague)
			}
			if c.older {
				p.Do(p.Lead, olderConfirmation{p.Room, p.Booking})
			} else {
				p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
			}
			p.HearFrom(colleague)
			expect.Equal(t, untoldLandings(p, p.Booking), c.want)
			tell(p.Lead)
			expect.Equal(t, untoldLandings(p, p.Booking), 0)
		})
	}
}

func TestATaxiForALandingThatHadAlreadyChanged(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing, Reason: core.ReasonPlansChanged})
	colleague := delayOffline(p)
	taxi := arrivals.Arrange{Arrival: p.Guest, Gap: core.GapPickup}
	p.Do(p.Lead, taxi)
	p.HearFrom(colleague)
	expect.Equal(t, p.Page(p.Lead).PickupGap.Cause, command.CauseMoved)
	p.Do(p.Lead, taxi)
	expect.Equal(t, p.Page(p.Lead).PickupGap, command.Gap{})
}

func TestADriverHearsOfALandingThatTheRequestMissed(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing, Reason: core.ReasonPlansChanged})
	lands, colleague := p.Page(p.Lead).At, delayOffline(p)
	p.Change(colleague, func(a *arrivals.ArrivalSeen) { a.Facts.At, a.Facts.Airport = lands, "MAN" })
	pickup := p.Do(p.Lead, volunteers.AskVolunteer{Offer: p.Offer, Arrival: p.Guest})
	p.Do(p.Host, volunteers.AnswerPairing{Pairing: pickup, Accept: true})
	p.HearFrom(colleague)
	expect.Equal(t, untoldLandings(p, pickup), 1)
	p.Do(p.Host, volunteers.StillGo{Pairing: pickup, Lands: lands, Airport: "MAN"})
	expect.Equal(t, untoldLandings(p, pickup), 0)
}
