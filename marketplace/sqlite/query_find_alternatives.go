package sqlite

import (
	"context"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// Alternatives returns other rooms for a booking whose nights another guest has, the best first. The result is empty if
// all its nights are past.
func (s *Store) Alternatives(ctx context.Context, booking core.ID) ([]bookings.RoomHit, error) {
	var room *core.Room
	var b *core.Booking
	var search bookings.RoomSearch
	left := false
	err := s.ask(ctx, func(a *asking) error {
		if err := a.requireBooking(ctx, booking); err != nil {
			return err
		}
		id, err := roomOfBooking(ctx, a.querier, booking)
		if err != nil {
			return err
		}
		f, err := a.fold(ctx, id, core.AggregateRoom)
		if err != nil {
			return err
		}
		if room = f.room; room == nil {
			return notHere("booking")
		}
		var ok bool
		if b, ok = room.BookingByID(booking); !ok {
			return notHere("booking")
		}
		search, left = bookings.AlternativeSearch(room, b, a.today)
		return nil
	})
	if err != nil || !left {
		return nil, err
	}
	found, err := s.FindRooms(ctx, search)
	if err != nil {
		return nil, err
	}
	return bookings.RankAlternatives(room, b, found), nil
}
