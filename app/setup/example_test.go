package setup_test

import (
	"context"
	"fmt"
	"os"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// must keeps the example short. A real program would show the error, which is written for people to read.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// This sets up a practice system, lists a room, books it for a new colleague and counts the nights.
func Example() {
	ctx := context.Background()
	folder := must(os.MkdirTemp("", "settle-example-"))
	defer func() { _ = os.RemoveAll(folder) }()

	// Only a practice system accepts a clock of its own. Use setup.Open for a system that already exists.
	now := time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC)
	store := must(setup.Found(ctx, folder, must(assets.Builtin()), setup.Founding{
		System: "Example", Person: "Ann Price", Org: "RA2", Roles: marketplace.RoleCoordinator | marketplace.RoleRegistrar, Rehearsal: true,
	}, sqlite.Options{Now: func() time.Time { return now }}))
	defer func() { _ = store.Close() }()

	// Every change is a command. Its receipt has the IDs of any new records.
	today := marketplace.DateOf(now)
	room := must(store.Do(ctx, marketplace.ListRoom{
		Facts: marketplace.RoomFacts{
			Supply: marketplace.SupplyTrust, Outcode: "GU2", Area: "Guildford", Cell: marketplace.Cell{Lat: 5124, Lon: -60}, Guests: 1,
			Bed: marketplace.BedDouble, Bathroom: marketplace.BathroomShared, Shared: marketplace.SharedYes, Guards: marketplace.Furnished,
		},
		Words:   marketplace.RoomWords{Title: "Room 4, staff residence"},
		Contact: marketplace.RoomContact{Phone: "01632 960100"},
		Safety:  marketplace.RoomSafety{Gas: today, SmokeAlarm: today, COAlarm: today, Electrical: today},
		Week:    105_00, // pence
		Live:    true,
	})).Began[0]

	landing := now.AddDate(0, 0, 14)
	guest := must(store.Do(ctx, marketplace.RecordArrival{
		Facts:    marketplace.ArrivalFacts{Group: "nurse", At: marketplace.InstantOf(landing), Airport: "LHR", Nights: 28},
		Personal: marketplace.Personal{Given: "Anjali", Family: "Menon"},
	})).Began[0]

	// The trust owns this room, so the same person can request it, accept and confirm.
	nights := marketplace.Range{From: today + 14, To: today + 42}
	booking := must(store.Do(ctx, marketplace.RequestBooking{Room: room, Arrivals: []marketplace.ID{guest}, Dates: nights})).Began[0]
	must(store.Do(ctx, marketplace.AcceptBooking{Booking: booking}))
	must(store.Do(ctx, marketplace.ConfirmBooking{Booking: booking}))

	// Nights only count once the guest is recorded as having arrived.
	now = landing.AddDate(0, 0, 7)
	must(store.Do(ctx, marketplace.MarkArrived{Booking: booking, On: nights.From}))
	total := must(store.Nights(ctx, marketplace.NightsFilter{}))[0]
	fmt.Printf("%d nights so far, for %s. %d are still to come.\n", total.Nights, total.Rent, total.Planned)
	// Output: 7 nights so far, for £105.00. 21 are still to come.
}
