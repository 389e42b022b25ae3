package core

import "slices"

// Housing is what the history of a guest's [NextHome] means for the nights on which they need a bed.
type Housing struct {
	From      Date    // the first night in their own home; [MinDate] if they have it whenever they land
	LostFrom  Date    // the first night without a home that they had found
	LookingAt Instant // when they were last recorded as looking
}

// IsSettled reports whether a home has been found or none is needed.
func (h NextHome) IsSettled() bool { return h.State == HomeFound || h.State == HomeNotNeeded }

// GivesUp reports whether h no longer provides the nights that an earlier plan did.
func (h NextHome) GivesUp(was NextHome) bool {
	return !h.IsSettled() || h.State == HomeFound && !h.From.IsZero() && h.From != was.From
}

// noteHousing follows an entry that has replaced the next home.
func (a *Arrival) noteHousing(was NextHome, e *Entry) {
	h, home, before := &a.Housing, a.Journey.Home, a.Housing.From
	switch {
	case !home.IsSettled() || home.From.IsZero():
		h.From = 0
	case home.State == was.State && home.From == was.From:
	case home.State == HomeNotNeeded && home.From <= a.Facts.Wanted().From:
		h.From = MinDate
	default:
		h.From = home.From
	}
	switch {
	case home.State == HomeUnplanned, home.State == HomeNotNeeded:
		h.LostFrom = 0
	case home.State == HomeFound:
	case was.IsSettled():
		h.LookingAt, h.LostFrom = e.Clock.Instant(), max(was.From, e.Date())
	case was.State != HomeLooking, was == home: // news of a guarantor says nothing about a home
		h.LookingAt = e.Clock.Instant()
	}
	if h.From != before && (a.Facts.wantsNightsAfter(before) || a.Facts.wantsNightsAfter(h.From)) {
		a.Journey.Edited.Home = e.Clock
	}
	if home.GivesUp(was) {
		a.Arranged = slices.DeleteFunc(a.Arranged, a.StandsForHome)
	}
}

func (f *ArrivalFacts) wantsNightsAfter(day Date) bool { return !day.IsZero() && day < f.Wanted().To }

// noteBed recognises the bed that versions before 0.6.0 wrote for an own home. Only its sealed address can show that such
// a bed is a real one.
func (a *Arrival) noteBed(nights Range, said Ref) {
	home := a.Journey.Home
	if nights.To == a.Facts.Wanted().To && (home.State == HomeNotNeeded || home.State == HomeFound && home.From == nights.From) {
		a.Journey.homeBeds = newest(append(a.Journey.homeBeds, said), maxArrangements)
	}
}

// StandsForHome reports whether an arrangement looks like the bed that older versions wrote for an own home.
func (a *Arrival) StandsForHome(x Arrangement) bool {
	return slices.Contains(a.Journey.homeBeds, x.Said)
}
