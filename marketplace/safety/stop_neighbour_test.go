package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

const (
	oakHouse = "Flat 2, Oak House, Park Road, GU2 7XX"
	elmHouse = "Flat 2, Elm House, Park Road, GU2 7XX"
)

func (w *world) requestOf(room core.ID) bookings.RequestBooking {
	return bookings.RequestBooking{Room: room, Arrivals: []core.ID{w.ada}, Dates: w.nights}
}

func TestACoordinatorTakesANeighbourOutOfAStop(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	olu, eve := w.add("Olu", core.RoleHost), w.join("Eve", core.RoleHost|core.RoleLead)
	olus, eves := w.listFor(olu, oakHouse), w.list(eve, core.ID{}, elmHouse)
	partners := w.listFor(w.add("Paul", core.RoleHost), oakHouse)
	w.Do(w.lea, safety.StopPlacements{Subject: olu})
	w.refused(w.lea, w.requestOf(eves), core.Refused, command.NotAvailable)
	expect.Len(t, must(safety.ReadAll(t.Context(), w.cora, safety.Stops))[0].Neighbours, 2)

	resume := safety.ResumePlacements{Subject: eves, Note: "Elm House is another building."}
	w.refused(w.lea, resume, core.NotAllowed, "Only a coordinator")
	w.Do(w.cora, resume)
	w.join("Newcomer", core.RoleLead) // every computer looks at the stop again
	w.book(eve, eves, w.ada, w.nights)
	expect.Equal(t, must(safety.ReadAll(t.Context(), w.cora, safety.Resumptions))[0].Note, resume.Note)

	w.refused(w.cora, safety.ResumePlacements{Subject: partners, Note: "He asked."}, core.Refused, "same address as Olu")
	w.ada = w.addGuest("Bea")
	for _, lead := range []*computer{w.lea, eve} {
		w.refused(lead, w.requestOf(olus), core.Refused, command.NotAvailable)
		w.refused(lead, w.requestOf(partners), core.Refused, command.NotAvailable)
	}
}

func TestANeighbourWhoIsALeadIsNoLongerKeptFromHerGuest(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	olu, eve := w.add("Olu", core.RoleHost), w.join("Eve", core.RoleHost|core.RoleLead)
	w.listFor(olu, oakHouse)
	stay := w.book(eve, w.list(eve, core.ID{}, elmHouse), w.ada, w.nights)
	w.Do(w.lea, safety.StopPlacements{Subject: olu})
	w.Do(w.lea, arrivals.NameTeam{Arrival: w.ada, Role: core.TeamManager, Name: "Mo Ward"})
	change := arrivals.NameTeam{Arrival: w.ada, Role: core.TeamSupervisor, Name: "Sam Nurse"}
	w.refused(eve, change, core.Changed, safety.KeptAwayRefusal)

	w.Do(w.cora, safety.ResumePlacements{Subject: eve.Person, Note: "Elm House is another building."})
	w.Do(eve, change)
	expect.Len(t, w.tasks(w.lea, "move_guest"), 0)
	w.Do(w.lea, bookings.CancelBooking{Booking: stay})
	w.move()
}

func TestAStopCoversAHouseWithAName(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	rose := w.add("Rose", core.RoleHost)
	w.listFor(rose, "Rose Cottage, Mill Lane, Guildford, GU2 7XX")
	w.Do(w.lea, safety.StopPlacements{Subject: rose})
	w.refused(w.lea, w.requestOf(w.listFor(w.add("Paul", core.RoleHost), "Rose Cottage, Guildford, GU2 7XX")), core.Refused, command.NotAvailable)
	w.Do(w.lea, w.requestOf(w.listFor(w.add("Omar", core.RoleHost), "Ivy Cottage, Mill Lane, Guildford, GU2 7XX")))
}
