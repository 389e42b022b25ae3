package arrivals

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// RoomEnding is how a booking ends when its guest goes to a bed outside Settle.
type RoomEnding uint8

// The endings.
const (
	RoomContinues RoomEnding = iota // there is nothing to end, or it is not safe to
	RoomLeft                        // the departure is recorded
	RoomShortened                   // the leaving date is still to come, so the host is asked
	RoomCancelled                   // the guest never moves in
)

// LeavingRoom is a move from a booked room to a bed outside Settle.
type LeavingRoom struct {
	Booking *core.Booking
	Stopped bool // the room is, so its host must hear nothing until the guest is out. That has its own task

	Reason core.Reason
	Agreed bool // see [bookings.CorrectBooking]
}

// Ending returns how the booking would end if the guest spent some nights elsewhere.
func (l LeavingRoom) Ending(nights core.Range, today core.Date) RoomEnding {
	b := l.Booking
	if l.Stopped || !nights.Valid() {
		return RoomContinues
	}

	isStaying := b.State == core.StateArrived && nights.From >= b.ArrivedOn
	hasNotBegun := b.State == core.StateConfirmed && !b.ArrivalOverdue(today)
	replacesAll := nights.From <= b.Dates.From && nights.To >= b.Dates.To
	switch {
	case isStaying && nights.From <= today:
		return RoomLeft
	case isStaying && nights.From < b.Dates.To:
		return RoomShortened
	case hasNotBegun && replacesAll:
		return RoomCancelled
	}
	return RoomContinues
}

// NeedsReason reports whether the ending is a cancellation or an early departure.
func (l LeavingRoom) NeedsReason(nights core.Range, today core.Date) bool {
	ending := l.Ending(nights, today)
	return ending == RoomCancelled || ending == RoomLeft && nights.From < l.Booking.Dates.To
}

// For returns what saves the new bed and ends the booking, both or neither. It uses the ordinary commands, so their
// refusals and notices apply.
func (l LeavingRoom) For(bed Arrange, today core.Date) command.Command {
	var end command.Command
	switch l.Ending(bed.Nights, today) {
	case RoomContinues:
		return bed
	case RoomLeft:
		end = bookings.MarkLeft{Booking: l.Booking.ID, On: bed.Nights.From, Reason: l.Reason}
	case RoomShortened:
		end = bookings.CorrectBooking{Booking: l.Booking.ID, Dates: core.Range{To: bed.Nights.From}, Agreed: l.Agreed}
	case RoomCancelled:
		end = bookings.CancelBooking{Booking: l.Booking.ID, Side: core.SideGuest, Reason: l.Reason}
	}
	return command.Batch{Commands: []command.Command{bed, end}}
}
