package marketplace

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/fit"
)

// RemoveGuest takes one person off a shared booking. The room, dates and rent stay as they are for the others. It can be
// repeated to correct the date or to add their own home, and each keeps the other.
type RemoveGuest struct {
	Booking ID
	Arrival ID
	On      Date // the morning they left; zero if they never stayed
	OwnHome bool // they have found a home, and need no other bed
}

// Decide implements [Command].
func (c RemoveGuest) Decide(v View) ([]Draft, error) {
	r, b, err := sharedBooking(v, c.Booking, c.Arrival)
	if err != nil {
		return nil, err
	}
	fact := &GuestLeft{Room: r.ID, Booking: b.ID, Arrival: c.Arrival, On: c.On, OwnHome: c.OwnHome}
	was := b.Left(c.Arrival)
	if was != nil {
		if c.OwnHome {
			fact.On = cmp.Or(c.On, was.On)
		}
		fact.OwnHome = c.OwnHome || was.OwnHome
	}
	switch {
	case was != nil && *was == *fact:
		return nil, nil
	case was == nil && len(b.Guests()) == 1:
		return nil, Errorf(Refused, "This is the only guest on the booking.").Instead(v, append(b.endings(ReasonPlansChanged),
			Way{Label: "Record departure", Say: "Record their departure instead.", Do: MarkLeft{Booking: b.ID, On: c.On}})...)
	case b.State == StateDraft, b.ArrivedOn.IsZero() && !b.StateAt(InstantOf(v.Now())).In(sharedStates...):
		return nil, b.refuse(v, r)
	}
	if err := c.checkDate(v, b); err != nil {
		return nil, err
	}
	return []Draft{{Fact: fact}}, nil
}

// sharedStates are those in which a host expects or has the guests.
var sharedStates = []BookingState{StateRequested, StateAccepted, StateConfirmed, StateArrived, StateConflict}

func (c RemoveGuest) checkDate(v View, b *Booking) error {
	switch {
	case c.On.IsZero():
		return nil
	case b.ArrivedOn.IsZero():
		return Errorf(Refused, "The guests’ arrival has not been recorded. Record it first, or leave out the date if "+
			"this guest never stayed.").On("on")
	case c.On < b.ArrivedOn:
		return Errorf(Invalid, "The guests arrived on %s, so this guest cannot have left on %s. Correct the date.",
			b.ArrivedOn.Long(), c.On.Long()).On("on")
	case !b.LeftOn.IsZero() && c.On > b.LeftOn:
		return Errorf(Invalid, "This stay ended on %s. Enter that date or an earlier one.", b.LeftOn.Long()).On("on")
	}
	return checkOver(c.On, DateOf(v.Now()), "departure")
}

// RestoreGuest undoes [RemoveGuest].
type RestoreGuest struct {
	Booking ID
	Arrival ID
}

// Decide implements [Command].
func (c RestoreGuest) Decide(v View) ([]Draft, error) {
	r, b, err := sharedBooking(v, c.Booking, c.Arrival)
	if err != nil || b.Left(c.Arrival) == nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	if ahead := (Range{max(b.Dates.From, now.Date()), b.Dates.To}); ahead.Nights() > 0 && b.StateAt(now).In(sharedStates...) {
		// Only a lead may learn that the guest has another room.
		if _, _, err := onSide(v, b.ID, SideGuest); err != nil {
			return nil, err
		}
		if _, err := newParty(v, []ID{c.Arrival}); err != nil {
			return nil, err
		}
		other, _, err := bedElsewhere(v, c.Arrival, ahead, b.ID)
		if other != nil {
			return nil, Errorf(Refused, "This guest has another room on some of these nights. Cancel or shorten that booking first.")
		}
		placement := r.placing(b, ahead)
		placement.Party.People++
		if err := cmp.Or(err, placement.refuse(v, fit.Rejoining)); err != nil {
			return nil, err
		}
	}
	return []Draft{{Fact: &GuestLeft{Room: r.ID, Booking: b.ID, Arrival: c.Arrival, Undone: true}}}, nil
}

// sharedBooking returns a booking of a guest, if the actor may change who is on it. A host cannot choose between the
// guests, but can record what happened.
func sharedBooking(v View, booking, arrival ID) (*Room, *Booking, error) {
	r, b, err := onSide(v, booking, SideNone)
	if err == nil && !b.hasBegun(DateOf(v.Now())) {
		_, _, err = onSide(v, booking, SideGuest)
	}
	if err == nil && !slices.Contains(b.Facts.People, arrival) {
		err = Errorf(Invalid, "This person is not on the booking. Choose one of its guests.").On("guest")
	}
	return r, b, err
}

// isSharedBy reports whether the person is on the booking with someone else.
func (b *Booking) isSharedBy(arrival ID) bool {
	guests := b.Guests()
	return len(guests) > 1 && slices.Contains(guests, arrival)
}

// removalOnClosing returns what closing a guest's record means for a room that they share. Once they may have moved in,
// only some reasons say that they have gone. Otherwise a gap asks the lead.
func (b *Booking) removalOnClosing(arrival ID, why Reason, now Instant) (c RemoveGuest, known bool) {
	c = RemoveGuest{Booking: b.ID, Arrival: arrival, OwnHome: why == ReasonFoundOwnHome}
	switch {
	case !b.isSharedBy(arrival) || !b.StateAt(now).In(sharedStates...):
		return c, false
	case b.ArrivedOn.IsZero():
		return c, true
	case why == ReasonFoundOwnHome || why == ReasonAlreadyPlaced:
		c.On = now.Date()
		return c, true
	}
	// The arrival was recorded for whoever came first.
	return c, why == ReasonArrivalCancelled && now.Date() < b.ArrivedOn+bedBehind
}

// moveSome drafts a move to another booking that only some of the guests are on.
func (b *Booking) moveSome(v View, movers []ID, on Date) (drafts []Draft, err error) {
	if on = cmp.Or(on, DateOf(v.Now())); b.ArrivedOn.IsZero() {
		on = 0
	}
	for _, id := range movers {
		more, err := RemoveGuest{Booking: b.ID, Arrival: id, On: on}.Decide(v)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, more...)
	}
	return drafts, nil
}

// For returns the booking as it is for one guest. left is how they were taken off it, and may be nil.
func (b PlannedBed) For(left *GuestLeft) PlannedBed {
	if left == nil {
		return b
	}
	b.Shared, b.By, b.Reason, b.Deadline = false, SideGuest, ReasonOther, 0
	if left.OwnHome {
		b.Reason = ReasonFoundOwnHome
	}
	if left.On.IsZero() || b.ArrivedOn.IsZero() {
		b.State, b.ArrivedOn, b.LeftOn = StateCancelled, 0, 0
	} else {
		b.State, b.LeftOn = StateEndedEarly, min(left.On, cmp.Or(b.LeftOn, left.On))
	}
	return b
}

// StaffGroup returns the group under which the booking's nights are reported: that of the first guest who came.
func (b *Booking) StaffGroup() string {
	for i, group := range b.Facts.Groups {
		if i < len(b.Facts.People) && !b.neverStayed(b.Facts.People[i]) {
			return group
		}
	}
	return cmp.Or(b.Facts.Groups...)
}

func (b *Booking) neverStayed(arrival ID) bool {
	left := b.Left(arrival)
	return left != nil && left.On.IsZero()
}

// OwnNights returns those of a booking's nights that one guest had, given who was taken off it.
func OwnNights(nights Range, guest ID, left []GuestLeft) Range {
	for i := range left {
		if left[i].Arrival == guest {
			nights.To = min(nights.To, left[i].On)
		}
	}
	return some(nights)
}

// appendPresent adds the numbers of the stay's people, except those who had left before the nights or landed after them.
func (g *grouping) appendPresent(to []int32, s *Stay, nights Range) []int32 {
	for i, person := range s.Persons {
		if OwnNights(nights, person, s.left).Nights() > 0 && !s.landsAfter(person, nights) {
			to = append(to, g.party[i])
		}
	}
	return to
}

// HasAdult reports whether an adult, counted from 1, is still on the booking.
func (b *Booking) HasAdult(adult int) bool {
	return adult > len(b.Facts.People) || b.Left(b.Facts.People[adult-1]) == nil
}

// AllGuests names everyone who is on the booking, as far as the user may know.
func (b BookingRow) AllGuests() string { return cmp.Or(b.Sharers, b.Guest) }

// GuestNames returns the names of the people who are still on the booking.
func (d *BookingDetail) GuestNames() (names []string) {
	for i, name := range d.Names {
		if len(d.Names) != len(d.Fold.Facts.People) || d.Fold.HasAdult(i+1) {
			names = append(names, name)
		}
	}
	return names
}

// GuestsLeft returns a sentence for each person who was taken off the booking.
func (d *BookingDetail) GuestsLeft() (all []string) {
	for _, left := range d.Fold.GuestsLeft {
		name := d.Fold.AdultName(slices.Index(d.Fold.Facts.People, left.Arrival)+1, d.Names)
		if left.On.IsZero() {
			all = append(all, name+" was taken off the booking without staying.")
		} else {
			all = append(all, name+" left on "+left.On.Long()+".")
		}
	}
	return all
}

// sharedWays returns the ways to close a gap that leave a shared booking in place for the other guests. It returns nil
// if the gap is not about a shared booking, or its usual ways affect nobody else.
func (g *Gap) sharedWays(v View, a *Arrival) []Way {
	if g.About.IsZero() {
		return nil
	}
	_, b, err := bookingOf(v, g.About)
	if err != nil || !b.isSharedBy(a.ID) {
		return nil
	}
	remove := Way{Label: "Remove from booking", Do: RemoveGuest{Booking: b.ID, Arrival: a.ID}}
	leftOn := func(day Date) Way {
		return Way{Label: "Mark as left on " + day.Long(), Do: RemoveGuest{Booking: b.ID, Arrival: a.ID, On: day}}
	}
	switch {
	case g.Kind == GapCountedTwice:
		return []Way{leftOn(g.Nights.From)}
	case g.Kind == GapClosed && !b.ArrivedOn.IsZero():
		remove.Label = "Mark as never stayed"
		return []Way{leftOn(DateOf(v.Now())), remove}
	case g.Kind == GapClosed, g.Kind == GapDouble:
		return append([]Way{remove}, g.keepBooking(a)...)
	case g.Kind == GapAstray && !b.landTogether(v, a):
		return []Way{{Label: "Keep these dates", Do: Arrange{Arrival: a.ID, Gap: GapAstray}}, remove}
	}
	return nil
}

// landTogether reports whether all the guests need a bed from the same night, so that new dates would suit them all.
func (b *Booking) landTogether(v View, a *Arrival) bool {
	return !slices.ContainsFunc(b.Guests(), func(id ID) bool {
		other, err := v.Arrival(id)
		return err != nil || other.Facts.Wanted().From != a.Facts.Wanted().From
	})
}
