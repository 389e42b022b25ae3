package demo

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// pastHelp gives earlier cohorts pickups and buddies, so that a shared report of help has more than stars.
func (s *stage) pastHelp() {
	const opened, closed = -345, -256 // less than core.OfferLasts apart
	helpers := []struct{ name, org string }{{"Daniel Osei", "RA2"}, {"Ruth Hanley", "RTP"}}
	offers := map[string]core.ID{}
	for _, v := range helpers {
		s.on(opened, 18, func() error { return s.volunteer(v.name, v.org) })
		for _, kind := range []core.OfferKind{core.OfferPickup, core.OfferBuddy} {
			key := v.name + kind.String()
			s.founderActs(opened, 19, func() command.Command {
				facts := core.OfferFacts{Kind: kind, Volunteer: s.persons[v.name], Org: v.org, Capacity: 4}
				if kind == core.OfferPickup {
					facts.Airports = []string{"LHR", "LGW"}
				}
				return volunteers.MakeOffer{Facts: facts}
			}, func(id core.ID) { offers[key] = id })
			s.founderActs(closed, 19, func() command.Command {
				return volunteers.MoveOffer{Offer: offers[key], To: core.OfferClosed}
			}, nil)
		}
	}
	for _, c := range smallCohorts() {
		if c.day-5 <= opened || c.day >= closed {
			continue
		}
		for i, person := range c.people {
			name := helpers[i%len(helpers)].name
			pickup := demoPairing{guest: nameIn(person), asked: c.day - 5, answer: core.PairingAccepted}
			buddy := pickup
			pickup.offer, pickup.end, pickup.ended = name+core.OfferPickup.String(), core.PairingDone, c.day+1
			buddy.offer, buddy.end, buddy.ended = name+core.OfferBuddy.String(), core.PairingEnded, c.day+20
			buddy.contacts = []int{c.day + 2}
			s.hadBuddy = append(s.hadBuddy, buddy.guest)
			s.pair(&pickup, offers)
			s.pair(&buddy, offers)
		}
	}
}
