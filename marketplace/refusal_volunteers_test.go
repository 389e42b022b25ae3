package marketplace_test

import (
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
)

func limitOf(people int) m.DescribeVolunteer {
	return m.DescribeVolunteer{Profile: m.VolunteerProfile{Limit: people}}
}

var volunteerRefusals = refusals{
	"is full at that time": func(s *refusal) {
		guide := s.Join("Joan Field", "RA2", m.RoleVolunteer)
		tour := guide.Do(m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferTour, Capacity: 1}}).Began[0]
		ask := m.AskVolunteer{Offer: tour, Arrival: s.lead.Arrival(), At: m.InstantOf(s.Now().AddDate(0, 0, 60))}
		s.do(guide, m.AnswerPairing{Pairing: s.lead.Do(ask).Began[0], Accept: true})
		ask.Arrival = s.other
		s.no(s.lead, ask)
		ask.At = m.InstantOf(s.Now().AddDate(0, 0, 61))
		s.may(s.lead, ask)
	},
	"is away on": func(s *refusal) {
		away := m.VolunteerProfile{Away: []m.Range{s.Stay(35, 1)}}
		s.do(s.driver, m.DescribeVolunteer{Profile: away}).no(s.lead, s.question(0)).anotherVolunteer()
	},
	"is 1. Increase your limit": func(s *refusal) {
		s.asBuddy()
		yes := s.yes()
		s.do(s.driver, limitOf(1)).no(s.driver, yes).do(s.driver, limitOf(2)).again()
	},
	"can change these details": func(s *refusal) { s.no(s.host, m.DescribeVolunteer{Person: s.driver.Person}).by(s.driver, s.lead) },
	"already accepted this request": func(s *refusal) {
		second := s.host.Offer()
		need := match.Need{Arrival: s.other, Kind: m.OfferPickup}
		late := s.lead.Do(match.AskInTurn{Requests: []match.Request{{Need: need, Offers: []m.ID{s.offer, second}}}}).Began[1]
		s.AdvanceTo(s.Today() + 7)
		s.lead.TakeTurns()
		s.do(s.host, m.AcceptPairing{Pairing: s.Offer(second).Pairings[0].ID}).no(s.driver, m.AcceptPairing{Pairing: late}).final()
	},
	"the landing time is not known": func(s *refusal) {
		guest := s.lead.Arrival(func(c *m.RecordArrival) { c.Facts.At = m.LandingOn(s.dates.From) })
		evening := s.Arrival(guest).Facts
		evening.At += 8 * 3600
		s.no(s.lead, m.AskVolunteer{Offer: s.offer, Arrival: guest}).do(s.lead, m.ChangeArrival{Arrival: guest, Facts: evening}).again()
	},
	"someone else at about": func(s *refusal) {
		s.offers(func(f *m.OfferFacts) { f.Airports, f.Capacity = nil, 4 })
		gatwick := s.lead.Ask(s.offer, s.lead.Arrival(func(c *m.RecordArrival) { c.Facts.Airport = "LGW" }))
		s.do(s.driver, s.yes()).no(s.driver, m.AcceptPairing{Pairing: gatwick}).may(s.driver, m.AnswerPairing{Pairing: gatwick})
	},
	"The new time clashes": func(s *refusal) {
		s.offers(func(f *m.OfferFacts) { f.Airports, f.Capacity = nil, 4 })
		guest := s.lead.Arrival()
		pickup, moved := s.lead.Ask(s.offer, guest), s.Arrival(guest).Facts
		moved.Airport = "LGW"
		s.do(s.driver, s.yes()).do(s.driver, m.AcceptPairing{Pairing: pickup}).do(s.lead, m.ChangeArrival{Arrival: guest, Facts: moved})
		s.no(s.driver, m.StillGo{Pairing: pickup, Lands: moved.At, Airport: "LGW"}).may(s.driver, m.StopHelping{Pairing: pickup})
	},
	"someone you are supporting": func(s *refusal) {
		s.asBuddy()
		yes := s.yes()
		s.no(s.driver, m.NoteWishToMove{Pairing: yes.Pairing}).do(s.driver, yes).again()
	},
	"also your colleague’s host": func(s *refusal) {
		s.asBuddy()
		guest := s.Founder.Arrival()
		s.Founder.Booked(s.Founder, s.Founder.Room(), guest, s.Stay(35, 28))
		pairing := s.Founder.Ask(s.offer, guest)
		s.do(s.driver, m.AcceptPairing{Pairing: pairing}).no(s.driver, m.NoteWishToMove{Pairing: pairing}).Join("Mair Jones", "RA2", m.RoleLead)
		s.again()
	},
}
