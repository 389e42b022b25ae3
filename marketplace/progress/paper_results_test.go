package progress_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestADirectorsPage(t *testing.T) {
	s := newScheme(t, 4)
	author := s.Invite(s.coordinator, members.InvitePerson{Name: "Mina Ward", Org: org, Roles: core.RoleLead | core.RoleCoordinator})
	var workers []core.ID
	for _, name := range []string{"Omar", "Pia"} {
		workers = append(workers, s.Do(s.lead, arrivals.RecordArrival{
			Facts:    core.ArrivalFacts{Org: org, Group: "msw", At: core.InstantOf(s.Now.AddDate(0, 0, 1)), Airport: "LHR", Nights: 10},
			Personal: core.Personal{Given: name, Family: "Kurian"},
		}).Began[0])
	}
	s.Do(s.lead, arrivals.Arrange{Arrival: workers[0], Gap: core.GapBed, Place: guests.OtherPlace{Kind: guests.Hotel, Night: 7925}})
	s.moveIn(s.bookings)
	s.wait(70)
	journey := storetest.Must(s.lead.Journey(t.Context(), workers[0]))
	s.Do(s.lead, journey.SetStage(arrivals.StageRegistered))
	for i, because := range []arrivals.LeavingReason{"treatment", "", "treatment", "pay"} {
		s.Do(s.lead, arrivals.RecordLeaving{Arrival: s.guests[i], Because: because})
	}

	const reasons, registered = "treatment at work (2), pay or living costs (1), not known (1).", "who have become registered: 1 of 2."
	byCoordinator := papers(t, s.progress(), anInternalYear)
	expect.Contains(t, byCoordinator, "£792.50")
	expect.Lacks(t, byCoordinator, "reatment at work")
	expect.Lacks(t, byCoordinator, "1 of 2.")

	s.coordinator = author
	page := s.firstPage(anInternalYear)
	for _, want := range []string{"4 people housed, with 4 hosts 112 nights provided", "10 hotel nights £793 cost of hotels", reasons, registered} {
		expect.Contains(t, page, want)
	}
	shared := papers(t, s.progress(), aYear)
	for _, private := range []string{"otel", "reatment at work", "registered"} {
		expect.Lacks(t, shared, private)
	}
}
