package waiting_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/today"
)

func (s scheme) cautions(c m.Command) string {
	return strings.Join(caution.Load(s.T.Context(), s.lead, c).Sentences(caution.Read), " ")
}

// tourBy offers a tour for one person, by the volunteer of a pairing.
func (s scheme) tourBy(pairing m.ID) m.ID {
	volunteer := sure(s.lead.Pairings(s.T.Context(), m.PairingFilter{IDPrefix: pairing.String()}))[0].VolunteerID
	return s.Do(s.lead, m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferTour, Volunteer: volunteer, Capacity: 1}}).Began[0]
}

func TestAnUnsuitableVolunteerIsNotSuggestedForOtherHelp(t *testing.T) {
	for reason, suggested := range map[m.Reason]int{m.ReasonNotSuitable: 0, m.ReasonPlansChanged: 1} {
		s := newScheme(t)
		ada, at := s.arrival(s.lead), m.InstantOf(s.Now.AddDate(0, 0, 7))
		buddy := s.ask(ada, m.OfferBuddy, "")
		s.accept(buddy)
		s.Do(s.lead, m.TakeBackPairing{Pairing: buddy, Reason: reason})
		byHand := m.AskVolunteer{Arrival: ada, Offer: s.tourBy(buddy), At: at}
		for guest, want := range map[m.ID]int{ada: suggested, s.arrival(s.lead): 1} {
			choice := match.Choice{Kind: m.OfferTour, At: at, Arrivals: []m.ID{guest}}
			expect.Len(t, sure(match.Read(t.Context(), s.lead, match.Propose, choice)).Matched, want, reason)
		}
		expect.Equal(t, strings.Contains(s.cautions(byHand), "was cancelled"), suggested == 0)
		s.Do(s.lead, byHand)
	}
}

func TestAFullTourIsRefusedAsFull(t *testing.T) {
	s := newScheme(t)
	ask := m.AskVolunteer{Arrival: s.arrival(s.lead), At: m.InstantOf(s.Now.AddDate(0, 0, 7))}
	ask.Offer = s.tourBy(s.ask(ask.Arrival, m.OfferBuddy, ""))
	s.accept(s.Do(s.lead, ask).Began[0])
	ask.Arrival = s.arrival(s.lead)
	_, err := s.lead.Do(t.Context(), ask)
	expect.Contains(t, m.Sentence(err), "is full")
}

func TestRemovingAWishSaysThatItsMatchContinues(t *testing.T) {
	s := newScheme(t)
	ada := s.arrival(s.lead)
	s.Do(s.lead, wishes(ada, "mentor", "bank"))
	for kind, remove := range map[m.OfferKind]m.Command{
		m.OfferBuddy: m.RecordAnswers{Arrival: ada, Buddy: m.WishNo}, m.OfferMentor: wishes(ada, "bank"),
	} {
		pairing := s.ask(ada, kind, "")
		s.accept(pairing)
		expect.Contains(t, s.cautions(remove), "pair take-back "+pairing.String()[:8])
		expect.Equal(t, s.cautions(wishes(ada, "mentor")), "")
		expect.Equal(t, s.cautions(m.RecordAnswers{Arrival: ada, Buddy: m.WishYes}), "")
		s.Do(s.lead, m.TakeBackPairing{Pairing: pairing})
		expect.Equal(t, s.cautions(remove), "")
	}
}

func TestSomeoneWhoLosesABuddyWaitsForAnother(t *testing.T) {
	for _, pulledOut := range []bool{false, true} {
		s := newScheme(t)
		ada := s.arrival(s.lead)
		s.Do(s.lead, m.AnswerPairing{Pairing: s.ask(ada, m.OfferBuddy, "")})
		s.shows(0)
		buddy := s.ask(ada, m.OfferBuddy, "")
		s.accept(buddy)
		s.wait(40)
		if pulledOut {
			s.Do(s.lead, m.StopHelping{Pairing: buddy})
		} else {
			s.Do(s.lead, m.TakeBackPairing{Pairing: buddy, Reason: m.ReasonNotSuitable})
		}
		s.shows(1, "no buddy")
		expect.Len(t, s.proposed(m.OfferBuddy), 1)
		if pulledOut {
			s.wait(m.BuddyDays - 40)
		} else {
			s.Do(s.lead, waiting.Withdraw{Arrival: ada, Kind: m.OfferBuddy})
		}
		s.shows(0)
	}
}

func TestAnUnsuitableMentorLeavesAWishUnlessTheHelpIsConfidential(t *testing.T) {
	for title, gaps := range map[string][]string{"Band 6 interviews": {"no mentor"}, "Wellbeing coaching": nil} {
		s := newScheme(t)
		mentor := s.ask(s.arrival(s.lead), m.OfferMentor, title)
		s.accept(mentor)
		s.Do(s.lead, m.LogContact{Pairing: mentor})
		s.wait(60)
		s.Do(s.lead, waiting.Replace{Pairing: mentor, Unsuited: true})
		s.shows(len(gaps), gaps...)
	}
}

func TestAColleagueWaitsAgainWhenOneOfHerVolunteersLeaves(t *testing.T) {
	s := newScheme(t)
	joy := s.Do(s.lead, m.RecordColleague{Personal: m.Personal{Given: "Joy", Family: "Eze"}}).Began[0]
	var last m.ID
	for _, kind := range []m.OfferKind{m.OfferMentor, m.OfferCoach} {
		last = s.ask(joy, kind, "")
		s.accept(last)
		s.Do(s.lead, m.LogContact{Pairing: last})
	}
	s.wait(60)
	coach := sure(s.lead.Pairings(t.Context(), m.PairingFilter{IDPrefix: last.String()}))[0].VolunteerID
	s.Do(s.lead, m.ChangeRoles{Person: coach, Org: "RA2"})
	s.shows(1, "no career coach")
	expect.Len(t, s.proposed(m.OfferCoach), 1)
	p := sure(s.lead.WaitingForHelp(t.Context(), waiting.Filter{})).People[0]
	s.Do(s.lead, waiting.Ways(p.Journey, p.Awaited[0])[1].Do)
	s.shows(0)
}

func TestACoordinatorDoesNotCountAWishThatMayBeTickedInPrivate(t *testing.T) {
	for step, forLead := range map[string]int{"career": 0, "worship": 1, "wellbeing": 1} {
		s := newScheme(t)
		joan := s.Invite(s.lead, m.InvitePerson{Name: "Joan Ede", Org: "RXX", Roles: m.RoleLead})
		ada := s.arrival(joan)
		s.Do(joan, wishes(ada, "coach", "worship"))
		s.Do(joan, m.TickStep{Arrival: ada, Step: step, State: m.StepDone})
		expect.Len(t, sure(joan.WaitingForHelp(t.Context(), waiting.Filter{})).People, forLead)
		expect.Equal(t, sure(s.lead.WaitingForHelp(t.Context(), waiting.Filter{})), waiting.List{Unreadable: map[string]int{"RXX": 1}})
		expect.Len(t, s.proposed(m.OfferCoach), 0)
	}
}

func TestAnOutingIsOnePlanAndOneCancellation(t *testing.T) {
	s := newScheme(t)
	vic := s.Invite(s.lead, m.InvitePerson{Name: "Vic Kind", Org: "RA2", Roles: m.RoleVolunteer})
	tour := s.Do(vic, m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferTour, Capacity: 6}}).Began[0]
	at := m.InstantOf(s.Now.AddDate(0, 0, 7))
	var party []m.ID
	for i := range 3 {
		party = append(party, s.Do(s.lead, m.AskVolunteer{Offer: tour, Arrival: s.arrival(s.lead), At: at}).Began[0])
		s.Do(vic, m.AcceptPairing{Pairing: party[i]})
	}
	plans := sure(vic.Agenda(t.Context(), today.Query{Summary: true})).Coming
	expect.Len(t, plans, 1)
	expect.Equal(t, strings.Count(plans[0].Title, "Adaeze"), 3)
	for _, id := range party[:2] {
		s.Do(s.lead, m.TakeBackPairing{Pairing: id})
	}
	news := sure(vic.Agenda(t.Context(), today.Query{Kind: m.TaskSeePairing, Limit: 9})).Tasks
	expect.Len(t, news, 1)
	expect.Equal(t, strings.Count(news[0].Title, "Adaeze"), 2)
	expect.Contains(t, news[0].Detail, "still needed")
}
