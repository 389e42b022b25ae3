package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// olderConfirmation is what versions before 0.6.0 wrote.
type olderConfirmation struct{ room, booking core.ID }

func (c olderConfirmation) Decide(command.View) ([]core.Draft, error) {
	return []core.Draft{{Subject: c.room, Fact: &core.BookingConfirmed{Booking: c.booking}}}, nil
}

// delayOffline moves the landing on a colleague's computer, which it returns without sharing.
func (p *plan) delayOffline() *sqlite.Store {
	colleague := invite(p.t, p.founder, p.c, p.t.TempDir(), "Lea Osei", "RXX", core.RoleLead)
	for range 2 {
		p.meet()
		even(p.t, p.founder, colleague)
	}
	p.change(colleague, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 3600 })
	return colleague
}

// hearFrom brings in the work of another computer.
func (p *plan) hearFrom(s *sqlite.Store) {
	even(p.t, p.founder, s)
	p.meet()
}

func (p *plan) untoldLandings(about core.ID) (n int) {
	for _, x := range sure(p.lead.Notices(p.t.Context(), about)) {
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
			p := newPlan(t)
			p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
			p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
			p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
			colleague := p.delayOffline()
			tell := func(s *sqlite.Store) {
				p.do(s, sure(s.Notices(t.Context(), p.booking))[0].Told(core.InstantOf(p.c.now)))
			}
			tell(colleague)
			if c.heard {
				p.hearFrom(colleague)
			}
			if c.older {
				p.do(p.lead, olderConfirmation{p.room, p.booking})
			} else {
				p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
			}
			p.hearFrom(colleague)
			expect.Equal(t, p.untoldLandings(p.booking), c.want)
			tell(p.lead)
			expect.Equal(t, p.untoldLandings(p.booking), 0)
		})
	}
}

func TestATaxiForALandingThatHadAlreadyChanged(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, volunteers.TakeBackPairing{Pairing: p.lift().Pairing, Reason: core.ReasonPlansChanged})
	colleague := p.delayOffline()
	taxi := arrivals.Arrange{Arrival: p.guest, Gap: core.GapPickup}
	p.do(p.lead, taxi)
	p.hearFrom(colleague)
	expect.Equal(t, p.page(p.lead).PickupGap.Cause, command.CauseMoved)
	p.do(p.lead, taxi)
	expect.Equal(t, p.page(p.lead).PickupGap, command.Gap{})
}

func TestADriverHearsOfALandingThatTheRequestMissed(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, volunteers.TakeBackPairing{Pairing: p.lift().Pairing, Reason: core.ReasonPlansChanged})
	lands, colleague := p.page(p.lead).At, p.delayOffline()
	p.change(colleague, func(a *arrivals.ArrivalSeen) { a.Facts.At, a.Facts.Airport = lands, "MAN" })
	pickup := p.do(p.lead, volunteers.AskVolunteer{Offer: p.offer, Arrival: p.guest})
	p.do(p.host, volunteers.AnswerPairing{Pairing: pickup, Accept: true})
	p.hearFrom(colleague)
	expect.Equal(t, p.untoldLandings(pickup), 1)
	p.do(p.host, volunteers.StillGo{Pairing: pickup, Lands: lands, Airport: "MAN"})
	expect.Equal(t, p.untoldLandings(pickup), 0)
}
