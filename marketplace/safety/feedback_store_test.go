package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

func sharedRoom(t *testing.T) (k *storetest.KeptAway, booking, bea core.ID) {
	k = storetest.NewKeptAway(t, core.RoleHost)
	k.Do(k.NewHost, rooms.ChangeRoom{Room: k.NewRoom, Facts: core.RoomFacts{Guests: 2}, Was: &rooms.RoomDetail{}})
	bea = storetest.AddArrival(t, k.Lead, k.Clock, "RXX")
	booking = k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest, bea}, Dates: k.Dates})
	k.Do(k.NewHost, bookings.AcceptBooking{Booking: booking})
	k.Do(k.Lead, bookings.ConfirmBooking{Booking: booking})
	return k, booking, bea
}

func TestASharersAnswersAreNotFiledUnderTheFirstGuest(t *testing.T) {
	k, booking, _ := sharedRoom(t)
	const which = "This room is shared"
	answers := safety.Answers{Booking: booking, From: core.SideGuest, Safe: core.WishYes, Going: safety.GoingBadly}
	k.WantRefused(k.Lead, answers, which)
	answers.Guest = k.Guest
	k.Do(k.Lead, answers)
	k.WantRefused(k.Lead, safety.FollowUpGuest{Booking: booking}, which)
	k.WantRefused(k.Lead, safety.MisfileAnswers{Booking: booking}, which)
	k.Do(k.Lead, safety.Answers{Booking: booking, From: core.SideHost, Safe: core.WishYes})
}

func TestAnUnnamedSharerWhoFeelsUnsafeStillOpensAnIncident(t *testing.T) {
	k, booking, bea := sharedRoom(t)
	answers := safety.Answers{Booking: booking, From: core.SideGuest, Safe: core.WishNo}
	incidents := func() []safety.Incident { return storetest.Must(k.Lead.StayNews(t.Context())).Incidents }
	k.Do(k.Lead, answers)
	expect.Len(t, incidents(), 1)
	expect.Len(t, storetest.Must(safety.Read(t.Context(), k.Lead, safety.FeedbackOn, booking)).Given, 0)

	answers.Guest = bea
	k.Do(k.Lead, answers)
	expect.Len(t, incidents(), 1)
}

func TestErasingOneSharerKeepsTheOthersAnswers(t *testing.T) {
	k, booking, bea := sharedRoom(t)
	for _, guest := range []core.ID{k.Guest, bea} {
		k.Do(k.Lead, safety.Answers{Booking: booking, From: core.SideGuest, Guest: guest, Safe: core.WishYes})
	}
	k.Do(k.Lead, amend.EraseSubject{Subject: k.Guest})
	given := storetest.Must(safety.Read(t.Context(), k.Coordinator, safety.FeedbackOn, booking)).Given
	expect.Len(t, given, 1)
	expect.Equal(t, given[0].Guest, bea)
}

func TestAGuestWhoIsUnsafeInAHomeBeforeItsFirstNightIsMovedToday(t *testing.T) {
	p := storetest.NewPlan(t)
	p.MoveLanding(-9)
	p.RunToDay(-8)
	p.Do(p.Lead, safety.Answers{Booking: p.Booking, From: core.SideGuest, Guest: p.Guest, Safe: core.WishNo})
	forToday := storetest.Must(p.Lead.Agenda(t.Context(), today.Query{Summary: true})).First
	expect.AtLeast(t, len(forToday), 1)
	expect.Equal(t, forToday[0].Title, "Adaeze Nwosu needs to move to another room")
	expect.Contains(t, forToday[0].Detail, "in private today")
}
