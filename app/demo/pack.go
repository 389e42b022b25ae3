package demo

import (
	"cmp"
	"errors"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/volunteers"
)

// sendPacks makes 2 people ready to travel: Meera has a driver, and Kofi has a taxi. Their packs are sent last.
func (s *stage) sendPacks() {
	const byCar, byTaxi = "Meera Krishnan", "Kofi Ansah"
	s.founderActs(-2, 18, func() command.Command {
		all, err := s.founder.store.Pairings(s.ctx, volunteers.PairingFilter{Arrival: s.arrivals[byCar]})
		for _, p := range all {
			if p.Kind == core.OfferPickup {
				return volunteers.GivePhone{Pairing: p.Pairing, Phone: leadPhones[founderName]} // she is also the driver
			}
		}
		return failed{cmp.Or(err, errors.New("the demo has no pickup for "+byCar))}
	}, nil)
	s.founderActs(-2, 19, func() command.Command {
		id := s.arrivals[byTaxi]
		return command.Batch{Commands: []command.Command{
			arrivals.EditPersonal{Arrival: id, Edit: func(p *core.Personal) { p.Taxi, p.TaxiPhone = "Wey Valley Cars", "01632 960160" }},
			arrivals.TickStep{Arrival: id, Step: "pickup_arranged", State: core.StepDone},
		}}
	}, nil)
	for _, name := range []string{byCar, byTaxi} {
		s.founderActs(-1, 23, func() command.Command {
			p, err := pack.Read(s.ctx, s.founder.store, s.arrivals[name], s.clock)
			if err != nil {
				return failed{err}
			}
			return p.MarkSent()
		}, nil)
	}
}

// safetyContacts schedules the out-of-hours numbers and safeguarding contacts, from the range that is reserved for
// drama, and 2 mailboxes. The other trusts use the system's.
func (s *stage) safetyContacts() {
	s.on(firstDay, 13, func() error {
		_, err := s.founder.store.Do(s.ctx, command.Batch{Commands: []command.Command{
			pack.SetWords{Topic: "out_of_hours", Text: "The on-call manager for international staff, +44 1632 960150"},
			pack.SetWords{Topic: "safeguarding", Text: "Adult safeguarding team: 01632 960151, at any time"},
			pack.SetWords{Org: founderOrg, Topic: "mailbox", Text: "recruitment@example.org"},
			pack.SetWords{Org: "RTK", Topic: "mailbox", Text: "international.team@example.org"},
			pack.SetWords{Org: founderOrg, Topic: "out_of_hours", Text: "The hospital’s site manager, +44 1632 960152"},
			pack.SetWords{
				Org: founderOrg, Topic: "safeguarding",
				Text: "Safeguarding team: 01632 960153, Monday to Friday, 8am to 6pm. At other times, call 01632 960152.",
			},
		}})
		return err
	})
}
