package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func TestOnlyTheTwoSidesCanReadAPrivateReason(t *testing.T) {
	const why = core.ReasonTooFar
	s := newScheme(t)
	guest := s.otto.Arrival()
	booking, pairing := s.otto.Request(s.room, guest, s.Stay(40, 14)), s.otto.Ask(s.offer, guest)
	ours, theirs := core.Audience{Ring: core.RingLeads, Org: "RA2"}, core.Audience{Ring: core.RingLeads, Org: "RXX"}
	stay := []core.Audience{{Ring: core.RingPerson, Person: s.hana.Person}, ours, theirs}
	help := []core.Audience{{Ring: core.RingPerson, Person: s.vic.Person}, ours, theirs}
	for name, c := range map[string]struct {
		subject core.ID
		fact    func(core.Reason) core.Fact
		readers []core.Audience
	}{
		"declined":  {s.room, func(r core.Reason) core.Fact { return &core.BookingDeclined{Booking: booking, Reason: r} }, stay},
		"cancelled": {s.room, func(r core.Reason) core.Fact { return &core.BookingCancelled{Booking: booking, Reason: r} }, stay},
		"left":      {s.room, func(r core.Reason) core.Fact { return &core.BookingLeftOn{Booking: booking, Reason: r} }, stay},
		"paused":    {s.room, func(r core.Reason) core.Fact { return &core.RoomMoved{Reason: r} }, stay[:2]},
		"answered":  {s.offer, func(r core.Reason) core.Fact { return &core.PairingAnswered{Pairing: pairing, Reason: r} }, help},
		"withdrawn": {s.offer, func(r core.Reason) core.Fact { return &core.PairingTakenBack{Pairing: pairing, Reason: r} }, help},
		"closed":    {guest, func(r core.Reason) core.Fact { return &core.ArrivalClosed{Reason: r} }, stay[2:]},
		"released":  {s.room, func(r core.Reason) core.Fact { return &core.KeeperReleased{Reason: r} }, nil},
		"removed":   {core.ID{}, func(r core.Reason) core.Fact { return &core.MemberRevokedV2{Reason: r} }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			drafts, err := safety.Guards{}.Guard(drafted{Subject: c.subject, Fact: c.fact(why)}).Decide(s.cora.View())
			expect.NoError(t, err)
			expect.Equal(t, drafts[0].Fact, c.fact(core.ReasonOther))
			var readers []core.Audience
			for _, seal := range drafts[0].Private.Seal {
				readers = append(readers, seal.To...)
			}
			expect.Equal(t, readers, c.readers)
		})
	}
}

func TestCorrectingADepartureKeepsItsPrivateReason(t *testing.T) {
	s := newScheme(t)
	s.AdvanceTo(s.Today() + 5)
	s.do(s.lea, bookings.MarkLeft{Booking: s.booking, Reason: core.ReasonTooFar})
	s.do(s.lea, bookings.MarkLeft{Booking: s.booking, On: s.Today() - 1})
	for reader, want := range map[*markettest.Device]core.Reason{s.lea: core.ReasonTooFar, s.otto: core.ReasonOther} {
		fact := &core.BookingLeftOn{Reason: core.ReasonOther}
		expect.NoError(t, safety.Guards{}.OpenReason(reader.View(), &core.Entry{Ref: s.Booking(s.booking).EndedIn(), Fact: fact}))
		expect.Equal(t, fact.Reason, want)
	}
}

func TestWhoAnIncidentIsAboutAndWhetherItStopsThem(t *testing.T) {
	const why, aboutAda = core.ReasonSafety, "Safety incident involving Adaeze Nwosu"
	report := func(s *scheme, r safety.Report) {
		r.Kind, r.Text = safety.KindSafety, "There was shouting."
		s.do(s.lea, r)
	}
	const room = " Room: “Quiet double room near the hospital”."
	for name, c := range map[string]struct {
		act             func(*scheme)
		title, involves string
		stops           int
	}{
		"a stay": {func(s *scheme) {
			report(s, safety.Report{Booking: s.booking})
		}, "Safety incident about Hana Host", "Guest: Adaeze Nwosu." + room, 1},
		"what a host told a lead": {func(s *scheme) {
			report(s, safety.Report{Booking: s.booking, AboutGuest: true})
		}, aboutAda, "Host: Hana Host." + room, 0},
		"an arrival": {func(s *scheme) { report(s, safety.Report{Person: s.ada}) }, aboutAda, "", 0},
		"a stop with a reason": {func(s *scheme) {
			s.do(s.lea, safety.StopPlacements{Subject: s.vic.Person, Why: "Dangerous driving."})
		}, "Safety incident about Vic Volunteer", "", 1},
		"a volunteer declines": {func(s *scheme) {
			s.do(s.vic, volunteers.AnswerPairing{Pairing: s.lea.Ask(s.offer, s.ada), Reason: why})
		}, aboutAda, "Volunteer: Vic Volunteer.", 0},
		"a record is closed": {func(s *scheme) {
			s.do(s.lea, arrivals.CloseArrival{Arrival: s.lea.Arrival(), Reason: why})
		}, aboutAda, "", 0},
		"a host declines on an older version": {func(s *scheme) {
			s.hana.Do(bookings.DeclineBooking{Booking: s.lea.Request(s.room, s.lea.Arrival(), s.Stay(40, 14)), Reason: why})
		}, aboutAda, "Host: Hana Host." + room, 0},
		"a host ends a stay on an older version": {func(s *scheme) {
			s.hana.Do(bookings.MarkLeft{Booking: s.booking, Reason: why})
		}, aboutAda, "Host: Hana Host." + room, 0},
		"she feels unsafe again after a stop has ended": {func(s *scheme) {
			s.report(safety.KindSafety)
			s.do(s.cora, safety.ResumePlacements{Subject: s.room, Note: "A misunderstanding."})
			expect.Len(t, all(s, s.lea, safety.Stops), 0)
			s.do(s.lea, s.answers(core.SideGuest, core.WishNo))
		}, "Safety incident about Hana Host", "Guest: Adaeze Nwosu." + room, 1},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			c.act(s)
			s.duties()
			incidents := all(s, s.lea, safety.Incidents)
			expect.Len(t, incidents, 1)
			expect.Equal(t, incidents[0].Title, c.title)
			expect.Equal(t, incidents[0].Involves, c.involves)
			expect.Equal(t, incidents[0].Stopped.IsZero(), c.stops == 0)
			expect.Len(t, all(s, s.otto, safety.Stops), c.stops)
		})
	}
}

func TestAnOlderVersionsReasonOpensNothingAfterAYear(t *testing.T) {
	s := newScheme(t)
	s.lea.Do(bookings.MarkLeft{Booking: s.booking, Reason: core.ReasonSafety})
	s.AdvanceTo(s.Today() + 367)
	s.duties()
	expect.Len(t, all(s, s.cora, safety.Incidents), 0)
}
