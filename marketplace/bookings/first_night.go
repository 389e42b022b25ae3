package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// FirstNight is when a booking's rent starts, unless an arrival is recorded. The export, the calls and the host's
// notices all use it, so that a host is paid what they are told.
type FirstNight struct {
	On     core.Date
	AtDoor core.Date // when the first guest reaches the room

	Undecided  bool // they land late, so rent starts when they come
	Kept       bool // they are due late, but a lead has kept the booked dates
	BeforeWork bool // a guest is in the UK, and only their first working day is known
}

// FirstToLand returns the earliest landing. It is zero if there are no guests.
func FirstToLand(dues []core.Due) (lands core.Instant) {
	for i, g := range dues {
		if i == 0 || g.At < lands {
			lands = g.At
		}
	}
	return lands
}

// FirstNightFromDues decides whether a landing has moved the first night. The first guest to come decides for a shared room.
func FirstNightFromDues(booked core.Range, dues []core.Due) FirstNight {
	lands := FirstToLand(dues)
	first := FirstNight{On: booked.From, AtDoor: dayAtDoor(booked.From, lands)}
	first.BeforeWork = slices.ContainsFunc(dues, func(g core.Due) bool { return g.ForWork })
	if !core.LandsLate(booked.From, lands) {
		if !first.BeforeWork {
			first.AtDoor = max(booked.From, lands.Date())
		}
		return first
	}
	first.Kept = slices.ContainsFunc(dues, func(g core.Due) bool { return g.Kept && g.At.Date() == lands.Date() })
	if first.BeforeWork {
		return first
	}
	if guests.NightOf(lands) >= booked.To { // nobody would sleep there at all
		return FirstNight{On: booked.From, AtDoor: booked.From, Undecided: true}
	}
	first.AtDoor, first.Undecided = lands.Date(), !first.Kept
	if first.Undecided {
		first.On = guests.NightOf(lands)
	}
	return first
}

// FirstNightOfGuests returns the first night of some guests' booking.
func FirstNightOfGuests(booked core.Range, guests ...*core.Arrival) FirstNight {
	all := make([]core.Due, len(guests))
	for i, a := range guests {
		all[i] = a.Due()
	}
	return FirstNightFromDues(booked, all)
}

// FirstNightOf is as booked if a guest's record cannot be read.
func FirstNightOf(v command.View, b *core.Booking) FirstNight {
	return FirstNightFromDues(b.Dates, readDues(v, b))
}

func readDues(v command.View, b *core.Booking) (all []core.Due) {
	for _, id := range b.Guests() {
		a, err := v.Arrival(id)
		if err != nil {
			return nil
		}
		all = append(all, a.Due())
	}
	return all
}

// DayAtDoor returns the day on which the guests reached the room, if rent counts from a night that may be another.
func (f FirstNight) DayAtDoor(night core.Date, lands core.Instant) core.Date {
	if night == f.On {
		return f.AtDoor
	}
	return dayAtDoor(night, lands)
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

// ProbableFirstNight returns the [FirstNight] that follows from a booking's earliest landing, if nobody has kept its dates.
func ProbableFirstNight(booked core.Range, lands core.Instant) core.Date {
	return FirstNightFromDues(booked, []core.Due{{At: lands}}).On
}

// dayAtDoor returns the date on which a guest reaches their room. After midnight, that is the day after their first night.
func dayAtDoor(firstNight core.Date, lands core.Instant) core.Date {
	if guests.NightOf(lands) == firstNight {
		return lands.Date()
	}
	return firstNight
}

// firstNightDate returns the date of [FirstNightOf].
func firstNightDate(v command.View, b *core.Booking) core.Date {
	return FirstNightOf(v, b).On
}

// FirstLanding returns when the first of the booking's guests lands. It is zero if a record cannot be read.
func FirstLanding(v command.View, b *core.Booking) (first core.Instant) {
	return FirstToLand(readDues(v, b))
}
