package match_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func (w *world) rank(arrival core.ID, kind core.OfferKind) match.Ranking {
	return read(w, match.Rank, match.Need{Arrival: arrival, Kind: kind})
}

func TestLanguageAndOriginCountOnlyIfWanted(t *testing.T) {
	w := newWorld(t)
	w.offer("Bindu", core.OfferFacts{Kind: core.OfferBuddy, Capacity: 3, Languages: []string{"en", "ml"}})
	w.offer("Joan", core.OfferFacts{Kind: core.OfferBuddy, Capacity: 3, Languages: []string{"en"}, Outcodes: []string{"GU2"}})
	w.describe("Bindu", volunteers.VolunteerProfile{FromAbroad: true})
	w.describe("Joan", volunteers.VolunteerProfile{Group: "nurse", Site: "RA201"})
	asha := w.lead.Arrival(func(c *arrivals.RecordArrival) { c.Facts.Languages, c.Facts.Site = []string{"en", "ml"}, "RA201" })

	all := w.rank(asha, core.OfferBuddy).Candidates
	expect.Equal(t, all[0].Reasons, []string{"Same staff group", "Same workplace", "About 1 mile from the person’s workplace", "Helping 0 now (limit 3)"})
	expect.Equal(t, all[1].Reasons, []string{"Helping 0 now (limit 3)"})

	w.lead.Do(arrivals.RecordAnswers{Arrival: asha, Texts: map[core.Field]string{core.FieldMatchBy: "abroad, language"}})
	best := w.rank(asha, core.OfferBuddy).Candidates[0]
	expect.Equal(t, best.Reasons, []string{"Speaks Malayalam", "Also moved to the UK", "Helping 0 now (limit 3)"})
	expect.Equal(t, best.Points, 65)
}

func TestTheirManagerIsNeverSuggested(t *testing.T) {
	for typed, candidates := range map[string]int{
		"Siân Rees": 0, "REES, Sian": 0, "Dr S Rees, ward 7": 0, "Sister Rees": 0, "sian.rees@example.org": 0, "Tom Rees": 1, "Siân Price": 1,
	} {
		w := newWorld(t)
		w.offers(core.OfferMentor, 1, "Siân Rees")
		colleague := w.lead.Do(arrivals.RecordColleague{Personal: core.Personal{Given: "Asha"}, Manager: typed}).Began[0]
		expect.Len(t, w.rank(colleague, core.OfferMentor).Candidates, candidates, typed)
	}
}

func TestAFormerGuestIsNotTheirOwnMentor(t *testing.T) {
	w := newWorld(t)
	w.offers(core.OfferMentor, 1, "Ada Obi")
	ada := w.lead.Arrival(func(c *arrivals.RecordArrival) { c.Personal.Given, c.Personal.Family = "Ada", "Obi" })
	expect.Len(t, w.rank(ada, core.OfferMentor).Candidates, 1, "someone who has not landed can only be a namesake")
	w.AdvanceTo(w.Today() + 90)
	expect.Len(t, w.rank(ada, core.OfferMentor).Candidates, 0)
}

func TestConfidentialHelpIsNeverSuggested(t *testing.T) {
	w := newWorld(t)
	asha := w.lead.Arrival()
	coaching := w.Founder.Do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferCoach, Capacity: 1}, Title: "Well-being coaching"}).Began[0]
	expect.Len(t, w.rank(asha, core.OfferCoach).Candidates, 0)
	_, err := match.Propose(w.lead.View(), match.Choice{Kind: core.OfferWorship})
	expect.Equal(t, core.CodeOf(err), core.Refused)
	for _, offer := range append(w.offers(core.OfferWorship, 1, "Joan"), coaching) {
		expect.Contains(t, read(w, match.CautionFor, volunteers.AskVolunteer{Offer: offer, Arrival: asha}).Words, "Every lead and coordinator can see who is matched")
	}
}

func TestAShortageIsExplained(t *testing.T) {
	lands := core.NewDate(2026, 12, 6)
	for why, facts := range map[string]core.OfferFacts{
		"Nobody is offering pickups from Gatwick":                                  {Capacity: 4, Airports: []string{"LHR"}},
		"Nobody is offering pickups from Gatwick on Sundays":                       {Capacity: 4, Days: 0x3f},
		"Nobody is offering pickups from Gatwick on 6 December 2026":               {Capacity: 4, Until: lands - 1},
		"Nobody is offering pickups from Gatwick on that day with 3 or more seats": {Capacity: 2},
		"The volunteers who could help are away":                                   {Capacity: 3},
	} {
		w := newWorld(t)
		facts.Kind = core.OfferPickup
		w.offer("Joan", facts)
		w.describe("Joan", volunteers.VolunteerProfile{Away: []core.Range{{From: lands, To: lands + 1}}})
		w.landing(-24, "LGW", core.NeedCouple|core.NeedChildren)
		p := read(w, match.Propose, match.Choice{Kind: core.OfferPickup})
		expect.Equal(t, p.Unmatched[0].Why, why)
		expect.Contains(t, p.Recruit[0].Who, "Drivers for Gatwick")
	}
}
