package volunteers_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/volunteers"
)

func TestPickup(t *testing.T) {
	s := newWelcome(t)
	p := s.lead.Ask(s.offer, s.arrival)
	pairing := s.Pairing(p)
	expect.Equal(t, pairing.Facts.At, s.Arrival(s.arrival).Facts.At)
	expect.Equal(t, pairing.Facts.Deadline, s.Instant()+72*3600)
	if fields, _ := s.volunteer.View().Opened(pairing.Asked); fields[core.FieldFlight] != "BA 076" || fields[core.FieldGivenName] != "Adaeze" {
		t.Errorf("the volunteer reads %v", fields)
	}
	if fields, _ := s.Founder.View().Opened(pairing.Asked); len(fields) != 0 {
		t.Errorf("somebody else reads %v", fields)
	}
	s.Later()
	s.volunteer.Do(volunteers.AnswerPairing{Pairing: p, Accept: true})
	if o := s.Offer(s.offer); o.StateAt(s.Instant()) != core.OfferOpen || o.Taken() != 1 {
		t.Errorf("the offer stands at %v with %d taken", o.StateAt(s.Instant()), o.Taken())
	}
	if _, err := s.lead.Try(volunteers.LogContact{Pairing: p}); core.CodeOf(err) != core.Refused {
		t.Errorf("a pickup logs contacts: %v", err)
	}
	s.AdvanceTo(s.Arrival(s.arrival).Facts.At.Date())
	s.lead.Do(volunteers.FinishPairing{Pairing: p, To: core.PairingDone})
	got := s.Pairing(p)
	expect.Equal(t, got.State, core.PairingDone)
	expect.Equal(t, got.FinishedOn, s.Today())
	if o := s.Offer(s.offer); o.StateAt(s.Instant()) != core.OfferOpen {
		t.Errorf("the offer stands at %v", o.StateAt(s.Instant()))
	}
	s.CheckRefold(1, 5)
}

func TestFreeingASlotKeepsAPickupUndone(t *testing.T) {
	for _, keeperMissesUndo := range []bool{true, false} {
		s := newWelcome(t)
		p := s.lead.Ask(s.offer, s.arrival)
		s.volunteer.Do(volunteers.AnswerPairing{Pairing: p, Accept: true})
		done := volunteers.FinishPairing{Pairing: p, To: core.PairingDone}
		s.lead.Do(done)
		next := s.lead.Ask(s.offer, s.lead.Arrival())
		s.volunteer.Offline()
		s.lead.Do(volunteers.ReopenPairing{Pairing: p})
		s.Later()
		if keeperMissesUndo {
			s.volunteer.Do(volunteers.AnswerPairing{Pairing: next, Accept: true})
		}
		s.volunteer.Online()
		expect.Equal(t, s.Pairing(p).Held, !keeperMissesUndo)
		expect.Equal(t, s.Pairing(p).State, core.PairingAccepted)

		s.volunteer.Do(done)
		expect.Equal(t, s.Pairing(p).State, core.PairingDone)
		expect.Equal(t, s.Pairing(p).Held, false)
		s.CheckRefold(1, 5)
	}
}

func TestDeadlineOfAQuestion(t *testing.T) {
	s := newWelcome(t)
	s.AdvanceTo(s.Arrival(s.arrival).Facts.At.Date() - 1)
	p := s.lead.Ask(s.offer, s.arrival)
	if got := s.Pairing(p); got.Facts.Deadline.String() != "6 December 2026, 20:00" { // not at 06:05
		t.Errorf("a day before the flight the answer is due by %s", got.Facts.Deadline)
	}
	s.Advance(24 * time.Hour)
	if got := s.Pairing(p).StateAt(s.Instant()); got != core.PairingExpired {
		t.Errorf("after the flight the question stands at %v", got)
	}
	_, err := s.volunteer.Try(volunteers.AnswerPairing{Pairing: p, Accept: true})
	if want := "This request expired on 6 December 2026, 20:00. You do not need to do anything."; err == nil || err.Error() != want {
		t.Errorf("it says %v", err)
	}
	late := s.volunteer.Write(core.Draft{Subject: s.offer, Fact: &core.PairingAnswered{Pairing: p, Accept: true}})[0]
	if got := fixture.WhyNotInEffect(s.World, s.offer, late); got != "late" {
		t.Errorf("a yes that is too late is %q", got)
	}
}

func TestAskIsRefused(t *testing.T) {
	cases := []struct {
		name string
		do   func(s welcome) error
		want string
	}{
		{"twice", func(s welcome) error {
			s.lead.Ask(s.offer, s.arrival)
			_, err := s.lead.Try(volunteers.AskVolunteer{Offer: s.offer, Arrival: s.arrival})
			return err
		}, "This volunteer has already been asked to help this person. Wait for their answer or withdraw the request."},
		{"while paused", func(s welcome) error {
			s.volunteer.Do(volunteers.MoveOffer{Offer: s.offer, To: core.OfferPaused})
			_, err := s.lead.Try(volunteers.AskVolunteer{Offer: s.offer, Arrival: s.arrival})
			return err
		}, "This offer is paused. Ask another volunteer."},
		{"at the time of another", func(s welcome) error {
			s.volunteer.Do(volunteers.AnswerPairing{Pairing: s.lead.Ask(s.offer, s.arrival), Accept: true})
			_, err := s.lead.Try(volunteers.AskVolunteer{Offer: s.offer, Arrival: s.lead.Arrival()})
			return err
		}, "This volunteer is already helping someone at about that time. Choose another volunteer or time."},
		{"at another airport", func(s welcome) error {
			a := s.lead.Arrival(func(c *arrivals.RecordArrival) { c.Facts.Airport = "LGW" })
			_, err := s.lead.Try(volunteers.AskVolunteer{Offer: s.offer, Arrival: a})
			return err
		}, "This volunteer only offers pickups from LHR, but the flight lands at LGW. Ask someone else."},
		{"on another day", func(s welcome) error {
			offer := s.volunteer.Offer(func(c *volunteers.MakeOffer) { c.Facts.Days = 1 << 5 })
			_, err := s.lead.Try(volunteers.AskVolunteer{Offer: offer, Arrival: s.arrival})
			return err
		}, "This volunteer is not available on Mondays. Choose another day or another volunteer."},
		{"after the last day", func(s welcome) error {
			offer := s.volunteer.Offer(func(c *volunteers.MakeOffer) { c.Facts.Until = s.Today() + 3 })
			_, err := s.lead.Try(volunteers.AskVolunteer{Offer: offer, Arrival: s.arrival})
			return err
		}, "This volunteer is only available until 5 November 2026, so they cannot help on 7 December 2026. Choose an earlier date or another volunteer."},
		{"for another trust's arrival", func(s welcome) error {
			_, err := s.volunteer.Try(volunteers.AskVolunteer{Offer: s.offer, Arrival: s.arrival})
			return err
		}, "Only a lead at Surrey and Borders Partnership NHS Foundation Trust or a coordinator can change this arrival’s record."},
		{"a tour at no time", func(s welcome) error {
			offer := s.volunteer.Offer(func(c *volunteers.MakeOffer) { c.Facts.Kind = core.OfferTour })
			_, err := s.lead.Try(volunteers.AskVolunteer{Offer: offer, Arrival: s.arrival})
			return err
		}, "Enter the date and time."},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if err := c.do(newWelcome(t)); err == nil || err.Error() != c.want {
				t.Errorf("it says %v", err)
			}
		})
	}
}

func TestBuddyLogsContacts(t *testing.T) {
	s := newWelcome(t, fixture.AsBuddy(2))
	p := s.lead.Ask(s.offer, s.arrival)
	s.volunteer.Do(volunteers.AnswerPairing{Pairing: p, Accept: true})
	s.volunteer.Do(volunteers.LogContact{Pairing: p, How: core.ContactCall})
	s.AdvanceTo(s.Today() + 7)
	s.volunteer.Do(volunteers.LogContact{Pairing: p, How: core.ContactMissed})
	got := s.Pairing(p).Contacts
	expect.Len(t, got, 2)
	expect.Equal(t, got[1].How, core.ContactMissed)
	if _, err := s.volunteer.Try(volunteers.FinishPairing{Pairing: p, To: core.PairingDone}); err == nil || err.Error() != "That outcome does not apply to this type of help (Buddy). Choose “Ended”." {
		t.Errorf("it says %v", err)
	}
	s.volunteer.Do(volunteers.FinishPairing{Pairing: p, To: core.PairingEnded})
	if s.Offer(s.offer).Taken() != 0 {
		t.Error("an ended pairing still takes a place")
	}
}

// TestLeadTakesBack: the lead withdraws an accepted pairing. The next request can use the slot, which the keeper frees
// in its log when it accepts.
func TestLeadTakesBack(t *testing.T) {
	s := newWelcome(t)
	first := s.lead.Ask(s.offer, s.arrival)
	s.volunteer.Do(volunteers.AnswerPairing{Pairing: first, Accept: true})
	s.Later()
	s.lead.Do(volunteers.TakeBackPairing{Pairing: first, Reason: core.ReasonPlansChanged})
	p := s.Pairing(first)
	expect.Equal(t, p.State, core.PairingWithdrawn)
	expect.Equal(t, p.Held, true)
	s.Later()
	second := s.lead.Ask(s.offer, s.lead.Arrival())
	s.volunteer.Do(volunteers.AnswerPairing{Pairing: second, Accept: true})
	a, b := s.Pairing(first), s.Pairing(second)
	expect.Equal(t, a.Held, false)
	expect.Equal(t, b.State, core.PairingAccepted)
	s.CheckRefold(1, 5)
}
