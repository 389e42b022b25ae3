package volunteers_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/volunteers"
)

type welcome struct {
	*markettest.World
	volunteer, lead *markettest.Device
	offer, arrival  core.ID
}

func newWelcome(t markettest.TB, edit ...func(*volunteers.MakeOffer)) welcome {
	w := markettest.NewWorld(t)
	s := welcome{World: w, volunteer: w.Join("Siân Rees", "RA2", core.RoleVolunteer), lead: w.Join("Tom Price", "RXX", core.RoleLead)}
	s.offer, s.arrival = s.volunteer.Offer(edit...), s.lead.Arrival()
	return s
}

func TestCapacityIsKeptByOneDevice(t *testing.T) {
	s := newWelcome(t, fixture.AsBuddy(1))
	laptop := s.volunteer.Second()
	p := s.lead.Ask(s.offer, s.arrival)
	if _, err := laptop.Try(volunteers.AnswerPairing{Pairing: p, Accept: true}); err == nil || err.Error() != "Another computer manages this offer. Accept the request on that computer, or transfer the offer to this computer first." {
		t.Errorf("it says %v", err)
	}
	facts := s.Offer(s.offer).Facts
	facts.Capacity = 5
	if _, err := laptop.Try(volunteers.ChangeOffer{Offer: s.offer, Facts: facts}); core.CodeOf(err) != core.Refused {
		t.Errorf("another device changes the capacity: %v", err)
	}
	for want, fact := range map[string]core.Fact{
		"not_keeper":  &core.PairingAnswered{Pairing: p, Accept: true},
		"not_allowed": &core.OfferMoved{To: core.OfferClosed},
	} {
		by := map[string]*markettest.Device{"not_keeper": laptop, "not_allowed": s.lead}[want]
		ref := by.Write(core.Draft{Subject: s.offer, Fact: fact})[0]
		got := fixture.WhyNotInEffect(s.World, s.offer, ref)
		expect.Equal(t, got, want, fact)
	}
	wider := laptop.Write(core.Draft{Subject: s.offer, Fact: &core.OfferChanged{Facts: facts}})[0]
	if got := fixture.WhyNotInEffect(s.World, s.offer, wider); got != "not_keeper" {
		t.Errorf("a capacity from another device is %q", got)
	}
	laptop.Do(volunteers.AnswerPairing{Pairing: p, Reason: core.ReasonTooBusy})
	got := s.Pairing(p)
	expect.Equal(t, got.State, core.PairingDeclined)
	expect.Equal(t, got.Reason, core.ReasonTooBusy)
	s.volunteer.Do(volunteers.ChangeOffer{Offer: s.offer, Facts: facts})
	expect.Equal(t, s.Offer(s.offer).Facts.Capacity, 5)
}

func TestOfferStates(t *testing.T) {
	s := newWelcome(t, func(c *volunteers.MakeOffer) { c.Facts.Until = foundingDay() + 120 })
	day := func(n int) core.Instant { return s.Instant() + core.Instant(n*86400) }
	cases := []struct {
		name string
		at   core.Instant
		want core.OfferState
	}{
		{"today", day(0), core.OfferOpen},
		{"after 90 days", day(90), core.OfferOpen},
		{"after 91 days", day(91), core.OfferLapsed},
		{"after its last day", day(121), core.OfferClosed},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if got := s.Offer(s.offer).StateAt(c.at); got != c.want {
				t.Errorf("it stands at %v", got)
			}
		})
	}
	s.AdvanceTo(s.Today() + 95)
	s.volunteer.Do(volunteers.MoveOffer{Offer: s.offer, To: core.OfferOpen})
	if got := s.Offer(s.offer).StateAt(s.Instant()); got != core.OfferOpen {
		t.Errorf("confirmed again it stands at %v", got)
	}
}

func foundingDay() core.Date { return core.DateOf(markettest.Start) }

// TestNeverBeyondCapacity: whatever the keeper, other devices, strangers to the offer and devices without a network
// write, and in whatever order it arrives, no more pairings are accepted at once than the keeper's log allows; and a
// replica that has only part of the entries never shows more either.
func TestNeverBeyondCapacity(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		most := rapid.IntRange(1, 3).Draw(t, "capacity")
		s := newWelcome(t, fixture.AsBuddy(most))
		laptop, other := s.volunteer.Second(), s.Join("Ann Lee", "RTP", core.RoleLead|core.RoleVolunteer)
		devices := []*markettest.Device{s.volunteer, laptop, other, s.lead}
		pairings := []core.ID{{9}}
		held := map[core.ID]bool{} // as the keeper saw it when it wrote
		for range rapid.IntRange(5, 40).Draw(t, "steps") {
			s.Advance(time.Duration(rapid.IntRange(0, 30).Draw(t, "hours")) * time.Hour)
			d, p := rapid.SampledFrom(devices).Draw(t, "by"), rapid.SampledFrom(pairings).Draw(t, "pairing")
			var fact core.Fact
			switch rapid.IntRange(0, 8).Draw(t, "what") {
			case 0:
				d.Offline()
				continue
			case 1:
				d.Online()
				continue
			case 2, 3:
				r, err := s.lead.Try(volunteers.AskVolunteer{Offer: s.offer, Arrival: s.arrival})
				if err != nil {
					ask := &core.PairingAskedFor{Arrival: s.arrival, GuestOrg: "RXX", Lead: s.lead.Person, Deadline: s.Instant() + 86400}
					r.Began = []core.ID{core.SubjectOf(s.lead.Write(core.Draft{Subject: s.offer, Fact: ask})[0])}
				}
				pairings = append(pairings, r.Began[0])
				continue
			case 4, 5:
				fact = &core.PairingAnswered{Pairing: p, Accept: true}
			case 6:
				fact = &core.PairingTakenBack{Pairing: p}
			case 7:
				fact = &core.PairingFinished{Pairing: p, To: core.PairingEnded, On: s.Today()}
			case 8:
				facts := s.Offer(s.offer).Facts
				facts.Capacity += rapid.IntRange(-1, 3).Draw(t, "more")
				if d != s.volunteer { // the keeper's own changes would change what is allowed
					fact = &core.OfferChanged{Facts: facts}
				} else {
					fact = &core.PairingAnswered{Pairing: p}
				}
			}
			d.Write(core.Draft{Subject: s.offer, Fact: fact})
			if d == s.volunteer {
				if o, err := d.View().OfferOfPairing(p); err == nil {
					pairing, _ := o.PairingByID(p)
					held[p] = pairing.Held
				}
			}
			if n := s.Offer(s.offer).Taken(); n > most {
				t.Fatalf("%d are accepted at once; %d were offered", n, most)
			}
		}
		for _, d := range devices {
			d.Online()
			if n := s.Offer(s.offer).Taken(); n > most {
				t.Fatalf("%d are accepted at once; %d were offered", n, most)
			}
		}
		for p, kept := range held {
			if kept && !s.Pairing(p).Held {
				t.Fatalf("the keeper accepted a pairing, and what came later from others took its place away")
			}
		}
		s.CheckRefold(rapid.Uint64().Draw(t, "seed"), 3)
	})
}
