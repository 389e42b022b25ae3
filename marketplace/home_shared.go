package marketplace

import "cmp"

// SharedLetting is when somebody beside the host had income from letting in a home.
type SharedLetting struct {
	Days []Range
}

// HomeShared says whether somebody else has income from letting in a home, from a day on. It is attached to its home.
// Without it a change of the home's allowance holds from the day on which it was written.
type HomeShared struct {
	Home   ID   `cbor:"1,keyasint"`
	Since  Date `cbor:"2,keyasint"`
	Shared bool `cbor:"3,keyasint,omitzero"`
}

// Record implements [Attached].
func (f *HomeShared) Record() ID { return f.Home }

// Kind implements [Fact].
func (HomeShared) Kind() string { return "home.shared" }

// Version implements [Fact].
func (HomeShared) Version() uint { return 1 }

func (f *HomeShared) allowance() Pence {
	if f.Shared {
		return AllowanceShared
	}
	return AllowanceFull
}

// ShareHome says since when somebody else has income from letting in a home, or no longer has. It replaces what was
// said of the days since then.
type ShareHome struct {
	Home   ID
	Shared bool
	Since  Date // zero is today
}

// Decide implements [Command].
func (c ShareHome) Decide(v View) ([]Draft, error) {
	h, err := v.Home(c.Home)
	if err != nil {
		return nil, err
	}
	today := DateOf(v.Now())
	fact := &HomeShared{Home: h.ID, Since: cmp.Or(c.Since, today), Shared: c.Shared}
	if !fact.Since.Valid() || fact.Since > today {
		return nil, Errorf(Invalid, "Give the day since which this is so: today or earlier.").On("since")
	}
	// Older versions learn it from a change of the home. That is refused where the address cannot be read here.
	drafts, err := ChangeHome{Home: h.ID, LodgerLimit: h.Facts.LodgerLimit, Allowance: fact.allowance()}.Decide(v)
	if err != nil && CodeOf(err) != Refused {
		return nil, err
	}
	return append(drafts, Draft{Fact: fact}), nil
}

func shareHome(sys *System, h *Home, e *Entry, actor Actor, fact *HomeShared) (Outcome, string) {
	switch {
	case h == nil:
		return Waiting, "birth"
	case !fact.Since.Valid() || fact.Since > e.date():
		return Void, "invalid"
	case !h.Facts.mayBeWrittenBy(sys, actor, e.date()):
		return Void, "not_allowed"
	}
	h.Facts.Allowance = fact.allowance()
	h.share(fact.Shared, fact.Since)
	return Applied, ""
}

// share sets whether the home's income is shared from a day on.
func (h *Home) share(shared bool, since Date) {
	onwards := []Range{{since, MaxDate}}
	switch {
	case shared:
		h.Letting = &SharedLetting{joinRanges(append(onwards, h.sharedDays()...))}
	case h.Letting != nil:
		h.Letting = &SharedLetting{subtractRanges(h.Letting.Days, onwards)}
	}
}

func (h *Home) sharedDays() []Range {
	if h.Letting == nil {
		return nil
	}
	return h.Letting.Days
}

func (f *HomeAdded) halved() bool { return f.Allowance > 0 && f.Allowance < AllowanceFull }
