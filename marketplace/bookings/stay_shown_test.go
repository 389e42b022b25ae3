package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestListsShowWhatHappened(t *testing.T) {
	for name, c := range map[string]struct {
		state                   core.BookingState
		arrived, left, from, to core.Date
		nights                  int
	}{
		"still to come":         {core.StateConfirmed, 0, 0, 10, 20, 10},
		"came late":             {core.StateArrived, 13, 0, 13, 20, 7},
		"came early":            {core.StateArrived, 8, 0, 8, 20, 12},
		"left early":            {core.StateEndedEarly, 10, 14, 10, 14, 4},
		"left late":             {core.StateCompleted, 10, 22, 10, 22, 12},
		"moved during the stay": {core.StateMoved, 11, 15, 11, 15, 4},
		"moved beforehand":      {core.StateMoved, 0, 0, 10, 20, 0},
		"did not come":          {core.StateNoShow, 0, 0, 10, 20, 0},
		"came after cancelling": {core.StateCancelled, 21, 0, 21, 22, 1},
		"left the same day":     {core.StateEndedEarly, 12, 12, 10, 20, 0},
	} {
		b := bookings.BookingRow{State: c.state, Dates: core.Range{From: 10, To: 20}, ArrivedOn: c.arrived, LeftOn: c.left}
		expect.Equal(t, bookings.ShownDates(b), core.Range{From: c.from, To: c.to}, name)
		expect.Equal(t, bookings.ShownNights(b), c.nights, name)
	}
}
