package pack_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func (w *world) letter() string {
	letter, err := pack.Letter(w.t.Context(), w.store, w.arrival, w.now)
	expect.NoError(w.t, err)
	var lines []string
	for _, s := range letter.Sections {
		lines = append(append(lines, s.Heading), s.Paragraphs...)
	}
	return strings.Join(lines, "\n")
}

func TestALetterLeavesOutWhatIsNotRecordedOrIsPrivate(t *testing.T) {
	w := newWorld(t, landing(1, 11, 9))
	facts := nurse(landing(1, 11, 9))
	facts.Group, facts.Route = "refugee", core.RouteRefugee
	w.do(arrivals.ChangeArrival{Arrival: w.arrival, Facts: facts})
	letter := w.letter()
	expect.Contains(t, letter, "Anju Kurian")
	for _, word := range []string{"efugee", "Staff group", "First working day", "Address", "Reference", "Guarantor"} {
		expect.Equal(t, strings.Contains(letter, word), false, word)
	}
	w.plan(core.DayStart, core.NewDate(2027, time.January, 18))
	expect.Contains(t, w.letter(), "First working day: 18 January 2027")
}

func TestOnlyAnAgreedGuaranteeIsPromised(t *testing.T) {
	w := newWorld(t, landing(1, 11, 9))
	for state, want := range map[core.Guarantor]string{
		core.GuarantorNone:    "whether your trust can be your guarantor",
		core.GuarantorAsked:   "has not decided yet",
		core.GuarantorAgreed:  "has agreed to be your guarantor",
		core.GuarantorRefused: "cannot be your guarantor",
	} {
		w.do(arrivals.PlanNextHome{Arrival: w.arrival, Home: core.NextHome{Guarantor: state, Org: "RA2"}})
		expect.Contains(t, text(w.pack()), want)
		expect.Equal(t, strings.Contains(w.letter(), "guarantor"), state == core.GuarantorAgreed, state)
	}
}

func TestAMatchEndsTheTaskForAnEmailedRequest(t *testing.T) {
	for _, c := range []struct {
		button, words string
		kind          core.OfferKind
		left          int
	}{
		{"I would like a buddy", "", core.OfferBuddy, 0},
		{"I need help finding my next home", "", core.OfferHousing, 0},
		{"I would like a mentor", "Also, I have not been paid.", core.OfferMentor, 1},
	} {
		t.Run(c.button, func(t *testing.T) {
			w := newGuide(t)
			w.do(arrivals.RecordAnswers{Arrival: w.arrival, Buddy: core.WishNo})
			w.imports(w.selects(w.webPage(), c.button, anju, c.words))
			expect.Equal(t, w.pack().Journey.Answers.Buddy == core.WishYes, c.kind == core.OfferBuddy)

			offer := w.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: c.kind, Capacity: 1}}).Began[0]
			pairing := w.do(volunteers.AskVolunteer{Offer: offer, Arrival: w.arrival}).Began[0]
			expect.Len(t, w.tasks("arrival_asks"), 1)
			w.do(volunteers.AnswerPairing{Pairing: pairing, Accept: true})
			expect.Len(t, w.tasks("arrival_asks"), c.left)
		})
	}
}

func TestALetterNeverLeadsToAnUnsafeHost(t *testing.T) {
	leaves := func(why core.Reason) func(*scheme, core.ID) {
		return func(s *scheme, stay core.ID) { s.do(bookings.MarkLeft{Booking: stay, Reason: why}) }
	}
	for name, c := range map[string]struct {
		then  func(s *scheme, stay core.ID)
		shown bool
	}{
		"still staying":       {func(*scheme, core.ID) {}, true},
		"found a home":        {leaves(core.ReasonFoundOwnHome), true},
		"left for safety":     {leaves(core.ReasonSafety), false},
		"left unexplained":    {leaves(core.ReasonOther), false},
		"the host is stopped": {func(s *scheme, _ core.ID) { s.do(safety.StopPlacements{Subject: s.room}) }, false},
		"felt unsafe, but stayed to the end": {func(s *scheme, stay core.ID) {
			s.do(safety.Answers{Booking: stay, From: core.SideGuest, Safe: core.WishNo})
			s.wait(30)
			s.do(bookings.MarkLeft{Booking: stay})
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			stay := s.place()
			s.wait(7)
			s.do(bookings.MarkArrived{Booking: stay})
			s.wait(5)
			c.then(s, stay)
			letter := s.letter()
			for _, words := range []string{"1 Mill Lane", "Moved in: 8 December 2026", "£90", "Reference from the host"} {
				expect.Equal(t, strings.Contains(letter, words), c.shown, words)
			}
		})
	}
}

func TestAnOwnHomeFollowsABookedStay(t *testing.T) {
	s := newScheme(t)
	stay := s.place()
	expect.Contains(t, text(s.pack()), "arranged until Tuesday 5 January 2027")
	s.wait(7)
	s.do(bookings.MarkArrived{Booking: stay})
	s.wait(20)
	expect.Equal(t, s.pack().Journey.MustMoveOn, true)
	s.do(arrivals.RecordOwnHome{Arrival: s.arrival})
	j := s.pack().Journey
	expect.Equal(t, j.Home, core.NextHome{State: core.HomeFound, From: j.StayEnds})
	expect.Equal(t, j.MustMoveOn || j.Stopped, false)
	expect.Contains(t, text(s.pack()), "1 Mill Lane")
}
