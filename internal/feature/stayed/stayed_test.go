package stayed_test

import (
	"testing"

	"settle.example/settle/internal/feature/stayed"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestListsShowWhatHappened(t *testing.T) {
	for name, c := range map[string]struct {
		state                   m.BookingState
		arrived, left, from, to m.Date
		nights                  int
	}{
		"still to come":         {m.StateConfirmed, 0, 0, 10, 20, 10},
		"came late":             {m.StateArrived, 13, 0, 13, 20, 7},
		"came early":            {m.StateArrived, 8, 0, 8, 20, 12},
		"left early":            {m.StateEndedEarly, 10, 14, 10, 14, 4},
		"left late":             {m.StateCompleted, 10, 22, 10, 22, 12},
		"moved during the stay": {m.StateMoved, 11, 15, 11, 15, 4},
		"moved beforehand":      {m.StateMoved, 0, 0, 10, 20, 0},
		"did not come":          {m.StateNoShow, 0, 0, 10, 20, 0},
		"came after cancelling": {m.StateCancelled, 21, 0, 21, 22, 1},
		"left the same day":     {m.StateEndedEarly, 12, 12, 10, 20, 0},
	} {
		b := m.BookingRow{State: c.state, Dates: m.Range{From: 10, To: 20}, ArrivedOn: c.arrived, LeftOn: c.left}
		expect.Equal(t, stayed.Dates(b), m.Range{From: c.from, To: c.to}, name)
		expect.Equal(t, stayed.Nights(b), c.nights, name)
	}
}
