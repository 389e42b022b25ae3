//go:build trials

package demo_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite"
)

func readyToTravel(t *testing.T, s *sqlite.Store) {
	for _, name := range []string{"Meera Krishnan", "Kofi Ansah"} {
		rows, err := s.Arrivals(t.Context(), guests.ArrivalFilter{Text: name})
		expect.NoError(t, err)
		expect.Len(t, rows, 1)
		check, err := travel.Read(t.Context(), s, rows[0].Arrival, demoNow)
		expect.NoError(t, err)
		expect.Equal(t, check.Sentence(), "Ready to travel.", name)
	}
}
