package marketplace

import (
	"slices"
	"strings"
)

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

// maxNoteAge is how many days back a stay can be noted: two years.
const maxNoteAge = 731

// StayNotes is the result of a booking's [StayNoted] entries.
type StayNotes struct {
	Nights []Range // the nights that count, in order
	Taken  []Range // nights that were noted and are somebody else's
	On     Date    // the day of the newest note

	marked marked
}

// marked is a stay according to the booking's entries, without notes. Keepers and older versions use it.
type marked struct {
	state      BookingState
	came, left Date
}

// noted accumulates a booking's notes during the fold.
type noted struct {
	came, left Date
	on         Date
	by         Ref // the newest note
	at         Instant
	extra      []Range // nights beyond those that the calendar held for it
}

// noteStay begins a stay that nobody had booked.
func (f *roomFold) noteStay(e *Entry, fact *StayNoted) (Outcome, string) {
	facts := fact.Facts
	facts.Dates = Range{fact.Came, fact.Left}
	if why := fact.bad(e.date()); why != "" || fact.Left <= fact.Came || !facts.valid() {
		return Void, "invalid"
	}
	actor, outcome, why := f.author(e)
	switch {
	case outcome != Applied:
		return outcome, why
	case !f.room.mayAnswer(f.sys, actor, e.date()) && !f.sys.actsFor(actor, facts.GuestOrg, e.date()), facts.Lead != actor.Person:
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
		if !d.IsZero() && (!d.Valid() || d > today || d < today-maxNoteAge) {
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
	if why := fact.bad(e.date()); why != "" {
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
	// A note from the same command directly precedes this entry. It has the real day, so the history shows only the note.
	if n := f.notes[b.ID]; n != nil && n.by.Device == e.Ref.Device && n.by.Seq+2 >= e.Ref.Seq && n.at == e.Clock.Instant() {
		if why == "" {
			b.Trail = b.Trail[:len(b.Trail)-1]
		}
		return why
	}
	overtaken := b.Dates != b.Facts.Dates || b.State == StateCancelled || b.State == StateNoShow || b.State == StateConflict
	came := !fact.Came.IsZero() || b.stay(f.notes[b.ID]).Nights() > 0
	if why != "" && overtaken && came && !b.ConfirmedAt.IsZero() && f.note(e, b, a, fact) == "" {
		return ""
	}
	return why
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
	n.on, n.by, n.at = max(n.on, e.date()), e.Ref, e.Clock.Instant()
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
		held = append(held, b.stay(f.notes[b.ID]).Clip(b.Held))
	}
	held = joinRanges(held)
	for _, at := range f.noted {
		taken := held
		for id, other := range f.notes {
			if id != at.booking.ID {
				taken = append(slices.Clip(taken), other.extra...)
			}
		}
		f.notes[at.booking.ID].extra = subtractRanges(joinRanges([]Range{at.booking.stay(&at.noted)}), joinRanges(taken))
	}
	for _, b := range f.room.Bookings {
		if n := f.notes[b.ID]; n != nil {
			b.takeNotes(n)
		}
	}
}

// stay returns the nights from arrival to departure, preferring noted dates. Without a departure it runs to the
// booking's end.
func (b *Booking) stay(n *noted) Range {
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
	return some(Range{came, left})
}

// takeNotes overlays the notes on the booking. It saves the original values, because only those decide who has the bed.
func (b *Booking) takeNotes(n *noted) {
	all := b.stay(n)
	held := some(all.Clip(b.Held))
	nights := joinRanges(append([]Range{held}, n.extra...))
	b.Noted = &StayNotes{Nights: nights, Taken: subtractRanges(joinRanges([]Range{all}), nights), On: n.on, marked: marked{b.State, b.ArrivedOn, b.LeftOn}}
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

// marked returns the stay according to the booking's entries, without notes.
func (b *Booking) marked() marked {
	if b.Noted != nil {
		return b.Noted.marked
	}
	return marked{b.State, b.ArrivedOn, b.LeftOn}
}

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
	switch state := b.StateAt(now); {
	case state == StateDraft, c.On >= today && !b.promised() && m.came.IsZero():
		return nil, b.refuse(v, r) // a guest for tonight needs held nights
	case state == StateAccepted && guest:
		return nil, Errorf(Refused, "The booking has not been confirmed yet.").Instead(v, Way{Label: "Confirm booking", Say: "Confirm the booking first.", Do: ConfirmBooking{Booking: b.ID}})
	case c.On == b.ArrivedOn && m.came == c.On:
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
	if !plain || b.Noted != nil {
		note := &StayNoted{Room: r.ID, Booking: b.ID, Came: c.On}
		if !b.LeftOn.IsZero() && b.LeftOn < c.On {
			return nil, Errorf(Invalid, "The guest left on %s, so they cannot have arrived on %s. Correct the leaving date first.", b.LeftOn.Long(), c.On.Long()).On("on")
		}
		drafts = append(drafts, Draft{Fact: note})
	}
	return append(drafts, b.markArrival(r.ID, c.On, today)...), nil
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

// markArrival drafts a BookingArrivedOn for the nearest booked day, because keepers and older versions ignore notes. It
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
	On      Date   // the morning of leaving; zero is today, or the end of the booking where that is over
	Reason  Reason // where it is early
}

// Decide implements [Command].
func (c MarkLeft) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideNone)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	today, m := now.Date(), b.marked()
	if c.On.IsZero() {
		c.On = max(min(today, b.Dates.To), b.ArrivedOn)
	}
	switch {
	case b.ArrivedOn.IsZero() && (b.State == StateConfirmed || b.State != StateDraft && b.Dates.From <= today):
		return nil, Errorf(Refused, "The guest’s arrival has not been recorded.").Instead(v,
			Way{Label: "Record arrival", Say: "Record their arrival first.", Do: MarkArrived{Booking: b.ID, On: b.Dates.From}},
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
	if (!plain || b.Noted != nil) && c.On != b.LeftOn {
		drafts = append(drafts, Draft{Fact: &StayNoted{Room: r.ID, Booking: b.ID, Left: c.On}})
	}
	return append(drafts, b.markDeparture(r.ID, c, last, today)...), nil
}

// markDeparture is markArrival for the day of leaving.
func (b *Booking) markDeparture(room ID, c MarkLeft, last, today Date) []Draft {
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
	if on > today || m.state != StateArrived && on == m.left {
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
}

// Decide implements [Command].
func (c NoteStay) Decide(v View) ([]Draft, error) {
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
	d, err := p.note(v, r, c.Nights, c.Note)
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
func (p *party) note(v View, r *Room, nights Range, text string) (Draft, error) {
	today := DateOf(v.Now())
	switch {
	case nights.From < today-maxNoteAge:
		return Draft{}, checkOver(nights.From, today, "arrival")
	case r.Week == 0:
		return Draft{}, Errorf(Refused, "You cannot record nights because this room has no rent yet. Ask the host to set the rent.")
	}
	for _, b := range r.Bookings {
		if both := b.stay(nil).Clip(nights); both.Nights() > 0 && slices.Equal(b.Facts.People, p.facts.People) {
			return Draft{}, Errorf(NotFree, "The nights from %s have already been recorded for this guest.", both).On("dates")
		}
	}
	if err := r.checkNobodyElse(ID{}, nights); err != nil {
		return Draft{}, err
	}
	d, err := p.draft(v, r, nights, text)
	if err != nil {
		return Draft{}, err
	}
	p.facts.Deadline = InstantOf(v.Now())
	d.Subject, d.Fact = ID{}, &StayNoted{Room: r.ID, Came: nights.From, Left: nights.To, Facts: p.facts}
	return d, nil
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
	b.step(e, a.Person, "marked the arrival on "+on.Long())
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

func lowerFirst(s string) string {
	if s == "" {
		return s
	}
	return strings.ToLower(s[:1]) + s[1:]
}
