package waiting_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

func (s scheme) cautions(c command.Command) string {
	return strings.Join(caution.Load(s.T.Context(), s.lead, c).Sentences(caution.Read), " ")
}

// tourBy offers a tour for one person, by the volunteer of a pairing.
func (s scheme) tourBy(pairing core.ID) core.ID {
	volunteer := sure(s.lead.Pairings(s.T.Context(), volunteers.PairingFilter{IDPrefix: pairing.String()}))[0].VolunteerID
	return s.Do(s.lead, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Volunteer: volunteer, Capacity: 1}}).Began[0]
}

func TestAnUnsuitableVolunteerIsNotSuggestedForOtherHelp(t *testing.T) {
	for reason, suggested := range map[core.Reason]int{core.ReasonNotSuitable: 0, core.ReasonPlansChanged: 1} {
		s := newScheme(t)
		ada, at := s.arrival(s.lead), core.InstantOf(s.Now.AddDate(0, 0, 7))
		buddy := s.ask(ada, core.OfferBuddy, "")
		s.accept(buddy)
		s.Do(s.lead, volunteers.TakeBackPairing{Pairing: buddy, Reason: reason})
		byHand := volunteers.AskVolunteer{Arrival: ada, Offer: s.tourBy(buddy), At: at}
		for guest, want := range map[core.ID]int{ada: suggested, s.arrival(s.lead): 1} {
			choice := match.Choice{Kind: core.OfferTour, At: at, Arrivals: []core.ID{guest}}
			expect.Len(t, sure(match.Read(t.Context(), s.lead, match.Propose, choice)).Matched, want, reason)
		}
		expect.Equal(t, strings.Contains(s.cautions(byHand), "was cancelled"), suggested == 0)
		s.Do(s.lead, byHand)
	}
}

func TestAFullTourIsRefusedAsFull(t *testing.T) {
	s := newScheme(t)
	ask := volunteers.AskVolunteer{Arrival: s.arrival(s.lead), At: core.InstantOf(s.Now.AddDate(0, 0, 7))}
	ask.Offer = s.tourBy(s.ask(ask.Arrival, core.OfferBuddy, ""))
	s.accept(s.Do(s.lead, ask).Began[0])
	ask.Arrival = s.arrival(s.lead)
	_, err := s.lead.Do(t.Context(), ask)
	expect.Contains(t, core.Sentence(err), "is full")
}

func TestRemovingAWishSaysThatItsMatchContinues(t *testing.T) {
	s := newScheme(t)
	ada := s.arrival(s.lead)
	s.Do(s.lead, wishes(ada, "mentor", "bank"))
	for kind, remove := range map[core.OfferKind]command.Command{
		core.OfferBuddy: arrivals.RecordAnswers{Arrival: ada, Buddy: core.WishNo}, core.OfferMentor: wishes(ada, "bank"),
	} {
		pairing := s.ask(ada, kind, "")
		s.accept(pairing)
		expect.Contains(t, s.cautions(remove), "pair take-back "+pairing.String()[:8])
		expect.Equal(t, s.cautions(wishes(ada, "mentor")), "")
		expect.Equal(t, s.cautions(arrivals.RecordAnswers{Arrival: ada, Buddy: core.WishYes}), "")
		s.Do(s.lead, volunteers.TakeBackPairing{Pairing: pairing})
		expect.Equal(t, s.cautions(remove), "")
	}
}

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

func TestACoordinatorDoesNotCountAWishThatMayBeTickedInPrivate(t *testing.T) {
	for step, forLead := range map[string]int{"career": 0, "worship": 1, "wellbeing": 1} {
		s := newScheme(t)
		joan := s.Invite(s.lead, members.InvitePerson{Name: "Joan Ede", Org: "RXX", Roles: core.RoleLead})
		ada := s.arrival(joan)
		s.Do(joan, wishes(ada, "coach", "worship"))
		s.Do(joan, arrivals.TickStep{Arrival: ada, Step: step, State: core.StepDone})
		expect.Len(t, sure(joan.WaitingForHelp(t.Context(), waiting.Filter{})).People, forLead)
		expect.Equal(t, sure(s.lead.WaitingForHelp(t.Context(), waiting.Filter{})), waiting.List{Unreadable: map[string]int{"RXX": 1}})
		expect.Len(t, s.proposed(core.OfferCoach), 0)
	}
}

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
