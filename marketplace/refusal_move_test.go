package marketplace_test

import (
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/membermerge"
	"settle.example/settle/marketplace/safety"
)

// changesTrust moves the guest, and returns her new lead.
func (s *refusal) changesTrust() *markettest.Device {
	lead := s.Join("Ned Lead", "RA2", m.RoleLead)
	s.do(s.Founder, m.ChangeRoles{Person: s.lead.Person, Org: "RXX", Roles: m.RoleLead | m.RoleCoordinator})
	s.do(s.lead, m.MoveArrival{Arrival: s.arrival, Org: "RA2"})
	return lead
}

// whileUntold decides a command as if the host had not heard that a guest left some nights early.
type whileUntold struct {
	m.Command
	nights m.UntoldNights
}

func (c whileUntold) Decide(v m.View) ([]m.Draft, error) {
	return c.Command.Decide(untoldView{v, untoldIndex{v.Index(), c.nights}})
}

type untoldView struct {
	m.View
	index untoldIndex
}

func (v untoldView) Unwrap() m.View { return v.View }
func (v untoldView) Index() m.Index { return v.index }

type untoldIndex struct {
	m.Index
	nights m.UntoldNights
}

func (x untoldIndex) Untold(*m.Room) ([]m.UntoldNights, error) {
	return []m.UntoldNights{x.nights}, nil
}

var moveRefusals = refusals{
	"Tell the host first": func(s *refusal) {
		freed := m.UntoldNights{Booking: s.booking, Nights: m.Range{From: s.dates.To, To: s.dates.To + 28}}
		request := m.RequestBooking{Room: s.room, Arrivals: []m.ID{s.other}, Dates: freed.Nights}
		s.no(s.lead, whileUntold{request, freed})
		request.Told = m.RecordNotices{{Key: m.NoticeKey{Person: s.host.Person, Kind: "left_early", About: s.booking}, Outcome: m.NoticePhoned}}
		s.may(s.lead, whileUntold{request, freed})
	},
	"calendar has not been updated yet": func(s *refusal) {
		s.host.Offline()
		s.do(s.lead, m.CancelBooking{Booking: s.booking, Side: m.SideGuest})
		s.no(s.lead, m.RequestBooking{Room: s.room, Arrivals: []m.ID{s.other}, Dates: s.dates})
		s.host.Online()
		s.again()
	},
	"made this booking": func(s *refusal) {
		s.no(s.changesTrust(), m.ProposeChange{Booking: s.booking, Week: 9000}).by(s.lead)
	},
	"changed since this request was sent": func(s *refusal) {
		lead := s.changesTrust()
		ask := m.RequestBooking{Room: s.room, Arrivals: []m.ID{s.arrival}, Dates: s.dates, Instead: s.booking}
		request := lead.Do(ask).Began[0]
		ask.Dates.To--
		s.do(s.lead, m.ProposeChange{Booking: s.booking, Dates: ask.Dates}).do(s.host, m.AnswerChange{Booking: s.booking, Agree: true}).
			no(s.host, m.AcceptBooking{Booking: request}).do(s.host, m.DeclineBooking{Booking: request, Reason: m.ReasonOther}).may(lead, ask)
	},
	"The booking that this one replaces": func(s *refusal) {
		next := s.lead.Do(m.RequestBooking{Room: s.host.Room(), Arrivals: []m.ID{s.arrival}, Dates: s.dates, Instead: s.booking}).Began[0]
		s.do(s.host, m.AcceptBooking{Booking: next}).no(s.lead, m.ConfirmBooking{Booking: next}).way()
	},
	"This bed has 2 listings": func(s *refusal) {
		kept, longer := s.host.Room(), m.Range{From: s.dates.From, To: s.dates.To + 7}
		s.do(s.host, membermerge.KeepListing{Keep: kept, Other: s.room})
		s.lead.Booked(s.host, kept, s.other, m.Range{From: longer.To, To: longer.To + 28})
		s.no(s.lead, m.ProposeChange{Booking: s.booking, Dates: m.Range{From: longer.From, To: longer.To + 1}}).
			may(s.lead, m.ProposeChange{Booking: s.booking, Dates: longer})
	},
	"This person is not available": func(s *refusal) {
		name := func(d *markettest.Device) m.Command {
			return m.NameTeam{Arrival: s.other, Role: m.TeamPastoral, Person: d.Person}
		}
		s.do(s.lead, safety.StopPlacements{Subject: s.driver.Person}).no(s.lead, name(s.driver)).may(s.lead, name(s.lead))
	},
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
