package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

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

func TestOpenIncidentsAreListedFirst(t *testing.T) {
	s := newScheme(t)
	open := s.report(safety.KindMoney)
	s.do(s.lea, safety.CloseIncident{Incident: s.report(safety.KindHome), Outcome: "Repaired."})
	expect.Equal(t, all(s, s.lea, safety.Incidents)[0].ID, open)
}

func TestALeadWhoAppointedThemselvesOnlyReadsWhatIsShared(t *testing.T) {
	s := newScheme(t)
	reg := s.Join("Reg Istrar", "RA2", core.RoleRegistrar)
	id := s.report(safety.KindSafety)
	s.do(reg, members.ChangeRoles{Person: reg.Person, Org: "RA2", Roles: core.RoleRegistrar | core.RoleLead})
	s.duties()
	expect.Len(t, all(s, reg, safety.Incidents), 0)
	expect.Len(t, all(s, reg, safety.Stops), 1, "or they might place someone there")
	expect.Len(t, read(s, s.lea, safety.IncidentByID, id).NotShared, 1)
	s.do(s.lea, safety.ShareIncident{Incident: id, With: reg.Person})
	expect.Len(t, all(s, reg, safety.Incidents), 1)
	expect.Len(t, read(s, s.lea, safety.IncidentByID, id).NotShared, 0)
}

func TestAComputerAddedBySomeoneReportedWaitsToBeConfirmed(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, safety.StopPlacements{Subject: s.cora.Person, Why: "A guest complained."})
	s.Later()
	added := s.Join("New Lead", "RA2", core.RoleLead) // Cora invites everyone
	successor := added.Second()
	s.duties()
	expect.Equal(t, s.decryptsNotes(added), false)
	expect.Equal(t, all(s, s.lea, safety.Guards{}.UnconfirmedComputers),
		map[core.DeviceID]core.ID{added.ID: s.cora.Person, successor.ID: s.cora.Person})
	s.do(s.lea, safety.ConfirmComputers{Person: added.Person})
	expect.Len(t, all(s, added, safety.Incidents), 1)
	expect.Len(t, s.attention(s.lea).Unconfirmed, 0)
}

func TestOnlyLeadsSeeClearances(t *testing.T) {
	s := newScheme(t)
	expect.Equal(t, s.clearance(s.vic, s.room), command.Clearance{})
	expect.Equal(t, read(s, s.hana, safety.Guards{}.OfferClearance, s.Offer(s.offer)), command.Clearance{})
	expect.Contains(t, read(s, s.lea, safety.Guards{}.RowClearance, command.RoomPlace{Supply: core.SupplyHome}).Unapproved, "Nobody is named")
	expect.Equal(t, read(s, s.lea, safety.Guards{}.RowClearance, command.RoomPlace{Supply: core.SupplyTrust}).Unapproved, "")
}

func TestALeadWhoLacksTheStopsIsWarnedBeforeConfirming(t *testing.T) {
	s := newScheme(t)
	s.report(safety.KindSafety)
	cautions, err := safety.Guards{}.ConfirmCautions(s.Join("New Lead", "RA2", core.RoleLead).View(), s.Room(s.room), &core.Booking{})
	expect.NoError(t, err)
	expect.Equal(t, cautions, []string{safety.StopsAwaited})
}

func TestTwoStopsOnOnePersonAreListedOnce(t *testing.T) {
	s := newScheme(t)
	s.otto.Offline()
	s.do(s.otto, safety.StopPlacements{Subject: s.hana.Person})
	s.do(s.lea, safety.StopPlacements{Subject: s.hana.Person})
	s.otto.Online()
	s.report(safety.KindMoney)
	expect.Len(t, all(s, s.cora, safety.Stops), 1)
	expect.Len(t, s.attention(s.cora).Stops, 1)
	expect.Equal(t, all(s, s.cora, safety.Guards{}.StoppedRooms).Hosts, []core.ID{s.hana.Person})
	s.report(safety.KindSafety)
	expect.Len(t, s.attention(s.cora).Stops, 0, "the open incident is the task")
}

func TestSomeoneWhoSignsUpWithAStoppedNameIsStopped(t *testing.T) {
	for name, stopped := range map[string]bool{"Hana Host": true, "HOST, Dr Hana": true, "Hana May Host": true, "Hana Holt": false} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			earlier := s.Join(name, "RXX", core.RoleHost)
			s.report(safety.KindSafety)
			s.Later()
			later, lead := s.Join(name, "RXX", core.RoleHost), s.Join(name, "RXX", core.RoleLead)
			s.duties()
			isStopped := func(d *markettest.Device) bool { return read(s, s.lea, safety.Guards{}.IsStopped, d.Person) }
			expect.Equal(t, []bool{isStopped(earlier), isStopped(later), isStopped(lead)}, []bool{false, stopped, false})
			if stopped {
				expect.Contains(t, all(s, s.cora, safety.Stops)[1].ByName, "same name")
				s.do(s.cora, safety.ResumePlacements{Subject: later.Person, Note: "A different person."})
				s.duties()
				expect.Equal(t, isStopped(later), false)
			}
		})
	}
}
