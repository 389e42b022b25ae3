package core

import "slices"

// The latest record of an arrival or departure is the one that counts, whoever wrote it. So the fold also keeps the
// earliest date that no lead has replaced. A host's own correction cannot move that later.

// FirstWord is such a date.
type FirstWord struct {
	On        Date // zero if there is none
	ChangedBy ID   // on the host's side, who has since undone it or recorded a later date

	guest  ID   // who left a shared booking; zero for the whole booking
	byLead bool // a lead who is not the host recorded it
}

// firstWords are a booking's.
type firstWords struct {
	came FirstWord
	left []FirstWord
}

// recorder is the author of an entry about a stay.
type recorder struct {
	person ID
	leads  bool // they are on the guest's side
	hosts  bool // it is their own home
}

// overrules reports whether someone's record replaces a date. A host who is also a lead cannot overrule another lead.
func (r recorder) overrules(was *FirstWord) bool { return r.leads && !(r.hosts && was.byLead) }

// take follows a new record of the date. on is zero if the date was undone.
func (w *FirstWord) take(on Date, by recorder) {
	isEarlier := !on.IsZero() && on < w.On
	switch {
	case by.overrules(w):
		*w = FirstWord{On: on, guest: w.guest, byLead: !by.hosts && !on.IsZero()}
	case w.On.IsZero(), isEarlier:
		w.On, w.ChangedBy = on, ID{}
	case on == w.On:
		w.ChangedBy = ID{}
	default:
		w.ChangedBy = by.person
	}
}

func (w *firstWords) leaving(guest ID) *FirstWord {
	i := slices.IndexFunc(w.left, func(was FirstWord) bool { return was.guest == guest })
	if i < 0 {
		i = len(w.left)
		w.left = append(w.left, FirstWord{guest: guest})
	}
	return &w.left[i]
}

// keepFirstWords follows each entry of either side that has been applied.
func (f *roomFold) keepFirstWords(e *Entry, b *Booking, by recorder) {
	switch fact := e.Fact.(type) {
	case *BookingArrivedOn:
		if !f.repeatsNote(e, b) {
			b.first.came.take(fact.On, by)
		}
	case *BookingLeftOn:
		if !f.repeatsNote(e, b) {
			b.keepDeparture(fact.On, by)
		}
	case *BookingMovedTo:
		if !b.LeftOn.IsZero() {
			b.keepDeparture(fact.On, by)
		}
	case *StayNoted:
		f.keepNote(b, fact, by)
	case *StayUndone:
		if fact.Arrival {
			b.first.came.take(0, by)
		} else {
			b.keepDeparture(0, by)
		}
	case *BookingCancelled, *BookingNoShowed:
		f.keepStayingOn(b, by)
	case *GuestLeft:
		b.first.leaving(fact.Arrival).take(b.sharerLeftOn(fact.Arrival), by)
	}
}

// keepDeparture passes over the booked date, because whoever recorded that may only have assumed it.
func (b *Booking) keepDeparture(on Date, by recorder) {
	if b.dueToLeave(on) {
		on = 0
	}
	b.first.leaving(ID{}).take(on, by)
}

func (f *roomFold) keepNote(b *Booking, note *StayNoted, by recorder) {
	if !note.Came.IsZero() {
		b.first.came.take(note.Came, by)
	}
	if note.Left.IsZero() {
		f.keepStayingOn(b, by)
	} else {
		b.keepDeparture(note.Left, by)
	}
}

// keepStayingOn forgets the departures that were undone, once a lead has recorded the stay without them.
func (f *roomFold) keepStayingOn(b *Booking, by recorder) {
	notes := f.notes[b.ID]
	hasEnded := !b.LeftOn.IsZero() || notes != nil && !notes.left.IsZero()
	for i := range b.first.left {
		was := &b.first.left[i]
		isUndone := b.Left(was.guest) == nil
		if was.guest.IsZero() {
			isUndone = !hasEnded
		}
		if isUndone && by.overrules(was) {
			was.take(0, by)
		}
	}
}

// sharerLeftOn returns the first night without a guest who was taken off a shared booking. It is zero if they are on it.
func (b *Booking) sharerLeftOn(guest ID) Date {
	switch left := b.Left(guest); {
	case left == nil:
		return 0
	case left.On.IsZero():
		return b.Dates.From
	default:
		return left.On
	}
}
