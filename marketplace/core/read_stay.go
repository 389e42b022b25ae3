package core

import (
	"cmp"
	"slices"
	"strings"
)

// ArrivalOverdue reports whether the booking is confirmed and its first night has passed, but no arrival is recorded.
// The guest may be living there, although none of the nights count yet.
func (b *Booking) ArrivalOverdue(today Date) bool {
	return b.State == StateConfirmed && b.ArrivedOn.IsZero() && b.Dates.From < today
}

// WholeStay adds the nights since an earlier arrival. A calendar cannot hold nights that were past when it was asked.
func WholeStay(booked Range, arrived Date) Range {
	return Range{min(booked.From, cmp.Or(arrived, booked.From)), booked.To}
}

// WholeStay returns the booked nights, and any that the guest stayed before them.
func (b *Booking) WholeStay() Range { return WholeStay(b.Dates, b.ArrivedOn) }

// Unheld returns the nights on which the guest is noted to be in the room although the calendar does not hold them.
// Nobody else is offered these.
func (b *Booking) Unheld() []Range {
	if b.Noted == nil {
		return nil
	}
	return SubtractRanges(b.Noted.Nights, JoinRanges([]Range{b.Held}))
}

func (r StayReport) differsFrom(on Date) bool { return !r.By.IsZero() && r.On != on }

// DisputedArrival returns the report that contradicts an arrival which is counted as planned, if there is one.
func (b *Booking) DisputedArrival() (StayReport, bool) {
	return b.reports.came, b.reports.came.differsFrom(b.ArrivedOn) && b.DueToCome(b.ArrivedOn)
}

// DisputedDeparture is [Booking.DisputedArrival] for the departure.
func (b *Booking) DisputedDeparture() (StayReport, bool) {
	return b.reports.left, b.reports.left.differsFrom(b.LeftOn) && b.dueToLeave(b.LeftOn)
}

// ChangedDeparture returns a departure that the host's side has since undone or made later, if no lead has decided about
// it. guest is someone who was taken off a shared booking, or zero for the whole booking.
func (b *Booking) ChangedDeparture(guest ID) (FirstWord, bool) {
	counted := b.LeftOn
	if !guest.IsZero() {
		counted = b.sharerLeftOn(guest)
	}
	for _, was := range b.first.left {
		isLater := counted.IsZero() || counted > was.On
		if was.guest == guest && !was.ChangedBy.IsZero() && isLater {
			return was, true
		}
	}
	return FirstWord{}, false
}

// hasUndoneDeparture reports whether the host's side has undone a departure, and no lead has decided about that.
func (b *Booking) hasUndoneDeparture() bool {
	_, isChanged := b.ChangedDeparture(ID{})
	isPutBack := func(guest ID) bool {
		_, isChanged := b.ChangedDeparture(guest)
		return isChanged
	}
	return isChanged && b.LeftOn.IsZero() || slices.ContainsFunc(b.Guests(), isPutBack)
}

// FirstDeparture returns the earliest day on which someone recorded that a guest left, if a later day or none is counted
// and no lead has decided between them. Otherwise it is zero.
func (b *Booking) FirstDeparture(guest ID) Date {
	var days []Date
	for _, whose := range []ID{{}, guest} {
		if was, isChanged := b.ChangedDeparture(whose); isChanged {
			days = append(days, was.On)
		}
	}
	if report, isDisputed := b.DisputedDeparture(); isDisputed && report.On < b.LeftOn {
		days = append(days, report.On)
	}
	if len(days) == 0 {
		return 0
	}
	return slices.Min(days)
}

// ArrivalWasPutOff reports whether the host's side has undone a recorded arrival or made it later.
func (b *Booking) ArrivalWasPutOff() bool { return !b.first.came.ChangedBy.IsZero() }

// ArrivalOverrules reports whether a device needs a note to record a first day, because an earlier record would outlast
// a plain one.
func (b *Booking) ArrivalOverrules(on Date, by DeviceID) bool {
	keepsUndoing := on == b.ArrivedOn && b.hasUndoneDeparture()
	return keepsUndoing || b.DueToCome(on) && b.reports.came.outlasts(on, b.ArrivedOn, by)
}

// DepartureOverrules is [Booking.ArrivalOverrules] for the last day.
func (b *Booking) DepartureOverrules(on Date, by DeviceID) bool {
	_, isChanged := b.ChangedDeparture(ID{})
	keepsChange := on == b.LeftOn && isChanged
	return keepsChange || b.dueToLeave(on) && b.reports.left.outlasts(on, b.LeftOn, by)
}

func (r StayReport) outlasts(booked, counted Date, by DeviceID) bool {
	return r.differsFrom(booked) && (booked == counted || r.device != by)
}

// OnlyLeadsUndoEnd reports whether the guest's side recorded the end, so that the host cannot undo it.
func (b *Booking) OnlyLeadsUndoEnd() bool { return b.Undo.byLead }

// UndoWasRefused reports whether the keeper could not hold the nights again.
func (b *Booking) UndoWasRefused() bool { return b.Undo.refused }

// NoteWasUndone reports whether older versions still prefer an undone note to plain dates.
func (b *Booking) NoteWasUndone() bool { return b.Undo.noted }

// undoPatience is how long an undoing waits for the keeper. By then the guest's lead has made other plans.
const undoPatience = Instant(14 * 24 * 60 * 60)

// UndoWaits reports whether a [StayUndone] is still waiting for the keeper to hold its nights again.
func (b *Booking) UndoWaits(now Instant) bool {
	return !b.Undo.Ask.IsZero() && now <= b.Undo.Step.At+undoPatience
}

// Reopening returns the released nights that an undoing has asked the keeper to hold again, and when it stops waiting.
// Both are zero if there is no such undoing.
func (b *Booking) Reopening() (nights Range, until Instant) {
	nights = Range{cmp.Or(b.LeftOn, b.Dates.From), b.Dates.To}
	if b.Undo.Ask.IsZero() || nights.Nights() <= 0 {
		return Range{}, 0
	}
	return nights, b.Undo.Step.At + undoPatience
}

// NotReopened says why an undone departure or no-show has not reopened the booking. It is empty if there is none.
func (b *Booking) NotReopened(now Instant) string {
	switch {
	case b.Undo.refused:
		return "The booking could not be reopened because some of its nights were blocked or booked for someone else. " +
			"If the guest still needs a bed, they need another room."
	case b.UndoWaits(now):
		return "The booking will reopen when the computer that manages this room’s calendar connects. " +
			"Until then, the nights are not held."
	case !b.Undo.Ask.IsZero():
		return "The booking was not reopened because the computer that manages this room’s calendar did not answer " +
			"within 14 days. Try again, or request the room again."
	}
	return ""
}

// ArrivalWasUndone reports whether an arrival was recorded and then taken back, even if it has been recorded again.
func (b *Booking) ArrivalWasUndone() bool { return !b.Undo.came.IsZero() }

// ArrivalWasReplaced reports whether the arrival has been recorded with 2 different dates.
func (b *Booking) ArrivalWasReplaced() bool {
	latest := arrivalStep + b.ArrivedOn.Long()
	return slices.ContainsFunc(b.Trail, func(s Step) bool { return strings.HasPrefix(s.What, arrivalStep) && s.What != latest })
}

// EndWasUndone reports whether a departure, move or no-show was recorded and then taken back.
func (b *Booking) EndWasUndone() bool { return !b.Undo.Step.At.IsZero() && !b.ArrivalWasUndone() }

// AlsoNoted returns another guest's booking, and a night counted for it that was also noted for b. It may be nil.
func (r *Room) AlsoNoted(b *Booking) (*Booking, Date) {
	if b.Noted == nil {
		return nil, 0
	}
	for _, other := range r.Bookings {
		for _, taken := range b.Noted.Taken {
			if both := other.Stay(nil).Clip(taken); both.Nights() > 0 && !slices.Equal(other.Facts.People, b.Facts.People) {
				return other, both.From
			}
		}
	}
	return nil, 0
}
