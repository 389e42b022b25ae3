package waiting_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

func TestAnOutingIsOnePlanAndOneCancellation(t *testing.T) {
	s := newScheme(t)
	vic := s.Invite(s.lead, members.InvitePerson{Name: "Vic Kind", Org: "RA2", Roles: core.RoleVolunteer})
	tour := s.Do(vic, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Capacity: 6}}).Began[0]
	at := core.InstantOf(s.Now.AddDate(0, 0, 7))
	var party []core.ID
	for i := range 3 {
		party = append(party, s.Do(s.lead, volunteers.AskVolunteer{Offer: tour, Arrival: s.arrival(s.lead), At: at}).Began[0])
		s.Do(vic, volunteers.AcceptPairing{Pairing: party[i]})
	}
	plans := sure(vic.Agenda(t.Context(), today.Query{Summary: true})).Coming
	expect.Len(t, plans, 1)
	expect.Equal(t, strings.Count(plans[0].Title, "Adaeze"), 3)
	for _, id := range party[:2] {
		s.Do(s.lead, volunteers.TakeBackPairing{Pairing: id})
	}
	news := sure(vic.Agenda(t.Context(), today.Query{Kind: command.TaskSeePairing, Limit: 9})).Tasks
	expect.Len(t, news, 1)
	expect.Equal(t, strings.Count(news[0].Title, "Adaeze"), 2)
	expect.Contains(t, news[0].Detail, "still needed")
}
