package pack_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/safety"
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
	facts.Group, facts.Route = "refugee", m.RouteRefugee
	w.do(m.ChangeArrival{Arrival: w.arrival, Facts: facts})
	letter := w.letter()
	expect.Contains(t, letter, "Anju Kurian")
	for _, word := range []string{"efugee", "Staff group", "First working day", "Address", "Reference", "Guarantor"} {
		expect.Equal(t, strings.Contains(letter, word), false, word)
	}
	w.plan(m.DayStart, m.NewDate(2027, time.January, 18))
	expect.Contains(t, w.letter(), "First working day: 18 January 2027")
}

func TestOnlyAnAgreedGuaranteeIsPromised(t *testing.T) {
	w := newWorld(t, landing(1, 11, 9))
	for state, want := range map[m.Guarantor]string{
		m.GuarantorNone:    "whether your trust can be your guarantor",
		m.GuarantorAsked:   "has not decided yet",
		m.GuarantorAgreed:  "has agreed to be your guarantor",
		m.GuarantorRefused: "cannot be your guarantor",
	} {
		w.do(m.PlanNextHome{Arrival: w.arrival, Home: m.NextHome{Guarantor: state, Org: "RA2"}})
		expect.Contains(t, text(w.pack()), want)
		expect.Equal(t, strings.Contains(w.letter(), "guarantor"), state == m.GuarantorAgreed, state)
	}
}

func TestAMatchEndsTheTaskForAnEmailedRequest(t *testing.T) {
	for _, c := range []struct {
		button, words string
		kind          m.OfferKind
		left          int
	}{
		{"I would like a buddy", "", m.OfferBuddy, 0},
		{"I need help finding my next home", "", m.OfferHousing, 0},
		{"I would like a mentor", "Also, I have not been paid.", m.OfferMentor, 1},
	} {
		t.Run(c.button, func(t *testing.T) {
			w := newGuide(t)
			w.do(m.RecordAnswers{Arrival: w.arrival, Buddy: m.WishNo})
			w.imports(w.selects(w.webPage(), c.button, anju, c.words))
			expect.Equal(t, w.pack().Journey.Answers.Buddy == m.WishYes, c.kind == m.OfferBuddy)

			offer := w.do(m.MakeOffer{Facts: m.OfferFacts{Kind: c.kind, Capacity: 1}}).Began[0]
			pairing := w.do(m.AskVolunteer{Offer: offer, Arrival: w.arrival}).Began[0]
			expect.Len(t, w.tasks("arrival_asks"), 1)
			w.do(m.AnswerPairing{Pairing: pairing, Accept: true})
			expect.Len(t, w.tasks("arrival_asks"), c.left)
		})
	}
}

func TestALetterNeverLeadsToAnUnsafeHost(t *testing.T) {
	leaves := func(why m.Reason) func(*scheme, m.ID) {
		return func(s *scheme, stay m.ID) { s.do(m.MarkLeft{Booking: stay, Reason: why}) }
	}
	for name, c := range map[string]struct {
		then  func(s *scheme, stay m.ID)
		shown bool
	}{
		"still staying":       {func(*scheme, m.ID) {}, true},
		"found a home":        {leaves(m.ReasonFoundOwnHome), true},
		"left for safety":     {leaves(m.ReasonSafety), false},
		"left unexplained":    {leaves(m.ReasonOther), false},
		"the host is stopped": {func(s *scheme, _ m.ID) { s.do(safety.StopPlacements{Subject: s.room}) }, false},
		"felt unsafe, but stayed to the end": {func(s *scheme, stay m.ID) {
			s.do(safety.Answers{Booking: stay, From: m.SideGuest, Safe: m.WishNo})
			s.wait(30)
			s.do(m.MarkLeft{Booking: stay})
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			stay := s.place()
			s.wait(7)
			s.do(m.MarkArrived{Booking: stay})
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
	s.do(m.MarkArrived{Booking: stay})
	s.wait(20)
	expect.Equal(t, s.pack().Journey.MustMoveOn, true)
	s.do(m.RecordOwnHome{Arrival: s.arrival})
	j := s.pack().Journey
	expect.Equal(t, j.Home, m.NextHome{State: m.HomeFound, From: j.StayEnds})
	expect.Equal(t, j.MustMoveOn || j.Stopped, false)
	expect.Contains(t, text(s.pack()), "1 Mill Lane")
}
