package arrivals

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// RecordLeaving records that someone has left their trust, and closes their record.
type RecordLeaving struct {
	Arrival core.ID
	On      core.Date // zero is today
	Open    *Agreed   // see [ArrivalDetail.Closing]

	// These are optional. They are for the trust's leads, and a pastoral person who is a coordinator.
	Because LeavingReason
	Why     string
}

// Decide implements [command.Command].
func (c RecordLeaving) Decide(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	today := core.DateOf(v.Now())
	if c.On > today || !c.On.IsZero() && c.On < a.Facts.At.Date() {
		return nil, core.Errorf(core.Invalid, "The leaving date cannot be in the future, or before they arrived (%s).", a.Facts.At.Date().Long()).On("on")
	}
	if c.Because != "" && !slices.Contains(LeavingReasons, c.Because) {
		return nil, core.Errorf(core.Invalid, "Select a reason for leaving from the list.").On("because")
	}
	closing, err := CloseArrival{Arrival: a.ID, Reason: core.ReasonLeft, Open: c.Open}.Decide(v)
	if err != nil {
		return nil, err
	}
	ticks, err := a.Journey.ReadTicks(v.Opened)
	if err != nil {
		return nil, err
	}
	left := &core.StepTicked{Arrival: a.ID, Step: core.LeftKey, State: core.StepDone, On: cmp.Or(c.On, today)}
	for _, t := range append(ticks[core.LeftKey], ticks[core.LeftReasonKey]...) {
		left.Undoes = append(left.Undoes, t.Ref)
	}
	drafts := append([]core.Draft{{Fact: left}}, closing...)
	why, err := command.Tidy("reason", c.Why, core.MaxProse)
	if err != nil || why == "" && c.Because == "" {
		return drafts, err
	}
	fields := tickFields((&core.StepTicked{Step: core.LeftReasonKey, State: core.StepDone, On: left.On}))
	Leaving{Because: c.Because, Why: why}.addTo(fields)
	reason, err := SealAnew(v, a, &core.StepTicked{Arrival: a.ID}, fields)
	return append(reason, drafts...), err
}

func (p *planner) readLeaving() error {
	p.Left = p.in.Arrival.LeftOn()
	leaving, err := LeavingOf(p.in.Arrival, p.in.Open)
	p.LeftBecause = leaving.Because
	p.LeftWhy = leaving.Why
	return err
}

// LeavingWords says when they left their trust, and why if the reader may know. It is empty if they have not.
func (j *Journey) LeavingWords() string {
	if j.Left.IsZero() {
		return ""
	}
	words := "Left the trust on " + j.Left.Long() + "."
	if j.LeftBecause != "" || j.LeftWhy != "" {
		words += " Reason:"
	}
	if j.LeftBecause != "" {
		words += " " + j.LeftBecause.Label() + "."
	}
	if j.LeftWhy != "" {
		words += " “" + j.LeftWhy + "”"
	}
	return words
}

// ClosingWarnings says what closing the record does not end.
func (d *ArrivalDetail) ClosingWarnings() (all []string) {
	for _, b := range d.Bookings {
		if b.State == core.StateArrived && b.People < 2 {
			all = append(all, "Their stay in “"+b.RoomTitle+"” continues, and so does any rent that the trust pays. "+
				"Agree a leaving date with the host, and who will pay until then.")
		}
	}
	if warning := bookings.LeavingWarning(d.Home); warning != "" {
		all = append(all, warning)
	}
	return all
}

// CloseArrival records that a newcomer will not come, or has settled in, and ends their open bookings and pairings.
type CloseArrival struct {
	Arrival core.ID
	Reason  core.Reason
	Open    *Agreed // what to end; nil for nothing
}

// Agreed lists open bookings and pairings. A booking that is shared continues for the other guests.
type Agreed struct {
	Bookings []core.ID
	Pairings []core.ID
}

// Closing returns the command that closes the arrival and ends all that is open, and the people who will be told.
func (d *ArrivalDetail) Closing(why core.Reason) (c CloseArrival, told []string) {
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
		if b.State.In(core.StateDraft, core.StateRequested, core.StateAccepted, core.StateConfirmed, core.StateConflict) || b.State == core.StateArrived && b.People > 1 {
			open.Bookings = append(open.Bookings, b.Booking)
			if b.State != core.StateDraft && b.State != core.StateArrived {
				tell(b.HostName, b.HostOrg)
			}
		}
	}
	for i := range d.Pairings {
		if p := &d.Pairings[i]; p.State == core.PairingAsked || p.State == core.PairingAccepted {
			open.Pairings = append(open.Pairings, p.Pairing)
			if bookings.NeverCame(why) || !p.Over {
				tell(p.Volunteer, "")
			}
		}
	}
	return CloseArrival{Arrival: d.Arrival, Reason: why, Open: &open}, told
}

// Decide implements [command.Command].
func (c CloseArrival) Decide(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	if a.Closed {
		return nil, core.Errorf(core.Refused, "This arrival’s record is already closed.")
	}
	if c.Reason == core.ReasonArrivalCancelled {
		if err := refuseIfArrived(v, a); err != nil {
			return nil, err
		}
	}
	open := Agreed{}
	if c.Open != nil {
		open = *c.Open
	}
	var drafts []core.Draft
	add := func(more []core.Draft, err error) error {
		drafts = append(drafts, more...)
		return err
	}
	beds, err := v.Index().BedsOf(a.ID)
	if err != nil {
		return nil, err
	}
	whereabouts := guests.Whereabouts{Arrival: a, Beds: beds}
	for _, id := range open.Bookings {
		_, b, err := bookings.BookingOf(v, id)
		if err != nil {
			return nil, err
		}
		if remove, known := bookings.RemovalOnClosing(b, whereabouts, c.Reason, core.InstantOf(v.Now())); known {
			if err := add(remove.Decide(v)); err != nil {
				return nil, err
			}
		}
		if !slices.Equal(b.Guests(), []core.ID{a.ID}) {
			continue
		}
		switch b.StateAt(core.InstantOf(v.Now())) {
		case core.StateDraft, core.StateRequested, core.StateAccepted:
			err = add(bookings.WithdrawBooking{Booking: id}.Decide(v))
		case core.StateConfirmed, core.StateConflict:
			err = add(bookings.CancelBooking{Booking: id, Side: core.SideGuest, Reason: c.Reason}.Decide(v))
		default:
		}
		if err != nil {
			return nil, err
		}
	}
	for _, id := range open.Pairings {
		o, p, err := volunteers.PartyTo(v, id)
		if err != nil {
			return nil, err
		}
		if p.Facts.Arrival != a.ID || p.State != core.PairingAsked && p.State != core.PairingAccepted {
			continue
		}
		if err := add(c.endHelp(v, a, o.Facts.Kind, p)); err != nil {
			return nil, err
		}
	}
	return append(drafts, core.Draft{Subject: a.ID, Fact: &core.ArrivalClosed{Reason: c.Reason}}), nil
}

// refuseIfArrived includes a stay whose nights have passed, because its rent would still be owed.
func refuseIfArrived(v command.View, a *core.Arrival) error {
	today := core.DateOf(v.Now())
	for _, nights := range []core.Range{{From: today, To: today + core.EarlyArrivalDays}, {From: today - core.MaxNoteAge, To: today}} {
		id, err := v.BookedElsewhere(a.ID, nights, core.ID{})
		if err != nil {
			return err
		}
		if _, b, err := bookings.BookingOf(v, id); err == nil && b.State == core.StateArrived && len(b.Guests()) == 1 {
			return bookings.RefuseEnd(v, b, core.ReasonArrivalCancelled)
		}
	}
	return nil
}

// endHelp withdraws a pairing, so that its volunteer is told. Help that has already been given is not withdrawn.
func (c CloseArrival) endHelp(v command.View, a *core.Arrival, kind core.OfferKind, p *core.Pairing) ([]core.Draft, error) {
	help := volunteers.PairingRow{Kind: kind, State: p.State, At: p.Facts.At, Contacts: p.Contacts}
	help.Begins = max(a.Facts.At, p.AnsweredAt).Date()
	switch {
	case bookings.NeverCame(c.Reason) || !help.IsOverAt(core.InstantOf(v.Now())):
		return volunteers.TakeBackPairing{Pairing: p.ID, Reason: c.Reason}.Decide(v)
	case kind.OneOff(): // someone still has to record whether it happened
		return nil, nil
	}
	return volunteers.FinishPairing{Pairing: p.ID, To: core.PairingEnded}.Decide(v)
}
