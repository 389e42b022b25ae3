package bookings_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

func barred(s *fixture.Refusal, d *markettest.Device, all ...command.Command) {
	s.T.Helper()
	for _, c := range all {
		expect.Contains(s.T, s.No(d, c).Err.Message, "has chosen to answer requests themselves")
	}
}

func actions(s *fixture.Refusal, d *markettest.Device, booking core.ID) []core.BookingAction {
	s.T.Helper()
	r, err := d.View().RoomOfBooking(booking)
	expect.NoError(s.T, err)
	b, _ := r.BookingByID(booking)
	can, err := bookings.AllowedActions(d.View(), r, b)
	expect.NoError(s.T, err)
	return can
}

func choice(s *fixture.Refusal) members.ContactDetails {
	s.T.Helper()
	d, err := members.ContactChoicesOf(s.Founder.View(), s.Host.Person)
	expect.NoError(s.T, err)
	return d
}

var ownAnswers = map[string]func(*fixture.Refusal){
	"nobody else accepts or declines": func(s *fixture.Refusal) {
		id, lead := s.Do(s.Host, fixture.AnswerOwnRequests).Requested(), s.HostsLead()
		s.Do(s.Founder, rooms.TakeKeeper{Room: s.RoomID})
		for _, d := range []*markettest.Device{lead, s.Founder} {
			barred(s, d, bookings.AcceptBooking{Booking: id}, bookings.AcceptBooking{Booking: id, Via: core.ViaPhone}, bookings.DeclineBooking{Booking: id})
		}
		expect.Len(s.T, actions(s, lead, id), 0)
		expect.Equal(s.T, actions(s, s.Founder, id), []core.BookingAction{core.ActWithdraw})
		expect.Equal(s.T, actions(s, s.Host, id), []core.BookingAction{core.ActAccept, core.ActDecline})
	},
	"nobody else agrees to a change, but a lead can pass on a cancellation": func(s *fixture.Refusal) {
		lead, longer := s.Do(s.Host, fixture.AnswerOwnRequests).HostsLead(), core.Range{From: s.Dates.From, To: s.Dates.To + 7}
		barred(s, lead, bookings.ProposeChange{Booking: s.BookingID, Dates: longer})
		barred(s, s.Founder, bookings.ProposeChange{Booking: s.BookingID, Side: core.SideHost, Dates: longer})
		s.Do(s.Founder, bookings.ProposeChange{Booking: s.BookingID, Dates: longer})
		agree, refuse := bookings.AnswerChange{Booking: s.BookingID, Agree: true}, bookings.AnswerChange{Booking: s.BookingID}
		barred(s, lead, agree, refuse)
		barred(s, s.Founder, agree)
		expect.Equal(s.T, slices.Contains(actions(s, s.Founder, s.BookingID), core.ActAgree), false)
		expect.Equal(s.T, slices.Contains(actions(s, lead, s.BookingID), core.ActRefuse), false)
		s.May(s.Founder, refuse).May(s.Host, agree).May(lead, bookings.CancelBooking{Booking: s.BookingID})
	},
	"nobody else answers for a volunteer": func(s *fixture.Refusal) {
		s.Offers(func(f *core.OfferFacts) { f.Capacity = 2 }).Do(s.Driver, fixture.AnswerOwnRequests)
		id := s.Lead.Do(s.Question(1)).Began[0]
		barred(s, s.Lead, volunteers.AcceptPairing{Pairing: id}, volunteers.AnswerPairing{Pairing: id})
		s.May(s.Lead, volunteers.TakeBackPairing{Pairing: id}).May(s.Driver, volunteers.AcceptPairing{Pairing: id})
	},
	"a lead's entry from an older version does not replace her choice": func(s *fixture.Refusal) {
		s.Do(s.Host, fixture.AnswerOwnRequests).Later()
		s.Founder.Write(core.Draft{Fact: &core.MemberContact{Person: s.Host.Person, Org: "RTP", LeadsAnswer: core.SwitchOn}})
		expect.Equal(s.T, choice(s).LeadsAnswer, false)
		s.Do(s.Host, amend.SetContact{LeadsAnswer: core.SwitchOn}).May(s.Founder, bookings.AcceptBooking{Booking: s.Requested()})
	},
	"her choice binds even if a lead recorded the same before": func(s *fixture.Refusal) {
		id := s.Do(s.Founder, amend.SetContact{Person: s.Host.Person, LeadsAnswer: core.SwitchOff}).Requested()
		s.May(s.Founder, bookings.AcceptBooking{Booking: id})
		barred(s.Do(s.Host, fixture.AnswerOwnRequests), s.Founder, bookings.AcceptBooking{Booking: id})
	},
	"an import keeps her choice": func(s *fixture.Refusal) {
		s.Do(s.Host, fixture.AnswerOwnRequests).Do(s.Founder, imports.ImportPerson{Person: s.Host.Person, Email: "sian@example.org"})
		expect.Equal(s.T, choice(s).OwnChoice && !choice(s).LeadsAnswer, true)
	},
	"a lead answers while she has no computer, but her choice stays": func(s *fixture.Refusal) {
		id := s.Do(s.Host, fixture.AnswerOwnRequests).Requested()
		s.Do(s.Founder, members.RevokeDevice{Device: s.Host.ID}).May(s.Founder, bookings.AcceptBooking{Booking: id})
		s.No(s.Founder, amend.SetContact{Person: s.Host.Person, LeadsAnswer: core.SwitchOn})
	},
}

func TestAnOwnChoiceToAnswerWins(t *testing.T) {
	for name, play := range ownAnswers {
		t.Run(name, func(t *testing.T) {
			p := fixture.NewPlanned(t)
			play(&fixture.Refusal{Planned: p, T: t, RoomID: p.RoomIDs()[0], OfferID: p.OfferIDs()[0], OtherArrival: p.Lead.Arrival()})
		})
	}
}
