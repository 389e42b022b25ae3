package marketplace

import "slices"

// FirstNight is when a booking's rent starts, unless an arrival is recorded. The export, the calls and the host's
// notices all use it, so that a host is paid what they are told.
type FirstNight struct {
	On     Date
	AtDoor Date // when the first guest reaches the room

	Undecided  bool // they land late, so rent starts when they come
	Kept       bool // they are due late, but a lead has kept the booked dates
	BeforeWork bool // a guest is in the UK, and only their first working day is known
}

func firstToLand(guests []Due) (lands Instant) {
	for i, g := range guests {
		if i == 0 || g.At < lands {
			lands = g.At
		}
	}
	return lands
}

// firstNightOf decides whether a landing has moved the first night. The first guest to come decides for a shared room.
func firstNightOf(booked Range, guests []Due) FirstNight {
	lands := firstToLand(guests)
	first := FirstNight{On: booked.From, AtDoor: DayAtDoor(booked.From, lands)}
	first.BeforeWork = slices.ContainsFunc(guests, func(g Due) bool { return g.ForWork })
	if !landsLate(booked.From, lands) {
		if !first.BeforeWork {
			first.AtDoor = max(booked.From, lands.Date())
		}
		return first
	}
	first.Kept = slices.ContainsFunc(guests, func(g Due) bool { return g.Kept && g.At.Date() == lands.Date() })
	if first.BeforeWork {
		return first
	}
	if NightOf(lands) >= booked.To { // nobody would sleep there at all
		return FirstNight{On: booked.From, AtDoor: booked.From, Undecided: true}
	}
	first.AtDoor, first.Undecided = lands.Date(), !first.Kept
	if first.Undecided {
		first.On = NightOf(lands)
	}
	return first
}

// landsLate allows a day, because a room is often booked from the night before.
func landsLate(firstNight Date, lands Instant) bool { return lands.Date() > firstNight+1 }

// Due returns when they come.
func (a *Arrival) Due() Due {
	return Due{a.ID, a.Facts.At, a.ArrangedFor(GapAstray), a.OnlyStartsWork()}
}

// FirstNightOf returns the first night of some guests' booking.
func FirstNightOf(booked Range, guests ...*Arrival) FirstNight {
	all := make([]Due, len(guests))
	for i, a := range guests {
		all[i] = a.Due()
	}
	return firstNightOf(booked, all)
}

// FirstNightFor is [FirstNightOf] for a caller who has their journeys.
func FirstNightFor(booked Range, guests ...*Journey) FirstNight {
	all := make([]Due, len(guests))
	for i, j := range guests {
		all[i].At = j.Lands
		if j.plan.arrival != nil {
			all[i] = j.plan.arrival.Due()
		}
	}
	return firstNightOf(booked, all)
}

// FirstNight is as booked if a guest's record cannot be read.
func (b *Booking) FirstNight(v View) FirstNight { return firstNightOf(b.Dates, b.readDues(v)) }

func (b *Booking) readDues(v View) (all []Due) {
	for _, id := range b.Guests() {
		a, err := v.Arrival(id)
		if err != nil {
			return nil
		}
		all = append(all, a.Due())
	}
	return all
}

// OutdatedChange returns a lead's open proposal of a first night that does not fit the landing, or nil.
func (b *Booking) OutdatedChange(lands, now Instant) *BookingChange {
	c, isOpen := b.OpenChange(now)
	if !isOpen || lands.IsZero() || c.Facts.Side != SideGuest || c.Facts.Dates.From == b.Dates.From {
		return nil
	}
	if from := c.Facts.Dates.From; !landsLate(from, lands) && lands.Date() >= from {
		return nil
	}
	return c
}

// DayAtDoor returns the day on which the guests reached the room, if rent counts from a night that may be another.
func (f FirstNight) DayAtDoor(night Date, lands Instant) Date {
	if night == f.On {
		return f.AtDoor
	}
	return DayAtDoor(night, lands)
}

// ForHost says when rent starts. It is empty if the guest comes on the first night.
func (f FirstNight) ForHost() string {
	switch {
	case f.Undecided:
		return "Rent starts on the night your guest comes."
	case f.Kept && !f.BeforeWork:
		return "If your guest comes, rent still counts from " + f.On.DayAndMonth() + "."
	}
	return ""
}

// AsAgreed is for whoever records the arrival. It is empty unless the dates were kept.
func (f FirstNight) AsAgreed() string {
	if !f.Kept {
		return ""
	}
	return "Rent counts from " + f.On.DayAndMonth() + ", as agreed."
}
