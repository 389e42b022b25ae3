package sqlite

import (
	"context"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ownShares changes the bookings that a guest was taken off to how they ended for that guest.
func (a *asking) ownShares(ctx context.Context, d *arrivals.ArrivalDetail) error {
	return a.each(ctx, `SELECT b.id, p.left_on FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE p.arrival = ? AND p.left_on IS NOT NULL`, []any{d.Arrival}, func(scan scanner) error {
		var left core.GuestLeft
		err := scan(&left.Booking, &left.On)
		for i := range d.Bookings {
			if r := &d.Bookings[i]; r.Booking == left.Booking {
				own := command.PlannedBed{ArrivedOn: r.ArrivedOn, LeftOn: r.LeftOn}.For(&left)
				r.State, r.ArrivedOn, r.LeftOn, r.Deadline, r.Gap = own.State, own.ArrivedOn, own.LeftOn, 0, command.Gap{}
				r.Arrival, r.Guest, r.Sharers, r.People = d.Arrival, d.Name, "", 1
			}
		}
		return err
	})
}

// nameInParty picks one guest from the names that were sent with a booking or pairing, and corrects the name.
func (a *asking) nameInParty(ctx context.Context, names []string, began int64, arrival core.ID) (string, error) {
	var place int
	var booking core.ID
	if _, err := one(ctx, a, `SELECT p.place, b.id FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE p.arrival = ? AND b.began_entry = ?`, []any{arrival, began}, &place, &booking); err != nil {
		return "", err
	}
	return a.currentName(ctx, booking, arrival, names[min(place, len(names)-1)])
}
