package core

import "slices"

// StayNoted records when a guest really came and left, whatever was booked. The two dates are independent; a zero date
// is unchanged. It is attached to its room and does not change the calendar.
type StayNoted struct {
	Room    ID           `cbor:"1,keyasint"`
	Booking ID           `cbor:"2,keyasint,omitzero"` // zero where nobody had booked: the note then begins the stay
	Came    Date         `cbor:"3,keyasint,omitzero"` // the first night slept
	Left    Date         `cbor:"4,keyasint,omitzero"` // the morning of leaving; the day of coming where no night was slept
	Facts   BookingFacts `cbor:"5,keyasint,omitzero"` // who slept there and for what rent, where nobody had booked
}

// Record implements [Attached].
func (f *StayNoted) Record() ID { return f.Room }

// Kind implements [Fact].
func (StayNoted) Kind() string { return "stay.noted" }

// Version implements [Fact].
func (StayNoted) Version() uint { return 1 }

// MaxNoteAge is how many days back a stay can be noted: two years.
const MaxNoteAge = 731

// StayNotes is the result of a booking's [StayNoted] entries.
type StayNotes struct {
	Nights []Range // the nights that count, in order
	Taken  []Range // nights that were noted and are somebody else's
	On     Date    // the day of the newest note

	marked MarkedStay
}

// MarkedStay is a stay according to the booking's entries, without notes. Keepers and older versions use it.
type MarkedStay struct {
	State      BookingState
	Came, Left Date
}

// noted accumulates a booking's notes during the fold.
type noted struct {
	came, left Date
	on         Date
	by         Ref // the newest note
	at         Instant
	converted  bool    // the newest note was written as an arrival or departure: see orNote
	extra      []Range // nights beyond those that the calendar held for it
}

// noteStay begins a stay that nobody had booked.
func (f *roomFold) noteStay(e *Entry, fact *StayNoted) (Outcome, string) {
	facts := fact.Facts
	facts.Dates = Range{fact.Came, fact.Left}
	if why := fact.bad(e.Date()); why != "" || fact.Left <= fact.Came || !facts.valid() {
		return Void, "invalid"
	}
	actor, outcome, why := f.author(e)
	switch {
	case outcome != Applied:
		return outcome, why
	case !f.room.MayAnswer(f.sys, actor, e.Date()) && !f.sys.ActsFor(actor, facts.GuestOrg, e.Date()), facts.Lead != actor.Person:
		return Void, "not_allowed"
	case len(f.room.Prices) == 0 && len(f.unproven) > 0:
		return Waiting, "price"
	case len(f.room.Prices) == 0 || facts.Week > slices.Max(f.room.Prices):
		return Void, "price"
	}
	b := &Booking{ID: SubjectOf(e.Ref), Began: e.Ref, Area: f.room.Facts.Area, Included: f.room.Facts.Included}
	b.ask(e, &facts, f.room.Cap, StateCompleted)
	b.Trail[0].What = notedStep + "stayed from " + facts.Dates.String()
	f.bookings[b.ID] = b
	f.room.Bookings = append(f.room.Bookings, b)
	return Applied, ""
}

// bad says what is wrong with the dates of a note.
func (f *StayNoted) bad(today Date) string {
	if f.Came.IsZero() && f.Left.IsZero() {
		return "invalid"
	}
	for _, d := range [...]Date{f.Came, f.Left} {
		if !d.IsZero() && (!d.Valid() || d > today || d < today-MaxNoteAge) {
			return "invalid"
		}
	}
	return ""
}

// note applies a StayNoted. The latest arrival date and the latest departure date win.
func (f *roomFold) note(e *Entry, b *Booking, a Actor, fact *StayNoted) string {
	if b.State == StateDraft {
		return "not_accepted"
	}
	if why := fact.bad(e.Date()); why != "" {
		return why
	}
	f.recordNote(e, b, fact)
	what := notedStep + "came on " + fact.Came.Long()
	switch {
	case fact.Came.IsZero():
		what = notedStep + "left on " + fact.Left.Long()
	case !fact.Left.IsZero():
		what += " and left on " + fact.Left.Long()
	}
	b.step(e, a.Person, what)
	return ""
}

// orNote turns a void arrival or departure into a note if a concurrent entry ended or moved the booking. The guest was
// there anyway.
func (f *roomFold) orNote(e *Entry, b *Booking, a Actor, why string, fact *StayNoted) string {
	if f.repeatsNote(e, b) { // the note has the real day, so the history shows only the note
		if why == "" {
			b.Trail = b.Trail[:len(b.Trail)-1]
		}
		return why
	}
	overtaken := b.Dates != b.Facts.Dates || b.State == StateCancelled || b.State == StateNoShow || b.State == StateConflict
	n := f.notes[b.ID]
	correctsItself := n != nil && n.converted && n.by.Device == e.Ref.Device
	came := !fact.Came.IsZero() || b.Stay(n).Nights() > 0 || correctsItself
	if why != "" && overtaken && came && !b.ConfirmedAt.IsZero() && f.note(e, b, a, fact) == "" {
		f.notes[b.ID].converted = true
		return ""
	}
	return why
}

// repeatsNote reports whether a note from the same command directly precedes an entry.
func (f *roomFold) repeatsNote(e *Entry, b *Booking) bool {
	n := f.notes[b.ID]
	return n != nil && !n.converted && n.by.Device == e.Ref.Device && n.by.Seq+2 >= e.Ref.Seq && n.at == e.Clock.Instant()
}

func (f *roomFold) recordNote(e *Entry, b *Booking, fact *StayNoted) {
	n := f.notes[b.ID]
	if n == nil {
		if f.notes == nil {
			f.notes = map[ID]*noted{}
		}
		n = &noted{}
		f.notes[b.ID] = n
	}
	if !fact.Came.IsZero() {
		n.came = fact.Came
	}
	if !fact.Left.IsZero() {
		n.left = fact.Left
	}
	n.on, n.by, n.at, n.converted = max(n.on, e.Date()), e.Ref, e.Clock.Instant(), false
	f.noted = append(f.noted, noteAt{b, *n})
	f.dateNights(e, b)
}

// noteAt is a snapshot of a booking's notes after one entry.
type noteAt struct {
	booking *Booking
	noted
}

// countNights assigns each slept night to one guest. Held nights on which the guest was present come first. Noted
// nights follow in the order of the notes, unless another guest has them.
func (f *roomFold) countNights() {
	if len(f.noted) == 0 {
		return
	}
	var held []Range
	for _, b := range f.room.Bookings {
		held = append(held, b.Stay(f.notes[b.ID]).Clip(b.Held))
	}
	held = JoinRanges(held)
	for _, at := range f.noted {
		f.claimNights(at.booking, &at.noted, held)
	}
	for _, b := range f.room.Bookings {
		if n := f.notes[b.ID]; n != nil {
			f.claimNights(b, n, held) // a correction to another stay may have freed some
			b.takeNotes(n)
		}
	}
}

// claimNights gives a booking the nights of a note that no other guest has.
func (f *roomFold) claimNights(b *Booking, n *noted, held []Range) {
	taken := held
	for id, other := range f.notes {
		if id != b.ID {
			taken = append(slices.Clip(taken), other.extra...)
		}
	}
	f.notes[b.ID].extra = SubtractRanges(JoinRanges([]Range{b.Stay(n)}), JoinRanges(taken))
}

// Stay returns the nights from arrival to departure, preferring noted dates. Without a departure it runs to the
// booking's end.
func (b *Booking) Stay(n *noted) Range {
	came, left := b.ArrivedOn, b.LeftOn
	if n != nil && !n.came.IsZero() {
		came = n.came
	}
	if n != nil && !n.left.IsZero() {
		left = n.left
	}
	switch {
	case came.IsZero():
		return Range{}
	case left.IsZero():
		left = max(b.Dates.To, came+1)
	}
	return RangeOrZero(Range{came, left})
}

// takeNotes overlays the notes on the booking. It saves the original values, because only those decide who has the bed.
func (b *Booking) takeNotes(n *noted) {
	all := b.Stay(n)
	held := RangeOrZero(all.Clip(b.Held))
	nights := JoinRanges(append([]Range{held}, n.extra...))
	b.Noted = &StayNotes{Nights: nights, Taken: SubtractRanges(JoinRanges([]Range{all}), nights), On: n.on, marked: MarkedStay{b.State, b.ArrivedOn, b.LeftOn}}
	if !n.came.IsZero() {
		b.ArrivedOn = n.came
	}
	if !n.left.IsZero() {
		b.LeftOn = n.left
	}
	switch {
	case b.State != StateConfirmed && b.State != StateArrived || b.ArrivedOn.IsZero():
	case b.LeftOn.IsZero():
		b.State = StateArrived
	default:
		b.State = StateCompleted
	}
}

// Marked returns the stay according to the booking's entries, without notes.
func (b *Booking) Marked() MarkedStay {
	if b.Noted != nil {
		return b.Noted.marked
	}
	return MarkedStay{b.State, b.ArrivedOn, b.LeftOn}
}

// arrive applies an arrival on a booked night that is not in the future. It can be corrected until the guest has left.
func (b *Booking) arrive(e *Entry, a Actor, on Date) string {
	switch {
	case b.State != StateConfirmed && b.State != StateArrived:
		return notThere(b.State)
	case on < b.Dates.From || on >= b.Dates.To:
		return "invalid"
	case on > e.Clock.Instant().Date():
		return "early"
	}
	b.State, b.ArrivedOn = StateArrived, on
	b.step(e, a.Person, arrivalStep+on.Long())
	return ""
}

// leave applies a departure on or before the booking's end. It can be corrected while the nights are held.
func (b *Booking) leave(e *Entry, a Actor, fact *BookingLeftOn) string {
	switch {
	case b.State != StateArrived && b.State != StateEndedEarly && b.State != StateCompleted:
		return notThere(b.State)
	case fact.On < b.ArrivedOn || fact.On > b.Dates.To:
		return "invalid"
	case fact.On > b.Held.To:
		return "not_held"
	case fact.On > e.Clock.Instant().Date():
		return "early"
	}
	state := StateCompleted
	if fact.On < b.Dates.To {
		state = StateEndedEarly
	}
	b.end(e, state, SideNone, fact.Reason)
	b.LeftOn = fact.On
	b.step(e, a.Person, "marked the departure on "+fact.On.Long()+because(fact.Reason))
	return ""
}

func (b *Booking) noShow(e *Entry, a Actor) string {
	switch {
	case b.State != StateConfirmed:
		return notThere(b.State)
	case e.Clock.Instant().Date() < b.Dates.From:
		return "early"
	}
	b.end(e, StateNoShow, SideNone, ReasonOther)
	b.step(e, a.Person, "said that the guest did not arrive")
	return ""
}

// moveGuest also ends the stay of a guest whose arrival the calendar does not show, because it was only noted or the nights
// were taken back. That is a note too, so that every version releases the same nights.
func (f *roomFold) moveGuest(e *Entry, b *Booking, a Actor, fact *BookingMovedTo) string {
	why, n := b.moveOn(e, a, fact), f.notes[b.ID]
	slept, hasLeft := b.Stay(n), !b.LeftOn.IsZero() || n != nil && !n.left.IsZero()
	if why == "" && !hasLeft && slept.Nights() > 0 && slept.From <= fact.On && fact.On <= e.Date() {
		f.recordNote(e, b, &StayNoted{Left: fact.On})
	}
	return why
}

// moveOn applies a move to another booking. Before the arrival all nights become free; after it, those from the date
// on.
func (b *Booking) moveOn(e *Entry, a Actor, fact *BookingMovedTo) string {
	switch {
	case fact.To.IsZero() || fact.To == b.ID || !fact.On.Valid():
		return "invalid"
	case b.State == StateArrived:
		if fact.On < b.ArrivedOn || fact.On > b.Dates.To || fact.On > b.Held.To {
			return "invalid"
		}
		if fact.On > e.Clock.Instant().Date() {
			return "early"
		}
		b.LeftOn = fact.On
	case b.State != StateConfirmed && b.State != StateConflict:
		return notThere(b.State)
	}
	b.end(e, StateMoved, SideNone, ReasonOther)
	b.MovedTo = fact.To
	b.step(e, a.Person, "moved the guest to another room on "+fact.On.Long())
	return ""
}

// notThere returns the reason why a state allows no arrival or departure: not yet confirmed, or over.
func notThere(s BookingState) string {
	if s <= StateAccepted {
		return "not_confirmed"
	}
	return "over"
}

// LateNights are nights that were recorded after they had passed. A report made in between lacks them.
type LateNights struct {
	Range
	On Date // the day on which they were recorded
}

// dateNights updates b.Late: it adds the past nights that e added to the stay and drops those that e removed.
func (f *roomFold) dateNights(e *Entry, b *Booking) {
	stay := b.Stay(f.notes[b.ID])
	if stay != b.known {
		b.Late, b.known = LateAfterChange(b.Late, b.known, stay, e.Date()), stay
	}
}

// LateAfterChange updates late in place, for a stay whose nights change today.
func LateAfterChange(late []LateNights, was, stay Range, today Date) []LateNights {
	kept := late[:0]
	for _, l := range late {
		if l.Range = l.Clip(stay); l.Nights() > 0 {
			kept = append(kept, l)
		}
	}
	for _, added := range SubtractRanges([]Range{RangeOrZero(Range{stay.From, min(stay.To, today)})}, []Range{was}) {
		kept = append(kept, LateNights{added, today})
	}
	return kept
}
