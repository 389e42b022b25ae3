package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// repricingTime is how long a corrected rent waits for its answer. No bed depends on it, and a past host may be slow.
const repricingTime = core.Instant(14 * 24 * 60 * 60)

// repricing drafts a proposal of the rent from a night on.
func repricing(v command.View, r *core.Room, b *core.Booking, side core.Side, week core.Pence, from core.Date) ([]core.Draft, error) {
	now := core.InstantOf(v.Now())
	if b.ArrivedOn.IsZero() && !b.StateAt(now).In(core.StateAccepted, core.StateConfirmed) {
		return nil, refuseInState(v, b, r)
	}
	if side == core.SideHost {
		if err := members.RefuseAnswerFor(v, r.Facts.Host); err != nil {
			return nil, err
		}
	}
	fact := &core.BookingRepriced{Room: r.ID, Booking: b.ID, Side: side, From: from, Week: week, Deadline: command.CivilAfter(now + repricingTime)}
	if week > 0 && week <= b.Facts.Week {
		return []core.Draft{{Fact: fact}}, nil
	}
	facts := r.Facts
	facts.Area, facts.Included = b.Area, b.Included
	policy, err := checkRentThen(v, week, &facts, max(from, StayDaysOf(b).Paid.From))
	if err != nil {
		return nil, err
	}
	fact.Cap = policy
	return []core.Draft{{Fact: fact}}, nil
}

// checkRentThen checks a rent against the cap of a night, or against today's if that night has none yet.
func checkRentThen(v command.View, week core.Pence, facts *core.RoomFacts, night core.Date) (core.Ref, error) {
	today := core.DateOf(v.Now())
	if _, _, _, err := v.System().CapFor(facts.Area, night); err != nil {
		night = today
	}
	return rooms.CheckRent(v.System(), week, facts, min(night, today))
}

// canChangeRent reports whether an ordinary change can give a future stay this rent.
func canChangeRent(r *core.Room, b *core.Booking, week core.Pence) bool {
	_, listed := r.CapOf(week)
	return b.ArrivedOn.IsZero() && !b.Corrected.Repriced && !b.AwaitsCalendar() && (listed || week > 0 && week < b.Week)
}

// costs reports whether every night from one on has this rent, and will keep it.
func costs(b *core.Booking, week core.Pence, from core.Date) bool {
	differs := func(r core.EarlierRent) bool { return r.Week != week && r.Until > max(from, StayDaysOf(b).Paid.From) }
	willDiffer := func(c core.BookingChange) bool { return c.State == core.ChangeAgreed && c.Facts.Week != week }
	return b.Week == week && !slices.ContainsFunc(b.Earlier, differs) && !slices.ContainsFunc(b.Changes, willDiffer)
}

// pastRent returns the rent of a stay that was never booked. A zero week means the listed one.
func pastRent(v command.View, r *core.Room, week core.Pence, first core.Date) (core.Pence, error) {
	listed := r.RentOn(first)
	if week >= 0 && week <= listed {
		return cmp.Or(week, listed), nil
	}
	if _, err := checkRentThen(v, week, &r.Facts, first); err != nil {
		return 0, err
	}
	if most := slices.Max(r.Prices); week > most {
		return 0, core.Errorf(core.Invalid, "This room has never been offered at more than %s. "+
			"Record the stay at that rent, then correct the booking.", most.Week()).On("rent")
	}
	return week, nil
}
