package core

import (
	"cmp"
	"slices"
)

// IsTakenOverBy reports whether a request in the same room continues the booking under another trust.
func (b *Booking) IsTakenOverBy(request *BookingFacts) bool {
	return b.Facts.GuestOrg != request.GuestOrg && slices.Equal(b.Guests(), request.People) && b.Dates.Overlaps(request.Dates)
}

// StaffGroup returns the group under which the booking's nights are reported: that of the first guest who came.
func (b *Booking) StaffGroup() string {
	for i, group := range b.Facts.Groups {
		if i < len(b.Facts.People) && !b.NeverStayed(b.Facts.People[i]) {
			return group
		}
	}
	return cmp.Or(b.Facts.Groups...)
}

// NeverStayed reports whether the guest was taken off the booking without a leaving date.
func (b *Booking) NeverStayed(arrival ID) bool {
	left := b.Left(arrival)
	return left != nil && left.On.IsZero()
}

// IsJoinedBy reports whether a request in the same room is for the booking's guests and someone else.
func (b *Booking) IsJoinedBy(request *BookingFacts) bool {
	if len(request.People) < 2 || b.Facts.GuestOrg != request.GuestOrg || request.Dates.From < b.Dates.From || request.Dates.From > b.Dates.To {
		return false
	}
	guests := b.Guests()
	return len(request.People) > len(guests) &&
		!slices.ContainsFunc(guests, func(id ID) bool { return !slices.Contains(request.People, id) })
}

// CanBeJoinedBy is [Booking.IsJoinedBy] for a confirmed or current stay that ends on the same day as the request.
func (b *Booking) CanBeJoinedBy(request *BookingFacts) bool {
	return b.State.In(StateConfirmed, StateArrived) && b.Dates.To == request.Dates.To && b.IsJoinedBy(request)
}

// Continues reports whether a booking is another trust's request to take over one of the room's stays.
func (r *Room) Continues(booking ID) bool {
	request, ok := r.BookingByID(booking)
	return ok && slices.ContainsFunc(r.Bookings, func(b *Booking) bool { return b.Promised() && b.IsTakenOverBy(&request.Facts) })
}

// RentToContinue returns the rent for a request that continues a booking. Only a rent that has been listed can be
// requested, so any discount is proposed again once the host has accepted.
func (r *Room) RentToContinue(old *Booking) Pence {
	if _, listed := r.CapOf(old.Week); listed {
		return old.Week
	}
	return old.Facts.Week
}

// SharingRentWarning says that adding a guest to a booking interrupts its discount. It is empty if the rent stays.
func (r *Room) SharingRentWarning(b *Booking) string {
	listed := r.RentToContinue(b)
	if listed <= b.Week {
		return ""
	}
	return "The shared booking will start at the listed rent of " + listed.Week() + ", not the agreed " + b.Week.Week() + ". " +
		"After the host accepts, Settle will ask them to agree the lower rent again. Until they do, each night costs the listed rent."
}

// StaysOn reports whether a booking's guests keep the room when it ends. The next booking may add a guest.
func (r *Room) StaysOn(b *Booking) bool {
	return slices.ContainsFunc(r.Bookings, func(next *Booking) bool {
		if next.Dates.From != b.Dates.To {
			return false
		}
		restOfStay := next.State.In(StateConfirmed, StateArrived) && b.LeftOn == b.Dates.To && slices.Equal(next.Guests(), b.Guests())
		return restOfStay || next.State.In(StateAccepted, StateConfirmed) && b.IsJoinedBy(&next.Facts)
	})
}

// AddsGuest reports whether a booking is a request to fill a free bed in one of the room's stays.
func (r *Room) AddsGuest(booking ID) bool {
	request, ok := r.BookingByID(booking)
	return ok && slices.ContainsFunc(r.Bookings, func(b *Booking) bool { return b.CanBeJoinedBy(&request.Facts) })
}

// RequestBehind returns the request to add a guest that a change is part of, or nil. Such a change has no answer of its own.
func (r *Room) RequestBehind(c *BookingChange) *Booking {
	if i := slices.IndexFunc(r.Bookings, c.MakesWayFor); i >= 0 {
		return r.Bookings[i]
	}
	return nil
}
