package marketplace

import (
	"cmp"
	"slices"
)

// repricingTime is how long a corrected rent waits for its answer. No bed depends on it, and a past host may be slow.
const repricingTime = Instant(14 * 24 * 60 * 60)

// repricing drafts a proposal of the rent from a night on.
func (r *Room) repricing(v View, b *Booking, side Side, week Pence, from Date) ([]Draft, error) {
	now := InstantOf(v.Now())
	if b.ArrivedOn.IsZero() && !b.StateAt(now).In(StateAccepted, StateConfirmed) {
		return nil, b.refuse(v, r)
	}
	if side == SideHost {
		if err := refuseAnswerFor(v, r.Facts.Host); err != nil {
			return nil, err
		}
	}
	fact := &BookingRepriced{Room: r.ID, Booking: b.ID, Side: side, From: from, Week: week, Deadline: civilAfter(now + repricingTime)}
	if week > 0 && week <= b.Facts.Week {
		return []Draft{{Fact: fact}}, nil
	}
	facts := r.Facts
	facts.Area, facts.Included = b.Area, b.Included
	policy, err := checkRentThen(v, week, &facts, max(from, b.Days().Paid.From))
	if err != nil {
		return nil, err
	}
	fact.Cap = policy
	return []Draft{{Fact: fact}}, nil
}

// checkRentThen checks a rent against the cap of a night, or against today's if that night has none yet.
func checkRentThen(v View, week Pence, facts *RoomFacts, night Date) (Ref, error) {
	today := DateOf(v.Now())
	if _, _, _, err := v.System().CapFor(facts.Area, night); err != nil {
		night = today
	}
	return v.System().checkRent(week, facts, min(night, today))
}

// canChangeRent reports whether an ordinary change can give a future stay this rent.
func (r *Room) canChangeRent(b *Booking, week Pence) bool {
	_, listed := r.capOf(week)
	return b.ArrivedOn.IsZero() && !b.Corrected.Repriced && !b.AwaitsCalendar() && (listed || week > 0 && week < b.Week)
}

// costs reports whether every night from one on has this rent, and will keep it.
func (b *Booking) costs(week Pence, from Date) bool {
	differs := func(r EarlierRent) bool { return r.Week != week && r.Until > max(from, b.Days().Paid.From) }
	willDiffer := func(c BookingChange) bool { return c.State == ChangeAgreed && c.Facts.Week != week }
	return b.Week == week && !slices.ContainsFunc(b.Earlier, differs) && !slices.ContainsFunc(b.Changes, willDiffer)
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

// RentOn returns the rent at which the room was listed on a night. Before its listing, that is the rent of its first day.
func (r *Room) RentOn(night Date) Pence {
	for i, day := range slices.Backward(r.pricedOn) {
		if day <= max(night, r.pricedOn[0]) {
			return r.Prices[i]
		}
	}
	return r.Week
}

// pastRent returns the rent of a stay that was never booked. A zero week means the listed one.
func (r *Room) pastRent(v View, week Pence, first Date) (Pence, error) {
	listed := r.RentOn(first)
	if week >= 0 && week <= listed {
		return cmp.Or(week, listed), nil
	}
	if _, err := checkRentThen(v, week, &r.Facts, first); err != nil {
		return 0, err
	}
	if most := slices.Max(r.Prices); week > most {
		return 0, Errorf(Invalid, "This room has never been offered at more than %s. "+
			"Record the stay at that rent, then correct the booking.", most.Week()).On("rent")
	}
	return week, nil
}
