package bookings

import (
	"cmp"

	"settle.example/settle/marketplace/core"
)

// A list shows the dates and nights that happened, as far as they are recorded.

// Dates runs from the guest's arrival to their departure, with the booked date for either until it is recorded. A booking
// in which nobody stayed keeps its booked dates, so show its status beside them.
func Dates(b BookingRow) core.Range {
	if !began(b) {
		return b.Dates
	}
	return core.Range{From: b.ArrivedOn, To: cmp.Or(b.LeftOn, max(b.Dates.To, b.ArrivedOn+1))}
}

// Nights is how many nights the guest has had or is still due. It is zero if the booking ended without a stay.
func Nights(b BookingRow) int {
	if !began(b) && !b.State.Open() {
		return 0
	}
	return Dates(b).Nights()
}

// began is false for a guest who left on the day that they came, which is also how a stay is removed.
func began(b BookingRow) bool {
	return !b.ArrivedOn.IsZero() && (b.LeftOn.IsZero() || b.LeftOn > b.ArrivedOn)
}
