package core

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
)

// NightsToBlock returns the nights to block when a request is declined because its dates are not available. There are
// none if the calendar already explains that, as when the host prefers another request.
func (r *Room) NightsToBlock(request *Booking, now Instant) []Range {
	explains := func(x Busy) bool { return x.Booking != request.ID && r.WithGap(x.Range).Overlaps(request.Dates) }
	if slices.ContainsFunc(r.Busy(now), explains) {
		return nil
	}
	return request.Dates.Without(Range{MinDate, now.Date()})
}

// Free reports whether no night in dates is blocked or held for a booking.
func (r *Room) Free(dates Range) bool { return r.FreeBut(dates, ID{}) }

// FreeBut is Free, leaving the nights held for one booking out.
func (r *Room) FreeBut(dates Range, except ID) bool {
	if slices.ContainsFunc(r.Bookings, func(b *Booking) bool { return b.ID != except && OverlapsAny(b.Unheld(), dates) }) {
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

// Busy is a range of nights that is taken or asked for.
type Busy struct {
	Range
	Booking ID // zero: blocked
	State   BookingState
	Who     string // if this device may read it
}

// horizon is how many days ahead FreeFrom searches.
const horizon = 730

// Busy returns every range of nights of the room that is blocked, held for a booking or asked for, in order.
func (r *Room) Busy(now Instant) []Busy {
	var busy []Busy
	for _, b := range r.Blocks {
		busy = append(busy, Busy{Range: b.Range})
	}
	for _, b := range r.Bookings {
		for _, nights := range b.Unheld() {
			busy = append(busy, Busy{Range: nights, Booking: b.ID, State: b.StateAt(now)})
		}
		switch state := b.StateAt(now); {
		case b.Held.Nights() > 0:
			busy = append(busy, Busy{Range: b.Held, Booking: b.ID, State: state})
		case state == StateRequested || state == StateConflict:
			busy = append(busy, Busy{Range: b.Dates, Booking: b.ID, State: state})
		}
	}
	slices.SortStableFunc(busy, func(a, b Busy) int {
		return cmp.Or(compareRanges(a.Range, b.Range), slices.Compare(a.Booking[:], b.Booking[:]))
	})
	return busy
}

// Taken returns every range of nights that is blocked or held, joined.
func (r *Room) Taken() []Range {
	var taken []Range
	for _, b := range r.Blocks {
		taken = append(taken, b.Range)
	}
	for _, b := range r.Bookings {
		taken = append(taken, b.Held)
	}
	return JoinRanges(taken)
}

// FreeRanges returns the ranges of nights within dates that nothing blocks or holds, in order.
func (r *Room) FreeRanges(within Range) []Range {
	if within.Nights() <= 0 {
		return nil
	}
	return SubtractRanges([]Range{within}, r.Taken())
}

// FreeFrom returns the first date, from today, on which the room is free for that many nights and for its minimum stay.
// ok is false if there is none within two years.
func (r *Room) FreeFrom(today Date, nights int) (from Date, ok bool) {
	for _, free := range r.FreeRanges(Range{today, today + horizon}) {
		if free.Nights() >= max(1, nights, r.Facts.MinNights) {
			return free.From, true
		}
	}
	return 0, false
}

// ClaimDue returns the keeper's answer to a claim: the nights are held where they are free.
func (r *Room) ClaimDue(b *Booking) (Fact, bool) {
	if b.State != StateRequested || b.Claim.IsZero() || b.AcceptanceWaits {
		return nil, false
	}
	if r.FreeBut(b.Facts.Dates, b.ID) {
		return &KeeperAdopted{Booking: b.ID, Accepted: b.Claim, Dates: b.Facts.Dates}, true
	}
	return &BookingConflicted{Booking: b.ID, Accepted: b.Claim}, true
}

// AcceptsAtOnce reports whether the rules in force cover a request now.
func (r *Room) AcceptsAtOnce(sys *System, b *Booking, now Instant) bool {
	rules, today := &r.Instant, now.Date()
	switch {
	case b.State != StateRequested || b.StateAt(now) != StateRequested || !b.Consent.IsZero() || b.AcceptanceWaits:
		return false
	case !rules.allow(b.Facts.Dates), b.Facts.Dates.From < today+Date(rules.NoticeDays), b.Facts.Dates.From < today:
		return false
	case rules.For == InstantOwn && sys.OrgOn(b.Facts.GuestOrg, today) != sys.OrgOn(r.Facts.HostOrg, today):
		return false
	case b.Facts.Week != r.Week: // the rent has changed since it was asked for
		return false
	}
	return r.freeAround(b)
}

// Around returns the dates with the rules' gap on both sides.
func (i *InstantRules) Around(dates Range) Range {
	return Range{dates.From - Date(i.GapDays), dates.To + Date(i.GapDays)}
}

// freeAround reports whether the rules' gap to other guests is kept.
func (r *Room) freeAround(b *Booking) bool {
	wide := r.Instant.Around(b.Facts.Dates)
	for _, o := range r.Bookings {
		if o != b && o.Held.Nights() > 0 && o.Held.Overlaps(wide) {
			return false
		}
	}
	return true
}

// Label describes the rules: "At once for guests of the host’s organisation, 7 to 28 nights, 14 days of notice".
func (f RoomRules) Label() string {
	if !f.On {
		return "The host accepts or declines each request"
	}
	said := "Requests are accepted automatically for guests from the host’s organisation"
	if f.For == InstantAny {
		said = "Requests are accepted automatically for guests from any organisation"
	}
	switch {
	case f.MinNights > 0 && f.MaxNights > 0:
		said += ", for stays of " + plural.Number(f.MinNights) + " to " + plural.Of(f.MaxNights, "night")
	case f.MinNights > 0:
		said += ", for stays of " + plural.Of(f.MinNights, "night") + " or more"
	case f.MaxNights > 0:
		said += ", for stays of up to " + plural.Of(f.MaxNights, "night")
	}
	if f.NoticeDays > 0 {
		said += ", if requested at least " + plural.Of(f.NoticeDays, "day") + " in advance"
	}
	if f.GapDays > 0 {
		said += ", with " + plural.Of(f.GapDays, "day") + " between guests"
	}
	return said
}

// BookedFrom returns the nights that each of the room's bookings holds, from a day on.
func (r *Room) BookedFrom(now Instant) (nights []Range) {
	for _, b := range r.Bookings {
		if held := b.Held.Clip(Range{now.Date(), MaxDate}); held.Nights() > 0 && b.StateAt(now).Open() {
			nights = append(nights, held)
		}
	}
	return nights
}

// WithGap adds the days that the host keeps free before and after a stay.
func (r *Room) WithGap(nights Range) Range {
	return Range{nights.From - Date(r.Facts.GapDays), nights.To + Date(r.Facts.GapDays)}
}

// HostRest is the least number of days for which a host is not proposed after they said no because of illness or repairs.
const HostRest = 28

// HostAwayUntil returns the day before which no stay with this host should be proposed, or zero. That is the end of a
// stay that they gave up because of illness or repairs. It lapses when they accept a guest or confirm the listing.
func (r *Room) HostAwayUntil() (until Date) {
	for _, b := range r.Bookings {
		back := func(later *Booking) bool { return later.AcceptedAt > b.EndedAt }
		if b.Reason.IsHosts() && r.ConfirmedOn <= b.EndedAt.Date() && !slices.ContainsFunc(r.Bookings, back) {
			until = max(until, b.Dates.To, b.EndedAt.Date()+HostRest)
		}
	}
	return until
}
