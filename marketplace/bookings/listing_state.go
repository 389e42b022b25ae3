package bookings

import (
	"cmp"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// MoveRoom makes a listing live, paused or retired. A coordinator can also suspend it with a reason, and lifts a
// suspension by choosing another state.
type MoveRoom struct {
	Room   core.ID
	To     core.RoomState
	Reason core.Reason // of a suspension
}

// Decide implements [command.Command].
func (c MoveRoom) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	sys, actor, now := v.System(), v.Actor(), core.InstantOf(v.Now())
	switch {
	case c.To == core.RoomDraft || c.To > core.RoomRetired:
		return nil, core.Errorf(core.Invalid, "Choose whether to publish, pause, retire or suspend the listing.").On("to")
	case c.To == core.RoomSuspended || r.State == core.RoomSuspended:
		if !actor.Roles.Has(core.RoleCoordinator) {
			return nil, core.Errorf(core.NotAllowed, "Only a coordinator can suspend a listing or lift a suspension. Ask your coordinator.")
		}
	default:
		if r, err = rooms.RoomToChange(v, c.Room); err != nil {
			return nil, err
		}
	}
	if rooms.StateAt(r, now) == c.To {
		return nil, core.Errorf(core.Refused, "This listing’s status is already “%s”.", c.To.Label())
	}
	switch c.To {
	case core.RoomLive:
		if r.WaitsForHost() {
			return nil, core.Errorf(core.Refused, "You cannot publish this room until its host has been added. Ask a coordinator to add them.")
		}
		if err := rooms.CheckPublishable(r, sys, now.Date()); err != nil {
			return nil, err
		}
	case core.RoomRetired:
		if err := refuseWhileBooked(v, r); err != nil {
			return nil, err
		}
	case core.RoomDraft, core.RoomPaused, core.RoomSuspended, core.RoomLapsed:
	}
	fact := &core.RoomMoved{To: c.To}
	if c.To == core.RoomSuspended {
		fact.Reason = c.Reason
	}
	return []core.Draft{{Subject: r.ID, Fact: fact}}, nil
}

// refuseWhileBooked names the guests who count on a room that its host wants to stop offering.
func refuseWhileBooked(v command.View, r *core.Room) error {
	now := core.InstantOf(v.Now())
	var stays []string
	var ways []command.Way
	for _, b := range r.Bookings {
		hasNightsLeft := b.Dates.To > now.Date() // a departure is often never recorded
		if !hasNightsLeft || !b.StateAt(now).In(core.StateAccepted, core.StateConfirmed, core.StateArrived, core.StateConflict) {
			continue
		}
		names, err := v.Index().GuestNames(b)
		if err != nil {
			return err
		}
		stays = append(stays, cmp.Or(plural.And(names), "a guest")+" ("+b.WholeStay().String()+")")
		ways = append(ways, command.Way{
			Label: "Cancel booking", Say: "Cancel any booking that the host cannot keep. To keep them and stop new requests, pause the listing.",
			Do: CancelBooking{Booking: b.ID, Side: core.SideHost, Reason: core.ReasonDatesNoLongerFree},
		})
	}
	if len(stays) == 0 {
		return nil
	}
	return command.SuggestInstead(v, core.Errorf(core.Refused, "You cannot stop offering the room yet, because it is booked for %s.", plural.And(stays)), append(ways,
		command.Way{Label: "Pause listing", Say: "Pause the listing to stop new requests.", Do: MoveRoom{Room: r.ID, To: core.RoomPaused}},
		command.Way{Label: "View booking", Say: "Wait until the guest has left, or agree an earlier leaving date.", Open: true})...)
}

// Undo implements [command.Undoable].
func (c MoveRoom) Undo(command.Receipt) (command.Command, bool) {
	switch c.To {
	case core.RoomLive, core.RoomRetired:
		return MoveRoom{Room: c.Room, To: core.RoomPaused}, true
	case core.RoomPaused, core.RoomSuspended:
		return MoveRoom{Room: c.Room, To: core.RoomLive}, true
	case core.RoomDraft, core.RoomLapsed:
	}
	return nil, false
}
