package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/members/leaver"
	"settle.example/settle/marketplace/safety"
)

func TestOtherLeadsHearOfAHostInTheGuestsTeam(t *testing.T) {
	const kind = "host_in_team"
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.hosts()
	for _, role := range []core.TeamRole{core.TeamLead, core.TeamPastoral, core.TeamManager, core.TeamSupervisor} {
		k.isNamed(role)
		expect.Equal(t, k.hasTask(k.lead, kind), true, role)
		expect.Equal(t, k.hasTask(k.hana, kind) || k.hasTask(k.newHost, kind) || k.hasTask(k.coordinator, kind), false, role)
		k.do(k.lead, arrivals.NameTeam{Arrival: k.guest, Role: role, Person: k.person(k.lead)})
		expect.Equal(t, k.hasTask(k.lead, kind), false, role)
	}
	k.isNamed(core.TeamLead)
	k.do(k.coordinator, leaver.Leave{Person: k.person(k.lead), Successor: k.person(k.hana)})
	expect.Equal(t, k.hasTask(k.coordinator, kind), true, "the host is the only lead")
}

func TestOtherLeadsWeighWarningsAboutAHostWhoConfirmedTheirOwnGuest(t *testing.T) {
	const kind = "confirmed_by_host"
	for _, byHost := range []bool{true, false} {
		k := newKeeping(t, core.RoleHost|core.RoleLead)
		booking := k.do(k.hana, bookings.RequestBooking{Room: live(t, k.hana, k.c, 0), Arrivals: []core.ID{k.guest}, Dates: k.dates})
		k.do(k.hana, bookings.AcceptBooking{Booking: booking})
		confirmer := k.lead
		if byHost {
			confirmer = k.hana
		}
		k.do(confirmer, bookings.ConfirmBooking{Booking: booking})
		expect.Equal(t, k.hasTask(k.lead, kind), false, "without a warning")
		hers := sure(k.hana.Today(t.Context())).Tasks

		note := k.do(k.coordinator, diary.Add{About: k.person(k.hana), Text: "Ring first"})
		expect.Equal(t, k.hasTask(k.lead, kind), byHost, "a note")
		k.do(k.coordinator, diary.Erase{Note: note})
		expect.Equal(t, k.hasTask(k.lead, kind), false, "once it is erased")

		k.do(k.coordinator, safety.Report{Booking: booking, Kind: safety.KindMoney, Text: "Borrows"})
		expect.Equal(t, k.hasTask(k.lead, kind), byHost, "an incident")
		expect.Equal(t, k.hasTask(k.newHost, kind), false)
		expect.Equal(t, sure(k.hana.Today(t.Context())).Tasks, hers)
	}
}
