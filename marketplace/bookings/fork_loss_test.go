package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestWhichBookingsAreLost(t *testing.T) {
	type change = func(*bookings.Snapshot)
	booking := func(state core.BookingState, changes ...change) []bookings.Snapshot {
		b := bookings.Snapshot{ID: core.ID{1}, Room: core.ID{2}, Arrival: core.ID{3}, Dates: core.Range{From: 100, To: 128}, AskedAt: 50, State: state}
		for _, c := range changes {
			c(&b)
		}
		return []bookings.Snapshot{b}
	}
	newID := func(b *bookings.Snapshot) { b.ID = core.ID{9} }
	otherRoom := func(b *bookings.Snapshot) { b.ID, b.Room, b.Host = core.ID{9}, core.ID{8}, core.ID{7} }
	otherGuest := func(b *bookings.Snapshot) { b.Arrival = core.ID{6} }
	later := func(b *bookings.Snapshot) { b.Dates.From += 7 }
	for name, c := range map[string]struct {
		was  core.BookingState
		is   []bookings.Snapshot
		lost int
	}{
		"unchanged":                      {core.StateConfirmed, booking(core.StateConfirmed), 0},
		"a request again":                {core.StateConfirmed, booking(core.StateRequested), 1},
		"only accepted":                  {core.StateConfirmed, booking(core.StateAccepted), 1},
		"the guest has arrived since":    {core.StateConfirmed, booking(core.StateArrived), 0},
		"other dates":                    {core.StateConfirmed, booking(core.StateConfirmed, later), 1},
		"gone":                           {core.StateConfirmed, nil, 1},
		"given to another guest":         {core.StateConfirmed, booking(core.StateDeclined), 1},
		"withdrawn by the lead":          {core.StateConfirmed, booking(core.StateWithdrawn), 0},
		"saved again":                    {core.StateConfirmed, booking(core.StateConfirmed, newID, otherGuest), 0},
		"saved again without the answer": {core.StateConfirmed, booking(core.StateRequested, newID), 1},
		"another bed":                    {core.StateConfirmed, booking(core.StateConfirmed, otherRoom), 0},
		"another bed is only requested":  {core.StateConfirmed, booking(core.StateRequested, otherRoom), 1},
		"another bed starts later":       {core.StateConfirmed, booking(core.StateConfirmed, otherRoom, later), 1},
		"a bed for one of her cohort":    {core.StateConfirmed, booking(core.StateConfirmed, otherRoom, otherGuest), 1},
		"a cancellation has gone":        {core.StateCancelled, booking(core.StateConfirmed), 1},
		"a cancelled booking has gone":   {core.StateCancelled, nil, 0},
		"an unanswered request has gone": {core.StateRequested, nil, 0},
	} {
		expect.Len(t, bookings.ForkLosses(booking(c.was), c.is, 60), c.lost, name)
	}
}
