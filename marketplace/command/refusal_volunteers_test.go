package command_test

import (
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func limitOf(people int) volunteers.DescribeVolunteer {
	return volunteers.DescribeVolunteer{Profile: volunteers.VolunteerProfile{Limit: people}}
}

var volunteerRefusals = fixture.Refusals{
	"is full at that time": func(s *fixture.Refusal) {
		guide := s.Join("Joan Field", "RA2", core.RoleVolunteer)
		tour := guide.Do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Capacity: 1}}).Began[0]
		ask := volunteers.AskVolunteer{Offer: tour, Arrival: s.Lead.Arrival(), At: core.InstantOf(s.Now().AddDate(0, 0, 60))}
		s.Do(guide, volunteers.AnswerPairing{Pairing: s.Lead.Do(ask).Began[0], Accept: true})
		ask.Arrival = s.OtherArrival
		s.No(s.Lead, ask)
		ask.At = core.InstantOf(s.Now().AddDate(0, 0, 61))
		s.May(s.Lead, ask)
	},
	"is away on": func(s *fixture.Refusal) {
		away := volunteers.VolunteerProfile{Away: []core.Range{s.Stay(35, 1)}}
		anotherVolunteer(s.Do(s.Driver, volunteers.DescribeVolunteer{Profile: away}).No(s.Lead, s.Question(0)))
	},
	"is 1. Increase your limit": func(s *fixture.Refusal) {
		asBuddy(s)
		yes := yes(s)
		s.Do(s.Driver, limitOf(1)).No(s.Driver, yes).Do(s.Driver, limitOf(2)).Again()
	},
	"can change these details": func(s *fixture.Refusal) {
		s.No(s.Host, volunteers.DescribeVolunteer{Person: s.Driver.Person}).By(s.Driver, s.Lead)
	},
	"already accepted this request": func(s *fixture.Refusal) {
		second := s.Host.Offer()
		need := match.Need{Arrival: s.OtherArrival, Kind: core.OfferPickup}
		late := s.Lead.Do(match.AskInTurn{Requests: []match.Request{{Need: need, Offers: []core.ID{s.OfferID, second}}}}).Began[1]
		s.AdvanceTo(s.Today() + 7)
		s.Lead.TakeTurns()
		s.Do(s.Host, volunteers.AcceptPairing{Pairing: s.Offer(second).Pairings[0].ID}).No(s.Driver, volunteers.AcceptPairing{Pairing: late}).Final()
	},
	"the landing time is not known": func(s *fixture.Refusal) {
		guest := s.Lead.Arrival(func(c *arrivals.RecordArrival) { c.Facts.At = core.LandingOn(s.Dates.From) })
		evening := s.Arrival(guest).Facts
		evening.At += 8 * 3600
		s.No(s.Lead, volunteers.AskVolunteer{Offer: s.OfferID, Arrival: guest}).Do(s.Lead, arrivals.ChangeArrival{Arrival: guest, Facts: evening}).Again()
	},
	"someone else at about": func(s *fixture.Refusal) {
		s.Offers(func(f *core.OfferFacts) { f.Airports, f.Capacity = nil, 4 })
		gatwick := s.Lead.Ask(s.OfferID, s.Lead.Arrival(func(c *arrivals.RecordArrival) { c.Facts.Airport = "LGW" }))
		s.Do(s.Driver, yes(s)).No(s.Driver, volunteers.AcceptPairing{Pairing: gatwick}).May(s.Driver, volunteers.AnswerPairing{Pairing: gatwick})
	},
	"The new time clashes": func(s *fixture.Refusal) {
		s.Offers(func(f *core.OfferFacts) { f.Airports, f.Capacity = nil, 4 })
		guest := s.Lead.Arrival()
		pickup, moved := s.Lead.Ask(s.OfferID, guest), s.Arrival(guest).Facts
		moved.Airport = "LGW"
		s.Do(s.Driver, yes(s)).Do(s.Driver, volunteers.AcceptPairing{Pairing: pickup}).Do(s.Lead, arrivals.ChangeArrival{Arrival: guest, Facts: moved})
		s.No(s.Driver, volunteers.StillGo{Pairing: pickup, Lands: moved.At, Airport: "LGW"}).May(s.Driver, volunteers.StopHelping{Pairing: pickup})
	},
	"someone you are supporting": func(s *fixture.Refusal) {
		asBuddy(s)
		yes := yes(s)
		s.No(s.Driver, volunteers.NoteWishToMove{Pairing: yes.Pairing}).Do(s.Driver, yes).Again()
	},
	"also your colleague’s host": func(s *fixture.Refusal) {
		asBuddy(s)
		guest := s.Founder.Arrival()
		s.Founder.Booked(s.Founder, s.Founder.Room(), guest, s.Stay(35, 28))
		pairing := s.Founder.Ask(s.OfferID, guest)
		s.Do(s.Driver, volunteers.AcceptPairing{Pairing: pairing}).No(s.Driver, volunteers.NoteWishToMove{Pairing: pairing}).Join("Mair Jones", "RA2", core.RoleLead)
		s.Again()
	},
}
