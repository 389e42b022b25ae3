package marketplace

// A stay gives up its nights when the host accepts a request that takes it over or adds a guest. Its guests must not
// lose them, so that acceptance does not expire, and the stay gets them back if the request ends unconfirmed.

// madeWayFor returns the booking of this room that gives up nights for a request that continues it, or nil.
func (r *Room) madeWayFor(request *Booking) *Booking {
	for _, b := range r.Bookings {
		continued := b.MovedTo == request.ID && (b.isTakenOverBy(&request.Facts) || b.isJoinedBy(&request.Facts))
		if continued || b.changeFor(request) != nil {
			return b
		}
	}
	return nil
}

// confirmBy returns when an acceptance expires. One that continues a stay lasts for as long as its details are kept.
func (r *Room) confirmBy(request *Booking, now Instant) Instant {
	if r.madeWayFor(request) != nil {
		return startOf(min(request.Dates.To+BookingKept, MaxDate))
	}
	return answerBy(now, request.neededBy())
}

// ConfirmDue returns when the lead should confirm an accepted booking, even if it would not expire then.
func (b *Booking) ConfirmDue() Instant {
	if b.ConfirmBy.Date() > b.Dates.To {
		return answerBy(b.AcceptedAt, b.Dates.From)
	}
	return b.ConfirmBy
}

// fallbackDue gives a stay back the nights that it gave up for a request that has ended unconfirmed.
func (r *Room) fallbackDue(v View) ([]Draft, error) {
	for _, request := range r.Bookings {
		failed := request.ConfirmedAt.IsZero() && request.State.In(StateWithdrawn, StateDeclined, StateExpired, StateCancelled)
		if !failed || request.Dates.To <= DateOf(v.Now()) {
			continue
		}
		old := r.madeWayFor(request)
		if old == nil {
			continue
		}
		due := r.fallback(v, old, request)
		if due == nil {
			continue
		}
		housed, err := old.isHousedElsewhere(v, request.Dates)
		if err != nil {
			return nil, err
		}
		if !housed {
			return due, nil
		}
	}
	return nil, nil
}

// fallback drafts this computer's part in that, if it has one.
func (r *Room) fallback(v View, old, request *Booking) []Draft {
	now, keeps := InstantOf(v.Now()), r.keptBy(v.Actor().Device)
	if c := old.changeFor(request); c != nil {
		shortened := c.State == ChangeInEffect && old.promised() || c.State == ChangeRefused && old.State == StateConflict
		whole := Range{old.Dates.From, request.Facts.Dates.To}
		if !keeps || !shortened || old.Held != c.Facts.Dates || !r.freeBut(whole, old.ID) {
			return nil
		}
		return []Draft{{Subject: r.ID, Fact: &KeeperChanged{Change: request.ID, Booking: old.ID, Dates: whole, Restores: true}}}
	}
	host, guest := r.Sides(v.System(), old, v.Actor(), now.Date())
	mayUndo := guest || host && !old.undo.byLead
	if !mayUndo || !old.reopens(old.State) || old.undoWaits(now) || old.undo.refused || !r.freeBut(old.Dates, old.ID) {
		return nil
	}
	return []Draft{{Fact: &StayUndone{Room: r.ID, Booking: old.ID}}}
}

// isHousedElsewhere reports whether all the booking's guests have another bed on some of the nights.
func (b *Booking) isHousedElsewhere(v View, nights Range) (bool, error) {
	for _, guest := range b.Guests() {
		if bed, _, err := bedElsewhere(v, guest, nights, b.ID); bed == nil {
			return false, err
		}
	}
	return true, nil
}
