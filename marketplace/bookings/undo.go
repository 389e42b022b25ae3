package bookings

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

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

// Undo implements [command.Undoable].
func (c DraftBooking) Undo(r command.Receipt) (command.Command, bool) {
	return WithdrawBooking{Booking: r.Began[0]}, true
}

// Undo implements [command.Undoable].
func (c RequestBooking) Undo(r command.Receipt) (command.Command, bool) {
	if !c.Booking.IsZero() {
		return WithdrawBooking{Booking: c.Booking}, true
	}
	return WithdrawBooking{Booking: r.Began[0]}, true
}

// Undo implements [command.Undoable].
func (c ProposeChange) Undo(r command.Receipt) (command.Command, bool) {
	if c.OwnRoom {
		return nil, false
	}
	return AnswerChange{Booking: c.Booking, Change: r.Began[0]}, true
}
