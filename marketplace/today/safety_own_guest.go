package today

import (
	"slices"

	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/core"
)

// taskOwnGuest quotes the warnings about a lead who confirmed a guest into their own home.
const taskOwnGuest core.TaskKind = "confirmed_by_host"

// findOwnGuests finds the bookings that a lead confirmed in their own home, while there is a warning about them. It is
// hidden from them, so nobody has weighed it.
func (r *reader) findOwnGuests() {
	for _, l := range r.rows.Lodgers {
		host := r.sys.Persons[l.Host]
		if host == nil || !host.Roles.Has(core.RoleLead|core.RoleCoordinator) || l.Host == r.me.Person || !r.mayActFor(l.Org) {
			continue
		}
		beds, _ := r.View().Index().BedsOf(l.Arrival)
		for _, bed := range beds {
			r.findOwnGuest(bed.Booking, l.Arrival, l.Host)
		}
	}
}

func (r *reader) findOwnGuest(booking, guest, host core.ID) {
	room, b := r.Booking(booking)
	confirmedByHost := func(s core.Step) bool { return s.By == host && s.What == "confirmed" }
	if b == nil || !b.State.Open() || room.HostPerson() != host || !slices.ContainsFunc(b.Trail, confirmedByHost) {
		return
	}
	w, err := caution.About(r.View(), caution.OfRoom(room.ID))
	if b.State == core.StateArrived { // a note only matters while another room can be chosen
		w.Notes = nil
	}
	if err == nil && len(w.Sentences()) == 0 {
		return
	}
	r.addWorded(task{kind: taskOwnGuest, about: booking, arrival: guest}, text{
		title: "Check " + r.ArrivalName(guest) + "’s booking with " + r.PersonName(host),
		detail: sentences("The host confirmed this booking, and cannot see warnings or notes about themselves.", w.Titles(),
			sentences(w.Notes...), "Decide whether the guest should stay there. Do not tell the host about this task."),
	})
}
