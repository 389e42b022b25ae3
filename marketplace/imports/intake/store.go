package intake

import (
	"context"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// Store is what an import is planned against, applied to and undone in.
type Store interface {
	Settings
	directory.Source
	payment.BooksSource
	Do(ctx context.Context, c command.Command) (command.Receipt, error)

	KnownArrivals(ctx context.Context) ([]amend.KnownArrival, error)
	Members(ctx context.Context) ([]query.MemberRow, error)
	Homes(ctx context.Context) ([]rooms.HomeRow, error)
	Rooms(ctx context.Context, f rooms.RoomFilter) ([]rooms.RoomRow, error)
	Offers(ctx context.Context, f volunteers.OfferFilter) ([]volunteers.OfferRow, error)

	ArrivalDetail(ctx context.Context, id core.ID) (arrivals.ArrivalDetail, error)
	Journey(ctx context.Context, id core.ID) (arrivals.Journey, error)
	RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error)
	BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error)
}

// Settings keeps this computer's preferences, which are never shared.
type Settings interface {
	Setting(ctx context.Context, key string) (string, error)
	SetSetting(ctx context.Context, key, value string) error
}

// inspect reads the store, and writes nothing.
func inspect(ctx context.Context, store Store, read func(command.View) error) error {
	_, err := store.Do(ctx, inspection(read))
	if ctx.Err() != nil {
		return stopped(ctx.Err())
	}
	return err
}

// inspection is a command that reads the view. It writes nothing.
type inspection func(command.View) error

// Decide implements [command.Command].
func (read inspection) Decide(v command.View) ([]core.Draft, error) { return nil, read(v) }
