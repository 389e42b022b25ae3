package marketplace_test

import m "settle.example/settle/marketplace"

var moveRefusals = refusals{
	"is already at": func(s *refusal) {
		s.no(s.lead, m.MoveArrival{Arrival: s.other, Org: "RXX"}).may(s.lead, m.MoveArrival{Arrival: s.other, Org: "RTP"})
	},
	"cannot move a record that is closed": func(s *refusal) {
		s.do(s.lead, m.CloseArrival{Arrival: s.other}).no(s.lead, m.MoveArrival{Arrival: s.other, Org: "RTP"}).
			do(s.lead, m.ReopenArrival{Arrival: s.other}).again()
	},
	"cannot move this record, because its personal details": func(s *refusal) {
		s.do(s.lead, m.EraseSubject{Subject: s.other}).no(s.lead, m.MoveArrival{Arrival: s.other, Org: "RTP"}).
			may(s.lead, m.CloseArrival{Arrival: s.other})
	},
	"A move needs a coordinator": func(s *refusal) {
		roles := func(r m.Roles) m.Command { return m.ChangeRoles{Person: s.Founder.Person, Org: "RA2", Roles: r} }
		s.do(s.Founder, roles(m.RoleRegistrar)).no(s.lead, m.MoveArrival{Arrival: s.other, Org: "RTP"}).
			do(s.Founder, roles(m.RoleRegistrar|m.RoleCoordinator)).again()
	},
}
