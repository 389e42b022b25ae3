package guests

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// RoomOf returns the room where an arrival sleeps on a night or, failing that, in the year after it. It may be nil.
func RoomOf(v command.View, arrival core.ID, night core.Date) (*core.Room, error) {
	for _, nights := range []core.Date{1, 2, JourneyLasts} {
		booking, err := v.BookedElsewhere(arrival, core.Range{From: night, To: night + nights}, core.ID{})
		if err != nil {
			return nil, err
		}
		if !booking.IsZero() {
			return v.RoomOfBooking(booking)
		}
	}
	return nil, nil
}

// HostsOf returns the members with whom an arrival may be staying, or is going to stay. A guest can stay on after their
// dates, and has two bookings for a while when they move.
func HostsOf(v command.View, arrival core.ID) (hosts []core.ID, _ error) {
	today := core.DateOf(v.Now())
	for _, nights := range []core.Range{{From: today - core.UsualNights, To: today}, {From: today - 1, To: today}, {From: today, To: today + 1}, {From: today, To: today + JourneyLasts}} {
		var booking core.ID
		for range 2 {
			var err error
			if booking, err = v.BookedElsewhere(arrival, nights, booking); err != nil {
				return nil, err
			}
			if booking.IsZero() {
				break
			}
			room, err := v.RoomOfBooking(booking)
			if err != nil {
				return nil, err
			}
			hosts = append(hosts, room.HostPerson())
		}
	}
	return hosts, nil
}
