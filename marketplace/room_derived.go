package marketplace

import (
	"slices"
	"time"
)

// reconfirmMonths is how long a listing is taken to be true after somebody last said so.
const reconfirmMonths = 6

// ConfirmedUntil is the last day on which a live listing is taken to be true: six months after it was listed, changed
// or reconfirmed, or the day on which its safety checks end, where that comes first.
func (r *Room) ConfirmedUntil() Date {
	if r.ConfirmedOn.IsZero() {
		return 0
	}
	until := addMonths(r.ConfirmedOn, reconfirmMonths)
	if !r.CheckedUntil.IsZero() {
		until = min(until, r.CheckedUntil)
	}
	return until
}

// addMonths is the same day so many months later, or the last of that month where it has no such day.
func addMonths(from Date, months time.Month) Date {
	y, m, d := from.Time().Date()
	last := time.Date(y, m+months+1, 0, 0, 0, 0, 0, time.UTC).Day()
	return NewDate(y, m+months, min(d, last))
}

// StateAt is where the listing stands now: a live one that nobody has reconfirmed for six months, or whose safety checks
// have run out, has lapsed.
func (r *Room) StateAt(now Instant) RoomState {
	if r.State == RoomLive && now.Date() > r.ConfirmedUntil() {
		return RoomLapsed
	}
	return r.State
}

// Free tells whether no night in dates is blocked or held for a booking.
func (r *Room) Free(dates Range) bool { return r.freeBut(dates, ID{}) }

// freeBut is Free, leaving the nights held for one booking out.
func (r *Room) freeBut(dates Range, except ID) bool {
	if slices.ContainsFunc(r.Bookings, func(b *Booking) bool { return b.ID != except && overlapsAny(b.Unheld(), dates) }) {
		return false
	}
	for _, b := range r.Blocks {
		if b.Overlaps(dates) {
			return false
		}
	}
	for _, b := range r.Bookings {
		if b.ID != except && b.Held.Nights() > 0 && b.Held.Overlaps(dates) {
			return false
		}
	}
	return true
}

// BookingByID is the room's booking of that id.
func (r *Room) BookingByID(id ID) (*Booking, bool) {
	for _, b := range r.Bookings {
		if b.ID == id {
			return b, true
		}
	}
	return nil, false
}
