package safety_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestCorrectedIncidentNoLongerWarnsTheNewTrust(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	next := k.Add(storetest.Invite(t, k.Coordinator, k.Clock, t.TempDir(), "Otto Other", "RA2", core.RoleLead))
	avoided := func() []core.ID {
		return storetest.Must(safety.ReadAll(t.Context(), next, safety.Guards{}.Avoided))[k.Person(k.Hana)]
	}
	k.BookWithHana()
	id := k.Do(k.Lead, safety.Report{Booking: k.WithHana, Kind: safety.KindSafety, Text: "Shouting."})
	k.Do(k.Lead, bookings.CancelBooking{Booking: k.WithHana})
	k.Do(k.Coordinator, arrivals.MoveArrival{Arrival: k.Guest, Org: "RA2"})
	for range 2 {
		expect.Equal(t, avoided(), []core.ID{k.Guest})
		k.Do(k.Coordinator, safety.CorrectIncident{Incident: id, Text: "It was another house."})
		expect.Len(t, avoided(), 0)
		k.Do(k.Coordinator, safety.ReopenIncident{Incident: id, Text: "It was this house."})
	}
}

func TestACoordinatorWhoIsKeptFromACorrectionDoesNotRenewItsWarning(t *testing.T) {
	for earlier := range 2 {
		t.Run(fmt.Sprint("after ", earlier, " that she read"), func(t *testing.T) { correctWithoutHana(t, earlier) })
	}
}

func correctWithoutHana(t *testing.T, earlierCorrections int) {
	t.Helper()
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleCoordinator)
	next := k.Add(storetest.Invite(t, k.Coordinator, k.Clock, t.TempDir(), "Otto Other", "RA2", core.RoleLead))
	avoided := func() []core.ID {
		return storetest.Must(safety.ReadAll(t.Context(), next, safety.Guards{}.Avoided))[k.Person(k.NewHost)]
	}
	k.BookWithHana()
	k.StopHana()
	k.Do(k.Lead, bookings.CancelBooking{Booking: k.WithHana})
	keptFromHana := k.Book(k.NewHost, storetest.AddRoomAt(t, k.NewHost, k.Clock, 2, "9 Oak Road"))
	k.RecordGuest(k.Lead)
	stay := k.Book(k.NewHost, k.NewRoom)
	id := k.Do(k.Lead, safety.Report{Booking: stay, Kind: safety.KindMoney, Text: "She asks for more rent."})
	k.Do(k.Lead, bookings.CancelBooking{Booking: stay})
	k.Do(k.Coordinator, arrivals.MoveArrival{Arrival: k.Guest, Org: "RA2"})
	for range earlierCorrections {
		k.Do(k.Coordinator, safety.CorrectIncident{Incident: id, Text: "It was another house."})
		k.Do(k.Coordinator, safety.ReopenIncident{Incident: id, Text: "It was this house."})
	}
	expect.Equal(t, avoided(), []core.ID{k.Guest})

	storetest.Do(t, k.Coordinator, safety.CorrectIncident{Incident: id, Booking: keptFromHana, Text: "It is about another guest."})
	written := 0
	for range 3 { // share would never return if the warning were renewed
		storetest.Carry(t, k.Coordinator, k.Hana)
		written = storetest.Carry(t, k.Hana, k.Coordinator).Entries
	}
	if written > 0 {
		t.Fatal("the 2 coordinators’ computers are still writing")
	}
	k.Share()
	expect.Len(t, avoided(), 0)
}
