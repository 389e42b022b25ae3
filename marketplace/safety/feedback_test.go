package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

func (s *scheme) answers(from core.Side, safe core.Wish) safety.Answers {
	return safety.Answers{Booking: s.booking, From: from, Safe: safe, Going: safety.GoingOK, Again: core.WishNo}
}

func TestNeitherSideSeesTheOthersAnswers(t *testing.T) {
	s := newScheme(t, core.RoleLead)
	guest, host := s.answers(core.SideGuest, core.WishYes), s.answers(core.SideHost, core.WishYes)
	s.refused(s.hana, guest, core.NotAllowed)
	s.refused(s.otto, guest, core.NotAllowed)
	s.refused(s.vic, host, core.NotAllowed)
	s.refused(s.lea, s.answers(core.SideGuest, core.WishUnsaid), core.Invalid)
	s.do(s.lea, guest)
	s.do(s.hana, host)

	expect.Len(t, read(s, s.cora, safety.FeedbackOn, s.booking).Given, 2)
	own := read(s, s.hana, safety.FeedbackOn, s.booking).Given
	expect.Len(t, own, 1)
	expect.Equal(t, own[0].From, core.SideHost)
	expect.Equal(t, s.decryptsNotes(s.hana), false)
	said := read(s, s.lea, safety.GuestsSaid, s.room)
	expect.Len(t, said, 1)
	expect.Equal(t, said[0].Words(), "Felt safe. Going OK. Would not do it again.")
	expect.Len(t, read(s, s.otto, safety.GuestsSaid, s.room), 0)
	expect.Len(t, all(s, s.cora, safety.Incidents), 0)
}

func TestNotFeelingSafeOpensAnIncident(t *testing.T) {
	s := newScheme(t)
	s.do(s.hana, s.answers(core.SideHost, core.WishNo))
	expect.Equal(t, all(s, s.lea, safety.Incidents)[0].Title, "Safety incident involving Adaeze Nwosu")
	expect.Len(t, all(s, s.lea, safety.Stops), 0)

	s.do(s.lea, s.answers(core.SideGuest, core.WishNo))
	s.do(s.lea, s.answers(core.SideGuest, core.WishNo))
	incidents := all(s, s.lea, safety.Incidents)
	expect.Len(t, incidents, 2, "saying it twice adds a note")
	expect.Equal(t, incidents[0].Stopped, s.hana.Person)
	expect.Len(t, all(s, s.hana, safety.Incidents), 1, "only her own")
}

func TestTheGuestHasASayBeforeConfirming(t *testing.T) {
	s := newScheme(t)
	next := s.lea.Request(s.room, s.lea.Arrival(), s.Stay(40, 14))
	cautions := func() []string {
		all, err := bookings.Cautions(s.lea.View(), s.Room(s.room), s.Booking(next))
		expect.NoError(t, err)
		return all
	}
	s.do(s.lea, safety.RecordChoice{Booking: next})
	expect.Equal(t, cautions(), []string{"The guest has seen this room and would like another one."})
	expect.Equal(t, read(s, s.hana, safety.FeedbackOn, next).Choice, core.WishUnsaid)
	s.do(s.lea, safety.RecordChoice{Booking: next, Agreed: true})
	expect.Len(t, cautions(), 0)
}

func TestFiguresCountEachGuestOnce(t *testing.T) {
	s := newScheme(t)
	s.AssumeNo(markettest.Lodgings)
	s.do(s.lea, checks(hostChecks, s.hana))
	next := s.lea.Booked(s.hana, s.room, s.lea.Arrival(), s.Stay(40, 14))
	s.do(s.lea, safety.Answers{Booking: next, From: core.SideGuest, Safe: core.WishYes})
	s.do(s.lea, s.answers(core.SideGuest, core.WishNo))
	s.do(s.lea, s.answers(core.SideGuest, core.WishYes))
	s.do(s.hana, s.answers(core.SideHost, core.WishYes))
	s.do(s.lea, safety.CloseIncident{Incident: s.report(safety.KindMoney), Outcome: "Repaid."})

	period := safety.Period{Days: s.Stay(-30, 31)}
	expect.Equal(t, read(s, s.cora, safety.FiguresOf, period), safety.Figures{Hosts: 1, Opened: 2, Closed: 1, StillOpen: 1, Guests: 2, FeltSafe: 1})
	late := s.Join("Late Coordinator", "RTP", core.RoleCoordinator)
	expect.Equal(t, read(s, late, safety.FiguresOf, period).Unread, 4)
	period.Org = "RXX"
	expect.Equal(t, read(s, s.otto, safety.FiguresOf, period), safety.Figures{})
	_, err := safety.FiguresOf(s.lea.View(), period)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}

func TestFiguresDoNotHideASafetyIncident(t *testing.T) {
	s := newScheme(t)
	s.AssumeNo(markettest.Lodgings)
	s.do(s.lea, checks(hostChecks, s.hana))
	s.do(s.lea, s.answers(core.SideGuest, core.WishYes))
	period, next := safety.Period{Days: s.Stay(-30, 31)}, safety.Period{Days: s.Stay(1, 31)}
	expect.Equal(t, read(s, s.cora, safety.FiguresOf, period), safety.Figures{Hosts: 1, ApprovedHosts: 1, Guests: 1, FeltSafe: 1})
	s.report(safety.KindSafety)
	expect.Equal(t, read(s, s.cora, safety.FiguresOf, period), safety.Figures{Hosts: 1, Opened: 1, StillOpen: 1, Guests: 1, FeltSafe: 1})
	expect.Equal(t, read(s, s.cora, safety.FiguresOf, next), safety.Figures{Hosts: 1, StillOpen: 1})
	late := s.Join("Late Coordinator", "RTP", core.RoleCoordinator)
	expect.Equal(t, read(s, late, safety.FiguresOf, period).UnreadIncidents, 1)
	expect.Equal(t, read(s, late, safety.FiguresOf, next).UnreadIncidents, 1)
}
