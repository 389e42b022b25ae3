package rooms

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// SetListingState makes a listing live, paused or retired. A coordinator can also suspend it with a reason, and lifts a
// suspension by choosing another state. No booking ends, so a guest who is staying can finish.
type SetListingState struct {
	Room   core.ID
	To     core.RoomState
	Reason core.Reason // of a suspension
}

// Decide implements [command.Command].
func (c SetListingState) Decide(v command.View) ([]core.Draft, error) {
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
	case IsForHost(v, r) && c.To == core.RoomPaused:
		return PauseForHost(v, r, false)
	case IsForHost(v, r) && c.To == core.RoomLive && r.IsPausedForHost():
		return PauseForHost(v, r, true)
	default:
		if r, err = RoomToChange(v, c.Room); err != nil {
			return nil, err
		}
	}
	if StateAt(r, now) == c.To {
		return nil, core.Errorf(core.Refused, "This listing’s status is already “%s”.", c.To.Label())
	}
	if c.To == core.RoomLive {
		if r.WaitsForHost() {
			return nil, core.Errorf(core.Refused, "You cannot publish this room until its host has been added. Ask a coordinator to add them.")
		}
		if err := CheckPublishable(r, sys, now.Date()); err != nil {
			return nil, err
		}
	}
	fact := &core.RoomMoved{To: c.To}
	if c.To == core.RoomSuspended {
		fact.Reason = c.Reason
	}
	return []core.Draft{{Subject: r.ID, Fact: fact}}, nil
}

// Undo implements [command.Undoable].
func (c SetListingState) Undo(command.Receipt) (command.Command, bool) {
	switch c.To {
	case core.RoomLive, core.RoomRetired:
		return SetListingState{Room: c.Room, To: core.RoomPaused}, true
	case core.RoomPaused, core.RoomSuspended:
		return SetListingState{Room: c.Room, To: core.RoomLive}, true
	case core.RoomDraft, core.RoomLapsed:
	}
	return nil, false
}
