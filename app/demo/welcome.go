package demo

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// demoOffer is a welcome that somebody of the demo offers.
type demoOffer struct {
	key, volunteer, org string
	day                 int // on which it was made
	kind                core.OfferKind
	capacity            int
	title, note         string
	languages, airports []string
	outcodes            []string
	to                  core.OfferState // its later state; open means no change
}

func demoOffers() []demoOffer {
	return []demoOffer{
		{key: "heathrow", volunteer: founderName, org: "RA2", day: -82, kind: core.OfferPickup, capacity: 3, title: "A lift from Heathrow", note: "I don’t mind early " +
			"flights. I have room for 2 large suitcases.", airports: []string{"LHR"}},
		{key: "gatwick", volunteer: "Sunil Rao", org: "RTP", day: -80, kind: core.OfferPickup, capacity: 3, title: "A lift from Gatwick", note: "I finish work at " +
			"2pm and drive past the airport on my way home.", languages: []string{"te", "hi"}, airports: []string{"LGW"}},
		{key: "joan", volunteer: "Joan Whitfield", org: "RA2", day: -79, kind: core.OfferBuddy, capacity: 2, title: "Tea and a walk once a week", note: "I worked in " +
			"operating theatres for 30 years, so you can ask me anything.", languages: []string{"en", "fr"}, outcodes: []string{"GU1", "GU2"}},
		{key: "abigail", volunteer: "Abigail Nkosi", org: "RA2", day: -78, kind: core.OfferBuddy, capacity: 2, title: "A buddy from Harare", note: "I remember how hard my first winter here was.", languages: []string{"sn", "zu"}},
		{key: "marites", volunteer: "Marites Villanueva", org: "RTP", day: -75, kind: core.OfferBuddy, capacity: 3, title: "A buddy from Cebu", note: "Join us for Mass on " +
			"Sunday, then lunch. There are usually about 14 of us.", languages: []string{"fil", "ceb"}},
		{key: "ravi", volunteer: "Ravi Chandran", org: "RTK", day: -60, kind: core.OfferMentor, capacity: 1, title: "Mentor for theatre staff", note: "I can meet one evening every 2 weeks.", languages: []string{"ta", "ml"}},
		{key: "frances", volunteer: "Frances Doyle", org: "RA2", day: -58, kind: core.OfferCoach, capacity: 2, title: "Career coaching from someone outside your team", note: "Confidential coaching to help you work towards band 6."},
		{key: "tour", volunteer: "Peter Lindqvist", org: "RTP", day: -50, kind: core.OfferTour, capacity: 4, title: "A walking tour of Redhill and Reigate", note: "The walk takes 2 hours, and we finish with tea and cake.", languages: []string{"sv"}, outcodes: []string{"RH1", "RH2"}},
		{key: "bank", volunteer: "Daniel Osei", org: "RA2", day: -48, kind: core.OfferBank, capacity: 3, title: "Help opening a bank account", languages: []string{"ak"}, outcodes: []string{"GU1"}},
		{key: "gp", volunteer: "Ruth Hanley", org: "RTP", day: -47, kind: core.OfferGP, capacity: 3, title: "Help registering with a GP", outcodes: []string{"RH1"}},
		{key: "sim", volunteer: "Tom Okafor", org: "RTP", day: -45, kind: core.OfferSIM, capacity: 5, title: "A SIM card for your first day"},
		{key: "school", volunteer: "Carol Deakin", org: "RA2", day: -44, kind: core.OfferSchool, capacity: 2, title: "Help finding a school place", note: "I used to be a school governor in Godalming."},
		{key: "worship", volunteer: "Samira Karim", org: "RTK", day: -43, kind: core.OfferWorship, capacity: 4, title: "Friday prayers and lunch afterwards", languages: []string{"ur", "pa", "ar"}},
		{key: "transport", volunteer: "Beth Carver", org: "RTK", day: -40, kind: core.OfferTransport, capacity: 3, title: "Help with buses and trains, including for night shifts", languages: []string{"de"}},
		{key: "dialect", volunteer: "Lucy Amankwah", org: "RXX", day: -39, kind: core.OfferDialect, capacity: 2, title: "Help understanding the local words that patients use", languages: []string{"ak", "ee"}, to: core.OfferPaused},
		{key: "coat", volunteer: founderName, org: "RA2", day: -200, kind: core.OfferTour, capacity: 2, title: "A tour of the shops and help buying a winter coat"}, // never reconfirmed
	}
}

// demoPairing is an arrival and somebody who offers them a welcome.
type demoPairing struct {
	offer, guest string
	asked        int // the day
	at           int // of kinds that happen once: the day, at two in the afternoon; zero is the landing
	answer       core.PairingState
	why          core.Reason
	end          core.PairingState
	ended        int // the day; zero is not yet
	contacts     []int
	missed       int // the day of the contact that did not come about

	pairing core.ID
}

func demoPairings() []*demoPairing {
	const yes, no, back, none = core.PairingAccepted, core.PairingDeclined, core.PairingWithdrawn, core.PairingAsked
	return []*demoPairing{
		{offer: "heathrow", guest: "Asha Varghese", asked: -60, answer: yes, end: core.PairingDone, ended: -55},
		{offer: "heathrow", guest: "Ngozi Umeh", asked: -60, answer: yes, end: core.PairingDone, ended: -55},
		{offer: "heathrow", guest: "Ifeoma Okeke", asked: -12, answer: yes, end: core.PairingDone, ended: -6},
		{offer: "heathrow", guest: "Meera Krishnan", asked: -3, answer: yes},
		{offer: "heathrow", guest: "Adaeze Obi", asked: -1, answer: none},
		{offer: "estate", guest: "Rosalie Tan", asked: -20, answer: yes},
		{offer: "estate", guest: "Sindhu Nair", asked: -1, answer: none}, // the demo's lead sees his answer
		{offer: "gatwick", guest: "Fatou Camara", asked: -22, answer: yes, end: core.PairingDone, ended: -16},
		{offer: "gatwick", guest: "Liezl Garcia", asked: -22, answer: yes, end: core.PairingNotDone, ended: -16},
		{offer: "gatwick", guest: "Zainab Lawal", asked: -2, answer: no, why: core.ReasonTooBusy},
		{offer: "joan", guest: "Asha Varghese", asked: -50, answer: yes, contacts: []int{-45, -38, -24, -17, -10, -3}, missed: -31},
		{offer: "joan", guest: "Ngozi Umeh", asked: -50, answer: yes, contacts: []int{-44, -37, -30}, end: core.PairingEnded, ended: -20},
		{offer: "abigail", guest: "Tendai Banda", asked: -51, answer: none}, // nobody answered in time
		{offer: "abigail", guest: "Kareena Joseph", asked: -44, answer: back},
		{offer: "marites", guest: "Liezl Garcia", asked: -14, answer: yes, contacts: []int{-9, -2}},
		{offer: "marites", guest: "Cherry Bautista", asked: -1, answer: none},
		{offer: "ravi", guest: "Samuel Addo", asked: -20, answer: yes, contacts: []int{-12, -5}},
		{offer: "bank", guest: "Ifeoma Okeke", asked: -8, at: -4, answer: yes, end: core.PairingDone, ended: -4},
		{offer: "sim", guest: "Beena Paul", asked: -18, at: -15, answer: yes, end: core.PairingDone, ended: -15},
	}
}

// welcome schedules offers and pairings. Volunteers without a computer answer by telephone. The founder's computer
// keeps the offers, and hands those of the lead's trust to her.
func (s *stage) welcome() {
	offers := map[string]core.ID{}
	s.on(-37, 9, func() error { return s.join(shownVolunteer, founderOrg, core.RoleVolunteer) })
	for _, o := range append(demoOffers(), matchingOffers()...) {
		s.on(o.day, 18, func() error { return s.volunteer(o.volunteer, o.org) })
		s.founderActs(o.day, 19, func() command.Command {
			return volunteers.MakeOffer{
				Facts: core.OfferFacts{
					Kind: o.kind, Volunteer: s.persons[o.volunteer], Org: o.org, Languages: o.languages, Airports: o.airports, Outcodes: o.outcodes, Capacity: o.capacity,
				},
				Title: o.title, Note: o.note,
			}
		}, func(id core.ID) { offers[o.key] = id })
		if o.org == shownLeadOrg {
			s.founderActs(-1, 19, func() command.Command {
				return volunteers.HandOffer{Offer: offers[o.key], To: s.players[shownLead].store.Device()}
			}, nil)
		}
		if o.to != core.OfferOpen {
			s.founderActs(-10, 19, func() command.Command { return volunteers.MoveOffer{Offer: offers[o.key], To: o.to} }, nil)
		}
	}
	for _, p := range demoPairings() {
		s.pair(p, offers)
	}
	s.matching(offers)
}

// pair schedules a pairing's request and outcome.
func (s *stage) pair(p *demoPairing, offers map[string]core.ID) {
	s.founderActs(p.asked, 16, func() command.Command {
		ask := volunteers.AskVolunteer{Offer: offers[p.offer], Arrival: s.arrivals[p.guest]}
		if p.at != 0 {
			ask.At = core.InstantOf(s.time(p.at, 14))
		}
		return ask
	}, func(id core.ID) { p.pairing = id })
	switch p.answer {
	case core.PairingAccepted, core.PairingDeclined:
		s.founderActs(p.asked+1, 17, func() command.Command {
			return volunteers.AnswerPairing{Pairing: p.pairing, Accept: p.answer == core.PairingAccepted, Reason: p.why}
		}, nil)
	case core.PairingWithdrawn:
		s.founderActs(p.asked+1, 17, func() command.Command { return volunteers.TakeBackPairing{Pairing: p.pairing} }, nil)
	case core.PairingAsked, core.PairingExpired, core.PairingDone, core.PairingNotDone,
		core.PairingEnded:
	}
	for _, day := range p.contacts {
		how := core.ContactKind(-day % 3)
		s.founderActs(day, 17, func() command.Command { return volunteers.LogContact{Pairing: p.pairing, How: how} }, nil)
	}
	if p.missed != 0 {
		s.founderActs(p.missed, 17, func() command.Command {
			return volunteers.LogContact{Pairing: p.pairing, How: core.ContactMissed}
		}, nil)
	}
	if p.ended != 0 {
		s.founderActs(p.ended, 18, func() command.Command { return volunteers.FinishPairing{Pairing: p.pairing, To: p.end} }, nil)
	}
}

// founderActs schedules a command of the founder.
func (s *stage) founderActs(day, hour int, command func() command.Command, began func(core.ID)) {
	s.act(day, hour, founderName, command, began)
}
