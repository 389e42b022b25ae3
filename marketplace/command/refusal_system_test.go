package command_test

import (
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/volunteers"
)

func invited(s *fixture.Refusal) core.Ref {
	return s.Founder.Do(members.InvitePerson{Name: "Jo Marsh", Org: "RA2", Roles: core.RoleHost, Key: [32]byte{7}}).Refs[0]
}

func joins(s *fixture.Refusal, invitation core.Ref) core.DeviceID {
	return s.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: invitation}).ID
}

var systemRefusals = fixture.Refusals{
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
