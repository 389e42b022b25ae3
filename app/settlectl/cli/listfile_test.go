package cli

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

func TestASavedListKeepsTheReleasedStatuses(t *testing.T) {
	expect.Equal(t, savedStatus(bookings.BookingRow{State: core.StateAccepted}.Status()), report.Text("Accepted"))
	expect.Equal(t, savedStatus(core.StateConfirmed.Label()), report.Text("Confirmed"))
}
