package waiting_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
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
