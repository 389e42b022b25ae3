package marketplace

import (
	"cmp"
	"slices"
)

// need is the nights on which a guest needs a bed.
type need struct {
	wanted   Range
	homeFrom Date // the first night in their own home, or zero
	lostFrom Date // the first night without a home that fell through, or zero
}

// needOf is the only place that decides which nights a guest needs.
func needOf(a *Arrival, beds []PlannedBed) need {
	n := need{a.Facts.Wanted(), a.Housing.From, a.Housing.LostFrom}
	for _, b := range beds {
		// A stay that is under way says how long a bed is needed, whatever the record says. If the record has no number
		// of nights, so does a booking that the guest has lost.
		lost := b.State == StateEndedEarly || b.isTakenAway() && b.Dates.Overlaps(a.Facts.Stay())
		if b.State == StateArrived && b.Out != CauseNone || a.Facts.Nights == 0 && lost {
			n.wanted.To = max(n.wanted.To, b.Dates.To)
		}
		switch from := b.givenUpForHome(); {
		case from.IsZero():
		case a.Housing.LookingAt > cmp.Or(b.Ended, startOf(b.LeftOn+1)):
			n.lostFrom = max(n.lostFrom, from)
		default:
			n.homeFrom = min(cmp.Or(n.homeFrom, MaxDate), from)
		}
	}
	if slices.ContainsFunc(beds, func(b PlannedBed) bool { return b.State == StateArrived && b.ArrivedOn >= n.homeFrom }) {
		n.homeFrom = 0 // they have needed a room since
	}
	if !n.lostFrom.IsZero() {
		n.wanted.From = max(n.wanted.From, a.Housing.LookingAt.Date())
		n.lostFrom = max(n.lostFrom, n.wanted.From)
		if n.lostFrom >= n.wanted.To {
			n.wanted.To = n.lostFrom + UsualNights
		}
	}
	if !n.homeFrom.IsZero() {
		n.wanted.To = min(max(n.wanted.To, a.Facts.Stay().To), n.homeFrom)
	}
	return n
}

// givenUpForHome returns the night from which the guest gave up a booking for their own home, or zero.
func (b *PlannedBed) givenUpForHome() Date {
	switch {
	case b.Reason != ReasonFoundOwnHome:
		return 0
	case b.State == StateCancelled && b.By == SideGuest:
		return b.Dates.From
	}
	return b.LeftOn
}

// HomeDuring returns those of some nights that the guest's recorded home provides. If a lead seeks a room long after the
// guest moved in, that record is probably out of date.
func (a *Arrival) HomeDuring(nights Range) Range {
	h := a.Housing
	if h.From.IsZero() || nights.From >= max(h.From, a.Facts.Stay().To, h.LostFrom+UsualNights) {
		return Range{}
	}
	return some(nights.Clip(Range{h.From, MaxDate}))
}

// HasOwnHome reports whether they have their own home in place of any bed arranged outside Settle.
func (a *Arrival) HasOwnHome(open func(Ref) (map[Field]string, error)) (bool, error) {
	from := a.Housing.From
	needsNone := a.NextHome().State == HomeNotNeeded && (a.Facts.wantsNightsAfter(from) || slices.ContainsFunc(a.Arranged, a.standsForHome))
	if !needsNone && cmp.Or(from, MaxDate) > a.Facts.Wanted().From {
		return false, nil
	}
	addresses, err := a.ArrangedAddresses(open)
	return !slices.ContainsFunc(a.Arranged, func(x Arrangement) bool {
		return x.Gap == GapBed && (!a.standsForHome(x) || addresses[x.Said] != "")
	}), err
}

// RecordOwnHome records that someone needs no bed beyond any that is confirmed, and no next home. Their support
// continues.
type RecordOwnHome struct{ Arrival ID }

// Decide implements [Command].
func (c RecordOwnHome) Decide(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	home := a.journey.home
	home.State, home.From = HomeNotNeeded, a.Facts.Wanted().From
	today := DateOf(v.Now())
	if today > home.From+bedBehind { // earlier nights are no longer a gap, and may have been spent with a host
		home.From = min(today, max(home.From, cmp.Or(a.Housing.From, today)))
	}
	for from := today; ; {
		id, err := v.BookedElsewhere(a.ID, Range{from, MaxDate}, ID{})
		if err != nil {
			return nil, err
		}
		if id.IsZero() {
			break
		}
		_, b, err := bookingOf(v, id)
		if err != nil {
			return nil, err
		}
		if b.State != StateAccepted { // otherwise, a task asks whether the room is still wanted
			home.State, home.From = HomeFound, b.Dates.To
		}
		if b.Dates.To <= from {
			break
		}
		from = b.Dates.To
	}
	return PlanNextHome{Arrival: a.ID, Home: home}.Decide(v)
}

// ElsewhereFrom returns the day on which the guest moves on for good, to their own home or a bed outside Settle, or zero.
func (a *Arrival) ElsewhereFrom() (from Date) {
	from = a.Housing.From
	for _, x := range a.Arranged {
		if wanted := a.Facts.Wanted(); x.Gap == GapBed && x.Days.From > wanted.From && x.Days.To >= wanted.To {
			from = min(cmp.Or(from, MaxDate), x.Days.From)
		}
	}
	return from
}

// spareFrom returns the day from which the only guest of a confirmed stay will not need it, or zero.
func (b *Booking) spareFrom(v View) Date {
	const daysToMove = 7 // for which someone may want both
	if b.ConfirmedAt.IsZero() || len(b.Guests()) != 1 {
		return 0
	}
	a, err := v.Arrival(b.Guests()[0])
	if err != nil {
		return 0
	}
	if from := a.ElsewhereFrom(); from > max(b.Dates.From, b.ArrivedOn) && from+daysToMove < b.Dates.To {
		return from
	}
	return 0
}
