package intake

import (
	"context"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/directory"
)

// Store is what an import is planned against, applied to and undone in.
type Store interface {
	Settings
	directory.Source
	Do(ctx context.Context, c marketplace.Command) (marketplace.Receipt, error)

	KnownArrivals(ctx context.Context) ([]marketplace.KnownArrival, error)
	Members(ctx context.Context) ([]marketplace.MemberRow, error)
	Homes(ctx context.Context) ([]marketplace.HomeRow, error)
	Rooms(ctx context.Context, f marketplace.RoomFilter) ([]marketplace.RoomRow, error)
	Offers(ctx context.Context, f marketplace.OfferFilter) ([]marketplace.OfferRow, error)

	ArrivalDetail(ctx context.Context, id marketplace.ID) (marketplace.ArrivalDetail, error)
	Journey(ctx context.Context, id marketplace.ID) (marketplace.Journey, error)
	RoomDetail(ctx context.Context, id marketplace.ID) (marketplace.RoomDetail, error)
	BookingDetail(ctx context.Context, id marketplace.ID) (marketplace.BookingDetail, error)
}

// Settings keeps this computer's preferences, which are never shared.
type Settings interface {
	Setting(ctx context.Context, key string) (string, error)
	SetSetting(ctx context.Context, key, value string) error
}
