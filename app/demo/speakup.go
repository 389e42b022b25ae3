package demo

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/speakup"
)

// demoGuardian is the guardian of the founder's trust. The founder is her deputy, so that the demo shows both sides.
const demoGuardian = "Ruth Calloway"

// speakUp schedules the guardians, and a closed, an open and a new concern.
func (s *stage) speakUp() {
	s.on(firstDay, 11, func() error { return s.join(demoGuardian, founderOrg, core.RoleGuardian) })
	s.guardianDetails(demoGuardian, "01632 960140", "Monday to Friday, 8am to 6pm")
	s.guardianDetails(founderName, "01632 960141", "Tuesday and Thursday, 9am to 5pm")
	s.on(firstDay, 12, func() error { return s.guardianByPhone("Idris Penhale", "RTP", "01632 960142") })
	s.on(firstDay, 12, func() error { return s.guardianByPhone("Moira Fenwick", "RTK", "01632 960143") })
	s.concern(-48, "Our study days for the OSCE keep being cancelled. The exam is in 3 weeks and we have had no practice.",
		"Thank you for telling me. The education team has now set aside 2 study days a week for you. "+
			"I did not mention any names to them.", true)
	s.concern(-9, "The nurses from overseas on my ward are given nearly all the weekend shifts. I am afraid to ask why.",
		"Thank you for speaking up. I can ask to see the rotas for several wards, so that yours does not stand out. "+
			"Would that be all right?", false)
	s.concern(-1, "On night shifts I am told not to call the doctor, even when I am worried about a patient. Who can I talk to?", "", false)
}

func (s *stage) guardianDetails(name, phone, hours string) {
	s.on(firstDay, 12, func() error {
		p := s.players[name]
		return s.with(p, func() error {
			d, err := speakup.DetailsOf(s.ctx, p.store, core.ID{})
			if err != nil {
				return err
			}
			d.Phone, d.Hours, d.Deputy, d.ReadsHere = phone, hours, p == s.founder, true
			return errorOnly(p.do(s.ctx, d))
		})
	})
}

// guardianByPhone records a guardian who does not use Settle.
func (s *stage) guardianByPhone(name, org, phone string) error {
	if err := s.member(name, org, core.RoleGuardian); err != nil {
		return err
	}
	d, err := speakup.DetailsOf(s.ctx, s.founder.store, s.persons[name])
	if err != nil {
		return err
	}
	d.Phone, d.Hours = phone, "Monday to Friday, 9am to 5pm"
	return errorOnly(s.founder.do(s.ctx, d))
}

// concern schedules a concern from a colleague's computer, and the founder's reply if there is one.
func (s *stage) concern(day int, text, reply string, closed bool) {
	s.on(day, 22, func() error {
		all, err := s.founder.store.Guardians(s.ctx)
		if err != nil {
			return err
		}
		p := s.players[shownLead]
		return s.with(p, func() error {
			_, err := speakup.Raise(s.ctx, p.store, speakup.Draft{Text: text, To: speakup.Local(all)})
			return err
		})
	})
	if reply == "" {
		return
	}
	s.on(day+2, 11, func() error {
		in := speakup.ForGuardian(s.founder.store)
		all, err := in.Concerns(s.ctx) // the new one is first
		if err != nil {
			return err
		}
		if err := in.Reply(s.ctx, all[0].ID, reply); err != nil || !closed {
			return err
		}
		return in.Close(s.ctx, all[0].ID)
	})
}
