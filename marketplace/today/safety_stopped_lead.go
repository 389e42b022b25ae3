package today

import (
	"fmt"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// endedByStoppedLead says if a guest lacks a bed because of a lead who is now stopped. Their entries still count, so only a
// colleague can put that right. It is usually empty.
func (r *reader) endedByStoppedLead(guest core.ID, nights core.Range) (warning string) {
	stops, _ := safety.Stops(r.View()) // the task matters more than this detail
	if len(stops) == 0 {
		return ""
	}
	beds, _ := r.View().Index().BedsOf(guest)
	for _, bed := range beds {
		room, b := r.Booking(bed.Booking)
		if room == nil || b.State.Open() || !b.Dates.Overlaps(nights) {
			continue
		}
		step := b.Ending()
		isStopped := slices.ContainsFunc(stops, func(s safety.Stop) bool { return s.Person == step.By })
		if isStopped && !step.By.IsZero() && step.By != room.HostPerson() && !b.Clashed() {
			warning = fmt.Sprintf("%[1]s ended the booking for %[2]s on %[3]s. Placements with %[1]s are now stopped, "+
				"so check with the guest that it was meant to end.", r.PersonName(step.By), quoted(r.RoomTitle(room.ID)), step.At.Date().Long())
		}
	}
	return warning
}
