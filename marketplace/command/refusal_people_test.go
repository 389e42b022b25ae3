package command_test

import (
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// selfNamed gives an arrival a worry, and then a coordinator who names herself for pastoral support.
func selfNamed(s *fixture.Refusal) (cora *markettest.Device, share arrivals.ShareConfidences) {
	s.Do(s.Lead, arrivals.RecordAnswers{Arrival: s.OtherArrival, Texts: map[core.Field]string{core.FieldWorries: "The cold"}})
	cora = s.Join("Cora Coordinator", "RXX", core.RoleCoordinator)
	s.Do(cora, arrivals.NameTeam{Arrival: s.OtherArrival, Role: core.TeamPastoral, Person: cora.Person})
	return cora, arrivals.ShareConfidences{Arrival: s.OtherArrival, With: cora.Person}
}

var peopleRefusals = fixture.Refusals{
	"can share private answers and steps": func(s *fixture.Refusal) { s.No(selfNamed(s)).By(s.Lead) },
	"You can only share these with a lead": func(s *fixture.Refusal) {
		_, share := selfNamed(s)
		s.No(s.Lead, arrivals.ShareConfidences{Arrival: s.OtherArrival, With: s.Host.Person}).May(s.Lead, share)
	},
	"There is nothing to share": func(s *fixture.Refusal) {
		_, share := selfNamed(s)
		s.Do(s.Lead, share).No(s.Lead, share).Final()
	},
	"Only this person": func(s *fixture.Refusal) {
		s.No(s.Host, amend.SetContact{Person: s.Driver.Person, Mail: core.SwitchOff}).By(s.Driver, s.Lead, s.Founder)
	},
	"You cannot change this person’s name": func(s *fixture.Refusal) {
		s.No(s.Host, members.RenameMember{Person: s.Driver.Person, Name: "Dai Rees"}).By(s.Driver, s.Founder)
	},
	"to recognise a computer": func(s *fixture.Refusal) {
		s.No(s.Host, members.RenameMember{Name: core.AlwaysOnName}).May(s.Host, members.RenameMember{Name: "Siân Price"})
	},
	"only erase your own messages": func(s *fixture.Refusal) {
		letter := s.Lead.Do(bookings.WriteLetter{About: s.Requested(), Text: "She is unwell"}).Refs[0]
		s.No(s.Host, members.EraseLetter{Letter: letter}).By(s.Lead)
	},
	"listed for another host": func(s *fixture.Refusal) {
		room, jo := unclaimed(s), s.Join("Jo Marsh", "RA2", core.RoleHost)
		s.Do(s.Founder, rooms.NameOwner{Room: room, Person: s.Founder.Person}).No(jo, rooms.ClaimRoom{Room: room})
		s.Do(s.Founder, rooms.NameOwner{Room: room, Person: jo.Person}).Again()
	},
	"is, or has been, a member": func(s *fixture.Refusal) {
		room := unclaimed(s)
		s.No(s.Founder, imports.AddAwaitedHost{Room: room}).May(s.Founder, rooms.NameOwner{Room: room, Person: s.Founder.Person})
	},
	"may already have a record": func(s *fixture.Refusal) {
		jo := imports.ImportPerson{Name: "Jo Marsh", Email: "jo@example.org"}
		s.Do(s.Founder, imports.ImportOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Org: "RA2"}, Awaited: jo})
		s.Join(jo.Name, "RA2", core.RoleVolunteer)
		s.No(s.Founder, imports.AddAwaitedVolunteer{Email: jo.Email}).May(s.Founder, imports.AddAwaitedVolunteer{Email: jo.Email, Discard: true})
	},
	"their phone number is the same": func(s *fixture.Refusal) {
		jo := s.Join("Jo Marsh", "RA2", core.RoleVolunteer)
		offer := volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Org: "RA2", Volunteer: jo.Person, Capacity: 1}}
		s.No(s.Founder, imports.AddVolunteer{Who: imports.ImportPerson{Name: "Jo Marsh", Org: "RA2"}, Offers: []volunteers.MakeOffer{offer}}).May(s.Founder, offer)
	},
	"any note from their lead": func(s *fixture.Refusal) {
		listed := imports.ImportRoom{Facts: listing(s, func(f *core.RoomFacts) { f.Import = [16]byte{1} }).Facts, Week: 9000}
		s.RoomID = s.Founder.Do(listed).Began[0]
		accept, jo := bookings.AcceptBooking{Booking: s.Requested(), OnlyIfRead: true}, s.Join("Jo Marsh", "RA2", core.RoleHost)
		s.Do(jo, rooms.ClaimRoom{Room: s.RoomID}).No(jo, accept).By(s.Founder)
	},
	"does not have the host role": func(s *fixture.Refusal) {
		s.No(s.Founder, rooms.NameOwner{Room: unclaimed(s), Person: s.Driver.Person})
		s.Do(s.Founder, members.ChangeRoles{Person: s.Driver.Person, Org: "RA2", Roles: core.RoleHost}).Again()
	},
	"can record whose room": func(s *fixture.Refusal) {
		jo := s.Join("Jo Marsh", "RA2", core.RoleHost)
		s.No(jo, rooms.NameOwner{Room: unclaimed(s), Person: jo.Person}).By(s.Founder)
	},
	"or to another host": func(s *fixture.Refusal) {
		listing := listing(s, func(*core.RoomFacts) {})
		listing.For = s.Join("Jo Marsh", "RTP", core.RoleHost).Person
		s.No(s.Founder, rooms.NameOwner{Room: s.RoomID, Person: listing.For}).May(s.Founder, listing)
	},
	"a host who works for Royal Surrey NHS Foundation Trust": func(s *fixture.Refusal) {
		room := unclaimed(s)
		s.No(s.Founder, rooms.NameOwner{Room: room, Person: s.Host.Person}).May(s.Founder, rooms.NameOwner{Room: room, Person: s.Founder.Person})
	},
}
