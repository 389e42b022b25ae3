package smallscheme

import m "settle.example/settle/marketplace"

// Offer makes a member's offer to help one person at a time. A volunteer who has a computer makes it there.
func (s *Scheme) Offer(volunteer m.ID, kind m.OfferKind, edit ...func(*m.MakeOffer)) m.ID {
	s.T.Helper()
	on := s.Founder
	for _, computer := range s.Online {
		if computer.Person == volunteer {
			on = computer
		}
	}
	c := m.MakeOffer{Facts: m.OfferFacts{Kind: kind, Volunteer: volunteer, Capacity: 1}}
	for _, f := range edit {
		f(&c)
	}
	offer := s.Do(on, c).Began[0]
	s.listedOn[offer] = on
	return offer
}

// Ask requests a pickup or ongoing help for a guest, and returns the pairing.
func (s *Scheme) Ask(offer, guest m.ID) m.ID {
	s.T.Helper()
	return s.Do(s.lead, m.AskVolunteer{Offer: offer, Arrival: guest}).Began[0]
}

// Match is [Scheme.Ask], accepted. The founder accepts for a volunteer who has no computer.
func (s *Scheme) Match(offer, guest m.ID) m.ID {
	s.T.Helper()
	pairing := s.Ask(offer, guest)
	s.Do(s.AnswersFor(offer), m.AcceptPairing{Pairing: pairing})
	return pairing
}

// ChangeGuest changes a guest's flight or needs, as their lead.
func (s *Scheme) ChangeGuest(guest m.ID, edit func(*m.ArrivalFacts)) {
	s.T.Helper()
	detail := s.Arrival(guest)
	facts := detail.Seen().Facts
	edit(&facts)
	s.Do(s.lead, m.ChangeArrival{Arrival: guest, Facts: facts})
}
