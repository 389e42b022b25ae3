// Package optional names the queries that a screen uses if its data has them. A released Data interface cannot gain a
// method, so screens look for these at run time. Package app checks at compile time that the store has each one.
package optional

import (
	"context"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/today"
)

// Agenda gives the tasks on Home, and counts them without wording them.
type Agenda interface {
	Agenda(ctx context.Context, q today.Query) (today.Agenda, error)
}

// Overview gives what each arrival has and lacks.
type Overview interface {
	Overview(ctx context.Context, f today.OverviewFilter) ([]today.Person, error)
}

// Arrival gives one arrival's page.
type Arrival interface {
	ArrivalDetail(ctx context.Context, id marketplace.ID) (marketplace.ArrivalDetail, error)
}

// Photos gives the photos of rooms.
type Photos interface {
	Photo(ctx context.Context, id marketplace.BlobID) ([]byte, error)
}

// Journey gives one arrival's steps.
type Journey interface {
	Journey(ctx context.Context, id marketplace.ID) (marketplace.Journey, error)
}

// Bookings lists bookings.
type Bookings interface {
	Bookings(ctx context.Context, f marketplace.BookingFilter) ([]marketplace.BookingRow, error)
}

// FollowUps gives the calls and confirmations that wait for a lead.
type FollowUps interface {
	Bookings
	CallsToMake(ctx context.Context) (int, error)
}

// ClosedNights gives the nights that hosts do not offer.
type ClosedNights interface {
	ClosedNights(ctx context.Context, rooms []marketplace.ID, period marketplace.Range) (map[marketplace.ID][]marketplace.Range, error)
}

// AreaMismatches finds rooms in an unexpected rental area.
type AreaMismatches interface {
	AreaMismatches(ctx context.Context) ([]region.Mismatch, error)
}

// RoomsOver previews a whole new cap, including its amount for bills and its scope.
type RoomsOver interface {
	RoomsOver(ctx context.Context, next marketplace.SetCap) (marketplace.CapPreview, error)
}

// Guardians gives the people who receive concerns.
type Guardians interface {
	Guardians(ctx context.Context) ([]marketplace.Guardian, error)
}

// Listener says whether other computers can connect to this one.
type Listener interface {
	Listens() bool
}

// AlwaysOn is what setting up an always-on computer needs: the team's mailbox, and a way to connect.
type AlwaysOn interface {
	Words(ctx context.Context, org string) (marketplace.Words, error)
	AddAddress(ctx context.Context, address string) error
}

// PeopleErased tells the window when to drop the pages that it has kept.
type PeopleErased interface {
	PeopleErased(ctx context.Context) (int, error)
}
