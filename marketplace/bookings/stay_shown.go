package bookings

import (
	"cmp"

	"settle.example/settle/marketplace/core"
)

// A list shows the dates and nights that happened, as far as they are recorded.

// ShownDates runs from the guest's arrival to their departure, with the booked date for either until it is recorded. A booking
// in which nobody stayed keeps its booked dates, so show its status beside them.
func ShownDates(b BookingRow) core.Range {
	if !wasStayedIn(b) {
		return b.Dates
	}
	return core.Range{From: b.ArrivedOn, To: cmp.Or(b.LeftOn, max(b.Dates.To, b.ArrivedOn+1))}
}

// ShownNights is how many nights the guest has had or is still due. It is zero if the booking ended without a stay.
func ShownNights(b BookingRow) int {
	if !wasStayedIn(b) && !b.State.Open() {
		return 0
	}
	return ShownDates(b).Nights()
}

// wasStayedIn is false for a guest who left on the day that they came, which is also how a stay is removed.
func wasStayedIn(b BookingRow) bool {
	return !b.ArrivedOn.IsZero() && (b.LeftOn.IsZero() || b.LeftOn > b.ArrivedOn)
}
