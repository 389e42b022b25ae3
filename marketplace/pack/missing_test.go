package pack_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// doubts returns what the Gaps view asks the lead to check about a bed and a pickup that it does not show as ready.
func (w *world) doubts(lands core.Instant) string {
	days := int(lands.Date() - core.DateOf(w.now))
	people, err := w.store.Overview(w.t.Context(), today.OverviewFilter{GapFilter: arrivals.GapFilter{Within: days}})
	expect.NoError(w.t, err)
	p := people[slices.IndexFunc(people, func(p today.Person) bool { return p.Arrival == w.arrival })]
	var all []string
	for _, want := range []arrivals.Want{arrivals.WantBed, arrivals.WantPickup} {
		if need := p.Ready[want]; need.State != arrivals.ProvisionDone {
			all = append(all, need.Label+": "+need.Note)
		}
	}
	return strings.Join(all, ", ")
}

func TestAPlanThatNoLongerFitsIsNeverReady(t *testing.T) {
	const small, away = "Check: Room too small", "Check: Driver away"
	for name, c := range map[string]struct {
		change    func(*sharers)
		anju, bea string
	}{
		"nothing changes": {func(*sharers) {}, "", ""},
		"a new need":      {func(s *sharers) { s.beaNeeds(core.NeedStepFree) }, "", "Check: May not suit"},
		"a child, who fills the shared room and car": {
			func(s *sharers) { s.beaNeeds(core.NeedChildren) }, small, small + ", Check: Too few seats",
		},
		"a taxi": {func(s *sharers) { s.bea.do(arrivals.Arrange{Arrival: s.bea.arrival, Gap: core.GapPickup}) }, "", "Check: Extra driver"},
		"the driver's holiday": {func(s *sharers) {
			days := core.Range{From: s.lands.Date() - 1, To: s.lands.Date() + 3}
			s.bea.do(volunteers.DescribeVolunteer{Person: s.driver, Profile: volunteers.VolunteerProfile{Away: []core.Range{days}}})
		}, away, away},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSharers(t)
			c.change(s)
			for w, want := range map[*world]string{s.anju: c.anju, s.bea: c.bea} {
				expect.Equal(t, w.doubts(s.lands), want)
				expect.Equal(t, slices.Contains(w.gaps(), "plans"), want != "", "the warning before sending the pack")
				expect.Equal(t, slices.Contains(w.gaps(), "pickup"), want == away, "the driver is left out")
			}
			expect.Equal(t, s.detail().Gap.Kind == core.GapMisfit, strings.Contains(c.bea, small) || strings.Contains(c.bea, "suit"), "the booking's page")
		})
	}
}

func TestABuddyWhoDeclinesPutsNoPickupInDoubt(t *testing.T) {
	s := newSharers(t)
	offer := s.bea.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: s.driver, Capacity: 1}}).Began[0]
	s.bea.do(volunteers.AnswerPairing{Pairing: s.bea.do(volunteers.AskVolunteer{Offer: offer, Arrival: s.bea.arrival}).Began[0]})
	expect.Contains(t, fmt.Sprint(s.bea.pack().Arrival.Tasks), "They declined the request")
	expect.Equal(t, s.bea.doubts(s.lands), "")
}
