package marketplace_test

import m "settle.example/settle/marketplace"

var peopleRefusals = refusals{
	"Only this person": func(s *refusal) {
		s.no(s.host, m.SetContact{Person: s.driver.Person, Mail: m.SwitchOff}).by(s.driver, s.lead, s.Founder)
	},
	"listed for another host": func(s *refusal) {
		room, jo := s.unclaimed(), s.Join("Jo Marsh", "RA2", m.RoleHost)
		s.do(s.Founder, m.NameOwner{Room: room, Person: s.Founder.Person}).no(jo, m.ClaimRoom{Room: room})
		s.do(s.Founder, m.NameOwner{Room: room, Person: jo.Person}).again()
	},
	"does not have the host role": func(s *refusal) {
		s.no(s.Founder, m.NameOwner{Room: s.unclaimed(), Person: s.driver.Person})
		s.do(s.Founder, m.ChangeRoles{Person: s.driver.Person, Org: "RA2", Roles: m.RoleHost}).again()
	},
	"can record whose room": func(s *refusal) {
		jo := s.Join("Jo Marsh", "RA2", m.RoleHost)
		s.no(jo, m.NameOwner{Room: s.unclaimed(), Person: jo.Person}).by(s.Founder)
	},
	"or to another host": func(s *refusal) {
		listing := s.listing(func(*m.RoomFacts) {})
		listing.For = s.Join("Jo Marsh", "RTP", m.RoleHost).Person
		s.no(s.Founder, m.NameOwner{Room: s.room, Person: listing.For}).may(s.Founder, listing)
	},
	"a host who works for Royal Surrey NHS Foundation Trust": func(s *refusal) {
		room := s.unclaimed()
		s.no(s.Founder, m.NameOwner{Room: room, Person: s.host.Person}).may(s.Founder, m.NameOwner{Room: room, Person: s.Founder.Person})
	},
}
