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

// firstToLand returns the earliest landing. It is zero if there are no guests.
func firstToLand(guests []core.Due) (lands core.Instant) {
	for i, g := range guests {
		if i == 0 || g.At < lands {
			lands = g.At
		}
	}
	return lands
}

// MarketplaceFirstNightOf decides whether a landing has moved the first night. The first guest to come decides for a shared room.
func MarketplaceFirstNightOf(booked core.Range, theGuests []core.Due) FirstNight {
	lands := firstToLand(theGuests)
	first := FirstNight{On: booked.From, AtDoor: DayAtDoor(booked.From, lands)}
	first.BeforeWork = slices.ContainsFunc(theGuests, func(g core.Due) bool { return g.ForWork })
	if !core.LandsLate(booked.From, lands) {
		if !first.BeforeWork {
			first.AtDoor = max(booked.From, lands.Date())
		}
		return first
	}
	first.Kept = slices.ContainsFunc(theGuests, func(g core.Due) bool { return g.Kept && g.At.Date() == lands.Date() })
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

// FirstNightOf returns the first night of some guests' booking.
func FirstNightOf(booked core.Range, guests ...*core.Arrival) FirstNight {
	all := make([]core.Due, len(guests))
	for i, a := range guests {
		all[i] = a.Due()
	}
	return MarketplaceFirstNightOf(booked, all)
}

// BookingFirstNight is as booked if a guest's record cannot be read.
func BookingFirstNight(v command.View, b *core.Booking) FirstNight {
	return MarketplaceFirstNightOf(b.Dates, readDues(v, b))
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

// ProbableFirstNight returns the [FirstNight] that follows from a booking's earliest landing, if nobody has kept its dates.
func ProbableFirstNight(booked core.Range, lands core.Instant) core.Date {
	return MarketplaceFirstNightOf(booked, []core.Due{{At: lands}}).On
}
