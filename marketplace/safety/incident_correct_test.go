package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestACorrectedIncidentKeepsItsReportAndItsStop(t *testing.T) {
	s := newScheme(t)
	id := s.report(safety.KindSafety)
	before := read(s, s.lea, safety.IncidentByID, id)
	correct := safety.CorrectIncident{Incident: id, Text: "It was another house."}
	s.refused(s.lea, correct, core.NotAllowed)
	s.refused(s.cora, safety.CorrectIncident{Incident: id, Booking: s.booking, Text: "The same."}, core.Invalid)
	s.do(s.cora, correct)
	s.refused(s.cora, correct, core.Refused)

	after := read(s, s.lea, safety.IncidentByID, id)
	expect.Equal(t, []any{after.Misfiled, after.Open, after.Text}, []any{true, false, before.Text})
	expect.Equal(t, s.clearance(s.lea, s.room).Stopped, true)
	expect.Len(t, all(s, s.lea, safety.Guards{}.Avoided)[s.hana.Person], 0)

	s.do(s.lea, safety.ReopenIncident{Incident: id, Text: "It was this house after all."})
	expect.Equal(t, all(s, s.lea, safety.Guards{}.Avoided)[s.hana.Person], []core.ID{s.ada})
}

func TestAReportFiledOnTheGuestMovesToHerHost(t *testing.T) {
	s := newScheme(t, core.RoleCoordinator)
	id := s.do(s.lea, safety.Report{Person: s.ada, Kind: safety.KindSafety, Text: "Her host shouts at her."})
	correct := safety.CorrectIncident{Incident: id, Person: s.hana.Person, Text: "It is about the host."}
	s.refused(s.hana, correct, core.NotFound)
	refiled := read(s, s.lea, safety.IncidentByID, s.do(s.cora, correct))
	expect.Equal(t, []any{refiled.Stopped, refiled.ReportedBy, refiled.Guests}, []any{s.hana.Person, "Lea Lead", []core.ID{s.ada}})
	expect.Contains(t, refiled.Text, "Her host shouts at her.")
	expect.Equal(t, read(s, s.lea, safety.Guards{}.Reported, s.ada), false)
	expect.Len(t, all(s, s.hana, safety.Incidents), 0)
}

func TestAReporterIsToldOfACorrectionUnlessItIsAboutThem(t *testing.T) {
	s := newScheme(t)
	told := func(v command.View) ([]safety.Incident, error) {
		attention, err := safety.AttentionOf(v, nil)
		return attention.Corrected, err
	}
	id := s.do(s.hana, safety.Report{Booking: s.booking, Kind: safety.KindMoney, Text: "The rent is late."})
	s.do(s.cora, safety.CorrectIncident{Incident: id, Text: "It was another guest."})
	expect.Len(t, all(s, s.hana, told), 1)
	expect.Len(t, all(s, s.lea, told), 0)
	own := read(s, s.hana, safety.IncidentByID, id)
	expect.Contains(t, own.Correction, "They have closed it")
	expect.Equal(t, own.Outcome, "")

	s.do(s.cora, safety.ReopenIncident{Incident: id, Text: "It was this stay."})
	s.do(s.cora, safety.CorrectIncident{Incident: id, Person: s.hana.Person, Text: "She asks for too much."})
	expect.Len(t, all(s, s.hana, told), 0)

	s.do(s.cora, safety.CorrectIncident{Incident: s.report(safety.KindMoney), Person: s.ada, Text: "It is about the guest."})
	expect.Contains(t, all(s, s.lea, told)[0].Correction, "filed it again")
	s.AdvanceTo(s.Today() + 15)
	expect.Len(t, all(s, s.lea, told), 0)
}
