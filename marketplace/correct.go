package marketplace

import (
	"cmp"
	"slices"
)

// CorrectBooking puts a slip right, all at once or not at all. Zero values stay as they are. It is made of the ordinary
// commands, so their refusals apply.
type CorrectBooking struct {
	Booking ID

	Dates  Range   // the nights slept or, where those are not recorded yet, the nights booked
	Reason *Reason // for leaving early
	Week   Pence
	From   Date    // the first night at Week; zero is the whole stay
	Pays   Command // sets who pays

	NotArrived bool // undoes the arrival
	Reinstate  bool // undoes a cancellation, refusal, withdrawal, departure, move or no-show
	Mistake    bool // the stay never happened

	Agreed bool // the host has told the lead that they agree; otherwise they are asked or told
}

// Decide implements [Command].
func (c CorrectBooking) Decide(v View) ([]Draft, error) {
	x, err := c.run(v)
	if err != nil {
		return nil, err
	}
	return x.batch.drafts, nil
}

// CorrectionWay leads to where a mistaken arrival is undone or changed.
func CorrectionWay(booking ID) Way {
	return Way{Label: "Correct this booking", Do: CorrectBooking{Booking: booking, NotArrived: true}, Open: true}
}

// Departure returns the part that corrects a departure.
func (c CorrectBooking) Departure() MarkLeft {
	left := MarkLeft{Booking: c.Booking, On: c.Dates.To}
	switch {
	case c.Mistake:
		left.Reason = ReasonAddedByMistake
	case c.Reason != nil:
		left.Reason, left.DropReason = *c.Reason, *c.Reason == ReasonOther
	}
	return left
}

// correcting is a [CorrectBooking] in progress. Each step sees the room as the earlier steps left it.
type correcting struct {
	CorrectBooking
	batch *batchView
	was   *Booking
	side  Side
	now   Instant
}

// run first applies any commands that have to come before the correction.
func (c CorrectBooking) run(v View, first ...Command) (*correcting, error) {
	_, isDry := ViewAs[dryRun](v)
	v = withPast(v)
	if isDry {
		v = dryRun{v}
	}
	r, b, err := onSide(v, c.Booking, SideNone)
	if err != nil {
		return nil, err
	}
	x := &correcting{CorrectBooking: c, batch: newBatchView(v), was: b, now: InstantOf(v.Now())}
	x.side = r.SideOf(v.System(), b, v.Actor(), x.now.Date())
	if err := cmp.Or(x.check(r), x.batch.follow(r.ID)); err != nil {
		return nil, err
	}
	for _, command := range first {
		if err := x.batch.decide(command); err != nil {
			return nil, err
		}
	}
	steps := []func(*Room, *Booking) error{x.undo, x.correctNights, x.correctTerms, x.correctPayer, x.tellHost}
	switch {
	case c.Mistake:
		steps = []func(*Room, *Booking) error{x.remove, x.tellHost}
	case c.Reinstate && b.IsCalledOff():
		steps = []func(*Room, *Booking) error{x.bookAgain}
	}
	for _, step := range steps {
		r, b, err := bookingOf(x.batch, c.Booking)
		if err != nil {
			return nil, err
		}
		if err := step(r, b); err != nil {
			return nil, err
		}
	}
	return x, nil
}

func (x *correcting) check(r *Room) error {
	booksAgain := x.Reinstate && x.was.IsCalledOff()
	changesTerms := x.Week != 0 || x.Pays != nil || x.Reason != nil || x.NotArrived
	switch {
	case x.Mistake && (changesTerms || x.Reinstate || x.Dates != Range{}):
		return Errorf(Invalid, "You cannot remove a stay and correct its details at the same time. Choose one.")
	case booksAgain && changesTerms:
		return Errorf(Invalid, "Reinstate the booking first, then correct the new booking.")
	case !x.From.IsZero() && x.Week == 0:
		return Errorf(Invalid, "Enter the rent that applies from %s.", x.From.Long()).On("rent")
	case x.Reason != nil && x.was.LeftOn.IsZero():
		return Errorf(Invalid, "The guest’s departure has not been recorded, so it has no reason to correct.").On("reason")
	}
	if x.Mistake || booksAgain {
		if _, _, err := onSide(x.batch, x.Booking, SideGuest); err != nil {
			return errLeadUndoes()
		}
	}
	if !x.Agreed {
		return nil
	}
	if _, _, err := onSide(x.batch, x.Booking, SideHost); err != nil {
		return Errorf(NotAllowed, "Only a lead at %s or a coordinator can record that this host has agreed. "+
			"Make the correction without --agreed, and Settle will ask or tell the host.", OrgLabel(r.Facts.HostOrg))
	}
	return refuseAnswerFor(x.batch, r.Facts.Host)
}

func (x *correcting) remove(r *Room, b *Booking) error {
	if b.State != StateDraft && b.nightsInUse(x.now).Nights() <= 0 {
		return nil
	}
	drafts, err := b.takeBack(x.batch, r.ID, ReasonAddedByMistake)
	x.batch.take(drafts)
	return err
}

func (x *correcting) undo(_ *Room, b *Booking) error {
	if x.Reinstate {
		if err := x.batch.decide(UndoDeparture{Booking: b.ID}); err != nil {
			return err
		}
	}
	if x.NotArrived {
		return x.batch.decide(UndoArrival{Booking: b.ID})
	}
	return nil
}

// correctNights corrects the dates that have happened. It leaves the others to correctTerms.
func (x *correcting) correctNights(_ *Room, b *Booking) error {
	if b.ArrivedOn.IsZero() {
		return nil
	}
	var marks []Command
	came, left := cmp.Or(x.Dates.From, b.ArrivedOn), x.Departure()
	if came != b.ArrivedOn {
		marks = append(marks, MarkArrived{Booking: b.ID, On: came})
	}
	x.Dates.From = 0
	if hasLeft := !b.LeftOn.IsZero() || left.On < x.now.Date(); hasLeft {
		if x.Reason != nil || !left.On.IsZero() && left.On != cmp.Or(b.LeftOn, b.Dates.To) {
			marks = append(marks, left)
		}
		x.Dates.To = 0
	}
	if !b.LeftOn.IsZero() && came > b.LeftOn { // at no point may the guest leave before they arrive
		slices.Reverse(marks)
	}
	for _, mark := range marks {
		if err := x.batch.decide(mark); err != nil {
			return err
		}
	}
	return nil
}

// correctTerms proposes the booked dates and the rent. Where it can, it uses an ordinary change, which every version reads.
func (x *correcting) correctTerms(r *Room, b *Booking) error {
	agreed, week := b.Agreed()
	dates := Range{cmp.Or(x.Dates.From, agreed.From), cmp.Or(x.Dates.To, agreed.To)}
	change := ProposeChange{Booking: b.ID, Side: x.side, Dates: dates, Week: week}
	from := x.From
	if from <= cmp.Or(b.ArrivedOn, dates.From) {
		from = MinDate
	}
	if end := cmp.Or(b.LeftOn, dates.To); from >= end {
		return Errorf(Invalid, "Enter a night before the leaving date (%s).", end.Long()).On("from")
	}
	reprices := x.Week != 0 && !b.costs(x.Week, from)
	moves := dates != agreed && dates != b.Dates
	if !moves && !reprices {
		return nil
	}
	if err := x.withdrawOwnProposal(b); err != nil {
		return err
	}
	if reprices && from == MinDate && dates.From > x.now.Date() && r.canChangeRent(b, x.Week) {
		change.Week, reprices = x.Week, false
	}
	if moves || change.Week != week {
		if err := x.propose(change.Decide(x.batch)); err != nil {
			return err
		}
	}
	if reprices {
		return x.propose(r.repricing(x.batch, b, x.side, x.Week, from))
	}
	return nil
}

// withdrawOwnProposal lets a proposal be corrected in its turn. The other side's has to be answered first.
func (x *correcting) withdrawOwnProposal(b *Booking) error {
	open, ok := b.OpenChange(x.now)
	switch {
	case !ok:
		return nil
	case open.Facts.Side != x.side || open.Facts.Dates != b.Dates && x.Dates == Range{} || open.Facts.Week != b.Week && x.Week == 0:
		return open.refuseAnother()
	}
	return x.batch.decide(AnswerChange{Booking: b.ID})
}

func (x *correcting) propose(proposal []Draft, err error) error {
	if err != nil {
		return err
	}
	x.batch.take(proposal)
	if x.Agreed && x.side == SideGuest {
		return x.batch.decide(AnswerChange{Booking: x.Booking, Agree: true})
	}
	return nil
}

func (x *correcting) correctPayer(r *Room, b *Booking) error {
	if x.Pays == nil {
		return nil
	}
	drafts, err := x.Pays.Decide(x.batch)
	if len(drafts) > 0 && (b.promised() || !b.ArrivedOn.IsZero()) {
		drafts = append(drafts, Draft{Fact: &StayCorrected{Room: r.ID, Booking: b.ID, Payer: true}})
	}
	x.batch.take(drafts)
	return err
}

func (x *correcting) tellHost(r *Room, b *Booking) error {
	changed := b.ArrivedOn != x.was.ArrivedOn || b.LeftOn != x.was.LeftOn
	isUndoing := x.NotArrived || x.Reinstate // it restores what the host agreed to
	if changed && !isUndoing && x.side == SideGuest {
		x.batch.take([]Draft{{Fact: &StayCorrected{Room: r.ID, Booking: b.ID, Mistake: x.Mistake, Agreed: x.Agreed}}})
	}
	if changed && x.NotArrived && x.side == SideGuest { // so that no export assumes it again
		x.batch.take([]Draft{{Fact: &NotMovedIn{Org: b.Facts.GuestOrg, Booking: b.ID}}})
	}
	return nil
}

// Preview returns the drafts, and the booking as it will be once everyone has answered. A booking that is reinstated gives
// way to another.
func (c CorrectBooking) Preview(v View) (after *Booking, _ []Draft, _ error) {
	return c.PreviewAfter(v)
}

// PreviewAfter is Preview as if other commands about the booking had been saved.
func (c CorrectBooking) PreviewAfter(v View, first ...Command) (after *Booking, _ []Draft, _ error) {
	x, err := c.run(v, first...)
	if err != nil {
		return nil, nil, err
	}
	r, b, err := bookingOf(x.batch, c.Booking)
	if err != nil {
		return nil, nil, err
	}
	for _, d := range x.batch.drafts {
		switch link := d.Fact.(type) {
		case *BookingReinstated:
			after, _ = r.BookingByID(link.As)
		case *StayAgreed: // its past nights are recorded once the keeper has answered
			next, _ := r.BookingByID(link.Booking)
			next.Dates.From = link.From
		}
	}
	if after != nil {
		return after, x.batch.drafts, nil
	}
	if b.undoWaits(x.now) {
		b.State, b.LeftOn = StateConfirmed, 0
	}
	for _, change := range b.Changes {
		isOld := slices.ContainsFunc(x.was.Changes, func(old BookingChange) bool { return old.ID == change.ID })
		if !isOld && change.State != ChangeInEffect {
			if change.RentFrom.IsZero() && change.Facts.Week == x.was.Week {
				change.Facts.Week = b.Week
			}
			b = b.After(&change, x.now.Date())
		}
	}
	return b, x.batch.drafts, nil
}

// Counted returns the nights that the booking stands for, as slept or else as booked, and their rent.
func (b *Booking) Counted(now Instant) (Range, Pence) {
	nights := b.nightsInUse(now)
	s := Stay{Week: b.Week, Earlier: b.Earlier, Paid: nights}
	return nights, s.Rent()
}
