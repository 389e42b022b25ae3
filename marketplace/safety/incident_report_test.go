package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

// warnsOfPlacing reports whether Ada's lead reads anything before placing a guest.
func (s *scheme) warnsOfPlacing(guest core.ID) bool {
	s.t.Helper()
	reported, err := safety.Guards{}.Reported(s.lea.View(), guest)
	expect.NoError(s.t, err)
	warnings, err := safety.WarningsAbout(s.lea.View(), core.ID{}, guest)
	expect.NoError(s.t, err)
	return reported || len(warnings) > 0
}

func TestAGuestWhoIsAtRiskIsNotTheRisk(t *testing.T) {
	for _, kind := range safety.Kinds() {
		s := newScheme(t)
		id := s.do(s.lea, safety.Report{Person: s.ada, Kind: kind, Text: "A man keeps knocking.", AtRisk: true})
		expect.Equal(t, s.warnsOfPlacing(s.ada), false)
		expect.Equal(t, len(all(s, s.lea, safety.Guards{}.LastIncidents)), 0)
		expect.Equal(t, read(s, s.cora, safety.IncidentByID, id).AtRisk, true)
		onHerPage, err := safety.WarningsAbout(s.lea.View(), s.ada)
		expect.NoError(t, err)
		expect.Len(t, onHerPage, 1)

		s.do(s.lea, safety.Report{Person: s.ada, Kind: kind, Text: "She sent threats."})
		expect.Equal(t, s.warnsOfPlacing(s.ada), true)
	}
}

func TestALaterConcernDoesNotTakeTheMark(t *testing.T) {
	s := newScheme(t)
	bea := s.lea.Arrival()
	s.do(s.lea, safety.Report{Person: bea, Kind: safety.KindSafety, Text: "A man keeps knocking.", AtRisk: true})
	s.do(s.lea, arrivals.CloseArrival{Arrival: bea, Reason: core.ReasonSafety})
	expect.Len(t, all(s, s.lea, safety.Incidents), 2)
	expect.Equal(t, s.warnsOfPlacing(bea), true)
}

func TestOnlyAGuestsOwnRecordTakesTheMark(t *testing.T) {
	s := newScheme(t)
	for _, c := range []safety.Report{{Person: s.hana.Person}, {Person: s.room}, {Booking: s.booking}, {Booking: s.booking, AboutGuest: true}} {
		expect.Equal(t, read(s, s.lea, safety.BriefingFor, c).AsksAtRisk, false)
		c.Kind, c.Text, c.AtRisk = safety.KindSafety, "Threats.", true
		s.refused(s.lea, c, core.Invalid)
	}
}

func TestACorrectionSaysAgainWhoIsAtRisk(t *testing.T) {
	for _, atRisk := range []bool{false, true} {
		s := newScheme(t)
		bea := s.lea.Arrival()
		id := s.do(s.lea, safety.Report{Person: s.ada, Kind: safety.KindSafety, Text: "There were threats.", AtRisk: true})
		s.do(s.cora, safety.CorrectIncident{Incident: id, Person: bea, AtRisk: atRisk, Text: "It was Bea."})
		expect.Equal(t, s.warnsOfPlacing(bea), !atRisk)
	}
}

func TestWhatSomeoneIsToldBeforeTheyReport(t *testing.T) {
	s := newScheme(t)
	stay, pickup := safety.Report{Booking: s.booking}, safety.Report{Pairing: s.lea.Ask(s.offer, s.ada)}
	lead, host := read(s, s.lea, safety.BriefingFor, stay), read(s, s.hana, safety.BriefingFor, stay)
	expect.Contains(t, lead.Stops, "stops all placements with Hana Host")
	expect.Contains(t, lead.Readers, "hidden from the host")
	expect.Equal(t, host.Stops, "")
	expect.Lacks(t, host.Readers, "hidden")
	driver := read(s, s.vic, safety.BriefingFor, pickup)
	expect.Contains(t, driver.Readers, "hidden from your colleague’s host")
	expect.Equal(t, driver.About, "Adaeze Nwosu")
	expect.Contains(t, read(s, s.lea, safety.BriefingFor, safety.Report{Person: s.cora.Person}).Warning,
		"No coordinator can read this report. Speak to your trust’s Freedom to Speak Up guardian")
}

func TestSomeoneIsWarnedIfNobodyCouldReadTheirReport(t *testing.T) {
	w := markettest.NewWorld(t)
	only := w.Founder // the only lead, and the host
	booking := only.Booked(only, only.Room(), only.Arrival(), w.Stay(1, 7))
	warning := func() string {
		b, err := safety.BriefingFor(only.View(), safety.Report{Booking: booking})
		expect.NoError(t, err)
		return b.Warning
	}
	expect.Contains(t, warning(), "Nobody in Settle can read")
	_, err := only.Try(safety.Answers{Booking: booking, From: core.SideHost, Safe: core.WishYes})
	expect.Equal(t, core.CodeOf(err), core.Refused)
	_, err = only.Try(safety.Answers{Booking: booking, From: core.SideHost, Safe: core.WishNo})
	expect.NoError(t, err)
	w.Join("New Lead", "RA2", core.RoleLead)
	expect.Contains(t, warning(), "No coordinator can read")
}
