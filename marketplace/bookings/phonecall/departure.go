package phonecall

import (
	"context"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Departure is the news of an early departure, which a host has to hear before being asked for the same nights.
type Departure struct {
	Say  string
	Told bookings.RecordNotices // for [bookings.RequestBooking]; empty if there is no news that the user can give
}

// DepartureBefore returns the news that has to come before a request.
func DepartureBefore(ctx context.Context, from Source, request bookings.RequestBooking) (d Departure, err error) {
	var revealed []core.ID
	var now core.Instant
	err = from.WithView(ctx, func(v command.View) error {
		room, err := v.Room(request.Room)
		if err != nil {
			return err
		}
		now = core.InstantOf(v.Now())
		revealed, err = bookings.Reveals(v, room, request.Dates)
		return err
	})
	if err != nil {
		return d, err
	}
	for _, id := range revealed {
		n, err := OpenNotice(ctx, from, id)
		if err != nil {
			return d, err
		}
		if n != nil {
			d.Say, d.Told = strings.TrimSpace(d.Say+" "+n.ToPassOn()+" "+n.RefundAdvice()), append(d.Told, n.Told(now)...)
		}
	}
	return d, nil
}
