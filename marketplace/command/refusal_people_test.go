package command_test

import (
	"time"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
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

var peopleRefusals = refusals{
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
		s.Do(s.Founder, rooms.NameOwner{Room: s.RoomID, Person: jo.Person})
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

var noticeRefusals = refusals{
	"to choose the always-on computer": func(s *fixture.Refusal) { s.No(s.Lead, members.NameNode{Device: s.Lead.ID}).By(s.Founder) },
	"first give them the always-on role": func(s *fixture.Refusal) {
		s.No(s.Founder, members.NameNode{Device: s.Host.ID})
		host := s.System().Persons[s.Host.Person]
		s.Do(s.Founder, members.ChangeRoles{Person: host.ID, Org: host.Org, Roles: host.Roles | core.RoleAlwaysOn}).Again()
	},
	"no longer has tasks for them": func(s *fixture.Refusal) {
		message := arrivals.RecordMessage{Arrival: s.OtherArrival, Topic: arrivals.MessageCall}
		s.May(s.Lead, message)
		s.Advance(2 * 365 * 24 * time.Hour)
		s.No(s.Lead, message) // the advice is to use email, outside Settle
	},
	"can record a phone call": func(s *fixture.Refusal) {
		key := core.NoticeKey{Kind: command.TaskAnswerPairing, About: s.Lead.Ask(s.Driver.Offer(), s.Lead.Arrival())}
		s.No(s.Driver, bookings.RecordNotices{{Key: key, Outcome: core.NoticePhoned}}).By(s.Lead)
	},
}

func invited(s *fixture.Refusal) core.Ref {
	return s.Founder.Do(members.InvitePerson{Name: "Jo Marsh", Org: "RA2", Roles: core.RoleHost, Key: [32]byte{7}}).Refs[0]
}

func joins(s *fixture.Refusal, invitation core.Ref) core.DeviceID {
	return s.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: invitation}).ID
}

var systemRefusals = refusals{
	"can change this. Ask them": func(s *fixture.Refusal) {
		s.No(s.Host, pack.SetWords{Org: "RA2", Topic: "shops", Text: "Market on Friday."}).By(s.Founder)
	},
	"can set the rent cap": func(s *fixture.Refusal) { s.No(s.Lead, capOf(s, 80)).By(s.Founder) },
	"names a host or a home": func(s *fixture.Refusal) {
		policy, row := capOf(s, 90), imports.ImportRoom{Facts: s.Room(s.RoomID).Facts, Week: 200_00, InHome: true}
		policy.HomesOnly, row.Facts.Supply, row.Facts.Import = true, core.SupplyTrust, [16]byte{7}
		s.Do(s.Founder, policy).No(s.Founder, row)
		row.InHome = false
		s.May(s.Founder, row)
	},
	"is in the past. Choose": func(s *fixture.Refusal) { c := capOf(s, 80); c.From--; s.No(s.Founder, c).May(s.Founder, capOf(s, 80)) },
	"by the person themselves": func(s *fixture.Refusal) {
		s.Do(s.Lead, bookings.CancelBooking{Booking: s.BookingID}).No(s.Lead, amend.ErasePerson{Person: s.Host.Person}).By(s.Host, s.Founder)
	},
	"needs the address": func(s *fixture.Refusal) {
		s.No(s.Host, amend.ErasePerson{}).Do(s.Host, bookings.CancelBooking{Booking: s.BookingID}).Again()
	},
	"finance needs them": func(s *fixture.Refusal) {
		s.Do(s.Host, bookings.CancelBooking{Booking: s.BookingID}).No(s.Host, eraseWhileOwed{core.NewDate(2037, 3, 1)}).May(s.Host, eraseWhileOwed{})
	},
	"is expecting help": func(s *fixture.Refusal) {
		s.No(s.Driver, amend.ErasePerson{}).Do(s.Driver, volunteers.TakeBackPairing{Pairing: s.PairingID}).Again()
	},
	"for the whole system": func(s *fixture.Refusal) {
		s.No(s.Founder, amend.EraseSubject{Subject: s.System().ID}).May(s.Founder, amend.EraseSubject{Subject: s.OtherArrival})
	},
	"Someone else entered": func(s *fixture.Refusal) { s.No(s.Host, amend.EraseSubject{Subject: s.OtherArrival}).By(s.Founder) },
	"can add or change organisations": func(s *fixture.Refusal) {
		s.No(s.Lead, members.RecordOrganisation{Code: "RTK", Name: "Ashford", Type: core.OrgTrust}).By(s.Founder)
	},
	"can add people": func(s *fixture.Refusal) {
		s.No(s.Lead, members.InvitePerson{Name: "Jo Marsh", Org: "RA2", Roles: core.RoleHost}).By(s.Founder)
	},
	"can change roles": func(s *fixture.Refusal) {
		s.No(s.Lead, members.ChangeRoles{Person: s.Host.Person, Org: "RA2", Roles: core.RoleHost}).By(s.Founder)
	},
	"the only Settle registrar": func(s *fixture.Refusal) {
		s.No(s.Founder, members.ChangeRoles{Person: s.Founder.Person, Org: "RA2", Roles: core.RoleLead})
		s.Do(s.Founder, members.ChangeRoles{Person: s.Lead.Person, Org: "RXX", Roles: core.RoleRegistrar}).Again()
	},
	"that they no longer use": func(s *fixture.Refusal) {
		c := members.ChangeRoles{Person: s.Host.Person, Org: "RA2", Roles: core.RoleHost}
		last := s.Host
		for _, err := c.Decide(s.Founder.View()); err == nil; _, err = c.Decide(s.Founder.View()) {
			last = s.Host.Second()
		}
		s.No(s.Founder, c).Do(s.Founder, members.RevokeDevice{Device: last.ID}).Again()
	},
	"can remove another": func(s *fixture.Refusal) { s.No(s.Lead, members.RevokeDevice{Device: s.Host.ID}).By(s.Founder) },
	"Invite another registrar first": func(s *fixture.Refusal) {
		s.No(s.Founder, members.RevokeDevice{Device: s.Founder.ID}).Join("Jo Marsh", "RA2", core.RoleRegistrar)
		s.Again()
	},
	"Use a different computer": func(s *fixture.Refusal) {
		s.No(s.Host, members.RevokeDevice{Device: s.Host.ID, LastGood: new(uint64(1))}).By(s.Founder)
	},
	"has already been removed": func(s *fixture.Refusal) {
		c := members.RevokeDevice{Device: s.Host.ID}
		s.Do(s.Founder, c).No(s.Founder, c).Final()
	},
	"the invitation was meant for": func(s *fixture.Refusal) {
		i := invited(s)
		joins(s, i)
		s.No(s.Lead, members.ChooseInvitee{Device: joins(s, i)}).By(s.Founder)
	},
	"do not need to choose": func(s *fixture.Refusal) { s.No(s.Founder, members.ChooseInvitee{Device: s.Host.ID}).Final() },
	"can withdraw an invitation": func(s *fixture.Refusal) {
		s.No(s.Lead, members.WithdrawInvitation{Invitation: invited(s)}).By(s.Founder)
	},
	"has already been withdrawn": func(s *fixture.Refusal) {
		c := members.WithdrawInvitation{Invitation: invited(s)}
		s.Do(s.Founder, c).No(s.Founder, c).Final()
	},
	"that used it instead": func(s *fixture.Refusal) {
		i := invited(s)
		device := joins(s, i)
		s.No(s.Founder, members.WithdrawInvitation{Invitation: i}).May(s.Founder, members.RevokeDevice{Device: device})
	},
}

// eraseWhileOwed stands in for the store's books, which markettest lacks. unsent is zero once every month is exported.
type eraseWhileOwed struct{ unsent core.Date }

func (c eraseWhileOwed) Decide(v command.View) ([]core.Draft, error) {
	return amend.ErasePerson{}.Decide(owingView{v, c.unsent})
}

type owingView struct {
	command.View
	unsent core.Date
}

func (v owingView) Unwrap() command.View { return v.View }

func (v owingView) Index() command.Index {
	return owingIndex{v.View.Index(), v.unsent}
}

type owingIndex struct {
	command.Index
	unsent core.Date
}

func (x owingIndex) UnsentRent(core.ID) (core.Date, error) { return x.unsent, nil }

var ownAnswerRefusals = refusals{
	"has chosen to answer requests themselves": func(s *fixture.Refusal) {
		s.Do(s.Host, fixture.AnswerOwnRequests).No(s.HostsLead(), bookings.AcceptBooking{Booking: s.Requested()}).By(s.Host)
	},
	"only they can change that": func(s *fixture.Refusal) {
		s.Do(s.Host, fixture.AnswerOwnRequests).No(s.HostsLead(), amend.SetContact{Person: s.Host.Person, LeadsAnswer: core.SwitchOn}).By(s.Host)
	},
}
