package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// overstays reports whether the guest is noted to be in the room although the booking has ended.
func overstays(b *core.Booking, now core.Instant) bool {
	return !b.ArrivedOn.IsZero() && b.LeftOn.IsZero() && !b.StateAt(now).Open() && now.Date() < b.Dates.To
}

// MarkArrived records the guest's arrival, on a booked night or another. It can be repeated to correct the date, up to
// two years back.
type MarkArrived struct {
	Booking core.ID
	On      core.Date // the first night; zero means the current night, or the first booked one if the booking is past

	AsPlanned bool // the date is assumed, so it must not replace what someone else has recorded
}

// Decide implements [command.Command].
func (c MarkArrived) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideNone)
	if err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	today, m := now.Date(), b.Marked()
	if c.On.IsZero() {
		if c.On = guests.NightOf(now); c.On >= b.Dates.To {
			c.On = b.Dates.From
		}
	}
	_, guest := r.Sides(v.System(), b, v.Actor(), today)
	overrules := !c.AsPlanned && b.ArrivalOverrules(c.On, v.Next(0).Device)
	switch state := b.StateAt(now); {
	case c.AsPlanned && c.On == b.ArrivedOn:
		return nil, nil
	case c.AsPlanned && (state != core.StateConfirmed || c.On != b.Dates.From && c.On != firstNightDate(v, b)):
		return nil, errNotAsPlanned()
	case state == core.StateDraft, c.On >= today && !b.Promised() && m.Came.IsZero():
		undo := command.Way{Label: "Undo no-show", Say: "If the guest has now come, undo the no-show first.", Do: UndoDeparture{Booking: b.ID}}
		if e := command.SuggestInstead(v, stateError(b, now), undo); state == core.StateNoShow && command.WayIn(e) != nil {
			return nil, e
		}
		return nil, refuseInState(v, b, r) // a guest for tonight needs held nights
	case state == core.StateAccepted && guest:
		return nil, command.SuggestInstead(v, core.Errorf(core.Refused, "The booking has not been confirmed yet."), command.Way{Label: "Confirm booking", Say: "Confirm the booking first.", Do: ConfirmBooking{Booking: b.ID}})
	case c.On == b.ArrivedOn && m.Came == c.On && !overrules:
		return nil, nil // already recorded
	}
	if err := checkOver(c.On, today, "arrival"); err != nil {
		return nil, err
	}
	plain := (m.State == core.StateConfirmed || m.State == core.StateArrived) && c.On >= b.Dates.From && c.On < b.Dates.To
	if err := CheckNobodyElse(r, b.ID, core.Range{From: c.On, To: c.On + 1}); err != nil && !plain {
		return nil, err
	}
	var drafts []core.Draft
	if c.AsPlanned && !b.DueToCome(c.On) {
		drafts = append(drafts, core.Draft{Fact: &core.ArrivalAssumed{Room: r.ID, Booking: b.ID, On: c.On}})
	}
	// A note counts as a decision, so an assumed date does without one.
	if !plain || b.Noted != nil || b.NoteWasUndone() && !c.AsPlanned || overrules {
		note := &core.StayNoted{Room: r.ID, Booking: b.ID, Came: c.On}
		if !b.LeftOn.IsZero() && b.LeftOn < c.On {
			return nil, core.Errorf(core.Invalid, "The guest left on %s, so they cannot have arrived on %s. Correct the leaving date first.", b.LeftOn.Long(), c.On.Long()).On("on")
		}
		drafts = append(drafts, core.Draft{Fact: note})
	}
	checks, err := carryChecks(v, r, b)
	return slices.Concat(drafts, markArrival(b, r.ID, c.On, today), endJoined(r, b, today), checks), err
}

// checkOver checks that a day is neither in the future nor more than two years ago.
func checkOver(on, today core.Date, what string) error {
	switch {
	case on > today:
		return core.Errorf(core.Invalid, "%s is in the future. You can only record the %s after it has happened.", on.Long(), what).On("on")
	case on < today-core.MaxNoteAge:
		return core.Errorf(core.Invalid, "%s is more than 2 years ago. You can only record nights from %s onwards.", on.Long(), (today - core.MaxNoteAge).Long()).On("on")
	}
	return nil
}

// markArrival drafts a BookingArrivedOn for the nearest booked day, because keepers ignore notes. It
// returns nil if there is no such day or it is already recorded.
func markArrival(b *core.Booking, room core.ID, on, today core.Date) []core.Draft {
	m := b.Marked()
	on = max(b.Dates.From, min(on, b.Dates.To-1))
	if m.State != core.StateConfirmed && m.State != core.StateArrived || on > today || on == m.Came {
		return nil
	}
	return []core.Draft{{Subject: room, Fact: &core.BookingArrivedOn{Booking: b.ID, On: on}}}
}

// MarkLeft records the guest's departure: on time, early or late. It can be repeated to correct the date, up to two
// years back. A departure on the day of arrival means that no night was slept.
type MarkLeft struct {
	Booking core.ID
	// On is the morning of leaving. Zero is today, or the end of the booking where that is over. When only the reason
	// of a recorded departure is corrected, zero keeps its date.
	On core.Date
	// Reason is for an early departure. In a correction, ReasonOther keeps the earlier reason, unless DropReason is set.
	Reason     core.Reason
	DropReason bool
	AsPlanned  bool // as in [MarkArrived]
}

// Decide implements [command.Command].
func (c MarkLeft) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideNone)
	if err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	today, m := now.Date(), b.Marked()
	explains := c.Reason != core.ReasonOther || c.DropReason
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
	case b.ArrivedOn.IsZero() && (b.State == core.StateConfirmed || b.State != core.StateDraft && b.Dates.From <= today):
		return nil, command.SuggestInstead(v, core.Errorf(core.Refused, "The guest’s arrival has not been recorded."),
			command.Way{Label: "Record arrival", Say: "Record their arrival first.", Do: arrivalWay(v, b).Do},
			command.Way{Label: "Cancel booking", Say: "Cancel the booking if they are not coming.", Do: CancelBooking{Booking: b.ID, Reason: c.Reason}})
	case b.ArrivedOn.IsZero():
		return nil, refuseInState(v, b, r)
	case c.On < b.ArrivedOn:
		return nil, core.Errorf(core.Invalid, "The guest arrived on %s, so they cannot have left on %s. Correct the date.", b.ArrivedOn.Long(), c.On.Long()).On("on")
	}
	if err := checkOver(c.On, today, "departure"); err != nil {
		return nil, err
	}
	last := min(b.Dates.To, b.Held.To)
	plain := (m.State == core.StateArrived || m.State == core.StateEndedEarly || m.State == core.StateCompleted) && c.On >= m.Came && c.On <= last && !m.Came.IsZero()
	if !plain {
		if err := CheckNobodyElse(r, b.ID, core.Range{From: b.ArrivedOn, To: c.On}); err != nil {
			return nil, err
		}
	}
	var drafts []core.Draft
	// The same date is written again for another reason, or to withdraw an undoing. A private reason cannot be compared.
	again := !b.Undo.Ask.IsZero() || c.DropReason ||
		explains && (c.Reason.Plain() != b.Reason || c.Reason != c.Reason.Plain() && c.Reason != core.ReasonSafety)
	if !c.AsPlanned && b.DepartureOverrules(c.On, v.Next(0).Device) {
		drafts = append(drafts, core.Draft{Fact: &core.StayNoted{Room: r.ID, Booking: b.ID, Came: b.ArrivedOn, Left: c.On}})
	} else if (!plain || b.Noted != nil || b.NoteWasUndone()) && (c.On != b.LeftOn || again) {
		drafts = append(drafts, core.Draft{Fact: &core.StayNoted{Room: r.ID, Booking: b.ID, Left: c.On}})
	}
	return append(drafts, markDeparture(b, r.ID, c, last, today, again)...), nil
}

// markDeparture is markArrival for the day of leaving.
func markDeparture(b *core.Booking, room core.ID, c MarkLeft, last, today core.Date, again bool) []core.Draft {
	m := b.Marked()
	var drafts []core.Draft
	if m.State == core.StateConfirmed {
		if drafts = markArrival(b, room, b.ArrivedOn, today); len(drafts) == 0 {
			return nil
		}
		m = core.MarkedStay{State: core.StateArrived, Came: drafts[0].Fact.(*core.BookingArrivedOn).On}
	}
	if m.State != core.StateArrived && m.State != core.StateEndedEarly && m.State != core.StateCompleted || m.Came.IsZero() || last < m.Came {
		return drafts
	}
	on := max(m.Came, min(c.On, last))
	if on > today || m.State != core.StateArrived && on == m.Left && !again {
		return drafts
	}
	return append(drafts, core.Draft{Subject: room, Fact: &core.BookingLeftOn{Booking: b.ID, On: on, Reason: c.Reason}})
}

// CheckNobodyElse refuses nights on which other guests had the room.
func CheckNobodyElse(r *core.Room, booking core.ID, nights core.Range) error {
	this, _ := r.BookingByID(booking)
	for _, b := range r.Bookings {
		if b.ID == booking || this != nil && slices.Equal(b.Facts.People, this.Facts.People) {
			continue
		}
		theirs := []core.Range{b.Held}
		if !b.ArrivedOn.IsZero() { // an offline keeper has not yet released the unused nights
			theirs = []core.Range{b.Stay(nil).Clip(b.Held)}
		}
		if b.Noted != nil {
			theirs = b.Noted.Nights
		}
		if !b.Promised() && b.ArrivedOn.IsZero() {
			continue // nobody slept there
		}
		for _, t := range theirs {
			if t = t.Clip(nights); t.Nights() > 0 {
				return core.Errorf(core.NotFree, "Another guest had the room on the night of %s. "+
					"Correct this date, or correct the other guest’s dates first.", t.From.Long()).On("on")
			}
		}
	}
	return nil
}

// NoteStay records nights that were slept without a booking. The host's side and the guests' leads may do it.
type NoteStay struct {
	Room     core.ID
	Arrivals []core.ID
	Nights   core.Range
	Note     string
	Week     core.Pence // zero is the rent that was listed on the first night
}

// Decide implements [command.Command].
func (c NoteStay) Decide(v command.View) ([]core.Draft, error) {
	drafts, err := c.DecideWithoutTerms(v)
	if err != nil {
		return nil, err
	}
	return WithTerms(v, drafts, core.ID{})
}

// DecideWithoutTerms is Decide for a caller that applies [WithTerms] to all its drafts, or needs no terms.
func (c NoteStay) DecideWithoutTerms(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	today := core.DateOf(v.Now())
	if err := rooms.CheckDates(c.Nights); err != nil {
		return nil, err
	}
	if c.Nights.To > today {
		return nil, core.Errorf(core.Invalid, "You can only record nights in the past. For nights from %s onwards, a lead must "+
			"request the room.", today.Long()).On("dates")
	}
	find := v.Arrival
	if !r.MayAnswer(v.System(), v.Actor(), today) {
		find = func(id core.ID) (*core.Arrival, error) { return guests.ArrivalToChange(v, id) }
	}
	p, err := gatherParty(v, c.Arrivals, find)
	if err != nil {
		return nil, err
	}
	d, err := p.note(v, r, c.Nights, c.Week, c.Note)
	if err != nil {
		return nil, err
	}
	if !v.System().ActsFor(v.Actor(), p.facts.GuestOrg, today) {
		delete(d.Private.Seal[0].Fields, core.FieldName) // only aliases: the leads read the names from the arrivals
	}
	shortened, err := p.takeOverImported(v, c.Nights)
	if err != nil {
		return nil, err
	}
	return append([]core.Draft{d}, shortened...), nil
}

// Undo implements [command.Undoable].
func (c NoteStay) Undo(r command.Receipt) (command.Command, bool) {
	return undoNotedStay{MarkLeft{Booking: r.Began[0], On: c.Nights.From}, r.Refs}, true
}

// split divides a request's dates into past nights, which can only be noted, and nights to request.
func (c *RequestBooking) split(today core.Date) (over, ahead core.Range) {
	if !c.Booking.IsZero() || c.Dates.From >= today {
		return core.Range{}, c.Dates
	}
	return core.Range{From: c.Dates.From, To: min(c.Dates.To, today)}, core.RangeOrZero(core.Range{From: today, To: c.Dates.To})
}

// note drafts a StayNoted for past nights that were agreed outside Settle, for example by telephone.
func (p *party) note(v command.View, r *core.Room, nights core.Range, week core.Pence, text string) (core.Draft, error) {
	today := core.DateOf(v.Now())
	switch {
	case nights.From < today-core.MaxNoteAge:
		return core.Draft{}, core.Errorf(core.Invalid, "%s is more than 2 years ago. To count older nights, import them as a finished stay. "+
			"Use the Import page or settlectl import stays.", nights.From.Long()).On("on")
	case r.Week == 0:
		return core.Draft{}, core.Errorf(core.Refused, "You cannot record nights because this room has no rent yet. Ask the host to set the rent.")
	}
	for _, b := range r.Bookings {
		if both := b.Stay(nil).Clip(nights); both.Nights() > 0 && slices.Equal(b.Facts.People, p.facts.People) {
			return core.Draft{}, core.Errorf(core.NotFree, "The nights from %s have already been recorded for this guest.", both).On("dates")
		}
	}
	if err := CheckUnbooked(v, r, p.facts.People, nights); err != nil {
		return core.Draft{}, err
	}
	d, err := p.draft(v, r, nights, text)
	if err != nil {
		return core.Draft{}, err
	}
	if p.facts.Week, err = pastRent(v, r, week, nights.From); err != nil {
		return core.Draft{}, err
	}
	p.facts.Deadline = core.InstantOf(v.Now())
	d.Subject, d.Fact = core.ID{}, &core.StayNoted{Room: r.ID, Came: nights.From, Left: nights.To, Facts: p.facts}
	return d, nil
}
