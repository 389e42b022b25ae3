package find

import (
	"context"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// Criteria are criteria as a test writes them.
type Criteria struct {
	Dates    core.Range
	Near     string
	Within   int
	MaxWeek  core.Pence
	Features core.Features
}

// Ways answers what the page offers where nothing is found, as it asks for them once they are chosen.
func Ways(ctx context.Context, c Criteria, f func(context.Context, bookings.RoomSearch) ([]bookings.RoomHit, error)) ([]bookings.SearchWay, error) {
	ref, err := assets.Builtin()
	if err != nil {
		return nil, err
	}
	asked := criteria{Stay: listing.Stay{Dates: c.Dates, Near: c.Near}, within: c.Within, maxWeek: c.MaxWeek, features: c.Features}
	ways, err := bookings.WaysToRooms(ctx, asked.search(ref, firstRooms), f)
	for i := range ways {
		ways[i].Search = asked.changed(ways[i].Search).search(ref, firstRooms)
	}
	return ways, err
}

// Noted answers what a route keeps of criteria, as a test writes them.
func Noted(c Criteria, own bool) (back Criteria, ownBack bool) {
	in := criteria{Stay: listing.Stay{Dates: c.Dates, Near: c.Near}, within: c.Within, maxWeek: c.MaxWeek, features: c.Features}
	if own {
		in.bathroom = core.BathroomPrivate
	}
	out := criteriaOf(in.on(ui.To(ui.PageFind)))
	return Criteria{Dates: out.Dates, Near: out.Near, Within: out.within, MaxWeek: out.maxWeek, Features: out.features}, out.bathroom == core.BathroomPrivate
}
