package marketplace

import (
	"cmp"
	"slices"
)

// Unheld returns the nights on which the guest is noted to be in the room although the calendar does not hold them.
// Nobody else is offered these.
func (b *Booking) Unheld() []Range {
	if b.Noted == nil {
		return nil
	}
	return subtractRanges(b.Noted.Nights, joinRanges([]Range{b.Held}))
}

// overstays reports whether the guest is noted to be in the room although the booking has ended.
func (b *Booking) overstays(now Instant) bool {
	return !b.ArrivedOn.IsZero() && b.LeftOn.IsZero() && !b.StateAt(now).Open() && now.Date() < b.Dates.To
}

// MarkArrived records the guest's arrival, on a booked night or another. It can be repeated to correct the date, up to
// two years back.
type MarkArrived struct {
	Booking ID
	On      Date // the first night; zero means the current night, or the first booked one if the booking is past

	AsPlanned bool // the date is assumed, so it must not replace what someone else has recorded
}

// Decide implements [Command].
func (c MarkArrived) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideNone)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	today, m := now.Date(), b.marked()
	if c.On.IsZero() {
		if c.On = NightOf(now); c.On >= b.Dates.To {
			c.On = b.Dates.From
		}
	}
	_, guest := r.Sides(v.System(), b, v.Actor(), today)
	overrules := !c.AsPlanned && b.dueToCome(c.On) && b.reports.came.needsOverruling(v, c.On, b.ArrivedOn)
	switch state := b.StateAt(now); {
	case c.AsPlanned && c.On == b.ArrivedOn:
		return nil, nil
	case c.AsPlanned && (state != StateConfirmed || c.On != b.Dates.From && c.On != b.ProbableFirstNight(v)):
		return nil, errNotAsPlanned()
	case state == StateDraft, c.On >= today && !b.promised() && m.came.IsZero():
		undo := Way{Label: "Undo no-show", Say: "If the guest has now come, undo the no-show first.", Do: UndoDeparture{Booking: b.ID}}
		if e := b.stateError(now).Instead(v, undo); state == StateNoShow && WayIn(e) != nil {
			return nil, e
		}
		return nil, b.refuse(v, r) // a guest for tonight needs held nights
	case state == StateAccepted && guest:
		return nil, Errorf(Refused, "The booking has not been confirmed yet.").Instead(v, Way{Label: "Confirm booking", Say: "Confirm the booking first.", Do: ConfirmBooking{Booking: b.ID}})
	case c.On == b.ArrivedOn && m.came == c.On && !overrules:
		return nil, nil // already recorded
	}
	if err := checkOver(c.On, today, "arrival"); err != nil {
		return nil, err
	}
	plain := (m.state == StateConfirmed || m.state == StateArrived) && c.On >= b.Dates.From && c.On < b.Dates.To
	if err := r.checkNobodyElse(b.ID, Range{c.On, c.On + 1}); err != nil && !plain {
		return nil, err
	}
	var drafts []Draft
	if c.AsPlanned && !b.dueToCome(c.On) {
		drafts = append(drafts, Draft{Fact: &ArrivalAssumed{Room: r.ID, Booking: b.ID, On: c.On}})
	}
	// A note counts as a decision, so an assumed date does without one.
	if !plain || b.Noted != nil || b.undo.noted && !c.AsPlanned || overrules {
		note := &StayNoted{Room: r.ID, Booking: b.ID, Came: c.On}
		if !b.LeftOn.IsZero() && b.LeftOn < c.On {
			return nil, Errorf(Invalid, "The guest left on %s, so they cannot have arrived on %s. Correct the leaving date first.", b.LeftOn.Long(), c.On.Long()).On("on")
		}
		drafts = append(drafts, Draft{Fact: note})
	}
	checks, err := r.carryChecks(v, b)
	return slices.Concat(drafts, b.markArrival(r.ID, c.On, today), r.endJoined(b, today), checks), err
}

// checkOver checks that a day is neither in the future nor more than two years ago.
func checkOver(on, today Date, what string) error {
	switch {
	case on > today:
		return Errorf(Invalid, "%s is in the future. You can only record the %s after it has happened.", on.Long(), what).On("on")
	case on < today-maxNoteAge:
		return Errorf(Invalid, "%s is more than 2 years ago. You can only record nights from %s onwards.", on.Long(), (today - maxNoteAge).Long()).On("on")
	}
	return nil
}

// markArrival drafts a BookingArrivedOn for the nearest booked day, because keepers ignore notes. It
// returns nil if there is no such day or it is already recorded.
func (b *Booking) markArrival(room ID, on, today Date) []Draft {
	m := b.marked()
	on = max(b.Dates.From, min(on, b.Dates.To-1))
	if m.state != StateConfirmed && m.state != StateArrived || on > today || on == m.came {
		return nil
	}
	return []Draft{{Subject: room, Fact: &BookingArrivedOn{Booking: b.ID, On: on}}}
}

// MarkLeft records the guest's departure: on time, early or late. It can be repeated to correct the date, up to two
// years back. A departure on the day of arrival means that no night was slept.
type MarkLeft struct {
	Booking ID
	// On is the morning of leaving. Zero is today, or the end of the booking where that is over. When only the reason
	// of a recorded departure is corrected, zero keeps its date.
	On Date
	// Reason is for an early departure. In a correction, ReasonOther keeps the earlier reason, unless DropReason is set.
	Reason     Reason
	DropReason bool
	AsPlanned  bool // as in [MarkArrived]
}

// Decide implements [Command].
func (c MarkLeft) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideNone)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	today, m := now.Date(), b.marked()
	explains := c.Reason != ReasonOther || c.DropReason
	if explains {
		c.On = cmp.Or(c.On, b.LeftOn)
	} else if !b.LeftOn.IsZero() {
		c.Reason = b.Reason.Plain() // the store's guard restores a private one
	}
	c.On = cmp.Or(c.On, max(min(today, b.Dates.To), b.ArrivedOn))
	switch {
	case c.AsPlanned && c.On == b.LeftOn:
		return nil, nil
	case c.AsPlanned && (!b.LeftOn.IsZero() || c.On != b.Dates.To):
		return nil, errNotAsPlanned()
	case b.ArrivedOn.IsZero() && (b.State == StateConfirmed || b.State != StateDraft && b.Dates.From <= today):
		return nil, Errorf(Refused, "The guest’s arrival has not been recorded.").Instead(v,
			Way{Label: "Record arrival", Say: "Record their arrival first.", Do: b.arrivalWay(v).Do},
			Way{Label: "Cancel booking", Say: "Cancel the booking if they are not coming.", Do: CancelBooking{Booking: b.ID, Reason: c.Reason}})
	case b.ArrivedOn.IsZero():
		return nil, b.refuse(v, r)
	case c.On < b.ArrivedOn:
		return nil, Errorf(Invalid, "The guest arrived on %s, so they cannot have left on %s. Correct the date.", b.ArrivedOn.Long(), c.On.Long()).On("on")
	}
	if err := checkOver(c.On, today, "departure"); err != nil {
		return nil, err
	}
	last := min(b.Dates.To, b.Held.To)
	plain := (m.state == StateArrived || m.state == StateEndedEarly || m.state == StateCompleted) && c.On >= m.came && c.On <= last && !m.came.IsZero()
	if !plain {
		if err := r.checkNobodyElse(b.ID, Range{b.ArrivedOn, c.On}); err != nil {
			return nil, err
		}
	}
	var drafts []Draft
	// The same date is written again for another reason, or to withdraw an undoing. A private reason cannot be compared.
	again := !b.undo.ask.IsZero() || c.DropReason ||
		explains && (c.Reason.Plain() != b.Reason || c.Reason != c.Reason.Plain() && c.Reason != ReasonSafety)
	if !c.AsPlanned && b.dueToLeave(c.On) && b.reports.left.needsOverruling(v, c.On, b.LeftOn) {
		drafts = append(drafts, Draft{Fact: &StayNoted{Room: r.ID, Booking: b.ID, Came: b.ArrivedOn, Left: c.On}})
	} else if (!plain || b.Noted != nil || b.undo.noted) && (c.On != b.LeftOn || again) {
		drafts = append(drafts, Draft{Fact: &StayNoted{Room: r.ID, Booking: b.ID, Left: c.On}})
	}
	return append(drafts, b.markDeparture(r.ID, c, last, today, again)...), nil
}

// markDeparture is markArrival for the day of leaving.
func (b *Booking) markDeparture(room ID, c MarkLeft, last, today Date, again bool) []Draft {
	m := b.marked()
	var drafts []Draft
	if m.state == StateConfirmed {
		if drafts = b.markArrival(room, b.ArrivedOn, today); len(drafts) == 0 {
			return nil
		}
		m = marked{state: StateArrived, came: drafts[0].Fact.(*BookingArrivedOn).On}
	}
	if m.state != StateArrived && m.state != StateEndedEarly && m.state != StateCompleted || m.came.IsZero() || last < m.came {
		return drafts
	}
	on := max(m.came, min(c.On, last))
	if on > today || m.state != StateArrived && on == m.left && !again {
		return drafts
	}
	return append(drafts, Draft{Subject: room, Fact: &BookingLeftOn{Booking: b.ID, On: on, Reason: c.Reason}})
}

// checkNobodyElse refuses nights on which other guests had the room.
func (r *Room) checkNobodyElse(booking ID, nights Range) error {
	this, _ := r.BookingByID(booking)
	for _, b := range r.Bookings {
		if b.ID == booking || this != nil && slices.Equal(b.Facts.People, this.Facts.People) {
			continue
		}
		theirs := []Range{b.Held}
		if !b.ArrivedOn.IsZero() { // an offline keeper has not yet released the unused nights
			theirs[0] = b.stay(nil).Clip(b.Held)
		}
		if b.Noted != nil {
			theirs = b.Noted.Nights
		}
		if !b.promised() && b.ArrivedOn.IsZero() {
			continue // nobody slept there
		}
		for _, t := range theirs {
			if t = t.Clip(nights); t.Nights() > 0 {
				return Errorf(NotFree, "Another guest had the room on the night of %s. "+
					"Correct this date, or correct the other guest’s dates first.", t.From.Long()).On("on")
			}
		}
	}
	return nil
}

// NoteStay records nights that were slept without a booking. The host's side and the guests' leads may do it.
type NoteStay struct {
	Room     ID
	Arrivals []ID
	Nights   Range
	Note     string
	Week     Pence // zero is the rent that was listed on the first night
}

// Decide implements [Command].
func (c NoteStay) Decide(v View) ([]Draft, error) {
	drafts, err := c.decide(v)
	if err != nil {
		return nil, err
	}
	return withTerms(v, drafts, ID{})
}

func (c NoteStay) decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	today := DateOf(v.Now())
	if err := checkDates(c.Nights); err != nil {
		return nil, err
	}
	if c.Nights.To > today {
		return nil, Errorf(Invalid, "You can only record nights in the past. For nights from %s onwards, a lead must "+
			"request the room.", today.Long()).On("dates")
	}
	find := v.Arrival
	if !r.mayAnswer(v.System(), v.Actor(), today) {
		find = func(id ID) (*Arrival, error) { return arrivalToChange(v, id) }
	}
	p, err := gatherParty(v, c.Arrivals, find)
	if err != nil {
		return nil, err
	}
	d, err := p.note(v, r, c.Nights, c.Week, c.Note)
	if err != nil {
		return nil, err
	}
	if !v.System().actsFor(v.Actor(), p.facts.GuestOrg, today) {
		delete(d.Private.Seal[0].Fields, FieldName) // only aliases: the leads read the names from the arrivals
	}
	return []Draft{d}, nil
}

// Undo implements [Undoable].
func (c NoteStay) Undo(r Receipt) (Command, bool) {
	return MarkLeft{Booking: r.Began[0], On: c.Nights.From}, true
}

// split divides a request's dates into past nights, which can only be noted, and nights to request.
func (c *RequestBooking) split(today Date) (over, ahead Range) {
	if !c.Booking.IsZero() || c.Dates.From >= today {
		return Range{}, c.Dates
	}
	return Range{c.Dates.From, min(c.Dates.To, today)}, some(Range{today, c.Dates.To})
}

// note drafts a StayNoted for past nights that were agreed outside Settle, for example by telephone.
func (p *party) note(v View, r *Room, nights Range, week Pence, text string) (Draft, error) {
	today := DateOf(v.Now())
	switch {
	case nights.From < today-maxNoteAge:
		return Draft{}, Errorf(Invalid, "%s is more than 2 years ago. To count older nights, import them as a finished stay. "+
			"Use the Import page or settlectl import stays.", nights.From.Long()).On("on")
	case r.Week == 0:
		return Draft{}, Errorf(Refused, "You cannot record nights because this room has no rent yet. Ask the host to set the rent.")
	}
	for _, b := range r.Bookings {
		if both := b.stay(nil).Clip(nights); both.Nights() > 0 && slices.Equal(b.Facts.People, p.facts.People) {
			return Draft{}, Errorf(NotFree, "The nights from %s have already been recorded for this guest.", both).On("dates")
		}
	}
	if err := cmp.Or(r.checkNobodyElse(ID{}, nights), p.refuseImported(v, nights)); err != nil {
		return Draft{}, err
	}
	d, err := p.draft(v, r, nights, text)
	if err != nil {
		return Draft{}, err
	}
	if p.facts.Week, err = r.pastRent(v, week, nights.From); err != nil {
		return Draft{}, err
	}
	p.facts.Deadline = InstantOf(v.Now())
	d.Subject, d.Fact = ID{}, &StayNoted{Room: r.ID, Came: nights.From, Left: nights.To, Facts: p.facts}
	return d, nil
}
