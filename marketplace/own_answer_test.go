package marketplace_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

var sayNo = m.SetContact{LeadsAnswer: m.SwitchOff}

var ownAnswerRefusals = refusals{
	"has chosen to answer requests themselves": func(s *refusal) {
		s.do(s.host, sayNo).no(s.hostsLead(), m.AcceptBooking{Booking: s.requested()}).by(s.host)
	},
	"only they can change that": func(s *refusal) {
		s.do(s.host, sayNo).no(s.hostsLead(), m.SetContact{Person: s.host.Person, LeadsAnswer: m.SwitchOn}).by(s.host)
	},
}

func (s *refusal) barred(d *markettest.Device, all ...m.Command) {
	s.t.Helper()
	for _, c := range all {
		expect.Contains(s.t, s.no(d, c).err.Message, "has chosen to answer requests themselves")
	}
}

func (s *refusal) actions(d *markettest.Device, booking m.ID) []m.BookingAction {
	s.t.Helper()
	r, err := d.View().RoomOfBooking(booking)
	expect.NoError(s.t, err)
	b, _ := r.BookingByID(booking)
	can, err := r.AllowedActions(d.View(), b)
	expect.NoError(s.t, err)
	return can
}

func (s *refusal) choice() m.ContactDetails {
	s.t.Helper()
	d, err := m.ContactChoicesOf(s.Founder.View(), s.host.Person)
	expect.NoError(s.t, err)
	return d
}

var ownAnswers = map[string]func(*refusal){
	"nobody else accepts or declines": func(s *refusal) {
		id, lead := s.do(s.host, sayNo).requested(), s.hostsLead()
		s.do(s.Founder, m.TakeKeeper{Room: s.room})
		for _, d := range []*markettest.Device{lead, s.Founder} {
			s.barred(d, m.AcceptBooking{Booking: id}, m.AcceptBooking{Booking: id, Via: m.ViaPhone}, m.DeclineBooking{Booking: id})
		}
		expect.Len(s.t, s.actions(lead, id), 0)
		expect.Equal(s.t, s.actions(s.Founder, id), []m.BookingAction{m.ActWithdraw})
		expect.Equal(s.t, s.actions(s.host, id), []m.BookingAction{m.ActAccept, m.ActDecline})
	},
	"nobody else agrees to a change, but a lead can pass on a cancellation": func(s *refusal) {
		lead, longer := s.do(s.host, sayNo).hostsLead(), m.Range{From: s.dates.From, To: s.dates.To + 7}
		s.barred(lead, m.ProposeChange{Booking: s.booking, Dates: longer})
		s.barred(s.Founder, m.ProposeChange{Booking: s.booking, Side: m.SideHost, Dates: longer})
		s.do(s.Founder, m.ProposeChange{Booking: s.booking, Dates: longer})
		agree, refuse := m.AnswerChange{Booking: s.booking, Agree: true}, m.AnswerChange{Booking: s.booking}
		s.barred(lead, agree, refuse)
		s.barred(s.Founder, agree)
		expect.Equal(s.t, slices.Contains(s.actions(s.Founder, s.booking), m.ActAgree), false)
		expect.Equal(s.t, slices.Contains(s.actions(lead, s.booking), m.ActRefuse), false)
		s.may(s.Founder, refuse).may(s.host, agree).may(lead, m.CancelBooking{Booking: s.booking})
	},
	"nobody else answers for a volunteer": func(s *refusal) {
		s.offers(func(f *m.OfferFacts) { f.Capacity = 2 }).do(s.driver, sayNo)
		id := s.lead.Do(s.question(1)).Began[0]
		s.barred(s.lead, m.AcceptPairing{Pairing: id}, m.AnswerPairing{Pairing: id})
		s.may(s.lead, m.TakeBackPairing{Pairing: id}).may(s.driver, m.AcceptPairing{Pairing: id})
	},
	"a lead's entry from an older version does not replace her choice": func(s *refusal) {
		s.do(s.host, sayNo).Later()
		s.Founder.Write(m.Draft{Fact: &m.MemberContact{Person: s.host.Person, Org: "RTP", LeadsAnswer: m.SwitchOn}})
		expect.Equal(s.t, s.choice().LeadsAnswer, false)
		s.do(s.host, m.SetContact{LeadsAnswer: m.SwitchOn}).may(s.Founder, m.AcceptBooking{Booking: s.requested()})
	},
	"her choice binds even if a lead recorded the same before": func(s *refusal) {
		id := s.do(s.Founder, m.SetContact{Person: s.host.Person, LeadsAnswer: m.SwitchOff}).requested()
		s.may(s.Founder, m.AcceptBooking{Booking: id})
		s.do(s.host, sayNo).barred(s.Founder, m.AcceptBooking{Booking: id})
	},
	"an import keeps her choice": func(s *refusal) {
		s.do(s.host, sayNo).do(s.Founder, m.ImportPerson{Person: s.host.Person, Email: "sian@example.org"})
		expect.Equal(s.t, s.choice().OwnChoice && !s.choice().LeadsAnswer, true)
	},
	"a lead answers while she has no computer, but her choice stays": func(s *refusal) {
		id := s.do(s.host, sayNo).requested()
		s.do(s.Founder, m.RevokeDevice{Device: s.host.ID}).may(s.Founder, m.AcceptBooking{Booking: id})
		s.no(s.Founder, m.SetContact{Person: s.host.Person, LeadsAnswer: m.SwitchOn})
	},
}

func TestAnOwnChoiceToAnswerWins(t *testing.T) {
	for name, play := range ownAnswers {
		t.Run(name, func(t *testing.T) {
			p := newPlanned(t)
			play(&refusal{planned: p, t: t, room: p.RoomIDs()[0], offer: p.OfferIDs()[0], other: p.lead.Arrival()})
		})
	}
}
