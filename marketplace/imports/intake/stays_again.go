package intake

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// A list only replaces its own stays, when a row corrects or cancels one and the user agrees. A missing row removes nothing.

// wrote reports whether this list, or an earlier copy of it, wrote an entry.
func (l *stayList) wrote(entry core.Ref) bool {
	return l.plan.memory.Row(l.view, core.ID{}, 0).Wrote(entry)
}

// offer asks whether a row replaces an earlier stay, and returns the answer. was describes that stay.
func (l *stayList) offer(r *stayRow, was string, id core.ID) bool {
	verb := "replaces"
	if r.cancelled {
		verb = "cancels"
	}
	l.plan.ask(AskReplace)
	l.plan.replacing = append(l.plan.replacing, r.fullName())
	switch r.read.all[AskReplace] {
	case "":
		l.plan.caution("Choose whether line %d (“%s”) %s the %s, which you imported earlier.", r.row.Line, spreadsheet.Short(r.fullName()), verb, was)
	case "yes":
		what := fmt.Sprintf("This row %s the %s.", verb, was)
		r.change = Change{Line: r.row.Line, Subject: id, Name: r.fullName(), What: []string{what}}
		return true
	}
	return false
}

// awaitAnswer rejects a row that would otherwise count a corrected stay twice.
func (r *stayRow) awaitAnswer() {
	if r.read.all[AskReplace] == "" {
		r.fail("from", "This may be a correction or another stay. Choose whether to replace the earlier stay.")
	}
}

// correctStay finds a finished stay that no row repeats, and that this row cancels or gives other dates or another name.
func (l *stayList) correctStay(r *stayRow) {
	f, ofGuest := &r.Stay, l.stays[l.trace(r.names[0])]
	for i, k := range slices.Concat(ofGuest, l.stays[l.trace(r.where)]) {
		if k.replaced || k.Org != f.Org || !l.own[k.Stay] {
			continue
		}
		theirs, overlaps, samePlace := i < len(ofGuest), k.Nights.Overlaps(f.Nights), k.place == l.trace(r.where)
		meant := l.continued && (theirs && (!overlaps || f.Nights.To <= l.today) || r.where != "" && k.Nights == f.Nights)
		if r.cancelled {
			meant = theirs && overlaps && samePlace
		}
		switch {
		case theirs && samePlace && !r.cancelled && f.Nights.From == k.Nights.From && f.Nights.To > l.today && f.Total == 0:
			r.warn("The nights from %s are already counted, so Settle only books the rest of this stay.", k.Nights)
			f.Nights.From = k.Nights.To
		case !meant:
			continue
		case !l.offer(r, "stay from "+k.Nights.String(), k.Stay):
			r.awaitAnswer()
		case r.cancelled || f.Nights.To > l.today:
			k.replaced = true
			l.remove(r, imports.ImportStay{Stay: core.StayImported{Stay: k.Stay}})
		default:
			r.was, k.replaced, r.renamed = k, true, !theirs
		}
		return
	}
}

func (l *stayList) remove(r *stayRow, c imports.ImportStay) {
	c.Stay.Org, c.Stay.Room, c.Stay.Host = r.Stay.Org, r.Stay.Room, r.Stay.Host
	c.Guests, c.Place = r.Guests, r.Place
	l.removals = append(l.removals, row{source: r.row, command: c, change: r.change})
	r.change = Change{}
}

// correctBooking finds a booking from this list that the row confirms, changes or cancels.
func (l *stayList) correctBooking(r *stayRow) {
	b := l.bookingOf(r)
	if b == nil {
		if own := r.ownBooking(); own != nil && r.Stay.Week != 0 && r.Stay.Week != own.Week {
			r.warn("Settle has kept this booking’s rent of %s. To change it, open the booking and select “Change”.", own.Week.Week())
		}
		return
	}
	f, nights := &r.Stay, b.WholeStay()
	newRent := f.Week != 0 && f.Week != b.Week && f.Nights.To > l.today
	same := f.Nights == nights
	if max(f.Nights.From, nights.From) <= l.today && b.State != core.StateConfirmed { // its first night cannot change
		same = f.Nights.To == nights.To
	}
	if newRent && b.State == core.StateArrived {
		r.warn("A new rent only applies from today. Earlier nights stay at %s, so agree any difference with the host.", b.Week.Week())
	}
	switch {
	case same && !newRent && !r.cancelled:
		if b.State == core.StateRequested && f.Nights == nights && !r.Unconfirmed {
			r.Booking = b.ID
			r.change = Change{Line: r.row.Line, Subject: b.ID, Name: r.fullName(), What: []string{"The host has now agreed."}}
		}
	case l.offer(r, fmt.Sprintf("booking from %s at %s", nights, b.Week.Week()), b.ID):
		r.Booking = b.ID
	case !nights.Overlaps(f.Nights):
		r.awaitAnswer()
	}
	if r.Booking.IsZero() {
		return
	}
	r.change.add("Undoing the import will not reverse this.")
	if b.ArrivalOverdue(l.today) && (r.cancelled || f.Nights.From >= l.today) {
		r.change.add("Nobody has recorded whether they moved in, so their nights and rent so far will not count. Check your tasks on Home.")
	}
	if r.cancelled {
		l.remove(r, imports.ImportStay{Booking: b.ID})
	}
}

// bookingOf returns the open booking that the list made for a row's room and guests, unless it was changed in Settle.
func (l *stayList) bookingOf(r *stayRow) *core.Booking {
	for _, b := range r.bookings {
		if !l.mayCorrect(r, b) {
			continue
		}
		onAnotherRow := slices.ContainsFunc(l.rows, func(o *stayRow) bool {
			return o != r && o.where == r.where && slices.Equal(o.names, r.names) && o.Stay.Nights.Overlaps(b.WholeStay())
		})
		if !onAnotherRow && (b.WholeStay().Overlaps(r.Stay.Nights) || l.continued && !r.cancelled && r.booking.IsZero()) {
			return b
		}
	}
	return nil
}

func (l *stayList) changedByHand(b *core.Booking) bool {
	return slices.ContainsFunc(b.Changes, func(c core.BookingChange) bool {
		return slices.ContainsFunc(b.Trail, func(s core.Step) bool {
			return core.SubjectOf(s.Ref) == c.ID && !l.wrote(s.Ref)
		})
	})
}

func (l *stayList) mayCorrect(r *stayRow, b *core.Booking) bool {
	state := b.StateAt(core.InstantOf(l.view.Now()))
	open := state.In(core.StateConfirmed, core.StateArrived) ||
		state == core.StateRequested && b.Consent.IsZero()
	return open && r.sameGuests(b) && l.wrote(b.Began) && !l.changedByHand(b)
}

func (r *stayRow) sameGuests(b *core.Booking) bool {
	return slices.EqualFunc(b.Guests(), r.Guests, func(id core.ID, g imports.StayGuest) bool { return id == g.Arrival })
}

// ownBooking returns the open booking that a row repeats or corrects in its own room, whoever made it.
func (r *stayRow) ownBooking() *core.Booking {
	for _, b := range r.bookings {
		if b.ID == cmp.Or(r.Booking, r.booking) && r.sameGuests(b) {
			return b
		}
	}
	return nil
}

// correctRoom finds a booking from this list that a row puts in another room from its first night. A later night is a move.
func (l *stayList) correctRoom(r *stayRow) error {
	f, guest := &r.Stay, r.Guests[0].Arrival
	if r.reason != "" || guest.IsZero() || f.Nights.To <= l.today || r.ownBooking() != nil {
		return nil
	}
	if slices.ContainsFunc(slices.Concat(l.rows, l.cancelled), func(o *stayRow) bool {
		return o != r && slices.Equal(o.names, r.names) && o.Stay.Nights.Overlaps(f.Nights)
	}) {
		return nil
	}
	parts, err := l.view.Parts(guest)
	for _, e := range parts {
		if _, request := e.Fact.(*core.BookingRequested); !request || e.Subject == f.Room || !l.wrote(e.Ref) {
			continue
		}
		room, err := l.view.Room(e.Subject)
		if err != nil {
			return err
		}
		b, found := room.BookingByID(core.SubjectOf(e.Ref))
		if !found || !l.mayCorrect(r, b) || b.WholeStay().From != f.Nights.From {
			continue
		}
		if l.offer(r, "booking in another room from "+b.WholeStay().String(), b.ID) {
			r.Booking = b.ID
			r.change.add("None of its nights will count, and undoing the import will not restore it.")
		} else {
			r.fail("room", "This guest is booked in another room. If that was a mistake, choose to replace the earlier stay. "+
				"If they have moved, open the booking and select “More”, then “Move to another room”.")
		}
	}
	return err
}
