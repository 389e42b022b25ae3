package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// agreedByHost reports whether the host accepted the booking in person or by their own rules, or has since sent the
// address.
func agreedByHost(r *core.Room, sys *core.System, b *core.Booking) bool {
	sender := sys.Devices[b.WayIn.Device]
	return b.RecordedBy == r.Facts.Host || b.ConsentBy == r.Facts.Host || sender != nil && sender.Person == r.Facts.Host
}

// AwaitsOwnAnswer reports whether someone else accepted the booking for a host who answers in person. That happens on
// an older version, on a computer that had not heard of the choice, or while the host had no computer. The nights are
// held, and the host either accepts too or cancels.
func AwaitsOwnAnswer(v command.View, r *core.Room, b *core.Booking) (bool, error) {
	now := core.InstantOf(v.Now())
	if b.AcceptedAt.IsZero() || !b.Promised() || !b.StateAt(now).Open() || b.Dates.To <= now.Date() {
		return false, nil
	}
	return WithholdsAddress(v, r, b)
}

// acceptInPerson records the host's own agreement to a booking that a lead accepted, and sends the address.
func acceptInPerson(v command.View, r *core.Room, b *core.Booking) ([]core.Draft, error) {
	moved, _, err := AddressDue(v, r, b)
	if err != nil {
		return nil, err
	}
	d, err := rooms.WayInDraft(v, r, b, moved)
	return []core.Draft{d}, err
}

// AllowedActions is [core.Room.ActionsFor] for the view's actor, taking into account whether the host answers in person.
func AllowedActions(v command.View, r *core.Room, b *core.Booking) ([]core.BookingAction, error) {
	sys, actor, now := v.System(), v.Actor(), core.InstantOf(v.Now())
	can := r.ActionsFor(sys, b, actor, now)
	if r.Facts.Host == actor.Person {
		awaited, err := AwaitsOwnAnswer(v, r, b)
		if awaited {
			can = slices.Insert(can, 0, core.ActAccept)
		}
		return can, err
	}
	if barred, err := members.BarredFromAnswering(v, r.Facts.Host); err != nil || !barred {
		return can, err
	}
	var forGuest []core.BookingAction
	if _, guest := r.Sides(sys, b, actor, now.Date()); guest {
		forGuest = b.Actions(now, core.SideGuest)
	}
	answers := []core.BookingAction{core.ActAccept, core.ActDecline, core.ActPropose, core.ActAgree, core.ActRefuse}
	return slices.DeleteFunc(can, func(a core.BookingAction) bool {
		return slices.Contains(answers, a) && !slices.Contains(forGuest, a)
	}), nil
}
