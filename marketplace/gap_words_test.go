package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestABookingIsCalledByItsProblemOrWhoseTurnItIs(t *testing.T) {
	staying := marketplace.Gap{Kind: marketplace.GapBed, Cause: marketplace.CauseStaying}
	for want, row := range map[string]marketplace.BookingRow{
		"Lead to confirm": {State: marketplace.StateAccepted},
		"Nights taken":    {State: marketplace.StateDeclined, Clashed: true},
		"Needs rebooking": {State: marketplace.StateCancelled, Gap: staying},
		"Not booked yet":  {State: marketplace.StateRequested, Gap: staying},
	} {
		expect.Equal(t, row.Words(), want)
	}
}
