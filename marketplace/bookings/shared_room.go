package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// RemoveGuest takes one person off a shared booking. The room, dates and rent stay as they are for the others. It can be
// repeated to correct the date or to add their own home, and each keeps the other.
type RemoveGuest struct {
	Booking core.ID
	Arrival core.ID
	On      core.Date // the morning they left; zero if they never stayed
	OwnHome bool      // they have found a home, and need no other bed
}

// Decide implements [command.Command].
func (c RemoveGuest) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := sharedBooking(v, c.Booking, c.Arrival)
	if err != nil {
		return nil, err
	}
	fact := &core.GuestLeft{Room: r.ID, Booking: b.ID, Arrival: c.Arrival, On: c.On, OwnHome: c.OwnHome}
	was := b.Left(c.Arrival)
	if was != nil {
		if c.OwnHome {
			fact.On = cmp.Or(c.On, was.On)
		}
		fact.OwnHome = c.OwnHome || was.OwnHome
	}
	_, isDisputed := b.ChangedDeparture(c.Arrival) // so the same date is a decision
	switch {
	case was != nil && *was == *fact && !isDisputed:
		return nil, nil
	case was == nil && len(b.Guests()) == 1:
		return nil, command.SuggestInstead(v, core.Errorf(core.Refused, "This is the only guest on the booking."), append(endings(b, core.ReasonPlansChanged),
			command.Way{Label: "Record departure", Say: "Record their departure instead.", Do: MarkLeft{Booking: b.ID, On: c.On}})...)
	case b.State == core.StateDraft, b.ArrivedOn.IsZero() && !b.StateAt(core.InstantOf(v.Now())).In(sharedStates...):
		return nil, refuseInState(v, b, r)
	}
	if err := c.checkDate(v, b); err != nil {
		return nil, err
	}
	return []core.Draft{{Fact: fact}}, nil
}

// sharedStates are those in which a host expects or has the guests.
var sharedStates = []core.BookingState{core.StateRequested, core.StateAccepted, core.StateConfirmed, core.StateArrived, core.StateConflict}

func (c RemoveGuest) checkDate(v command.View, b *core.Booking) error {
	switch {
	case c.On.IsZero():
		return nil
	case b.ArrivedOn.IsZero():
		return core.Errorf(core.Refused, "The guests’ arrival has not been recorded. Record it first, or leave out the date if "+
			"this guest never stayed.").On("on")
	case c.On < b.ArrivedOn:
		return core.Errorf(core.Invalid, "The guests arrived on %s, so this guest cannot have left on %s. Correct the date.",
			b.ArrivedOn.Long(), c.On.Long()).On("on")
	case !b.LeftOn.IsZero() && c.On > b.LeftOn:
		return core.Errorf(core.Invalid, "This stay ended on %s. Enter that date or an earlier one.", b.LeftOn.Long()).On("on")
	}
	return checkOver(c.On, core.DateOf(v.Now()), "departure")
}

// RestoreGuest undoes [RemoveGuest].
type RestoreGuest struct {
	Booking core.ID
	Arrival core.ID
}

// Decide implements [command.Command].
func (c RestoreGuest) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := sharedBooking(v, c.Booking, c.Arrival)
	if err != nil || b.Left(c.Arrival) == nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	if ahead := (core.Range{From: max(b.Dates.From, now.Date()), To: b.Dates.To}); ahead.Nights() > 0 && b.StateAt(now).In(sharedStates...) {
		// Only a lead may learn that the guest has another room.
		if _, _, err := OnSide(v, b.ID, core.SideGuest); err != nil {
			return nil, err
		}
		if _, err := newParty(v, []core.ID{c.Arrival}); err != nil {
			return nil, err
		}
		other, _, err := bedElsewhere(v, c.Arrival, ahead, b.ID)
		if other != nil {
			return nil, core.Errorf(core.Refused, "This guest has another room on some of these nights. Cancel or shorten that booking first.")
		}
		placement := Placing(r, b, ahead)
		placement.Party.People++
		if err := cmp.Or(err, placement.refuse(v, rooms.WhenRejoining)); err != nil {
			return nil, err
		}
	}
	return []core.Draft{{Fact: &core.GuestLeft{Room: r.ID, Booking: b.ID, Arrival: c.Arrival, Undone: true}}}, nil
}

// sharedBooking returns a booking of a guest, if the actor may change who is on it. A host cannot choose between the
// guests, but can record what happened.
func sharedBooking(v command.View, booking, arrival core.ID) (*core.Room, *core.Booking, error) {
	r, b, err := OnSide(v, booking, core.SideNone)
	if err == nil && !b.HasBegun(core.DateOf(v.Now())) {
		_, _, err = OnSide(v, booking, core.SideGuest)
	}
	if err == nil && !slices.Contains(b.Facts.People, arrival) {
		err = core.Errorf(core.Invalid, "This person is not on the booking. Choose one of its guests.").On("guest")
	}
	return r, b, err
}

// IsSharedBy reports whether the person is on the booking with someone else.
func IsSharedBy(b *core.Booking, arrival core.ID) bool {
	guests := b.Guests()
	return len(guests) > 1 && slices.Contains(guests, arrival)
}

// RemovalOnClosing returns what closing a guest's record means for a room that they share. Once they may have moved in,
// it needs the day that they left, which decides the others' shares. If the records lack that, a gap asks the lead.
func RemovalOnClosing(b *core.Booking, guest guests.Whereabouts, why core.Reason, now core.Instant) (c RemoveGuest, known bool) {
	arrival := guest.Arrival.ID
	c = RemoveGuest{Booking: b.ID, Arrival: arrival, OwnHome: why == core.ReasonFoundOwnHome}
	switch {
	case !IsSharedBy(b, arrival) || !b.StateAt(now).In(sharedStates...):
		return c, false
	case b.ArrivedOn.IsZero():
		return c, true
	case why == core.ReasonFoundOwnHome || why == core.ReasonAlreadyPlaced:
		c.On = guest.ElsewhereFrom(b.ID)
		return c, !c.On.IsZero() && c.On <= now.Date()
	}
	// The arrival was recorded for whoever came first.
	return c, why == core.ReasonArrivalCancelled && now.Date() < b.ArrivedOn+guests.BedBehind
}

// moveSome drafts a move to another booking that only some of the guests are on.
func moveSome(v command.View, b *core.Booking, movers []core.ID, on core.Date) (drafts []core.Draft, err error) {
	if on = cmp.Or(on, core.DateOf(v.Now())); b.ArrivedOn.IsZero() {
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

// OwnNights returns those of a booking's nights that one guest had, given who was taken off it.
func OwnNights(nights core.Range, guest core.ID, left []core.GuestLeft) core.Range {
	for i := range left {
		if left[i].Arrival == guest {
			nights.To = min(nights.To, left[i].On)
		}
	}
	return core.RangeOrZero(nights)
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

// LandTogether reports whether all the guests need a bed from the same night, so that new dates would suit them all.
func LandTogether(v command.View, b *core.Booking, a *core.Arrival) bool {
	return !slices.ContainsFunc(b.Guests(), func(id core.ID) bool {
		other, err := v.Arrival(id)
		return err != nil || other.Facts.Wanted().From != a.Facts.Wanted().From
	})
}

// carryChecks drafts the right to rent checks that a booking lacks, and that its guests had before someone joined them.
func carryChecks(v command.View, r *core.Room, next *core.Booking) (drafts []core.Draft, _ error) {
	old, err := takenOver(v, r, next)
	if old == nil || !old.IsJoinedBy(&next.Facts) {
		return nil, err
	}
	opened, err := old.WithChecksOpened(v.Opened)
	if err != nil {
		return nil, err
	}
	for i, id := range old.Facts.People {
		check, adult := opened.CheckOf(i+1), slices.Index(next.Facts.People, id)+1
		if adult == 0 || check.On <= next.CheckOf(adult).On {
			continue
		}
		again := RecordRightToRent{Adult: adult, On: check.On, ByAgent: check.Agent, Unlimited: check.Permission == permissionUnlimited}
		again.Until, _ = core.ParseDate(check.Permission) // zero where it was not said
		drafts = append(drafts, again.draft(r, next))
	}
	return drafts, nil
}
