package core

import (
	"cmp"
	"slices"
)

// Label describes it for the user.
func (a Arrangement) Label() string {
	switch a.Gap {
	case GapBed:
		return "A bed has been arranged from " + a.Days.String()
	case GapPickup:
		return "Travel from the airport has been arranged for " + a.Days.From.Long()
	default:
		return "The booking dates are correct for a flight landing on " + a.Days.From.Long()
	}
}

// ArrangedFor reports whether an arrangement covers a kind of gap for the current landing.
func (a *Arrival) ArrangedFor(kind GapKind) bool {
	days := a.DaysToArrange(kind)
	return slices.ContainsFunc(a.Arranged, func(x Arrangement) bool { return x.Gap == kind && x.Days.Overlaps(days) })
}

// OutdatesTaxi reports whether the landing has changed since transport was last arranged outside Settle.
func (a *Arrival) OutdatesTaxi() bool {
	return !a.TaxiDay().IsZero() && (!a.ArrangedFor(GapPickup) || a.taxiSince < max(a.LandsSince, a.AirportSince))
}

// TaxiDay returns the day of the landing that such transport was last arranged for, or zero.
func (a *Arrival) TaxiDay() (day Date) {
	for _, x := range a.Arranged {
		if x.Gap == GapPickup {
			day = x.Days.From
		}
	}
	return day
}

// DaysToArrange returns the nights wanted for a bed, and the day of landing for anything else.
func (a *Arrival) DaysToArrange(kind GapKind) Range {
	if kind == GapBed {
		return a.Facts.Wanted()
	}
	return Range{a.Facts.At.Date(), a.Facts.At.Date() + 1}
}

// ArrangedAddresses returns the addresses of the beds that were arranged outside Settle, by [Arrangement.Said].
func (a *Arrival) ArrangedAddresses(open func(Ref) (map[Field]string, error)) (all map[Ref]string, _ error) {
	for _, x := range a.Arranged {
		fields, err := open(x.Said)
		if err != nil {
			return nil, err
		}
		if all == nil {
			all = map[Ref]string{}
		}
		all[x.Said] = fields[FieldAddress]
	}
	return all, nil
}

// LeftFor reports whether a guest moved into a room during the arrangement. One that starts on or after the day on which
// that room was stopped is where they went instead.
func (a Arrangement) LeftFor(arrived, stopped Date) bool {
	return a.Days.From <= arrived && arrived < a.Days.To && a.Days.From < stopped
}

// HomeDuring returns those of some nights that the guest's recorded home provides. If a lead seeks a room long after the
// guest moved in, that record is probably out of date.
func (a *Arrival) HomeDuring(nights Range) Range {
	h := a.Housing
	if h.From.IsZero() || nights.From >= max(h.From, a.Facts.Stay().To, h.LostFrom+UsualNights) {
		return Range{}
	}
	return RangeOrZero(nights.Clip(Range{h.From, MaxDate}))
}

// HasOwnHome reports whether they have their own home in place of any bed arranged outside Settle.
func (a *Arrival) HasOwnHome(open func(Ref) (map[Field]string, error)) (bool, error) {
	from := a.Housing.From
	needsNone := a.NextHome().State == HomeNotNeeded && (a.Facts.wantsNightsAfter(from) || slices.ContainsFunc(a.Arranged, a.StandsForHome))
	if !needsNone && cmp.Or(from, MaxDate) > a.Facts.Wanted().From {
		return false, nil
	}
	addresses, err := a.ArrangedAddresses(open)
	return !slices.ContainsFunc(a.Arranged, func(x Arrangement) bool {
		return x.Gap == GapBed && (!a.StandsForHome(x) || addresses[x.Said] != "")
	}), err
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
