package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// TestKnownArrivals: a list is compared with what this device may open, and with nothing that was erased.
func TestKnownArrivals(t *testing.T) {
	s, _ := storetest.Found(t)
	first := storetest.Do(t, s, storetest.Nurse(date(2026, 12, 9), "Adaeze", "Nwosu")).Began[0]
	second := storetest.Do(t, s, storetest.Nurse(date(2026, 12, 7), "Milan", "Nwosu")).Began[0]
	storetest.Do(t, s, arrivals.CloseArrival{Arrival: first, Reason: core.ReasonAddedByMistake})
	known := must[[]amend.KnownArrival](t)(s.KnownArrivals(ctx))
	expect.Len(t, known, 2)
	expect.Equal(t, known[0].Arrival, second)
	expect.Equal(t, known[0].Personal.Given, "Milan")
	expect.Equal(t, known[0].Closed, false)
	expect.Equal(t, known[1].Arrival, first)
	expect.Equal(t, known[1].Reason, core.ReasonAddedByMistake)
	expect.Equal(t, known[1].Personal.Given, "Adaeze")
	storetest.Do(t, s, amend.EraseSubject{Subject: second})
	known = must[[]amend.KnownArrival](t)(s.KnownArrivals(ctx))
	expect.Equal(t, known[0].Personal, core.Personal{})
	expect.Equal(t, known[0].Sealed, false)
	expect.Equal(t, known[1].Personal.Given, "Adaeze")
}
