package demo

import "settle.example/settle/marketplace"

// safetyContacts schedules the out-of-hours numbers and safeguarding contacts, from the range that is reserved for
// drama, and a mailbox. The other trusts use the system's.
func (s *stage) safetyContacts() {
	s.on(firstDay, 13, func() error {
		_, err := s.founder.store.Do(s.ctx, marketplace.Batch{Commands: []marketplace.Command{
			marketplace.SetWords{Topic: "out_of_hours", Text: "The on-call manager for international staff, +44 1632 960150"},
			marketplace.SetWords{Topic: "safeguarding", Text: "Adult safeguarding team: 01632 960151, at any time"},
			marketplace.SetWords{Org: founderOrg, Topic: "mailbox", Text: "recruitment@example.org"},
			marketplace.SetWords{Org: founderOrg, Topic: "out_of_hours", Text: "The hospital’s site manager, +44 1632 960152"},
			marketplace.SetWords{
				Org: founderOrg, Topic: "safeguarding",
				Text: "Safeguarding team: 01632 960153, Monday to Friday, 8am to 6pm. At other times, call 01632 960152.",
			},
		}})
		return err
	})
}
