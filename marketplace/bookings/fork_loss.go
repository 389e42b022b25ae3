package bookings

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// A fork can change bookings without anyone knowing. The log cannot show this, because the entries are gone. So each
// computer compares what it showed before and after, until each loss has been put right.

// Snapshot is what a computer shows of a booking. It has no personal details.
type Snapshot struct {
	ID, Room, Arrival, Host, Lead core.ID
	GuestOrg, HostOrg             string
	Dates                         core.Range
	State                         core.BookingState
	AskedAt                       core.Instant
}

// ForkLoss is a booking that is no longer as people were told.
type ForkLoss struct {
	Was, Is Snapshot // Is is zero if the booking has gone
	At      core.Instant
}

// ForkLosses compares the bookings before and after a fork.
func ForkLosses(before, after []Snapshot, now core.Instant) []ForkLoss {
	var all []ForkLoss
	for _, b := range before {
		if b.State > core.StateRequested {
			all = append(all, ForkLoss{Was: b, At: now})
		}
	}
	return RemainingForkLosses(all, after)
}

// RemainingForkLosses returns the losses that have not been put right, given the current bookings.
func RemainingForkLosses(losses []ForkLoss, current []Snapshot) (left []ForkLoss) {
	byID := make(map[core.ID]Snapshot, len(current))
	for _, b := range current {
		byID[b.ID] = b
	}
	for _, l := range losses {
		if l.Is = byID[l.Was.ID]; l.Is.ID.IsZero() {
			if i := slices.IndexFunc(current, l.Was.reissuedAs); i >= 0 {
				l.Is = current[i]
			}
		}
		repeated := slices.ContainsFunc(left, func(o ForkLoss) bool { return o.Was.ID == l.Was.ID })
		if !repeated && !l.restored() && !slices.ContainsFunc(current, l.replacedBy) {
			left = append(left, l)
		}
	}
	return left
}

// reissuedAs reports whether o is the same request under a new id. Its room or guest may have a new id too.
func (b Snapshot) reissuedAs(o Snapshot) bool {
	sameRoom, sameGuest := b.Room == o.Room, b.Arrival == o.Arrival
	return b.Lead == o.Lead && b.Dates == o.Dates && (sameRoom && sameGuest && o.Open() ||
		b.AskedAt == o.AskedAt && (sameRoom || b.Host == o.Host && b.State == o.State))
}

// Open reports whether someone is expected, or may be.
func (b Snapshot) Open() bool {
	return b.State >= core.StateRequested && b.State <= core.StateArrived
}

// restored reports whether the booking has got as far as it had, or someone has knowingly ended it since.
func (l ForkLoss) restored() bool {
	switch {
	case !l.Was.Open():
		return !l.Is.Open()
	case l.Is.Open():
		return l.Is.State >= l.Was.State && l.Is.Dates == l.Was.Dates
	}
	// A computer can decline or find a conflict without anyone knowing.
	return !l.Is.State.In(core.StateDraft, core.StateDeclined, core.StateConflict)
}

// replacedBy reports whether the guest has another bed for the first night that they lost.
func (l ForkLoss) replacedBy(o Snapshot) bool {
	night := max(l.Was.Dates.From, l.At.Date())
	return l.Was.Open() && o.ID != l.Is.ID && o.Arrival == l.Was.Arrival && o.Dates.From <= night && night < o.Dates.To &&
		o.State.In(core.StateConfirmed, core.StateArrived)
}
