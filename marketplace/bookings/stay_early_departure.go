package bookings

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// EarlyDeparture is a guest leaving before the booked day. It may be for their safety, so only a lead may announce it.
type EarlyDeparture struct {
	On     core.Date
	Sharer bool         // the booking continues for other guests
	At     core.Instant // when that day was recorded
	// Upgraded is when this computer stopped using a version that asked nobody to tell the host.
	Upgraded core.Instant
}

// EndsStay reports whether everyone has left.
func (d EarlyDeparture) EndsStay() bool { return !d.On.IsZero() && !d.Sharer }

// Others returns the sharers who were taken off the booking at another time.
func (d EarlyDeparture) Others(left []core.GuestLeft) []core.GuestLeft {
	return slices.DeleteFunc(slices.Clone(left), func(g core.GuestLeft) bool { return d.Sharer && g.On == d.On })
}

// IsSinceUpgrade reports whether a lead was asked to tell the host.
func (d EarlyDeparture) IsSinceUpgrade() bool { return d.At >= d.Upgraded }

// Records returns the latest unbroken run of a room's entries that give the departure's day. Undoing it, or giving
// another day, breaks a run.
func (d EarlyDeparture) Records(booking core.ID, entries []*core.Entry) (run []*core.Entry) {
	broken := false
	for _, e := range entries {
		about, day := d.dayIn(e.Fact)
		switch {
		case about != booking:
		case day != d.On:
			broken = true
		case broken, d.Sharer: // each sharer is separate news
			run, broken = []*core.Entry{e}, false
		default:
			run = append(run, e)
		}
	}
	return run
}

// dayIn returns a zero booking for a fact that is not about leaving, and a zero day for an undoing.
func (d EarlyDeparture) dayIn(fact core.Fact) (booking core.ID, day core.Date) {
	switch f := fact.(type) {
	case *core.BookingLeftOn:
		return f.Booking, f.On
	case *core.BookingMovedTo:
		return f.Booking, f.On
	case *core.StayUndone:
		return f.Booking, 0
	case *core.StayNoted:
		if !f.Left.IsZero() {
			return f.Booking, f.Left
		}
	case *core.GuestLeft:
		if d.Sharer {
			return f.Booking, f.On
		}
	}
	return core.ID{}, 0
}
