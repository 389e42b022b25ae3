package marketplace

import (
	"slices"
)

// What a stay keeps when it continues as a new booking with one more guest.

// SharingRentWarning says that adding a guest to a booking interrupts its discount. It is empty if the rent stays.
func (r *Room) SharingRentWarning(b *Booking) string {
	listed := r.rentToContinue(b)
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
		return restOfStay || next.State.In(StateAccepted, StateConfirmed) && b.isJoinedBy(&next.Facts)
	})
}

// carryChecks drafts the right to rent checks that a booking lacks, and that its guests had before someone joined them.
func (r *Room) carryChecks(v View, next *Booking) (drafts []Draft, _ error) {
	old, err := r.takenOver(v, next)
	if old == nil || !old.isJoinedBy(&next.Facts) {
		return nil, err
	}
	opened := *old
	if err := opened.OpenChecks(v.Opened); err != nil {
		return nil, err
	}
	for i, id := range old.Facts.People {
		check, adult := opened.checkOf(i+1), slices.Index(next.Facts.People, id)+1
		if adult == 0 || check.On <= next.checkOf(adult).On {
			continue
		}
		again := RecordRightToRent{Adult: adult, On: check.On, ByAgent: check.Agent, Unlimited: check.Permission == permissionUnlimited}
		again.Until, _ = ParseDate(check.Permission) // zero where it was not said
		drafts = append(drafts, again.draft(r, next))
	}
	return drafts, nil
}
