package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestOtherLeadsHearOfAHostInTheGuestsTeam(t *testing.T) {
	const kind = "host_in_team"
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.BookWithHana()
	for _, role := range []core.TeamRole{core.TeamLead, core.TeamPastoral, core.TeamManager, core.TeamSupervisor} {
		k.NameHana(role)
		expect.Equal(t, k.HasTask(k.Lead, kind), true, role)
		expect.Equal(t, k.HasTask(k.Hana, kind) || k.HasTask(k.NewHost, kind) || k.HasTask(k.Coordinator, kind), false, role)
		k.Do(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: role, Person: k.Person(k.Lead)})
		expect.Equal(t, k.HasTask(k.Lead, kind), false, role)
	}
	k.NameHana(core.TeamLead)
	k.Do(k.Coordinator, leaver.Leave{Person: k.Person(k.Lead), Successor: k.Person(k.Hana)})
	expect.Equal(t, k.HasTask(k.Coordinator, kind), true, "the host is the only lead")
}

func TestOtherLeadsWeighWarningsAboutAHostWhoConfirmedTheirOwnGuest(t *testing.T) {
	const kind = "confirmed_by_host"
	for _, byHost := range []bool{true, false} {
		k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
		booking := k.Do(k.Hana, bookings.RequestBooking{Room: storetest.AddRoom(t, k.Hana, k.Clock, 0), Arrivals: []core.ID{k.Guest}, Dates: k.Dates})
		k.Do(k.Hana, bookings.AcceptBooking{Booking: booking})
		confirmer := k.Lead
		if byHost {
			confirmer = k.Hana
		}
		k.Do(confirmer, bookings.ConfirmBooking{Booking: booking})
		expect.Equal(t, k.HasTask(k.Lead, kind), false, "without a warning")
		hers := storetest.Must(k.Hana.Today(t.Context())).Tasks

		note := k.Do(k.Coordinator, diary.Add{About: k.Person(k.Hana), Text: "Ring first"})
		expect.Equal(t, k.HasTask(k.Lead, kind), byHost, "a note")
		k.Do(k.Coordinator, diary.Erase{Note: note})
		expect.Equal(t, k.HasTask(k.Lead, kind), false, "once it is erased")

		k.Do(k.Coordinator, safety.Report{Booking: booking, Kind: safety.KindMoney, Text: "Borrows"})
		expect.Equal(t, k.HasTask(k.Lead, kind), byHost, "an incident")
		expect.Equal(t, k.HasTask(k.NewHost, kind), false)
		expect.Equal(t, storetest.Must(k.Hana.Today(t.Context())).Tasks, hers)
	}
}
