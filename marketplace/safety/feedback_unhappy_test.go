package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

func TestAnUnhappyHostNeedsALeadUntilFollowedUp(t *testing.T) {
	s := newScheme(t, core.RoleLead)
	ours, followUp := []string{"RA2"}, safety.FollowUpHost{Booking: s.booking}
	waiting := func() int { return len(read(s, s.lea, safety.AttentionOf, ours).UnhappyHosts) }
	says := func(going safety.Going, again core.Wish) {
		s.do(s.hana, safety.Answers{Booking: s.booking, From: core.SideHost, Safe: core.WishYes, Going: going, Again: again})
	}
	s.do(s.lea, s.answers(core.SideGuest, core.WishYes))
	says(safety.GoingOK, core.WishYes)
	expect.Equal(t, waiting(), 0)
	s.refused(s.lea, followUp, core.Refused)

	says(safety.GoingBadly, core.WishNo)
	says(safety.GoingWell, core.WishUnsaid)
	expect.Equal(t, waiting(), 1, "she has not changed her mind about hosting again")
	expect.Len(t, read(s, s.hana, safety.AttentionOf, ours).UnhappyHosts, 0)
	expect.Len(t, read(s, s.otto, safety.AttentionOf, ours).UnhappyHosts, 0)
	s.refused(s.hana, followUp, core.NotAllowed)
	s.do(s.cora, followUp)
	expect.Equal(t, waiting(), 0)

	says(safety.GoingBadly, core.WishYes)
	expect.Equal(t, waiting(), 1)
	says(safety.GoingWell, core.WishYes)
	expect.Equal(t, waiting(), 0)
	s.do(s.hana, s.answers(core.SideHost, core.WishNo))
	expect.Equal(t, waiting(), 0, "the incident is the task")
}

func TestANewLeadInheritsUnhappyAnswersUnlessSheIsTheHost(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, s.answers(core.SideGuest, core.WishYes))
	s.do(s.lea, s.answers(core.SideHost, core.WishYes))
	s.do(s.lea, safety.FollowUpHost{Booking: s.booking})
	sue := s.Join("Sue New", "RA2", core.RoleLead)
	s.do(s.cora, members.ChangeRoles{Person: s.hana.Person, Org: "RA2", Roles: core.RoleHost | core.RoleLead})
	s.duties()
	expect.Equal(t, s.decryptsNotes(s.hana), false)
	expect.Len(t, s.attention(sue).UnhappyHosts, 0, "the follow-up came too")
	expect.Len(t, s.attention(sue).UnhappyGuests, 1)
	s.refused(s.hana, safety.FollowUpGuest{Booking: s.booking}, core.NotAllowed)
	s.do(sue, safety.FollowUpGuest{Booking: s.booking})
	expect.Len(t, s.attention(s.lea).UnhappyGuests, 0)
}

func TestOnlyTheAnswersOfAMisfiledIncidentStopCounting(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, s.answers(core.SideGuest, core.WishNo))
	s.do(s.cora, safety.CorrectIncident{Incident: all(s, s.cora, safety.Incidents)[0].ID, Text: "It was another guest."})
	expect.Len(t, read(s, s.lea, safety.GuestsSaid, s.room), 0)
	expect.Contains(t, read(s, s.lea, safety.FeedbackOn, s.booking).Given[0].Words(), "by mistake")
	s.do(s.lea, s.answers(core.SideGuest, core.WishNo))
	expect.Len(t, read(s, s.lea, safety.GuestsSaid, s.room), 1)
}

func TestMisfiledAnswersStopCountingButLeaveTheIncident(t *testing.T) {
	s := newScheme(t)
	s.AssumeNo(markettest.Lodgings)
	misfile := safety.MisfileAnswers{Booking: s.booking}
	s.refused(s.lea, misfile, core.Refused)
	s.do(s.lea, s.answers(core.SideGuest, core.WishYes))
	s.do(s.cora, members.ChangeRoles{Person: s.hana.Person, Org: "RA2", Roles: core.RoleHost | core.RoleLead})
	s.refused(s.hana, misfile, core.NotAllowed)
	s.do(s.lea, misfile)
	expect.Len(t, s.attention(s.lea).UnhappyGuests, 0)

	s.do(s.lea, s.answers(core.SideGuest, core.WishNo))
	s.do(s.lea, misfile)
	expect.Len(t, read(s, s.cora, safety.GuestsSaid, s.room), 0)
	expect.Equal(t, read(s, s.cora, safety.FiguresOf, safety.Period{Days: core.Range{From: core.MinDate, To: core.MaxDate}}).Guests, 0)
	expect.Equal(t, all(s, s.cora, safety.Incidents)[0].Open, true)
	expect.Len(t, all(s, s.cora, safety.DisplacedGuests), 1)
	expect.Equal(t, s.decryptsNotes(s.hana), false)
}

func TestAnUnrecordedGuestIsNotForgottenWhenHerBookingRunsOut(t *testing.T) {
	for daysBeforeStop, want := range map[core.Date]int{3: 1, 9: 0} {
		s := newScheme(t)
		host := s.Join("Paul Host", "RA2", core.RoleHost)
		s.lea.Booked(host, host.Room(), s.lea.Arrival(), s.Stay(1, 7))
		s.AdvanceTo(s.Today() + daysBeforeStop)
		s.do(s.cora, safety.StopPlacements{Subject: host.Person})
		s.AdvanceTo(s.Today() + 7)
		expect.Len(t, s.attention(s.lea).Displaced, want)
	}
}

func TestALeadKeepsHerOwnReportIfThereIsNoHostToMoveFrom(t *testing.T) {
	s := newScheme(t)
	s.report(safety.KindSafety)
	expect.Len(t, s.attention(s.lea).Incidents, 0)
	s.do(s.lea, safety.Report{Person: s.lea.Arrival(), Kind: safety.KindSafety, Text: "She is afraid at her cousin’s."})
	expect.Len(t, s.attention(s.lea).Incidents, 1)
}

func TestAnUnhappyGuestIsNotHiddenByTheirRoommate(t *testing.T) {
	s := newScheme(t)
	ada, bea := s.lea.Arrival(), s.lea.Arrival()
	room := s.hana.Room(func(c *rooms.ListRoom) { c.Facts.Guests = 2 })
	booking := s.do(s.lea, bookings.RequestBooking{Room: room, Arrivals: []core.ID{ada, bea}, Dates: s.Stay(35, 14)})
	s.do(s.hana, bookings.AcceptBooking{Booking: booking})
	s.do(s.lea, bookings.ConfirmBooking{Booking: booking})
	says := func(from core.Side, guest core.ID, again core.Wish) {
		s.do(s.lea, safety.Answers{Booking: booking, From: from, Guest: guest, Safe: core.WishYes, Again: again})
	}
	says(core.SideGuest, ada, core.WishNo)
	says(core.SideGuest, bea, core.WishYes)
	says(core.SideHost, ada, core.WishYes)
	expect.Len(t, s.attention(s.lea).UnhappyGuests, 1)
	says(core.SideGuest, ada, core.WishYes)
	expect.Len(t, s.attention(s.lea).UnhappyGuests, 0)
}
