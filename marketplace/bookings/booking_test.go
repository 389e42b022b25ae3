package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestABookingIsCalledByItsProblemOrWhoseTurnItIs(t *testing.T) {
	staying := command.Gap{Kind: core.GapBed, Cause: command.CauseStaying}
	for want, row := range map[string]bookings.BookingRow{
		"Lead to confirm": {State: core.StateAccepted},
		"Nights taken":    {State: core.StateDeclined, Clashed: true},
		"Needs rebooking": {State: core.StateCancelled, Gap: staying},
		"Not booked yet":  {State: core.StateRequested, Gap: staying},
	} {
		expect.Equal(t, row.Words(), want)
	}
}
