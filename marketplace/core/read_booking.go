package core

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
)

// Lapses returns the deadline by which somebody must act or the booking expires; zero where there is none.
func (b *Booking) Lapses() Instant {
	switch {
	case b.State == StateRequested && !b.Answered():
		return b.Facts.Deadline
	case b.State == StateAccepted:
		return b.ConfirmBy
	}
	return 0
}

// Clashed reports whether the host's side agreed, but the keeper then found the nights taken. Its state is declined,
// although nobody refused the guest.
func (b *Booking) Clashed() bool {
	return b.State == StateDeclined && b.Reason == ReasonDatesNoLongerFree && !b.Consent.IsZero()
}

// Ending returns the step that ended the booking. It may be zero.
func (b *Booking) Ending() Step {
	for _, step := range b.Trail {
		if step.Ref == b.ending {
			return step
		}
	}
	return Step{}
}

// ended reports whether the booking no longer needs its nights, and from which date; zero means all of them. It returns
// false while an acceptance waits for missing entries, because the state is then unknown.
func (b *Booking) ended() (from Date, ok bool) {
	if b.AcceptanceWaits {
		return 0, false
	}
	switch m := b.Marked(); m.State {
	case StateRequested, StateWithdrawn, StateDeclined, StateExpired, StateCancelled, StateNoShow:
		return 0, true
	case StateEndedEarly, StateMoved:
		return m.Left, true
	case StateDraft, StateAccepted, StateConfirmed, StateArrived, StateCompleted, StateConflict:
	}
	return 0, false
}

// Rents says each rent of the stay: "£100.00 a week, then £90.00 a week from 20 April 2026".
func (b *Booking) Rents() string {
	first := b.Dates.From
	if !b.ArrivedOn.IsZero() {
		first = min(first, b.ArrivedOn)
	}
	var rents []string
	from := ""
	for _, r := range b.Earlier {
		if r.Until > first {
			rents = append(rents, r.Week.Week()+from)
			from = " from " + r.Until.Long()
		}
	}
	return strings.Join(append(rents, b.Week.Week()+from), ", then ")
}

// News returns the later of [Booking.LastSurprise] and [Booking.LateWithdrawal].
func (b *Booking) News() (step Step, noted bool) {
	step, noted = b.LastSurprise()
	if late := b.LateWithdrawal(); late.At > step.At {
		return late, false
	}
	return step, noted
}

// LateWithdrawal returns a withdrawal that crossed the confirmation, while the booking is still confirmed.
func (b *Booking) LateWithdrawal() Step {
	if b.State != StateConfirmed {
		return Step{}
	}
	return b.withdrawnLate
}

// LastSurprise returns the last step that the other side did not expect: a note of other nights or other guests, an
// undoing, a correction, or an early end of what was agreed. It is zero where there is none.
func (b *Booking) LastSurprise() (step Step, noted bool) {
	ended := !b.AcceptedAt.IsZero() && slices.Contains([]BookingState{StateCancelled, StateWithdrawn, StateMoved, StateEndedEarly, StateNoShow}, b.State)
	if !ended && b.Noted == nil && b.GuestsChanged.At.IsZero() && b.Undo.Step.At.IsZero() && b.Corrected.step.At.IsZero() {
		return Step{}, false
	}
	for _, s := range slices.Backward(b.Trail) {
		noted := strings.HasPrefix(s.What, notedStep) || s == b.GuestsChanged || s == b.Undo.Step || s == b.Corrected.step
		if noted || ended && s.Ref == b.ending {
			return s, noted
		}
	}
	return Step{}, false
}

// ShowsHostTerms reports whether an entry is the host's agreement to this booking's terms, or their own record of its nights.
func (b *Booking) ShowsHostTerms(e *Entry, byHost bool) bool {
	wasAskedOfHost := func(id ID) bool {
		return slices.ContainsFunc(b.Changes, func(c BookingChange) bool { return c.ID == id && c.Facts.Side == SideGuest })
	}
	switch f := e.Fact.(type) {
	case *ChangeAnswered:
		return f.Agree && wasAskedOfHost(f.Change)
	case *RepricingAnswered:
		return f.Agree && wasAskedOfHost(f.Change)
	case *StayCorrected:
		return f.Booking == b.ID && (byHost || f.Agreed)
	case *BookingArrivedOn:
		return f.Booking == b.ID && byHost
	case *BookingLeftOn:
		return f.Booking == b.ID && byHost
	case *StayNoted:
		return f.Booking == b.ID && byHost
	case *StayUndone:
		return f.Booking == b.ID && byHost
	case *GuestLeft:
		return f.Booking == b.ID && byHost
	}
	return false
}

// A booking that was called off is reinstated as a new one, because an older keeper releases a cancelled booking's nights.

// IsCalledOff reports whether the booking was cancelled, withdrawn or declined.
func (b *Booking) IsCalledOff() bool {
	return b.State.In(StateCancelled, StateWithdrawn, StateDeclined)
}

// Unreleased returns the nights that the booking has given up, and that the calendar still holds. They may be zero.
func (b *Booking) Unreleased() Range {
	if _, due := b.ReleaseDue(); !due {
		return Range{}
	}
	from, _ := b.ended()
	return Range{max(from, b.Held.From), b.Held.To}
}

// ListingThen returns the room's size, features and bathroom as they were when a lead last chose it.
func (b *Booking) ListingThen() *RoomFacts {
	return &RoomFacts{Guests: b.Fit.guests, Features: b.Fit.Features, Bathroom: b.Fit.bathroom}
}

// NamesIn returns the entry that holds the guests' details for the host.
func (b *Booking) NamesIn() Ref { return cmp.Or(b.Brief.entry, b.Began) }

// ReleaseDue returns the release of nights that the booking no longer needs.
func (b *Booking) ReleaseDue() (Fact, bool) {
	from, ended := b.ended()
	if !ended || b.Held.Nights() <= 0 || from >= b.Held.To {
		return nil, false
	}
	return &KeeperReleased{Booking: b.ID, From: from, Reason: b.Reason.Plain()}, true
}

// requestRespected is for how many days a request without an answer keeps proposals for others out of its room.
const requestRespected = 7

// AwaitsAnswer reports whether a request is still likely to be accepted.
func (b *Booking) AwaitsAnswer(now Instant) bool {
	return b.StateAt(now) == StateRequested && (b.Answered() || now.Date() <= b.RequestedAt.Date()+requestRespected)
}

// Claimed returns the nights that the booking holds or is likely to get.
func (b *Booking) Claimed(now Instant) Range {
	if b.AwaitsAnswer(now) || b.UndoWaits(now) {
		return b.Dates
	}
	return b.Held
}

// WithDues returns a copy that knows when its guests come. A fold must never hold that, because a new flight changes no room.
func (b *Booking) WithDues(guests []Due) *Booking {
	known := *b
	known.Dues = guests
	return &known
}

// WithBookings returns a copy of the room in which each booking is replaced. To change one, replace returns a copy.
func (r *Room) WithBookings(replace func(*Booking) *Booking) *Room {
	next := *r
	next.Bookings = replaceEach(r.Bookings, replace)
	return &next
}

func replaceEach[T any](all []T, replace func(T) T) []T {
	next := slices.Clone(all)
	for i := range next {
		next[i] = replace(next[i])
	}
	return next
}

// EndedIn returns the entry that ended the booking, which holds a private reason. It is zero for an open booking.
func (b *Booking) EndedIn() Ref { return b.ending }

// OwedTo reports whether a device has yet to be briefed. A zero device is owed nothing.
func (b *Briefing) OwedTo(device DeviceID) bool {
	return !device.IsZero() && !slices.Contains(b.devices, device)
}

// HasReachedDevice reports whether the details were ever sealed again for a device that lacked them.
func (b *Briefing) HasReachedDevice() bool { return len(b.devices) > 0 }

// ReinstatedUntil returns until when another booking has taken this one's place, so that its end is no news. It may be zero.
func (r *Room) ReinstatedUntil(b *Booking) Instant {
	if b.Corrected.ReinstatedAs.IsZero() {
		return 0
	}
	switch next, ok := r.BookingByID(b.Corrected.ReinstatedAs); {
	case !ok, next.IsCalledOff() && next.AcceptedAt.IsZero():
		return 0
	default:
		return cmp.Or(next.Lapses(), StartOf(MaxDate))
	}
}

// ChangedSince reports whether the room's size or features have changed since a lead chose it for a booking.
func (r *Room) ChangedSince(b *Booking) bool { return !reflect.DeepEqual(b.Fit, r.Fit()) }

// BookingByID returns the room's booking of that id.
func (r *Room) BookingByID(id ID) (*Booking, bool) {
	for _, b := range r.Bookings {
		if b.ID == id {
			return b, true
		}
	}
	return nil, false
}
