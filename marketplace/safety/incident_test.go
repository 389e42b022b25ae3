package safety_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func TestOnlyTheGuestsLeadsAndCoordinatorsReadAnIncident(t *testing.T) {
	for name, roles := range map[string]core.Roles{
		"a host": 0, "a host who is a lead": core.RoleLead, "a host who is a coordinator": core.RoleCoordinator,
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t, roles)
			before := s.attention(s.hana)
			id := s.report(safety.KindSafety)
			s.do(s.cora, safety.AddNote{Incident: id, Text: "Spoke to Ada."})
			s.duties()
			for _, d := range []*markettest.Device{s.cora, s.lea} {
				x := read(s, d, safety.IncidentByID, id)
				expect.Equal(t, x.Title, "Safety incident about Hana Host")
				expect.Equal(t, x.Text, "He came into her room at night.")
			}
			for _, d := range []*markettest.Device{s.hana, s.vic, s.otto} {
				expect.Len(t, all(s, d, safety.Incidents), 0)
				s.refused(d, safety.CloseIncident{Incident: id, Outcome: "Nothing happened."}, core.NotFound)
			}
			expect.Equal(t, s.decryptsNotes(s.hana), false)
			expect.Equal(t, s.decryptsNotes(s.vic), false)
			expect.Equal(t, s.attention(s.hana), before)
		})
	}
}

func TestAHostWhoBecomesALeadStillCannotReadIt(t *testing.T) {
	s := newScheme(t)
	s.report(safety.KindSafety)
	s.do(s.cora, members.ChangeRoles{Person: s.hana.Person, Org: "RA2", Roles: core.RoleHost | core.RoleLead})
	newLead := s.Join("New Lead", "RA2", core.RoleLead)
	s.duties()
	expect.Equal(t, s.decryptsNotes(s.hana), false)
	expect.Equal(t, s.attention(s.hana).Awaited, false)
	x := all(s, newLead, safety.Incidents)
	expect.Len(t, x, 1)
	expect.Equal(t, x[0].ReportedBy, "Lea Lead", "not whoever passed it on")
}

func TestThePersonItIsAboutCannotChangeIt(t *testing.T) {
	s := newScheme(t, core.RoleCoordinator)
	id := s.report(safety.KindSafety)
	everyone := []core.Audience{{Ring: core.RingLeads, Org: "RA2"}, {Ring: core.RingCoordinator}}
	for _, w := range s.Written() {
		f, ok := w.Entry.Fact.(*core.LeadsNoted)
		if !ok {
			continue
		}
		for _, forged := range []map[core.Field]string{
			{140: "close", 141: s.cora.Person.String()}, {140: "cover", 145: s.lea.Person.String()},
		} {
			for _, open := range []core.Switch{core.SwitchKept, core.SwitchOff} {
				s.hana.Write(core.Draft{
					Fact:    &core.LeadsNoted{Topic: f.Topic, Org: f.Org, Thread: w.Entry.Subject, Of: core.ID{byte(open), 9}, Open: open},
					Private: core.Private{Seal: []core.Seal{{To: everyone, Fields: forged}}},
				})
			}
		}
	}
	expect.Equal(t, read(s, s.lea, safety.IncidentByID, id).Open, true)
	expect.Equal(t, s.clearance(s.lea, s.room).Stopped, true)
}

func TestSomeoneOwnsASafetyIncidentUntilItIsClosed(t *testing.T) {
	s := newScheme(t)
	id := s.report(safety.KindSafety)
	isFirst := func() bool { due := s.attention(s.cora).Incidents; return len(due) == 1 && due[0].First }
	expect.Equal(t, isFirst(), true)
	s.do(s.lea, safety.AddNote{Incident: id, Text: "She is at a friend's."})
	expect.Equal(t, isFirst(), true, "a lead's note does not take it from the coordinators")

	s.refused(s.cora, safety.TakeIncident{Incident: id, Owner: s.hana.Person}, core.Refused)
	s.do(s.cora, safety.TakeIncident{Incident: id})
	s.AdvanceTo(s.Today() + 6)
	expect.Len(t, s.attention(s.cora).Incidents, 0)
	s.AdvanceTo(s.Today() + 2)
	expect.Equal(t, isFirst(), true, "after 7 days without a note")

	s.do(s.cora, safety.TakeIncident{Incident: id, Owner: s.lea.Person})
	expect.Len(t, s.attention(s.cora).Incidents, 0)
	expect.Equal(t, s.attention(s.lea).Incidents[0].Passed, true)
	s.do(s.cora, members.ChangeRoles{Person: s.lea.Person, Org: "RA2", Roles: core.RoleVolunteer})
	expect.Equal(t, isFirst(), true, "its owner can no longer read it")
	expect.Len(t, all(s, s.lea, safety.Incidents), 0)

	s.refused(s.cora, safety.CloseIncident{Incident: id}, core.Invalid)
	s.do(s.cora, safety.CloseIncident{Incident: id, Outcome: "Referred to safeguarding."})
	s.refused(s.cora, safety.CloseIncident{Incident: id, Outcome: "Again."}, core.Refused)
	x := read(s, s.cora, safety.IncidentByID, id)
	expect.Equal(t, []any{x.Open, x.Outcome, x.Stopped}, []any{false, "Referred to safeguarding.", s.hana.Person})
	expect.Len(t, x.History, 4)
	expect.Len(t, s.attention(s.cora).Incidents, 0)
	expect.Len(t, s.attention(s.cora).Stops, 1)

	s.do(s.cora, safety.ReopenIncident{Incident: id, Text: "Another guest has come forward."})
	expect.Equal(t, read(s, s.cora, safety.IncidentByID, id).Open, true)
}

func TestAHostSeesHerOwnReportAndNoMore(t *testing.T) {
	s := newScheme(t, core.RoleLead)
	id := s.do(s.hana, safety.Report{Booking: s.booking, Kind: safety.KindSafety, Text: "Her friend threatened me."})
	expect.Len(t, all(s, s.lea, safety.Stops), 0, "her own report does not stop her")
	expect.Equal(t, read(s, s.cora, safety.IncidentByID, id).Involves, "Host: Hana Host. Room: “Quiet double room near the hospital”.")
	s.do(s.lea, safety.CloseIncident{Incident: id, Outcome: "Ada says that it was the other way round."})
	x := read(s, s.hana, safety.IncidentByID, id)
	expect.Equal(t, []any{x.ReporterOnly, x.Open, x.Outcome, x.About}, []any{true, false, "", "Adaeze Nwosu"})
	expect.Equal(t, s.decryptsNotes(s.hana), false)
	s.refused(s.hana, safety.AddNote{Incident: id, Text: "More."}, core.NotAllowed)
}

func TestAVolunteersReportIsHiddenFromTheGuestsHost(t *testing.T) {
	s := newScheme(t, core.RoleLead)
	pairing := s.lea.Ask(s.offer, s.ada)
	s.refused(s.vic, safety.Report{Booking: s.booking, Kind: safety.KindOther, Text: "Not mine."}, core.NotAllowed)
	s.do(s.vic, safety.Report{Pairing: pairing, Kind: safety.KindSafety, Text: "She is afraid of her host."})
	expect.Len(t, all(s, s.lea, safety.Incidents), 1)
	expect.Equal(t, s.decryptsNotes(s.hana), false)
}

func TestAReportThatCannotBeSavedOrReadSaysWhy(t *testing.T) {
	s := newScheme(t, core.RoleCoordinator)
	report := safety.Report{Booking: s.booking, Kind: safety.KindHome, Text: strings.Repeat("é", safety.MaxText+1)}
	expect.Contains(t, s.refused(s.lea, report, core.Invalid), "4,000 characters or fewer, and you entered 4,001")
	report.Text = "The boiler is broken.\x00"
	s.refused(s.lea, report, core.Invalid)

	report.Text = "The boiler is broken."
	s.Join("Gita Guardian", "RA2", core.RoleGuardian)
	s.do(s.cora, members.ChangeRoles{Person: s.cora.Person, Org: "RTP", Roles: core.RoleRegistrar})
	briefing := read(s, s.lea, safety.BriefingFor, report)
	expect.Contains(t, briefing.Emergency, "call 999")
	expect.Contains(t, briefing.Warning, "No coordinator can read this report. Speak to your Freedom to Speak Up guardian, Gita Guardian")
	s.do(s.cora, members.ChangeRoles{Person: s.lea.Person, Org: "RA2", Roles: core.RoleVolunteer})
	expect.Contains(t, read(s, s.hana, safety.BriefingFor, report).Warning, "Gita Guardian")
	s.do(s.hana, report)
	expect.Contains(t, must(safety.Incidents(s.hana.View()))[0].Unread, "Nobody in Settle can read this report yet")
}

func TestAnOpenIncidentIsNotDeletedWithoutAWarning(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, amend.SetRetention{Org: "RA2", Days: 100})
	id := s.report(safety.KindMoney)
	s.do(s.lea, safety.TakeIncident{Incident: id})
	kept := read(s, s.lea, safety.IncidentByID, id).KeptUntil
	expect.Equal(t, kept, s.Today()+100)
	s.AdvanceTo(kept - 30)
	expect.Len(t, s.attention(s.cora).Incidents, 0)
	s.AdvanceTo(kept - 29)
	expect.Equal(t, s.attention(s.cora).Incidents[0].Deleted, true)

	s.do(s.lea, safety.AddNote{Incident: id, Text: "Still waiting for the deposit."})
	s.AdvanceTo(kept + 1)
	x := read(s, s.cora, safety.IncidentByID, id)
	expect.Equal(t, []any{x.Text, x.OwnerName, x.KeptUntil}, []any{"He came into her room at night.", "Lea Lead", kept + 71})
	s.AdvanceTo(x.KeptUntil + 1)
	expect.Len(t, all(s, s.cora, safety.Incidents), 0)
}

func TestASafetyReasonIsNeverPlain(t *testing.T) {
	const why = core.ReasonSafety
	later := func(s *scheme) core.ID { return s.lea.Booked(s.hana, s.room, s.lea.Arrival(), s.Stay(40, 14)) }
	for name, c := range map[string]struct {
		act     func(*scheme)
		about   string
		stopped bool
	}{
		"she leaves": {func(s *scheme) { s.do(s.lea, bookings.MarkLeft{Booking: s.booking, Reason: why}) }, "about Hana Host", true},
		"she says why after her host recorded it": {func(s *scheme) {
			s.do(s.hana, bookings.MarkLeft{Booking: s.booking})
			s.do(s.lea, bookings.MarkLeft{Booking: s.booking, Reason: why})
		}, "about Hana Host", true},
		"she felt unsafe and then leaves": {func(s *scheme) {
			s.do(s.lea, safety.Answers{Booking: s.booking, From: core.SideGuest, Safe: core.WishNo})
			s.do(s.lea, bookings.MarkLeft{Booking: s.booking, Reason: why})
		}, "about Hana Host", true},
		"a lead cancels":   {func(s *scheme) { s.do(s.lea, bookings.CancelBooking{Booking: later(s), Reason: why}) }, "about Hana Host", true},
		"the host cancels": {func(s *scheme) { s.do(s.hana, bookings.CancelBooking{Booking: later(s), Reason: why}) }, "involving Adaeze Nwosu", false},
		"the host declines": {func(s *scheme) {
			s.do(s.hana, bookings.DeclineBooking{Booking: s.lea.Request(s.room, s.lea.Arrival(), s.Stay(40, 14)), Reason: why})
		}, "involving Adaeze Nwosu", false},
		"a lead ends a match": {func(s *scheme) {
			s.do(s.lea, volunteers.TakeBackPairing{Pairing: s.lea.Ask(s.offer, s.ada), Reason: why})
		}, "about Vic Volunteer", true},
		"a room is suspended": {func(s *scheme) {
			s.do(s.cora, rooms.SetListingState{Room: s.room, To: core.RoomSuspended, Reason: why})
		}, "about Hana Host", false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			c.act(s)
			s.duties()
			incidents := all(s, s.lea, safety.Incidents)
			expect.Len(t, incidents, 1)
			expect.Equal(t, incidents[0].Title, "Safety incident "+c.about)
			expect.Equal(t, len(all(s, s.otto, safety.Stops)) == 1, c.stopped)
			expect.NotEqual(t, s.Room(s.room).Reason, why)
			for _, b := range s.Room(s.room).Bookings {
				expect.NotEqual(t, b.Reason, why)
			}
			for _, p := range s.Offer(s.offer).Pairings {
				expect.NotEqual(t, p.Reason, why)
			}
		})
	}
}

func TestAnOlderVersionsReasonOpensOneIncident(t *testing.T) {
	s := newScheme(t)
	s.lea.Do(bookings.MarkLeft{Booking: s.booking, Reason: core.ReasonSafety}) // without the guard
	s.cora.Offline()
	s.duties()
	s.cora.Online()
	incidents := all(s, s.cora, safety.Incidents)
	expect.Len(t, incidents, 1)
	expect.Equal(t, incidents[0].ReportedBy, "Lea Lead")
	expect.Contains(t, incidents[0].Text, "The guest left because of a safety concern")
	expect.Equal(t, s.clearance(s.otto, s.room).Stopped, true)

	s.do(s.cora, safety.ResumePlacements{Subject: s.hana.Person, Note: "It was the gas boiler, now replaced."})
	s.duties()
	expect.Equal(t, s.clearance(s.otto, s.room).Stopped, false)
}

func TestOpenIncidentsAreListedFirst(t *testing.T) {
	s := newScheme(t)
	open := s.report(safety.KindMoney)
	s.do(s.lea, safety.CloseIncident{Incident: s.report(safety.KindHome), Outcome: "Repaired."})
	expect.Equal(t, all(s, s.lea, safety.Incidents)[0].ID, open)
}
