package smallscheme

import (
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// Offer makes a member's offer to help one person at a time. A volunteer who has a computer makes it there.
func (s *Scheme) Offer(volunteer core.ID, kind core.OfferKind, edit ...func(*volunteers.MakeOffer)) core.ID {
	s.T.Helper()
	on := s.Founder
	for _, computer := range s.Online {
		if computer.Person == volunteer {
			on = computer
		}
	}
	c := volunteers.MakeOffer{Facts: core.OfferFacts{Kind: kind, Volunteer: volunteer, Capacity: 1}}
	for _, f := range edit {
		f(&c)
	}
	offer := s.Do(on, c).Began[0]
	s.listedOn[offer] = on
	return offer
}

// Ask requests a pickup or ongoing help for a guest, and returns the pairing.
func (s *Scheme) Ask(offer, guest core.ID) core.ID {
	s.T.Helper()
	return s.Do(s.lead, volunteers.AskVolunteer{Offer: offer, Arrival: guest}).Began[0]
}

// Match is [Scheme.Ask], accepted. The founder accepts for a volunteer who has no computer.
func (s *Scheme) Match(offer, guest core.ID) core.ID {
	s.T.Helper()
	pairing := s.Ask(offer, guest)
	s.Do(s.AnswersFor(offer), volunteers.AcceptPairing{Pairing: pairing})
	return pairing
}

// ChangeGuest changes a guest's flight or needs, as their lead.
func (s *Scheme) ChangeGuest(guest core.ID, edit func(*core.ArrivalFacts)) {
	s.T.Helper()
	detail := s.Arrival(guest)
	facts := detail.Seen().Facts
	edit(&facts)
	s.Do(s.lead, arrivals.ChangeArrival{Arrival: guest, Facts: facts})
}
