package phonecall

import (
	"context"
	"strings"

	"settle.example/settle/marketplace"
)

// Departure is the news of an early departure, which a host has to hear before being asked for the same nights.
type Departure struct {
	Say  string
	Told marketplace.RecordNotices // for [marketplace.RequestBooking]; empty if there is no news that the user can give
}

// DepartureBefore returns the news that has to come before a request.
func DepartureBefore(ctx context.Context, from Source, request marketplace.RequestBooking) (d Departure, err error) {
	var bookings []marketplace.ID
	var now marketplace.Instant
	err = from.WithView(ctx, func(v marketplace.View) error {
		room, err := v.Room(request.Room)
		if err != nil {
			return err
		}
		now = marketplace.InstantOf(v.Now())
		bookings, err = room.Reveals(v, request.Dates)
		return err
	})
	if err != nil {
		return d, err
	}
	for _, id := range bookings {
		n, err := Open(ctx, from, id)
		if err != nil {
			return d, err
		}
		if n != nil {
			d.Say, d.Told = strings.TrimSpace(d.Say+" "+n.ToPassOn()+" "+n.RefundAdvice()), append(d.Told, n.Told(now)...)
		}
	}
	return d, nil
}
