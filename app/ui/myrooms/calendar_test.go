package myrooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestNightsAreOnlyHeldOnceTheHostHasAccepted(t *testing.T) {
	f := busy()
	accepted := marketplace.Range{From: on(12, 20), To: on(12, 27)}
	f.detail.Busy = append(f.detail.Busy, marketplace.Busy{Range: accepted, Booking: marketplace.ID{52}, State: marketplace.StateAccepted})
	c := calendarOf(start(t, f, single))
	expect.Equal(t, c.State(on(12, 8).Time()).String(), "requested")
	expect.Equal(t, c.State(on(12, 21).Time()).String(), "held", "although these nights are also requested")
}
