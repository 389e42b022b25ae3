package waiting_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

func TestSomeoneWhoLosesABuddyWaitsForAnother(t *testing.T) {
	for _, pulledOut := range []bool{false, true} {
		s := newScheme(t)
		ada := s.arrival(s.lead)
		s.Do(s.lead, volunteers.AnswerPairing{Pairing: s.ask(ada, core.OfferBuddy, "")})
		s.shows(0)
		buddy := s.ask(ada, core.OfferBuddy, "")
		s.accept(buddy)
		s.wait(40)
		if pulledOut {
			s.Do(s.lead, volunteers.StopHelping{Pairing: buddy})
		} else {
			s.Do(s.lead, volunteers.TakeBackPairing{Pairing: buddy, Reason: core.ReasonNotSuitable})
		}
		s.shows(1, "no buddy")
		expect.Len(t, s.proposed(core.OfferBuddy), 1)
		if pulledOut {
			s.wait(volunteers.BuddyDays - 40)
		} else {
			s.Do(s.lead, waiting.Withdraw{Arrival: ada, Kind: core.OfferBuddy})
		}
		s.shows(0)
	}
}

func TestAnUnsuitableMentorLeavesAWishUnlessTheHelpIsConfidential(t *testing.T) {
	for title, gaps := range map[string][]string{"Band 6 interviews": {"no mentor"}, "Wellbeing coaching": nil} {
		s := newScheme(t)
		mentor := s.ask(s.arrival(s.lead), core.OfferMentor, title)
		s.accept(mentor)
		s.Do(s.lead, volunteers.LogContact{Pairing: mentor})
		s.wait(60)
		s.Do(s.lead, waiting.Replace{Pairing: mentor, Unsuited: true})
		s.shows(len(gaps), gaps...)
	}
}

func TestAColleagueWaitsAgainWhenOneOfHerVolunteersLeaves(t *testing.T) {
	s := newScheme(t)
	joy := s.Do(s.lead, arrivals.RecordColleague{Personal: core.Personal{Given: "Joy", Family: "Eze"}}).Began[0]
	var last core.ID
	for _, kind := range []core.OfferKind{core.OfferMentor, core.OfferCoach} {
		last = s.ask(joy, kind, "")
		s.accept(last)
		s.Do(s.lead, volunteers.LogContact{Pairing: last})
	}
	s.wait(60)
	coach := sure(s.lead.Pairings(t.Context(), volunteers.PairingFilter{IDPrefix: last.String()}))[0].VolunteerID
	s.Do(s.lead, members.ChangeRoles{Person: coach, Org: "RA2"})
	s.shows(1, "no career coach")
	expect.Len(t, s.proposed(core.OfferCoach), 1)
	p := sure(s.lead.WaitingForHelp(t.Context(), waiting.Filter{})).People[0]
	s.Do(s.lead, waiting.Ways(p.Journey, p.Awaited[0])[1].Do)
	s.shows(0)
}
