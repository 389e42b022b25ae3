package marketplace_test

import m "settle.example/settle/marketplace"

func (s *refusal) invited() m.Ref {
	return s.Founder.Do(m.InvitePerson{Name: "Jo Marsh", Org: "RA2", Roles: m.RoleHost, Key: [32]byte{7}}).Refs[0]
}

func (s *refusal) joins(invitation m.Ref) m.DeviceID {
	return s.Stranger(&m.MemberJoined{Proof: m.ProofInvitation, Invitation: invitation}).ID
}

var systemRefusals = refusals{
	"can change this. Ask them": func(s *refusal) {
		s.no(s.host, m.SetWords{Org: "RA2", Topic: "shops", Text: "Market on Friday."}).by(s.Founder)
	},
	"can set the rent cap": func(s *refusal) { s.no(s.lead, s.capOf(80)).by(s.Founder) },
	"names a host or a home": func(s *refusal) {
		policy, row := s.capOf(90), m.ImportRoom{Facts: s.Room(s.room).Facts, Week: 200_00, InHome: true}
		policy.HomesOnly, row.Facts.Supply, row.Facts.Import = true, m.SupplyTrust, [16]byte{7}
		s.do(s.Founder, policy).no(s.Founder, row)
		row.InHome = false
		s.may(s.Founder, row)
	},
	"is in the past. Choose": func(s *refusal) { c := s.capOf(80); c.From--; s.no(s.Founder, c).may(s.Founder, s.capOf(80)) },
	"by the person themselves": func(s *refusal) {
		s.do(s.lead, m.CancelBooking{Booking: s.booking}).no(s.lead, m.ErasePerson{Person: s.host.Person}).by(s.host, s.Founder)
	},
	"needs the address": func(s *refusal) {
		s.no(s.host, m.ErasePerson{}).do(s.host, m.CancelBooking{Booking: s.booking}).again()
	},
	"finance needs them": func(s *refusal) {
		s.do(s.host, m.CancelBooking{Booking: s.booking}).no(s.host, eraseWhileOwed{m.NewDate(2037, 3, 1)}).may(s.host, eraseWhileOwed{})
	},
	"is expecting help": func(s *refusal) {
		s.no(s.driver, m.ErasePerson{}).do(s.driver, m.TakeBackPairing{Pairing: s.pairing}).again()
	},
	"for the whole system": func(s *refusal) {
		s.no(s.Founder, m.EraseSubject{Subject: s.System().ID}).may(s.Founder, m.EraseSubject{Subject: s.other})
	},
	"Someone else entered": func(s *refusal) { s.no(s.host, m.EraseSubject{Subject: s.other}).by(s.Founder) },
	"can add or change organisations": func(s *refusal) {
		s.no(s.lead, m.RecordOrganisation{Code: "RTK", Name: "Ashford", Type: m.OrgTrust}).by(s.Founder)
	},
	"can add people": func(s *refusal) {
		s.no(s.lead, m.InvitePerson{Name: "Jo Marsh", Org: "RA2", Roles: m.RoleHost}).by(s.Founder)
	},
	"can change roles": func(s *refusal) {
		s.no(s.lead, m.ChangeRoles{Person: s.host.Person, Org: "RA2", Roles: m.RoleHost}).by(s.Founder)
	},
	"the only Settle registrar": func(s *refusal) {
		s.no(s.Founder, m.ChangeRoles{Person: s.Founder.Person, Org: "RA2", Roles: m.RoleLead})
		s.do(s.Founder, m.ChangeRoles{Person: s.lead.Person, Org: "RXX", Roles: m.RoleRegistrar}).again()
	},
	"that they no longer use": func(s *refusal) {
		c := m.ChangeRoles{Person: s.host.Person, Org: "RA2", Roles: m.RoleHost}
		last := s.host
		for _, err := c.Decide(s.Founder.View()); err == nil; _, err = c.Decide(s.Founder.View()) {
			last = s.host.Second()
		}
		s.no(s.Founder, c).do(s.Founder, m.RevokeDevice{Device: last.ID}).again()
	},
	"can remove another": func(s *refusal) { s.no(s.lead, m.RevokeDevice{Device: s.host.ID}).by(s.Founder) },
	"Invite another registrar first": func(s *refusal) {
		s.no(s.Founder, m.RevokeDevice{Device: s.Founder.ID}).Join("Jo Marsh", "RA2", m.RoleRegistrar)
		s.again()
	},
	"Use a different computer": func(s *refusal) {
		s.no(s.host, m.RevokeDevice{Device: s.host.ID, LastGood: new(uint64(1))}).by(s.Founder)
	},
	"has already been removed": func(s *refusal) { c := m.RevokeDevice{Device: s.host.ID}; s.do(s.Founder, c).no(s.Founder, c).final() },
	"the invitation was meant for": func(s *refusal) {
		i := s.invited()
		s.joins(i)
		s.no(s.lead, m.ChooseInvitee{Device: s.joins(i)}).by(s.Founder)
	},
	"do not need to choose":      func(s *refusal) { s.no(s.Founder, m.ChooseInvitee{Device: s.host.ID}).final() },
	"can withdraw an invitation": func(s *refusal) { s.no(s.lead, m.WithdrawInvitation{Invitation: s.invited()}).by(s.Founder) },
	"has already been withdrawn": func(s *refusal) {
		c := m.WithdrawInvitation{Invitation: s.invited()}
		s.do(s.Founder, c).no(s.Founder, c).final()
	},
	"that used it instead": func(s *refusal) {
		i := s.invited()
		device := s.joins(i)
		s.no(s.Founder, m.WithdrawInvitation{Invitation: i}).may(s.Founder, m.RevokeDevice{Device: device})
	},
}

// eraseWhileOwed stands in for the store's books, which markettest lacks. unsent is zero once every month is exported.
type eraseWhileOwed struct{ unsent m.Date }

func (c eraseWhileOwed) Decide(v m.View) ([]m.Draft, error) {
	return m.ErasePerson{}.Decide(owingView{v, c.unsent})
}

type owingView struct {
	m.View
	unsent m.Date
}

func (v owingView) Unwrap() m.View { return v.View }

func (v owingView) Index() m.Index {
	return owingIndex{v.View.Index(), v.unsent}
}

type owingIndex struct {
	m.Index
	unsent m.Date
}

func (x owingIndex) UnsentRent(m.ID) (m.Date, error) { return x.unsent, nil }
