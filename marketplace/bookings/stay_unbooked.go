package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// CheckUnbooked refuses to record past nights that belong to a booking of the room. An acceptance that expired gave
// nobody a bed, although it holds its nights until someone releases them.
func CheckUnbooked(v command.View, r *core.Room, people []core.ID, nights core.Range) error {
	now := core.InstantOf(v.Now())
	room := *r
	room.Bookings = slices.DeleteFunc(slices.Clone(r.Bookings), func(b *core.Booking) bool {
		return b.StateAt(now) == core.StateExpired && b.ArrivedOn.IsZero()
	})

	for _, b := range room.Bookings {
		awaitsThem := b.State == core.StateConfirmed && slices.Equal(b.Facts.People, people)
		if awaitsThem && b.Held.Overlaps(nights) {
			refusal := core.Errorf(core.NotFree, "This guest already has a booking for this room from %s. "+
				"Record their arrival on that booking instead.", b.Dates).On("dates")
			return command.AttachWay(v, refusal, command.Way{Label: "Record arrival", Do: MarkArrived{Booking: b.ID, On: nights.From}})
		}
	}
	return CheckNobodyElse(&room, core.ID{}, nights)
}
