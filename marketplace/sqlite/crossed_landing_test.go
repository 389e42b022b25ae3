package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// olderConfirmation is what versions before 0.6.0 wrote.
type olderConfirmation struct{ room, booking m.ID }

func (c olderConfirmation) Decide(m.View) ([]m.Draft, error) {
	return []m.Draft{{Subject: c.room, Fact: &m.BookingConfirmed{Booking: c.booking}}}, nil
}

// delayOffline moves the landing on a colleague's computer, which it returns without sharing.
func (p *plan) delayOffline() *sqlite.Store {
	colleague := invite(p.t, p.founder, p.c, p.t.TempDir(), "Lea Osei", "RXX", m.RoleLead)
	for range 2 {
		p.meet()
		even(p.t, p.founder, colleague)
	}
	p.change(colleague, func(a *m.ArrivalSeen) { a.Facts.At += 3 * 3600 })
	return colleague
}

func (p *plan) hearFrom(s *sqlite.Store) {
	even(p.t, p.founder, s)
	p.meet()
}

func (p *plan) untoldLandings(about m.ID) (n int) {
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
			p.do(p.lead, m.CancelBooking{Booking: p.booking, Reason: m.ReasonOther})
			p.booking = p.do(p.lead, m.RequestBooking{Room: p.room, Arrivals: []m.ID{p.guest}, Dates: p.dates})
			p.do(p.host, m.AcceptBooking{Booking: p.booking})
			colleague := p.delayOffline()
			tell := func(s *sqlite.Store) { p.do(s, sure(s.Notices(t.Context(), p.booking))[0].Told(m.InstantOf(p.c.now))) }
			tell(colleague)
			if c.heard {
				p.hearFrom(colleague)
			}
			if c.older {
				p.do(p.lead, olderConfirmation{p.room, p.booking})
			} else {
				p.do(p.lead, m.ConfirmBooking{Booking: p.booking})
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
	p.do(p.lead, m.TakeBackPairing{Pairing: p.lift().Pairing, Reason: m.ReasonPlansChanged})
	colleague := p.delayOffline()
	taxi := m.Arrange{Arrival: p.guest, Gap: m.GapPickup}
	p.do(p.lead, taxi)
	p.hearFrom(colleague)
	expect.Equal(t, p.page(p.lead).PickupGap.Cause, m.CauseMoved)
	p.do(p.lead, taxi)
	expect.Equal(t, p.page(p.lead).PickupGap, m.Gap{})
}

func TestADriverHearsOfALandingThatTheRequestMissed(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, m.TakeBackPairing{Pairing: p.lift().Pairing, Reason: m.ReasonPlansChanged})
	lands, colleague := p.page(p.lead).At, p.delayOffline()
	p.change(colleague, func(a *m.ArrivalSeen) { a.Facts.At, a.Facts.Airport = lands, "MAN" })
	pickup := p.do(p.lead, m.AskVolunteer{Offer: p.offer, Arrival: p.guest})
	p.do(p.host, m.AnswerPairing{Pairing: pickup, Accept: true})
	p.hearFrom(colleague)
	expect.Equal(t, p.untoldLandings(pickup), 1)
	p.do(p.host, m.StillGo{Pairing: pickup, Lands: lands, Airport: "MAN"})
	expect.Equal(t, p.untoldLandings(pickup), 0)
}
