package marketplace_test

import (
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// selfNamed gives an arrival a worry, and then a coordinator who names herself for pastoral support.
func (s *refusal) selfNamed() (cora *markettest.Device, share m.ShareConfidences) {
	s.do(s.lead, m.RecordAnswers{Arrival: s.other, Texts: map[m.Field]string{m.FieldWorries: "The cold"}})
	cora = s.Join("Cora Coordinator", "RXX", m.RoleCoordinator)
	s.do(cora, m.NameTeam{Arrival: s.other, Role: m.TeamPastoral, Person: cora.Person})
	return cora, m.ShareConfidences{Arrival: s.other, With: cora.Person}
}

var peopleRefusals = refusals{
	"can share private answers and steps": func(s *refusal) { s.no(s.selfNamed()).by(s.lead) },
	"You can only share these with a lead": func(s *refusal) {
		_, share := s.selfNamed()
		s.no(s.lead, m.ShareConfidences{Arrival: s.other, With: s.host.Person}).may(s.lead, share)
	},
	"There is nothing to share": func(s *refusal) {
		_, share := s.selfNamed()
		s.do(s.lead, share).no(s.lead, share).final()
	},
	"Only this person": func(s *refusal) {
		s.no(s.host, m.SetContact{Person: s.driver.Person, Mail: m.SwitchOff}).by(s.driver, s.lead, s.Founder)
	},
	"You cannot change this person’s name": func(s *refusal) {
		s.no(s.host, m.RenameMember{Person: s.driver.Person, Name: "Dai Rees"}).by(s.driver, s.Founder)
	},
	"to recognise a computer": func(s *refusal) {
		s.no(s.host, m.RenameMember{Name: m.AlwaysOnName}).may(s.host, m.RenameMember{Name: "Siân Price"})
	},
	"only erase your own messages": func(s *refusal) {
		letter := s.lead.Do(m.WriteLetter{About: s.requested(), Text: "She is unwell"}).Refs[0]
		s.no(s.host, m.EraseLetter{Letter: letter}).by(s.lead)
	},
	"listed for another host": func(s *refusal) {
		room, jo := s.unclaimed(), s.Join("Jo Marsh", "RA2", m.RoleHost)
		s.do(s.Founder, m.NameOwner{Room: room, Person: s.Founder.Person}).no(jo, m.ClaimRoom{Room: room})
		s.do(s.Founder, m.NameOwner{Room: room, Person: jo.Person}).again()
	},
	"is, or has been, a member": func(s *refusal) {
		room := s.unclaimed()
		s.no(s.Founder, m.AddAwaitedHost{Room: room}).may(s.Founder, m.NameOwner{Room: room, Person: s.Founder.Person})
	},
	"may already have a record": func(s *refusal) {
		jo := m.ImportPerson{Name: "Jo Marsh", Email: "jo@example.org"}
		s.do(s.Founder, m.ImportOffer{Facts: m.OfferFacts{Kind: m.OfferBuddy, Org: "RA2"}, Awaited: jo})
		s.Join(jo.Name, "RA2", m.RoleVolunteer)
		s.no(s.Founder, m.AddAwaitedVolunteer{Email: jo.Email}).may(s.Founder, m.AddAwaitedVolunteer{Email: jo.Email, Discard: true})
	},
	"their phone number is the same": func(s *refusal) {
		jo := s.Join("Jo Marsh", "RA2", m.RoleVolunteer)
		offer := m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferBuddy, Org: "RA2", Volunteer: jo.Person, Capacity: 1}}
		s.no(s.Founder, m.AddVolunteer{Who: m.ImportPerson{Name: "Jo Marsh", Org: "RA2"}, Offers: []m.MakeOffer{offer}}).may(s.Founder, offer)
	},
	"any note from their lead": func(s *refusal) {
		listed := m.ImportRoom{Facts: s.listing(func(f *m.RoomFacts) { f.Import = [16]byte{1} }).Facts, Week: 9000}
		s.room = s.Founder.Do(listed).Began[0]
		accept, jo := m.AcceptBooking{Booking: s.requested(), OnlyIfRead: true}, s.Join("Jo Marsh", "RA2", m.RoleHost)
		s.do(jo, m.ClaimRoom{Room: s.room}).no(jo, accept).by(s.Founder)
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
