package marketplace

import "slices"

// Housing is what the history of a guest's [NextHome] means for the nights on which they need a bed.
type Housing struct {
	From      Date    // the first night in their own home; [MinDate] if they have it whenever they land
	LostFrom  Date    // the first night without a home that they had found
	LookingAt Instant // when they were last recorded as looking
}

func (h NextHome) isSettled() bool { return h.State == HomeFound || h.State == HomeNotNeeded }

// givesUp reports whether h no longer provides the nights that an earlier plan did.
func (h NextHome) givesUp(was NextHome) bool {
	return !h.isSettled() || h.State == HomeFound && !h.From.IsZero() && h.From != was.From
}

// noteHousing follows an entry that has replaced the next home.
func (a *Arrival) noteHousing(was NextHome, e *Entry) {
	h, home, before := &a.Housing, a.journey.home, a.Housing.From
	switch {
	case !home.isSettled() || home.From.IsZero():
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
	case was.isSettled():
		h.LookingAt, h.LostFrom = e.Clock.Instant(), max(was.From, e.date())
	case was.State != HomeLooking, was == home: // news of a guarantor says nothing about a home
		h.LookingAt = e.Clock.Instant()
	}
	if h.From != before && (a.Facts.wantsNightsAfter(before) || a.Facts.wantsNightsAfter(h.From)) {
		a.journey.edited.home = e.Clock
	}
	if home.givesUp(was) {
		a.Arranged = slices.DeleteFunc(a.Arranged, a.standsForHome)
	}
}

func (f *ArrivalFacts) wantsNightsAfter(day Date) bool { return !day.IsZero() && day < f.Wanted().To }

// noteBed recognises the bed that versions before 0.6.0 wrote for an own home. Only its sealed address can show that such
// a bed is a real one.
func (a *Arrival) noteBed(nights Range, said Ref) {
	home := a.journey.home
	if nights.To == a.Facts.Wanted().To && (home.State == HomeNotNeeded || home.State == HomeFound && home.From == nights.From) {
		a.journey.homeBeds = newest(append(a.journey.homeBeds, said), maxArrangements)
	}
}

func (a *Arrival) standsForHome(x Arrangement) bool {
	return slices.Contains(a.journey.homeBeds, x.Said)
}
