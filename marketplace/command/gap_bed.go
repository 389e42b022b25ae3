package command

import (
	"cmp"

	"settle.example/settle/marketplace/core"
)

// PlannedBed holds the fields of a booking that gaps depend on.
type PlannedBed struct {
	Booking   core.ID
	State     core.BookingState // as the entries say
	Deadline  core.Instant      // of an acceptance
	Dates     core.Range
	Room      core.ID
	ArrivedOn core.Date
	LeftOn    core.Date
	By        core.Side // who ended it
	Reason    core.Reason
	Ended     core.Instant
	Out       GapCause // why its room is unavailable: suspended, or the host has left
	Shared    bool     // other guests are on it too

	Host          core.ID // zero if the room has none who is a member
	Accepted      core.Instant
	FirstLeft     core.Date // see [core.Booking.FirstDeparture]
	ArrivalPutOff bool      // see [core.Booking.ArrivalWasPutOff]
}

// BeganBeforeLanding reports whether the landing has moved to after the recorded arrival, which may have been assumed.
func (b *PlannedBed) BeganBeforeLanding(a *core.Arrival) bool {
	hasMoved := !a.LandsSince.IsZero() && !a.ArrangedFor(core.GapAstray)
	return hasMoved && b.State == core.StateArrived && core.LandsLate(b.ArrivedOn, a.Facts.At)
}

// Awaited reports whether a host waits for the guest to come.
func (b *PlannedBed) Awaited(s core.Span) bool {
	return b.State != core.StateArrived && b.Promised(s) && b.Holds(s)
}

// Stayed is [core.Booking.Stay], without notes.
func (b *PlannedBed) Stayed() core.Range {
	return (&core.Booking{Dates: b.Dates, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}).Stay(nil)
}

// Asked reports whether the booking is an open request during s.
func (b *PlannedBed) Asked(s core.Span) bool {
	return b.State == core.StateRequested && s.From <= cmp.Or(b.Deadline, EndOfTime)
}

// Promised reports whether the booking is still agreed during s.
func (b *PlannedBed) Promised(s core.Span) bool {
	return b.State == core.StateAccepted && s.From <= b.Deadline || b.State == core.StateConfirmed || b.State == core.StateArrived
}

// Holds reports whether the booking provides, or provided, a bed.
func (b *PlannedBed) Holds(s core.Span) bool {
	return b.Promised(s) && b.Out == CauseNone || b.State == core.StateCompleted || b.State == core.StateEndedEarly || b.State == core.StateMoved
}

// IsTakenAway reports whether a booking cannot begin, although the guest's side still wanted it.
func (b *PlannedBed) IsTakenAway() bool {
	return b.State == core.StateCancelled && b.By == core.SideHost || b.State == core.StateConflict || b.State == core.StateConfirmed && b.Out != CauseNone
}

// Nights returns the nights that the booking covers, using the actual arrival and departure.
func (b *PlannedBed) Nights() core.Range {
	nights := b.Dates
	if !b.ArrivedOn.IsZero() {
		nights.From = min(nights.From, b.ArrivedOn)
	}
	if !b.LeftOn.IsZero() || b.State == core.StateMoved {
		nights.To = b.LeftOn
	}
	return nights
}

// StillNeeded returns the nights for which the guest would need another bed. A stay lasts until its end is recorded.
func (b *PlannedBed) StillNeeded(now core.Instant) core.Range {
	tonight := now.Date()
	switch {
	case !b.ArrivedOn.IsZero() && b.LeftOn.IsZero():
		return core.Range{From: tonight, To: max(b.Dates.To, tonight+1)}
	case b.Promised(core.Span{From: now}):
		return core.Range{From: max(b.Dates.From, tonight), To: b.Dates.To}
	}
	return core.Range{}
}

// IsOccupied reports whether the guest is recorded as having arrived and not yet left.
func (b *PlannedBed) IsOccupied() bool { return !b.ArrivedOn.IsZero() && b.LeftOn.IsZero() }

// GivenUpForHome returns the night from which the guest gave up a booking for their own home, or zero.
func (b *PlannedBed) GivenUpForHome() core.Date {
	switch {
	case b.Reason != core.ReasonFoundOwnHome:
		return 0
	case b.State == core.StateCancelled && b.By == core.SideGuest:
		return b.Dates.From
	}
	return b.LeftOn
}

// For returns the booking as it is for one guest. left is how they were taken off it, and may be nil.
func (b PlannedBed) For(left *core.GuestLeft) PlannedBed {
	if left == nil {
		return b
	}
	b.Shared, b.By, b.Reason, b.Deadline = false, core.SideGuest, core.ReasonOther, 0
	if left.OwnHome {
		b.Reason = core.ReasonFoundOwnHome
	}
	if left.On.IsZero() || b.ArrivedOn.IsZero() {
		b.State, b.ArrivedOn, b.LeftOn = core.StateCancelled, 0, 0
	} else {
		b.State, b.LeftOn = core.StateEndedEarly, min(left.On, cmp.Or(b.LeftOn, left.On))
	}
	return b
}
