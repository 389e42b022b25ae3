package today

import (
	"fmt"

	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// findUncountedNights asks about stays that were ended, postponed or replaced before anyone recorded the arrival.
func (r *reader) findUncountedNights() {
	for _, d := range r.rows.Uncounted {
		if r.isDisplaced(d.Booking) { // the task to move the guest asks, and puts their safety first
			continue
		}
		r.add(task{kind: taskDisputed, about: d.Booking, arrival: d.Guest}, func() text {
			row := r.BookingRow(d.Booking)
			return text{
				title:  fmt.Sprintf("Did %s stay at %s from %s?", row.AllGuests(), quoted(row.RoomTitle), d.Nights.From.Long()),
				detail: sentences(d.Stake(), d.Why, "Check before you send the rent to finance."),
				ways:   waysToDecide(d),
			}
		})
	}
}

func waysToDecide(d probable.UncountedDoubt) []command.Way {
	return []command.Way{{Label: "They stayed", Do: d.Yes, Open: true}, {Label: "They did not stay", Do: d.No}}
}

// askIfMovedIn adds the question to the task about a guest who has to leave a room.
func (r *reader) askIfMovedIn(t text, booking core.ID) text {
	for _, d := range r.rows.Uncounted {
		if d.Booking == booking {
			t.also = sentences(t.also, "Nobody has recorded whether they moved in.", d.Stake())
			t.ways = waysToDecide(d)
		}
	}
	return t
}
