package marketplace

import "slices"

// CloseArrival says that an arrival will not come, or has settled, and gives back what was asked and agreed for them.
type CloseArrival struct {
	Arrival ID
	Reason  Reason
	Open    *Agreed // what to give back; nil for nothing
}

// Agreed is bookings and pairings that are not over. A booking that is shared with others stays theirs.
type Agreed struct {
	Bookings []ID
	Pairings []ID
}

// Closing closes the arrival and gives back what is still open for them, and answers whom that tells.
func (d *ArrivalDetail) Closing(why Reason) (c CloseArrival, told []string) {
	var open Agreed
	tell := func(name, org string) {
		if name == "" {
			name = org
		}
		if name != "" && !slices.Contains(told, name) {
			told = append(told, name)
		}
	}
	for i := range d.Bookings {
		b := &d.Bookings[i]
		switch b.State {
		case StateDraft, StateRequested, StateAccepted, StateConfirmed, StateConflict:
			open.Bookings = append(open.Bookings, b.Booking)
			if b.State != StateDraft && b.People <= 1 {
				tell(b.HostName, b.HostOrg)
			}
		}
	}
	for i := range d.Pairings {
		if p := &d.Pairings[i]; p.State == PairingAsked || p.State == PairingAccepted {
			open.Pairings = append(open.Pairings, p.Pairing)
			tell(p.Volunteer, "")
		}
	}
	return CloseArrival{Arrival: d.Arrival, Reason: why, Open: &open}, told
}

// Decide implements [Command].
func (c CloseArrival) Decide(v View) ([]Draft, error) {
	a, err := speaksForArrival(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	if a.Closed {
		return nil, Errorf(Refused, "This arrival is closed already.")
	}
	if today := DateOf(v.Now()); c.Reason == ReasonArrivalCancelled {
		id, err := v.BookedElsewhere(a.ID, Range{today, today + comesEarly}, ID{})
		if err != nil {
			return nil, err
		}
		if _, b, err := bookingOf(v, id); err == nil && b.State == StateArrived && len(b.Facts.People) == 1 {
			return nil, b.refuseEnd(v, c.Reason)
		}
	}
	open := Agreed{}
	if c.Open != nil {
		open = *c.Open
	}
	var drafts []Draft
	add := func(more []Draft, err error) error {
		drafts = append(drafts, more...)
		return err
	}
	for _, id := range open.Bookings {
		_, b, err := bookingOf(v, id)
		if err != nil {
			return nil, err
		}
		if len(b.Facts.People) != 1 || b.Facts.People[0] != a.ID {
			continue
		}
		switch b.StateAt(InstantOf(v.Now())) {
		case StateDraft, StateRequested, StateAccepted:
			err = add(WithdrawBooking{Booking: id}.Decide(v))
		case StateConfirmed, StateConflict:
			err = add(CancelBooking{Booking: id, Side: SideGuest, Reason: c.Reason}.Decide(v))
		}
		if err != nil {
			return nil, err
		}
	}
	for _, id := range open.Pairings {
		_, p, err := partyTo(v, id)
		if err != nil {
			return nil, err
		}
		if p.Facts.Arrival != a.ID || p.State != PairingAsked && p.State != PairingAccepted {
			continue
		}
		if err := add(TakeBackPairing{Pairing: id, Reason: c.Reason}.Decide(v)); err != nil {
			return nil, err
		}
	}
	return append(drafts, Draft{Subject: a.ID, Fact: &ArrivalClosed{Reason: c.Reason}}), nil
}
