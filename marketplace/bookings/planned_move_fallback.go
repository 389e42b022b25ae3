package bookings

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// A stay gives up its nights when the host accepts a request that takes it over or adds a guest. Its guests must not
// lose them, so that acceptance does not expire, and the stay gets them back if the request ends unconfirmed.

// madeWayFor returns the booking of this room that gives up nights for a request that continues it, or nil.
func madeWayFor(r *core.Room, request *core.Booking) *core.Booking {
	for _, b := range r.Bookings {
		continued := b.MovedTo == request.ID && (b.IsTakenOverBy(&request.Facts) || b.IsJoinedBy(&request.Facts))
		if continued || b.ChangeFor(request) != nil {
			return b
		}
	}
	return nil
}

// ReturnsNights reports whether ending a request gives its nights back to such a stay, so that they must not be blocked.
func ReturnsNights(r *core.Room, request *core.Booking) bool {
	return request.ConfirmedAt.IsZero() && madeWayFor(r, request) != nil
}

// confirmBy returns when an acceptance expires. One that continues a stay lasts for as long as its details are kept.
func confirmBy(r *core.Room, request *core.Booking, now core.Instant) core.Instant {
	if madeWayFor(r, request) != nil {
		return core.StartOf(min(request.Dates.To+core.BookingKept, core.MaxDate))
	}
	return command.AnswerBy(now, neededBy(request))
}

// ConfirmDue returns when the lead should confirm an accepted booking, even if it would not expire then.
func ConfirmDue(b *core.Booking) core.Instant {
	if b.ConfirmBy.Date() > b.Dates.To {
		return command.AnswerBy(b.AcceptedAt, b.Dates.From)
	}
	return b.ConfirmBy
}

// FallbackDue gives a stay back the nights that it gave up for a request that has ended unconfirmed.
func FallbackDue(v command.View, r *core.Room) ([]core.Draft, error) {
	for _, request := range r.Bookings {
		failed := request.ConfirmedAt.IsZero() && request.State.In(core.StateWithdrawn, core.StateDeclined, core.StateExpired, core.StateCancelled)
		if !failed || request.Dates.To <= core.DateOf(v.Now()) {
			continue
		}
		old := madeWayFor(r, request)
		if old == nil {
			continue
		}
		due := fallback(v, r, old, request)
		if due == nil {
			continue
		}
		housed, err := isHousedElsewhere(v, old, request.Dates)
		if err != nil {
			return nil, err
		}
		if !housed {
			return due, nil
		}
	}
	return nil, nil
}

// fallback drafts this computer's part in that, if it has one.
func fallback(v command.View, r *core.Room, old, request *core.Booking) []core.Draft {
	now, keeps := core.InstantOf(v.Now()), rooms.KeptBy(r, v.Actor().Device)
	if c := old.ChangeFor(request); c != nil {
		shortened := c.State == core.ChangeInEffect && old.Promised() || c.State == core.ChangeRefused && old.State == core.StateConflict
		whole := core.Range{From: old.Dates.From, To: request.Facts.Dates.To}
		if !keeps || !shortened || old.Held != c.Facts.Dates || !r.FreeBut(whole, old.ID) {
			return nil
		}
		return []core.Draft{{Subject: r.ID, Fact: &core.KeeperChanged{Change: request.ID, Booking: old.ID, Dates: whole, Restores: true}}}
	}
	host, guest := r.Sides(v.System(), old, v.Actor(), now.Date())
	mayUndo := guest || host && !old.OnlyLeadsUndoEnd()
	if !mayUndo || !old.Reopens(old.State) || old.UndoWaits(now) || old.UndoWasRefused() || !r.FreeBut(old.Dates, old.ID) {
		return nil
	}
	return []core.Draft{{Fact: &core.StayUndone{Room: r.ID, Booking: old.ID}}}
}

// isHousedElsewhere reports whether all the booking's guests have another bed on some of the nights.
func isHousedElsewhere(v command.View, b *core.Booking, nights core.Range) (bool, error) {
	for _, guest := range b.Guests() {
		if bed, _, err := bedElsewhere(v, guest, nights, b.ID); bed == nil {
			return false, err
		}
	}
	return true, nil
}
