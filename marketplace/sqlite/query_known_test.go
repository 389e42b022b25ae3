package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

// TestKnownArrivals: a list is compared with what this device may open, and with nothing that was erased.
func TestKnownArrivals(t *testing.T) {
	s, _ := found(t)
	first := do(t, s, nurse(date(2026, 12, 9), "Adaeze", "Nwosu")).Began[0]
	second := do(t, s, nurse(date(2026, 12, 7), "Milan", "Nwosu")).Began[0]
	do(t, s, marketplace.CloseArrival{Arrival: first, Reason: marketplace.ReasonAddedByMistake})
	known := must[[]marketplace.KnownArrival](t)(s.KnownArrivals(ctx))
	expect.Len(t, known, 2)
	expect.Equal(t, known[0].Arrival, second)
	expect.Equal(t, known[0].Personal.Given, "Milan")
	expect.Equal(t, known[0].Closed, false)
	expect.Equal(t, known[1].Arrival, first)
	expect.Equal(t, known[1].Reason, marketplace.ReasonAddedByMistake)
	expect.Equal(t, known[1].Personal.Given, "Adaeze")
	do(t, s, marketplace.EraseSubject{Subject: second})
	known = must[[]marketplace.KnownArrival](t)(s.KnownArrivals(ctx))
	expect.Equal(t, known[0].Personal, marketplace.Personal{})
	expect.Equal(t, known[0].Sealed, false)
	expect.Equal(t, known[1].Personal.Given, "Adaeze")
}
