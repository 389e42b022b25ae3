package undone_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/undone"
)

func TestWhichBookingsAreLost(t *testing.T) {
	type change = func(*undone.Booking)
	booking := func(state m.BookingState, changes ...change) []undone.Booking {
		b := undone.Booking{ID: m.ID{1}, Room: m.ID{2}, Arrival: m.ID{3}, Dates: m.Range{From: 100, To: 128}, AskedAt: 50, State: state}
		for _, c := range changes {
			c(&b)
		}
		return []undone.Booking{b}
	}
	newID := func(b *undone.Booking) { b.ID = m.ID{9} }
	otherRoom := func(b *undone.Booking) { b.ID, b.Room, b.Host = m.ID{9}, m.ID{8}, m.ID{7} }
	otherGuest := func(b *undone.Booking) { b.Arrival = m.ID{6} }
	later := func(b *undone.Booking) { b.Dates.From += 7 }
	for name, c := range map[string]struct {
		was  m.BookingState
		is   []undone.Booking
		lost int
	}{
		"unchanged":                      {m.StateConfirmed, booking(m.StateConfirmed), 0},
		"a request again":                {m.StateConfirmed, booking(m.StateRequested), 1},
		"only accepted":                  {m.StateConfirmed, booking(m.StateAccepted), 1},
		"the guest has arrived since":    {m.StateConfirmed, booking(m.StateArrived), 0},
		"other dates":                    {m.StateConfirmed, booking(m.StateConfirmed, later), 1},
		"gone":                           {m.StateConfirmed, nil, 1},
		"given to another guest":         {m.StateConfirmed, booking(m.StateDeclined), 1},
		"withdrawn by the lead":          {m.StateConfirmed, booking(m.StateWithdrawn), 0},
		"saved again":                    {m.StateConfirmed, booking(m.StateConfirmed, newID, otherGuest), 0},
		"saved again without the answer": {m.StateConfirmed, booking(m.StateRequested, newID), 1},
		"another bed":                    {m.StateConfirmed, booking(m.StateConfirmed, otherRoom), 0},
		"another bed is only requested":  {m.StateConfirmed, booking(m.StateRequested, otherRoom), 1},
		"another bed starts later":       {m.StateConfirmed, booking(m.StateConfirmed, otherRoom, later), 1},
		"a bed for one of her cohort":    {m.StateConfirmed, booking(m.StateConfirmed, otherRoom, otherGuest), 1},
		"a cancellation has gone":        {m.StateCancelled, booking(m.StateConfirmed), 1},
		"a cancelled booking has gone":   {m.StateCancelled, nil, 0},
		"an unanswered request has gone": {m.StateRequested, nil, 0},
	} {
		expect.Len(t, undone.Find(booking(c.was), c.is, 60), c.lost, name)
	}
}
