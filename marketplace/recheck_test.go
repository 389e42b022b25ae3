package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

func (p *planned) requireApproval() {
	policy := safety.UsualPolicy()
	policy.Required = true
	p.Later()
	p.Founder.Do(policy)
}

func (p *planned) setApproved(approved bool, people ...*markettest.Device) {
	policy := safety.UsualPolicy()
	for _, d := range people {
		p.Later()
		p.Founder.Do(safety.Approve{People: []m.ID{d.Person}, Checks: policy.Host | policy.Driver, Withdraw: !approved})
	}
}

// objections returns the gravest cause against the room, and against the driver.
func (p *planned) objections(t *testing.T) [2]m.GapCause {
	t.Helper()
	room, _, err := p.Room(p.RoomIDs()[0]).MisfitOf(p.lead.View(), p.Booking(p.booking))
	expect.NoError(t, err)
	help, err := p.Offer(p.OfferIDs()[0]).MisfitOf(p.lead.View(), p.Pairing(p.pairing))
	expect.NoError(t, err)
	return [2]m.GapCause{room.Cause, help.Cause}
}

func (p *planned) keepBoth() {
	p.Later()
	p.lead.Do(m.KeepRoom{Booking: p.booking})
	p.lead.Do(m.KeepVolunteer{Pairing: p.pairing})
}

func TestAnObjectionLastsUntilTheLeadAcceptsIt(t *testing.T) {
	for name, c := range map[string]struct {
		change     func(*planned)
		room, help m.GapCause
	}{
		"they were never approved, as the lead knew": {change: func(*planned) {}},
		"approval becomes required":                  {(*planned).requireApproval, m.CauseUnapproved, m.CauseUnapproved},
		"an optional approval is withdrawn": {func(p *planned) {
			p.setApproved(true, p.host, p.driver)
			p.setApproved(false, p.host, p.driver)
		}, m.CauseChanged, m.CauseChanged},
		"they take no new requests": {change: func(p *planned) {
			p.host.Do(m.MoveRoom{Room: p.RoomIDs()[0], To: m.RoomPaused})
			p.driver.Do(m.MoveOffer{Offer: p.OfferIDs()[0], To: m.OfferPaused})
		}},
		"the home becomes women-only": {room: m.CauseChanged, change: func(p *planned) {
			facts := p.Room(p.RoomIDs()[0]).Facts
			facts.Features |= m.WomenOnly
			p.host.Do(m.ChangeRoom{Room: p.RoomIDs()[0], Facts: facts})
		}},
		"the host moves to another town": {room: m.CauseChanged, change: func(p *planned) {
			p.host.Do(m.GiveAddress{Rooms: p.RoomIDs(), Address: "77 New Street, Farnham GU9 7XX"})
		}},
		"more adults move in": {room: m.CauseChanged, change: func(p *planned) {
			facts := p.Room(p.RoomIDs()[0]).Facts
			facts.Household.Adults += 2
			p.host.Do(m.ChangeRoom{Room: p.RoomIDs()[0], Facts: facts})
		}},
		"the driver changes airports": {help: m.CauseChanged, change: func(p *planned) {
			facts := p.Offer(p.OfferIDs()[0]).Facts
			facts.Airports = []string{"MAN"}
			p.driver.Do(m.ChangeOffer{Offer: p.OfferIDs()[0], Facts: facts})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPlanned(t)
			c.change(p)
			expect.Equal(t, p.objections(t), [2]m.GapCause{c.room, c.help})
			p.keepBoth()
			expect.Equal(t, p.objections(t), [2]m.GapCause{})
			expect.Equal(t, p.Booking(p.booking).State, m.StateConfirmed)
		})
	}
}

func TestAStopIsNotAnObjectionThatALeadCanAccept(t *testing.T) {
	p := newPlanned(t)
	p.requireApproval()
	p.lead.Do(safety.StopPlacements{Subject: p.host.Person})
	p.lead.Do(safety.StopPlacements{Subject: p.driver.Person})
	expect.Equal(t, p.objections(t), [2]m.GapCause{})
	_, err := p.lead.Try(m.KeepRoom{Booking: p.booking})
	expect.Equal(t, m.CodeOf(err), m.Refused)
}

func TestASecondWithdrawalIsANewObjection(t *testing.T) {
	p := newPlanned(t)
	p.requireApproval()
	for range 2 {
		p.setApproved(true, p.host, p.driver)
		expect.Equal(t, p.objections(t), [2]m.GapCause{})
		p.setApproved(false, p.host, p.driver)
		expect.Equal(t, p.objections(t), [2]m.GapCause{m.CauseUnapproved, m.CauseUnapproved})
		objections, err := p.Room(p.RoomIDs()[0]).Objections(p.lead.View(), p.Booking(p.booking))
		expect.NoError(t, err)
		expect.Equal(t, objections[0].Words, "The host’s approval has ended.")
		p.keepBoth()
	}
}

func TestOnlyTheGuestsLeadsAcceptAnObjection(t *testing.T) {
	p := newPlanned(t)
	p.requireApproval()
	other := p.Join("Ned Lead", "RTP", m.RoleLead)
	_, err := other.Try(m.KeepRoom{Booking: p.booking})
	expect.Equal(t, m.CodeOf(err), m.NotAllowed)

	drafts, err := m.KeepRoom{Booking: p.booking}.Decide(p.lead.View())
	expect.NoError(t, err)
	drafts[0].Fact.(*m.ObjectionsAccepted).Org = "RTP"
	other.Write(drafts[0])
	expect.Equal(t, p.objections(t)[0], m.CauseUnapproved)
}

var recheckRefusals = refusals{
	"keep this room, because it is not available": func(s *refusal) {
		s.do(s.Founder, m.MoveRoom{Room: s.room, To: m.RoomSuspended}).no(s.lead, m.KeepRoom{Booking: s.booking})
		s.do(s.Founder, m.MoveRoom{Room: s.room, To: m.RoomLive}).again()
	},
	"keep this room, because its host has left": func(s *refusal) {
		s.do(s.Founder, m.RevokeDevice{Device: s.host.ID, Reason: m.ReasonLeft}).no(s.lead, m.KeepRoom{Booking: s.booking})
		s.may(s.lead, m.Arrange{Arrival: s.arrival, Gap: m.GapBed})
	},
	"about your own approval": func(s *refusal) {
		s.requireApproval()
		s.do(s.Founder, m.ChangeRoles{Person: s.driver.Person, Org: "RXX", Roles: m.RoleLead | m.RoleVolunteer})
		s.no(s.driver, m.KeepVolunteer{Pairing: s.pairing}).by(s.lead, s.Founder)
	},
	"This help has already ended": func(s *refusal) {
		s.do(s.driver, m.StopHelping{Pairing: s.pairing}).no(s.lead, m.KeepVolunteer{Pairing: s.pairing}).final()
	},
	"You cannot add nights or guests": func(s *refusal) {
		until := func(day m.Date) m.Command {
			return m.ProposeChange{Booking: s.booking, Side: m.SideGuest, Dates: m.Range{From: s.dates.From, To: day}}
		}
		s.requireApproval()
		s.no(s.lead, until(s.dates.To+7)).may(s.lead, until(s.dates.To-7))
		s.setApproved(true, s.host)
		s.again()
	},
}

func TestAnotherHouseHasNoneOfTheOldOnesChecks(t *testing.T) {
	for _, sameRecord := range []bool{true, false} {
		p := newPlanned(t)
		room := p.Room(p.RoomIDs()[0])
		p.host.Do(m.ChangeRoom{Room: room.ID, Facts: room.Facts, Contact: &m.ContactChange{DoorNotes: new("Key safe 1111")}})
		move := m.GiveAddress{Rooms: []m.ID{room.ID}, Address: "77 New Street, Farnham GU9 7XX", Phone: "07700 900111"}
		if sameRecord {
			move.Home = room.Facts.Home
		}
		p.Later()
		p.host.Do(move)

		room = p.Room(room.ID)
		listed, err := room.Opened(p.host.View().Opened)
		expect.NoError(t, err)
		expect.Equal(t, listed[m.FieldDoorNotes]+listed[m.FieldGasSafety], "")
		expect.Equal(t, room.Facts.Lacks(), m.RoomLacks{SafetyDates: true})
		expect.Equal(t, room.State, m.RoomPaused)
		expect.Equal(t, p.Booking(p.booking).State, m.StateConfirmed)
	}
}

func TestAChangeThatWaitsForTheHostsComputer(t *testing.T) {
	p := newPlanned(t)
	p.lead.Do(m.ProposeChange{Booking: p.booking, Side: m.SideGuest, Dates: m.Range{From: p.dates.From, To: p.dates.To + 7}})
	b := p.Booking(p.booking)
	expect.Equal(t, b.UnansweredExtension(), p.dates.To+7)
	expect.Equal(t, b.AwaitsCalendar(), false)
	b.Changes[0].State = m.ChangeAgreed
	expect.Equal(t, b.UnansweredExtension(), 0)
	expect.Equal(t, b.AwaitsCalendar(), true)
}
