package demo

import "settle.example/settle/marketplace"

// pastHelp gives earlier cohorts pickups and buddies, so that a shared report of help has more than stars.
func (s *stage) pastHelp() {
	const opened, closed = -345, -256 // less than marketplace.OfferLasts apart
	volunteers := []struct{ name, org string }{{"Daniel Osei", "RA2"}, {"Ruth Hanley", "RTP"}}
	offers := map[string]marketplace.ID{}
	for _, v := range volunteers {
		s.on(opened, 18, func() error { return s.volunteer(v.name, v.org) })
		for _, kind := range []marketplace.OfferKind{marketplace.OfferPickup, marketplace.OfferBuddy} {
			key := v.name + kind.String()
			s.founderActs(opened, 19, func() marketplace.Command {
				facts := marketplace.OfferFacts{Kind: kind, Volunteer: s.persons[v.name], Org: v.org, Capacity: 4}
				if kind == marketplace.OfferPickup {
					facts.Airports = []string{"LHR", "LGW"}
				}
				return marketplace.MakeOffer{Facts: facts}
			}, func(id marketplace.ID) { offers[key] = id })
			s.founderActs(closed, 19, func() marketplace.Command {
				return marketplace.MoveOffer{Offer: offers[key], To: marketplace.OfferClosed}
			}, nil)
		}
	}
	for _, c := range smallCohorts() {
		if c.day-5 <= opened || c.day >= closed {
			continue
		}
		for i, person := range c.people {
			name := volunteers[i%len(volunteers)].name
			pickup := demoPairing{guest: nameIn(person), asked: c.day - 5, answer: marketplace.PairingAccepted}
			buddy := pickup
			pickup.offer, pickup.end, pickup.ended = name+marketplace.OfferPickup.String(), marketplace.PairingDone, c.day+1
			buddy.offer, buddy.end, buddy.ended = name+marketplace.OfferBuddy.String(), marketplace.PairingEnded, c.day+20
			buddy.contacts = []int{c.day + 2}
			s.hadBuddy = append(s.hadBuddy, buddy.guest)
			s.pair(&pickup, offers)
			s.pair(&buddy, offers)
		}
	}
}
