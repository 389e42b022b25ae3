package booking

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestACheckIsNotLateUntilTheGuestMovesIn(t *testing.T) {
	night := core.NewDate(2037, 3, 10)
	first := bookings.RightToRent{Due: true, By: night, DueBy: night}
	expect.Equal(t, isCheckLate(first, night, false), false)
	expect.Equal(t, isCheckLate(first, night, true), true)
	expect.Equal(t, isCheckLate(first, night+1, false), true)
	followUp := bookings.RightToRent{Due: true, By: night, DueBy: night + 365}
	expect.Equal(t, isCheckLate(followUp, night+364, true), false)
	expect.Equal(t, isCheckLate(followUp, night+365, true), true)
}
