package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// CorrectBooking puts a slip right, all at once or not at all. Zero values stay as they are. It is made of the ordinary
// commands, so their refusals apply.
type CorrectBooking struct {
	Booking core.ID

	Dates  core.Range   // the nights slept or, where those are not recorded yet, the nights booked
	Reason *core.Reason // for leaving early
	Week   core.Pence
	From   core.Date       // the first night at Week; zero is the whole stay
	Pays   command.Command // sets who pays

	HasLeft    bool // a leaving date of today is a departure, as an earlier one always is, and not a change to agree
	NotArrived bool // undoes the arrival
	Reinstate  bool // undoes a cancellation, refusal, withdrawal, departure, move or no-show
	Mistake    bool // the stay never happened

	Agreed bool // the host has told the lead that they agree; otherwise they are asked or told
}

// Decide implements [command.Command].
func (c CorrectBooking) Decide(v command.View) ([]core.Draft, error) {
	x, err := c.run(v)
	if err != nil {
		return nil, err
	}
	return x.batch.Drafts, nil
}

// CorrectionWay leads to where a mistaken arrival is undone or changed.
func CorrectionWay(booking core.ID) command.Way {
	return command.Way{Label: "Correct this booking", Do: CorrectBooking{Booking: booking, NotArrived: true}, Open: true}
}

// Departure returns the part that corrects a departure.
func (c CorrectBooking) Departure() MarkLeft {
	left := MarkLeft{Booking: c.Booking, On: c.Dates.To}
	switch {
	case c.Mistake:
		left.Reason = core.ReasonAddedByMistake
	case c.Reason != nil:
		left.Reason, left.DropReason = *c.Reason, *c.Reason == core.ReasonOther
	}
	return left
}

// correcting is a [CorrectBooking] in progress. Each step sees the room as the earlier steps left it.
type correcting struct {
	CorrectBooking
	batch *command.BatchView
	was   *core.Booking
	side  core.Side
	now   core.Instant
}

// run first applies any commands that have to come before the correction.
func (c CorrectBooking) run(v command.View, first ...command.Command) (*correcting, error) {
	_, isDry := command.ViewAs[command.DryRun](v)
	v = command.WithPast(v)
	if isDry {
		v = command.DryRun{View: v}
	}
	r, b, err := OnSide(v, c.Booking, core.SideNone)
	if err != nil {
		return nil, err
	}
	x := &correcting{CorrectBooking: c, batch: command.NewBatchView(v), was: b, now: core.InstantOf(v.Now())}
	x.side = r.SideOf(v.System(), b, v.Actor(), x.now.Date())
	if err := x.check(r); err != nil {
		return nil, err
	}
	if err := x.batch.Follow(r.ID); err != nil {
		return nil, err
	}
	for _, command := range first {
		if err := x.batch.Decide(command); err != nil {
			return nil, err
		}
	}
	steps := []func(*core.Room, *core.Booking) error{x.undo, x.correctNights, x.correctTerms, x.correctPayer, x.tellHost}
	switch {
	case c.Mistake:
		steps = []func(*core.Room, *core.Booking) error{x.remove, x.tellHost}
	case c.Reinstate && b.IsCalledOff():
		steps = []func(*core.Room, *core.Booking) error{x.bookAgain}
	}
	for _, step := range steps {
		r, b, err := BookingOf(x.batch, c.Booking)
		if err != nil {
			return nil, err
		}
		if err := step(r, b); err != nil {
			return nil, err
		}
	}
	return x, nil
}

func (x *correcting) check(r *core.Room) error {
	booksAgain := x.Reinstate && x.was.IsCalledOff()
	changesTerms := x.Week != 0 || x.Pays != nil || x.Reason != nil || x.NotArrived
	switch {
	case x.Mistake && (changesTerms || x.Reinstate || x.Dates != core.Range{}):
		return core.Errorf(core.Invalid, "You cannot remove a stay and correct its details at the same time. Choose one.")
	case booksAgain && changesTerms:
		return core.Errorf(core.Invalid, "Reinstate the booking first, then correct the new booking.")
	case !x.From.IsZero() && x.Week == 0:
		return core.Errorf(core.Invalid, "Enter the rent that applies from %s.", x.From.Long()).On("rent")
	case x.Reason != nil && x.was.LeftOn.IsZero():
		return core.Errorf(core.Invalid, "The guest’s departure has not been recorded, so it has no reason to correct.").On("reason")
	}
	if x.Mistake || booksAgain {
		if _, _, err := OnSide(x.batch, x.Booking, core.SideGuest); err != nil {
			return errLeadUndoes()
		}
	}
	if !x.Agreed {
		return nil
	}
	if _, _, err := OnSide(x.batch, x.Booking, core.SideHost); err != nil {
		return core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can record that this host has agreed. "+
			"Make the correction without --agreed, and Settle will ask or tell the host.", command.OrgLabel(r.Facts.HostOrg))
	}
	return members.RefuseAnswerFor(x.batch, r.Facts.Host)
}

func (x *correcting) remove(r *core.Room, b *core.Booking) error {
	if b.State != core.StateDraft && NightsInUse(b, x.now).Nights() <= 0 {
		return nil
	}
	drafts, err := TakeBack(x.batch, b, r.ID, core.ReasonAddedByMistake)
	x.batch.Take(drafts)
	return err
}

func (x *correcting) undo(_ *core.Room, b *core.Booking) error {
	if x.Reinstate {
		if err := x.batch.Decide(UndoDeparture{Booking: b.ID}); err != nil {
			return err
		}
	}
	if x.NotArrived {
		return x.batch.Decide(UndoArrival{Booking: b.ID})
	}
	return nil
}

// correctNights corrects the dates that have happened. It leaves the others to correctTerms.
func (x *correcting) correctNights(_ *core.Room, b *core.Booking) error {
	if b.ArrivedOn.IsZero() {
		return nil
	}
	var marks []command.Command
	came, left := cmp.Or(x.Dates.From, b.ArrivedOn), x.Departure()
	if came != b.ArrivedOn {
		marks = append(marks, MarkArrived{Booking: b.ID, On: came})
	}
	x.Dates.From = 0
	if hasLeft := x.HasLeft || !b.LeftOn.IsZero() || left.On < x.now.Date(); hasLeft {
		if x.Reason != nil || !left.On.IsZero() && left.On != cmp.Or(b.LeftOn, b.Dates.To) {
			marks = append(marks, left)
		}
		x.Dates.To = 0
	}
	if !b.LeftOn.IsZero() && came > b.LeftOn { // at no point may the guest leave before they arrive
		slices.Reverse(marks)
	}
	for _, mark := range marks {
		if err := x.batch.Decide(mark); err != nil {
			return err
		}
	}
	return nil
}

// correctTerms proposes the booked dates and the rent. Where it can, it uses an ordinary change, which every version reads.
func (x *correcting) correctTerms(r *core.Room, b *core.Booking) error {
	agreed, week := b.Agreed()
	dates := core.Range{From: cmp.Or(x.Dates.From, agreed.From), To: cmp.Or(x.Dates.To, agreed.To)}
	change := ProposeChange{Booking: b.ID, Side: x.side, Dates: dates, Week: week}
	from := x.From
	if from <= cmp.Or(b.ArrivedOn, dates.From) {
		from = core.MinDate
	}
	if end := cmp.Or(b.LeftOn, dates.To); from >= end {
		return core.Errorf(core.Invalid, "Enter a night before the leaving date (%s).", end.Long()).On("from")
	}
	reprices := x.Week != 0 && !costs(b, x.Week, from)
	moves := dates != agreed && dates != b.Dates
	if !moves && !reprices {
		return nil
	}
	if err := x.withdrawOwnProposal(b); err != nil {
		return err
	}
	if reprices && from == core.MinDate && dates.From > x.now.Date() && canChangeRent(r, b, x.Week) {
		change.Week, reprices = x.Week, false
	}
	if moves || change.Week != week {
		if err := x.propose(change.Decide(x.batch)); err != nil {
			return err
		}
	}
	if reprices {
		return x.propose(repricing(x.batch, r, b, x.side, x.Week, from))
	}
	return nil
}

// withdrawOwnProposal lets a proposal be corrected in its turn. The other side's has to be answered first.
func (x *correcting) withdrawOwnProposal(b *core.Booking) error {
	open, ok := b.OpenChange(x.now)
	switch {
	case !ok:
		return nil
	case open.Facts.Side != x.side || open.Facts.Dates != b.Dates && x.Dates == core.Range{} || open.Facts.Week != b.Week && x.Week == 0:
		return refuseAnother(open)
	}
	return x.batch.Decide(AnswerChange{Booking: b.ID})
}

func (x *correcting) propose(proposal []core.Draft, err error) error {
	if err != nil {
		return err
	}
	x.batch.Take(proposal)
	if x.Agreed && x.side == core.SideGuest {
		return x.batch.Decide(AnswerChange{Booking: x.Booking, Agree: true})
	}
	return nil
}

func (x *correcting) correctPayer(r *core.Room, b *core.Booking) error {
	if x.Pays == nil {
		return nil
	}
	drafts, err := x.Pays.Decide(x.batch)
	if len(drafts) > 0 && (b.Promised() || !b.ArrivedOn.IsZero()) {
		drafts = append(drafts, core.Draft{Fact: &core.StayCorrected{Room: r.ID, Booking: b.ID, Payer: true}})
	}
	x.batch.Take(drafts)
	return err
}

func (x *correcting) tellHost(r *core.Room, b *core.Booking) error {
	changed := b.ArrivedOn != x.was.ArrivedOn || b.LeftOn != x.was.LeftOn
	isUndoing := x.NotArrived || x.Reinstate // it restores what the host agreed to
	if changed && !isUndoing && x.side == core.SideGuest {
		x.batch.Take([]core.Draft{{Fact: &core.StayCorrected{Room: r.ID, Booking: b.ID, Mistake: x.Mistake, Agreed: x.Agreed}}})
	}
	if changed && x.NotArrived && x.side == core.SideGuest { // so that no export assumes it again
		x.batch.Take([]core.Draft{{Fact: &core.NotMovedIn{Org: b.Facts.GuestOrg, Booking: b.ID}}})
	}
	return nil
}

// Preview returns the drafts, and the booking as it will be once everyone has answered. A booking that is reinstated gives
// way to another.
func (c CorrectBooking) Preview(v command.View) (after *core.Booking, _ []core.Draft, _ error) {
	return c.PreviewAfter(v)
}

// PreviewAfter is Preview as if other commands about the booking had been saved.
func (c CorrectBooking) PreviewAfter(v command.View, first ...command.Command) (after *core.Booking, _ []core.Draft, _ error) {
	x, err := c.run(v, first...)
	if err != nil {
		return nil, nil, err
	}
	r, b, err := BookingOf(x.batch, c.Booking)
	if err != nil {
		return nil, nil, err
	}
	for _, d := range x.batch.Drafts {
		if link, ok := d.Fact.(*core.BookingReinstated); ok {
			after, _ = r.BookingByID(link.As)
		}
	}
	next := *cmp.Or(after, b)
	for _, d := range x.batch.Drafts {
		// Past nights are only recorded once the keeper has answered.
		if agreed, ok := d.Fact.(*core.StayAgreed); ok && agreed.Booking == next.ID {
			next.Dates.From = agreed.From
		}
	}
	if after != nil {
		return &next, x.batch.Drafts, nil
	}
	if next.UndoWaits(x.now) {
		next.State, next.LeftOn = core.StateConfirmed, 0
	}
	b = &next
	for _, change := range b.Changes {
		isOld := slices.ContainsFunc(x.was.Changes, func(old core.BookingChange) bool { return old.ID == change.ID })
		if !isOld && change.State != core.ChangeInEffect {
			if change.RentFrom.IsZero() && change.Facts.Week == x.was.Week {
				change.Facts.Week = b.Week
			}
			b = b.After(&change, x.now.Date())
		}
	}
	return b, x.batch.Drafts, nil
}

// TakeBack ends a booking so that none of its nights count.
func TakeBack(v command.View, b *core.Booking, room core.ID, why core.Reason) ([]core.Draft, error) {
	cancel := CancelBooking{Booking: b.ID, Side: core.SideGuest, Reason: why}
	switch {
	case b.State == core.StateArrived:
		batch := command.NewBatchView(v)
		if err := batch.Follow(room); err != nil {
			return nil, err
		}
		if err := batch.Decide(UndoArrival{Booking: b.ID}); err != nil {
			return nil, err
		}
		if err := batch.Decide(cancel); err != nil {
			return nil, err
		}
		return batch.Drafts, nil
	case !b.ArrivedOn.IsZero():
		return MarkLeft{Booking: b.ID, On: b.ArrivedOn, Reason: why}.Decide(v)
	case b.State == core.StateConfirmed:
		return cancel.Decide(v)
	}
	return WithdrawBooking{Booking: b.ID}.Decide(v)
}
