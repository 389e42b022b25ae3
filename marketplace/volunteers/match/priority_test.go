package match_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func matched(p *match.Proposal) (all []core.ID) {
	for _, line := range p.Matched {
		all = append(all, line.Arrival)
	}
	return all
}

func TestScarceVolunteersGoToTheEarliest(t *testing.T) {
	for _, people := range []int{4, 30} { // with and without the exact search
		w := newWorld(t)
		w.offer("Ann", core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1, Outcodes: []string{"GU2"}})
		w.offers(core.OfferBuddy, 1, "Bea")
		w.describe("Ann", volunteers.VolunteerProfile{Group: "doctor"})
		earliest := []core.ID{w.landing(-48, "LHR", 0), w.landing(-24, "LHR", 0)}
		for i := range people - 2 { // who all suit Ann better
			w.lead.Arrival(func(c *arrivals.RecordArrival) { c.Facts.Group, c.Facts.At = "doctor", c.Facts.At+core.Instant(i*3600) })
		}
		expect.Equal(t, matched(w.propose(core.OfferBuddy)), earliest, people)
	}
}

func TestFullCarsThatLandWeeksLaterDoNotUseUpADriver(t *testing.T) {
	w := newWorld(t)
	w.offers(core.OfferPickup, 4, "Ann")
	first := w.landing(-14*24, "LHR", 0)
	for i := range 6 {
		w.landing(i/2*24, "LHR", 0)
	}
	all := matched(w.propose(core.OfferPickup))
	expect.Equal(t, slices.Index(all, first), 0)
	expect.Len(t, all, 5)
}

func TestAnApprovedDriverOnTheSameTripComesFirst(t *testing.T) {
	w := newWorld(t)
	ann, bea := w.offers(core.OfferPickup, 2, "Ann")[0], w.offers(core.OfferPickup, 4, "Bea")[0]
	w.describe("Bea", volunteers.VolunteerProfile{Group: "nurse"})
	w.Founder.Do(safety.Approve{People: []core.ID{w.helpers["Ann"].Person}, Checks: safety.AllChecks})
	for _, car := range []core.ID{ann, bea} {
		w.lead.Do(inTurn(w.lead.Arrival(), core.OfferPickup, car))
	}
	next := w.lead.Arrival()
	expect.Equal(t, w.rank(next, core.OfferPickup).Candidates[0].Name, "Ann")
	w.lead.Arrival()
	expect.Equal(t, loads(w.propose(core.OfferPickup)), []int{1, 1}, "her last seat is used, though Bea has room for both")
}

func TestApprovedVolunteersComeFirstWithTheirOwnWords(t *testing.T) {
	w := newWorld(t)
	ann := w.Join("Ann", "RXX", core.RoleVolunteer)
	ann.Do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 2}, Title: "A small car", Note: "One suitcase each"})
	w.Founder.Do(safety.Approve{People: []core.ID{ann.Person}, Checks: safety.AllChecks})
	w.lead.Do(inTurn(w.lead.Arrival(), core.OfferPickup, w.offers(core.OfferPickup, 6, "Bea")...))

	all := w.rank(w.lead.Arrival(), core.OfferPickup).Candidates
	expect.Equal(t, []string{all[0].Name, all[0].Title, all[0].Note, all[1].Title}, []string{"Ann", "A small car", "One suitcase each", ""})
	for range 3 {
		w.lead.Arrival()
	}
	expect.Equal(t, loads(w.propose(core.OfferPickup)), []int{2, 2}, "her car is filled, though Bea has room for everyone")
}
