package phonecall

import (
	"cmp"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// CountedStay is a stay that would still count after its guest's record was closed as added by mistake.
type CountedStay struct {
	Words  string // “Garden room”, 10 to 24 May 2027
	Remove command.Command
}

// StaysLeftOnClosing returns the stays that closing a record leaves, because they have begun.
func StaysLeftOnClosing(d *arrivals.ArrivalDetail) (all []CountedStay) {
	for _, b := range d.Bookings {
		nights := core.Range{From: b.ArrivedOn, To: cmp.Or(b.LeftOn, b.Dates.To)}
		if b.ArrivedOn.IsZero() || b.ArrivedOn == b.LeftOn {
			continue
		}
		stay := CountedStay{"“" + b.RoomTitle + "”, " + nights.String(), bookings.CorrectBooking{Booking: b.Booking, Mistake: true}}
		if b.People > 1 || b.Arrival != d.Arrival { // the others did stay
			stay.Remove = bookings.RemoveGuest{Booking: b.Booking, Arrival: d.Arrival}
		}
		all = append(all, stay)
	}
	return all
}
