package amend

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// TakeKept lets a registrar take over the calendars and offers that a removed device kept.
type TakeKept struct {
	Device        core.DeviceID
	Rooms, Offers []core.ID
}

// Decide implements [command.Command].
func (c TakeKept) Decide(v command.View) ([]core.Draft, error) {
	var all command.Batch
	for _, id := range c.Rooms {
		all.Commands = append(all.Commands, rooms.TakeKeeper{Room: id})
	}
	for _, id := range c.Offers {
		all.Commands = append(all.Commands, volunteers.TakeOffer{Offer: id})
	}
	return all.Decide(v)
}
