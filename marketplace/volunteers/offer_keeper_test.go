package volunteers_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

func TestOfferIsHandedOn(t *testing.T) {
	s := newWelcome(t, fixture.AsBuddy(2))
	laptop := s.volunteer.Second()
	first, second := s.lead.Ask(s.offer, s.arrival), s.lead.Ask(s.offer, s.lead.Arrival())
	s.volunteer.Do(volunteers.AnswerPairing{Pairing: first, Accept: true})
	s.Later()
	laptop.Do(volunteers.HandOffer{Offer: s.offer, To: laptop.ID}) // the same person's, though not the keeper
	o := s.Offer(s.offer)
	expect.Equal(t, o.Keeper, laptop.ID)
	expect.Equal(t, o.Epoch, 2)
	expect.Equal(t, o.Kept.Begun, true)
	expect.Equal(t, s.Pairing(first).Held, true)
	_, err := s.volunteer.Try(volunteers.AnswerPairing{Pairing: second, Accept: true})
	fixture.ExpectError(t, err, core.Refused, "Another computer manages")
	s.Later()
	laptop.Do(volunteers.AnswerPairing{Pairing: second, Accept: true})
	if s.Offer(s.offer).Taken() != 2 {
		t.Error("the new keeper's yes does not count")
	}
	facts := s.Offer(s.offer).Facts
	facts.Capacity = 3
	laptop.Do(volunteers.ChangeOffer{Offer: s.offer, Facts: facts})
	laptop.Do(volunteers.FinishPairing{Pairing: first, To: core.PairingEnded})
	expect.Equal(t, s.Pairing(first).Held, false) // the new keeper frees slots and changes their number
	expect.Equal(t, s.Offer(s.offer).Facts.Capacity, 3)
	s.CheckRefold(1, 10)
}

func TestWhoHandsAnOfferOn(t *testing.T) {
	s := newWelcome(t, fixture.AsBuddy(1))
	node := s.Join("RA2's node", "RA2", core.RoleLead)
	_, err := s.lead.Try(volunteers.HandOffer{Offer: s.offer, To: s.lead.ID})
	fixture.ExpectError(t, err, core.NotAllowed, "This offer is managed on someone else's computer")
	_, err = s.volunteer.Try(volunteers.HandOffer{Offer: s.offer, To: s.lead.ID})
	fixture.ExpectError(t, err, core.Refused, "or someone at Royal Surrey NHS Foundation Trust")
	_, err = s.volunteer.Try(volunteers.HandOffer{Offer: s.offer, To: s.volunteer.ID})
	fixture.ExpectError(t, err, core.Refused, "already manages this offer")
	_, err = s.volunteer.Try(volunteers.HandOffer{Offer: s.offer, To: core.DeviceID{9}})
	fixture.ExpectError(t, err, core.NotFound, "has not joined, or has been removed")
	_, err = s.volunteer.Try(volunteers.TakeOffer{Offer: s.offer})
	fixture.ExpectError(t, err, core.NotAllowed, "Only a Settle registrar")
	s.volunteer.Do(volunteers.HandOffer{Offer: s.offer, To: node.ID})
	node.Do(volunteers.HandOffer{Offer: s.offer, To: s.volunteer.ID}) // back to whose offer it is
	opened := s.Offer(s.offer).Kept.Opened
	s.Join("Eve", "RA2", core.RoleHost).Write(
		core.Draft{Subject: s.offer, Fact: &core.OfferHanded{To: s.lead.ID, Ends: opened}},
		core.Draft{Subject: s.offer, Fact: &core.OfferTaken{To: s.lead.ID, Ends: opened}},
		core.Draft{Subject: s.offer, Fact: &core.OfferBegan{Opened: opened}},
		core.Draft{Subject: s.offer, Fact: &core.KeeperTaken{To: s.lead.ID, Ends: opened}}, // a room's
	)
	o := s.Offer(s.offer) // a stranger has no effect
	expect.Equal(t, o.Keeper, s.volunteer.ID)
	expect.Equal(t, o.Epoch, 3)
	expect.Len(t, s.Verdicts(s.offer), 4)
	s.CheckRefold(1, 10)
}

// TestALostKeeperTurnsUp loses a keeper with an unshared acceptance. Its slot is then either taken or still free.
func TestALostKeeperTurnsUp(t *testing.T) {
	for _, c := range []struct {
		name     string
		other    bool
		declined bool
		revoked  bool
		want     core.PairingState
	}{
		{"there is a place", false, false, false, core.PairingAccepted},
		{"another has it", true, false, false, core.PairingDeclined},
		{"somebody said no meanwhile", false, true, false, core.PairingAccepted},
		{"revoked from before it", false, false, true, core.PairingAsked},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newWelcome(t, fixture.AsBuddy(1))
			laptop := s.volunteer.Second()
			first, second := s.lead.Ask(s.offer, s.arrival), s.lead.Ask(s.offer, s.lead.Arrival())
			seen := s.volunteer.View().Head(s.volunteer.ID)
			s.volunteer.Offline()
			s.Later()
			s.volunteer.Do(volunteers.AnswerPairing{Pairing: first, Accept: true})
			s.Founder.Do(volunteers.TakeOffer{Offer: s.offer, To: laptop.ID})
			if c.revoked {
				s.Founder.Do(members.RevokeDevice{Device: s.volunteer.ID, LastGood: &seen})
			}
			s.Later()
			if c.other {
				laptop.Do(volunteers.AnswerPairing{Pairing: second, Accept: true})
			}
			if c.declined {
				s.Founder.Write(core.Draft{Subject: s.offer, Fact: &core.PairingAnswered{Pairing: first}})
			}
			s.Advance(80 * time.Hour) // past the deadline of both questions
			s.volunteer.Online()
			p := s.Pairing(first)
			if p.State != c.want || !p.Claim.IsZero() {
				t.Errorf("the lost keeper's yes stands at %v, want %v", p.State, c.want)
			}
			if o := s.Offer(s.offer); o.Taken() > 1 || o.Keeper != laptop.ID {
				t.Errorf("%d are accepted, %v keeps it", o.Taken(), o.Keeper)
			}
			s.CheckRefold(1, 10)
		})
	}
}

func TestAClaimIsNotAnsweredByHand(t *testing.T) {
	s := newWelcome(t, fixture.AsBuddy(1))
	laptop := s.volunteer.Second()
	p := s.lead.Ask(s.offer, s.arrival)
	s.volunteer.Offline()
	s.volunteer.Do(volunteers.AnswerPairing{Pairing: p, Accept: true})
	s.Later()
	s.Founder.Do(volunteers.TakeOffer{Offer: s.offer, To: laptop.ID})
	laptop.Offline()
	s.volunteer.Online()
	got := s.Pairing(p) // with the keeper away
	expect.Equal(t, got.Claim.IsZero(), false)
	expect.Equal(t, got.StateAt(s.Instant()+100*86400), core.PairingAsked)
	_, err := s.volunteer.Try(volunteers.AnswerPairing{Pairing: p})
	fixture.ExpectError(t, err, core.Refused, "already been accepted on another computer")
	laptop.Online()
	if got := s.Pairing(p); got.State != core.PairingAccepted {
		t.Errorf("with the keeper back it is %v", got.State)
	}
	s.CheckRefold(1, 10)
}

// TestNeverBeyondCapacityInAnyEpoch has several devices keep an offer, in turn and concurrently, some offline and some
// bypassing the commands. No replica ever exceeds the capacity, and after they synchronise every claim is answered.
func TestNeverBeyondCapacityInAnyEpoch(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		most := rapid.IntRange(1, 3).Draw(t, "capacity")
		s := newWelcome(t, fixture.AsBuddy(most))
		laptop, node := s.volunteer.Second(), s.Join("Ann Lee", "RA2", core.RoleLead|core.RoleRegistrar)
		devices := []*markettest.Device{s.volunteer, laptop, node, s.Founder}
		pairings := []core.ID{{9}}
		check := func() {
			for _, d := range append(devices, s.lead) {
				o, err := d.View().Offer(s.offer)
				if err != nil {
					t.Fatalf("the offer has gone: %v", err)
				}
				if n := o.Taken(); n > most {
					t.Fatalf("%d are accepted at once; %d were offered", n, most)
				}
			}
		}
		for range rapid.IntRange(5, 40).Draw(t, "steps") {
			s.Advance(time.Duration(rapid.IntRange(0, 20).Draw(t, "hours")) * time.Hour)
			d, p := rapid.SampledFrom(devices).Draw(t, "by"), rapid.SampledFrom(pairings).Draw(t, "pairing")
			to := rapid.SampledFrom(devices).Draw(t, "to").ID
			var err error
			switch rapid.IntRange(0, 10).Draw(t, "what") {
			case 0:
				d.Offline()
			case 1:
				d.Online()
			case 2, 3:
				ask := &core.PairingAskedFor{Arrival: s.arrival, GuestOrg: "RXX", Lead: s.lead.Person, Deadline: s.Instant() + 3*86400}
				pairings = append(pairings, core.SubjectOf(s.lead.Write(core.Draft{Subject: s.offer, Fact: ask})[0]))
			case 4, 5:
				_, err = d.Try(volunteers.AnswerPairing{Pairing: p, Accept: true})
			case 6:
				// Once the keeper has raised the fold's capacity (see Offer.raise), only its commands keep the limit.
				if o, _ := d.View().Offer(s.offer); o.Facts.Capacity == most {
					d.Write(core.Draft{Subject: s.offer, Fact: &core.PairingAnswered{Pairing: p, Accept: true}})
				}
			case 7:
				_, err = d.Try(volunteers.TakeBackPairing{Pairing: p})
			case 8:
				_, err = d.Try(volunteers.HandOffer{Offer: s.offer, To: to})
			case 9:
				_, err = d.Try(volunteers.TakeOffer{Offer: s.offer, To: to})
			case 10:
				_, err = d.Try(volunteers.AnswerPairing{Pairing: p, Reason: core.ReasonTooBusy})
			}
			if err != nil && core.CodeOf(err) == "internal" {
				t.Fatalf("refused without a sentence: %v", err)
			}
			check()
		}
		for _, d := range devices {
			d.Online()
			check()
		}
		for _, p := range s.Offer(s.offer).Pairings {
			if !p.Claim.IsZero() {
				t.Fatalf("a keeper's yes has no answer: %+v", p)
			}
		}
		s.CheckRefold(rapid.Uint64().Draw(t, "seed"), 3)
	})
}
