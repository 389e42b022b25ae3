package core

// StayUndone undoes a departure, move, no-show or arrival that was recorded by mistake. It is attached to its room and
// takes no nights. If they were released, the booking stays ended until the keeper holds them again, with an entry that
// older versions read too. So every version agrees about which nights are taken.
type StayUndone struct {
	Room    ID   `cbor:"1,keyasint"`
	Booking ID   `cbor:"2,keyasint"`
	Arrival bool `cbor:"3,keyasint,omitzero"` // undoes the arrival instead of the end
}

// KeeperRefusedUndo answers a [StayUndone] whose nights are taken. It is attached to its room.
type KeeperRefusedUndo struct {
	Room    ID `cbor:"1,keyasint"`
	Booking ID `cbor:"2,keyasint"`
}

// Record implements [Attached].
func (f *StayUndone) Record() ID { return f.Room }

// Record implements [Attached].
func (f *KeeperRefusedUndo) Record() ID { return f.Room }

func (StayUndone) Kind() string        { return "stay.undone" }
func (KeeperRefusedUndo) Kind() string { return "keeper.undo_refused" }

func (StayUndone) Version() uint        { return 1 }
func (KeeperRefusedUndo) Version() uint { return 1 }

// stayUndo is what a booking remembers about undoing its end or its arrival.
type stayUndo struct {
	Step    Step // the undoing, or the keeper's refusal; zero once the booking ends again
	Ask     ID   // while it waits for the keeper: the change that the keeper's answer names
	refused bool
	byLead  bool    // the guest's side recorded the end, so the host cannot undo it
	was     stayEnd // the end that was undone
	came    Date    // an arrival that was undone, which older versions still show
	noted   bool    // a note was undone, which older versions still prefer to plain dates
}

// stayEnd is how a booking ended.
type stayEnd struct {
	state           BookingState
	reason          Reason
	left, notedLeft Date
	at              Instant
	ref             Ref
	movedTo         ID
}

// Reopens reports whether a booking that ended in this state can continue.
func (b *Booking) Reopens(state BookingState) bool {
	return !b.ConfirmedAt.IsZero() && state.In(StateEndedEarly, StateCompleted, StateMoved, StateNoShow)
}

// noteEnd follows every entry of either side. One that ends the booking, or corrects its end, replaces an undoing.
func (b *Booking) noteEnd(fact Fact, byLead bool) {
	switch fact := fact.(type) {
	case *BookingLeftOn, *BookingNoShowed, *BookingMovedTo, *BookingCancelled:
	case *StayNoted:
		if fact.Left.IsZero() {
			return
		}
	default:
		return
	}
	b.Undo = stayUndo{byLead: b.Undo.byLead || byLead, came: b.Undo.came, noted: b.Undo.noted}
}

func (f *roomFold) undoStay(e *Entry, b *Booking, a Actor, fact *StayUndone) string {
	n := f.notes[b.ID]
	going, notedLeft := b.State.In(StateConfirmed, StateArrived), n != nil && !n.left.IsZero()
	_, guest := f.room.Sides(f.sys, b, a, e.Date())
	what := "undid the departure"
	switch {
	case fact.Arrival && (!going || notedLeft || b.Stay(n).Nights() == 0):
		return "over"
	case fact.Arrival:
		what, b.Undo.came, b.State, b.ArrivedOn = "undid the arrival", b.ArrivedOn, StateConfirmed, 0
		f.dropNotes(b)
	case !b.Reopens(b.State) && (!going || !notedLeft):
		return "over"
	case b.Undo.byLead && !guest:
		return "not_allowed"
	default:
		if b.State == StateNoShow {
			what = "undid the no-show"
		} else if b.State == StateMoved {
			what = "undid the move"
		}
		b.Undo.Ask = SubjectOf(e.Ref)
		f.reopenIfHeld(e, b)
	}
	b.step(e, a.Person, what)
	b.Undo.Step, b.Undo.refused = b.Trail[len(b.Trail)-1], false
	return ""
}

// reopenIfHeld continues a booking whose end is being undone, if the calendar holds its nights.
func (f *roomFold) reopenIfHeld(e *Entry, b *Booking) bool {
	if b.Undo.Ask.IsZero() || !b.Covers() {
		return false
	}
	was := stayEnd{b.State, b.Reason, b.LeftOn, 0, b.EndedAt, b.ending, b.MovedTo}
	if n := f.notes[b.ID]; n != nil && b.State != StateNoShow {
		if was.notedLeft, n.left = n.left, 0; n.came.IsZero() {
			f.dropNotes(b)
		} else {
			f.noted = append(f.noted, noteAt{b, *n})
		}
	}
	b.State, b.Reason, b.LeftOn, b.EndedAt, b.ending, b.MovedTo = StateArrived, ReasonOther, 0, 0, Ref{}, ID{}
	if b.ArrivedOn.IsZero() {
		b.State = StateConfirmed
	}
	b.Undo.Ask, b.Undo.was, b.Undo.byLead = ID{}, was, false
	f.dateNights(e, b)
	return true
}

func (f *roomFold) dropNotes(b *Booking) {
	b.Undo.noted = b.Undo.noted || f.notes[b.ID] != nil
	delete(f.notes, b.ID)
	kept := f.noted[:0]
	for _, at := range f.noted {
		if at.booking != b {
			kept = append(kept, at)
		}
	}
	f.noted = kept
}

// endAgain handles a release by a keeper that had not heard of the undoing, or cannot read it. The booking has ended
// after all, and waits for the keeper to hold its nights again.
func (f *roomFold) endAgain(e *Entry, b *Booking) {
	was := b.Undo.was
	if !b.Reopens(was.state) || !b.Promised() || b.Covers() {
		return
	}
	b.State, b.Reason, b.LeftOn, b.EndedAt, b.ending, b.MovedTo = was.state, was.reason, was.left, was.at, was.ref, was.movedTo
	b.Undo.Ask, b.Undo.was = SubjectOf(e.Ref), stayEnd{}
	switch {
	case !was.notedLeft.IsZero():
		f.recordNote(e, b, &StayNoted{Left: was.notedLeft})
	case was.left.IsZero() && !b.ArrivedOn.IsZero(): // the guest has come since
		f.recordNote(e, b, &StayNoted{Came: b.ArrivedOn})
	}
	f.dateNights(e, b)
}

// answerUndo applies a keeper's entry that was to hold the nights again.
func (f *roomFold) answerUndo(e *Entry, b *Booking) {
	if !f.reopenIfHeld(e, b) {
		b.step(e, f.writer(e), "could not reopen the booking because the nights are not available")
		b.Undo.Step, b.Undo.Ask, b.Undo.refused = b.Trail[len(b.Trail)-1], ID{}, true
	}
}

func (f *roomFold) refuseUndo(e *Entry, fact *KeeperRefusedUndo) (Outcome, string) {
	b, outcome, why := f.keeperBooking(e, fact.Booking)
	if outcome != Applied {
		return outcome, why
	}
	if b.Undo.Ask.IsZero() {
		return Void, "answered"
	}
	f.answerUndo(e, b)
	return Applied, ""
}
