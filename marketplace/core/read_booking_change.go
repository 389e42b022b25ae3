package core

import (
	"cmp"
	"slices"
)

// StateAt returns the change's state at a time. An unanswered change lapses at its deadline.
func (c *BookingChange) StateAt(now Instant) ChangeState {
	if c.State == ChangeOpen && now > c.Facts.Deadline {
		return ChangeLapsed
	}
	return c.State
}

// OpenChange returns the proposed change that waits for an answer now, the newest first.
func (b *Booking) OpenChange(now Instant) (*BookingChange, bool) {
	for i := len(b.Changes) - 1; i >= 0; i-- {
		if c := &b.Changes[i]; c.StateAt(now) == ChangeOpen && b.CanTake(c) {
			return c, true
		}
	}
	return nil, false
}

// CanTake reports whether a change could still take effect. Once a booking has ended, only the rent of its nights can.
func (b *Booking) CanTake(c *BookingChange) bool {
	return b.State.Open() || !c.RentFrom.IsZero() && b.Stay(nil).Nights() > 0
}

// AgreedDatesSince reports whether someone has themselves agreed to the present dates, as proposed at or after a time.
func (b *Booking) AgreedDatesSince(person ID, since Instant) bool {
	return slices.ContainsFunc(b.Changes, func(c BookingChange) bool {
		isProposal := func(s Step) bool { return SubjectOf(s.Ref) == c.ID && s.At >= since }
		return c.agreedBy == person && c.Facts.Dates == b.Dates && slices.ContainsFunc(b.Trail, isProposal)
	})
}

// AwaitsCalendar reports whether both sides have agreed a change that the calendar's keeper has yet to make.
func (b *Booking) AwaitsCalendar() bool { return b.awaitedChange() != nil }

// awaitedChange returns the agreed change that the keeper will make last, or nil.
func (b *Booking) awaitedChange() *ChangeProposed {
	for i := range slices.Backward(b.Changes) {
		if b.Changes[i].State == ChangeAgreed {
			return &b.Changes[i].Facts
		}
	}
	return nil
}

// Agreed returns the dates and weekly rent, including a change that is waiting for the calendar. The next change has to
// start from these, or it would undo that one.
func (b *Booking) Agreed() (Range, Pence) {
	change := b.awaitedChange()
	if change == nil {
		return b.Dates, b.Week
	}
	dates := change.Dates
	if b.State == StateArrived { // no proposal can move the first night now
		dates.From = b.Dates.From
	}
	if b.Corrected.plainWeek != 0 { // a corrected rent overrides the change's
		return dates, b.Week
	}
	return dates, change.Week
}

// AsAgreed returns the booking as it will be once the calendar has made any change that both sides have agreed.
func (b *Booking) AsAgreed() *Booking {
	for _, c := range slices.Backward(b.Changes) {
		if c.State == ChangeAgreed {
			c.Facts.Dates, c.Facts.Week = b.Agreed()
			return b.After(&c, c.AgreedOn)
		}
	}
	return b
}

// WasAlreadyAgreed reports whether an entry is a lead's word that the host had agreed to a change before Settle priced it.
// That covers the nights and the rent, but not who pays. Such an answer is saved together with its proposal.
func (b *Booking) WasAlreadyAgreed(e *Entry) bool {
	var change ID
	switch f := e.Fact.(type) {
	case *StayCorrected:
		return f.Agreed
	case *ChangeAnswered:
		change = f.Change
	case *RepricingAnswered:
		change = f.Change
	}
	previous := Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - 1}
	return change == SubjectOf(previous) && slices.ContainsFunc(b.Trail, func(s Step) bool { return s.Ref == previous && s.At == e.Clock.Instant() })
}

// HasCorrectedRent reports whether a [ChangeProposed] is judged against a rent from before a correction.
func (b *Booking) HasCorrectedRent() bool { return b.Corrected.plainWeek != 0 }

// UnchangedWeek returns the rent for a [ChangeProposed] that must leave the agreed rent as it is.
func (b *Booking) UnchangedWeek() Pence {
	if change := b.awaitedChange(); change != nil {
		return change.Week
	}
	return cmp.Or(b.Corrected.plainWeek, b.Week)
}

// UnansweredExtension returns the leaving date of the latest proposal, if it was for a longer stay and this computer has
// no answer. The other side may have accepted it offline.
func (b *Booking) UnansweredExtension() Date {
	if n := len(b.Changes); n > 0 && b.Changes[n-1].State == ChangeOpen && b.Changes[n-1].Facts.Dates.To > b.Dates.To {
		return b.Changes[n-1].Facts.Dates.To
	}
	return 0
}

// After returns the booking's dates and rents as they will be if a change is agreed today.
func (b *Booking) After(c *BookingChange, today Date) *Booking {
	next := *b
	next.Dates = c.Facts.Dates
	if c.Facts.Week != b.Week || !c.RentFrom.IsZero() {
		rents := rentHistory{b.Earlier, b.Week}.with(c.Facts.Week, cmp.Or(c.RentFrom, today), b.Cap)
		next.Earlier, next.Week = rents.earlier, rents.week
	}
	return &next
}

// PendingDates returns what was agreed for the booking and is not in the calendar. It is zero if there is nothing.
func (b *Booking) PendingDates() PendingDates {
	if since := cmp.Or(b.ConsentAt, b.claimedAt); b.State == StateRequested && !since.IsZero() {
		return PendingDates{Dates: b.Dates, Since: since}
	}
	if !b.Promised() {
		return PendingDates{}
	}
	for _, c := range b.Changes {
		if c.State == ChangeAgreed {
			return PendingDates{Dates: c.Facts.Dates, Since: c.agreedAt}
		}
	}
	return b.notChanged
}

// OutdatedChange returns a lead's open proposal of a first night that does not fit the landing, or nil.
func (b *Booking) OutdatedChange(lands, now Instant) *BookingChange {
	c, isOpen := b.OpenChange(now)
	if !isOpen || lands.IsZero() || c.Facts.Side != SideGuest || c.Facts.Dates.From == b.Dates.From {
		return nil
	}
	if from := c.Facts.Dates.From; !LandsLate(from, lands) && lands.Date() >= from {
		return nil
	}
	return c
}
