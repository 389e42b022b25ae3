package marketplace

import (
	"cmp"
	"slices"
	"time"
)

// ImportStay records a row of a list of stays. A finished stay becomes a [StayImported]. Any other becomes a booking of
// Stay.Room, which is confirmed if it has begun, or if the user could do that by hand. It writes nothing if the guests
// already have a booking for the nights. Zero nights remove the stay, or cancel the Booking.
type ImportStay struct {
	Stay   StayImported // People is filled from Guests if it is empty
	Guests []StayGuest
	Traces string // see [StayImported]
	Place  string // the host or room as the list has it, for a preview; it is not stored

	Unconfirmed bool        // the list does not say that the host has agreed, so a future stay is only requested
	Booking     ID          // from an earlier import, which the row corrects
	Pays        *PaymentSet // for the bookings that the row makes, or else for the one that it names; nil for no change
	Payer       Payer       // if the list names one; a guest only keeps terms that agree with it
}

// StayGuest is a guest of an [ImportStay]. A name is only ever stored in an arrival's record, where it can be erased.
type StayGuest struct {
	Arrival          ID // zero if Settle does not know them
	Key              ID // the import key of a new record, or their ID in reports if they get none
	Given, Family    string
	Nights           Range  // for a new record
	Email, Reference string // likewise
}

// Decide implements [Command].
func (c ImportStay) Decide(v View) ([]Draft, error) {
	drafts, err := c.stayDrafts(v)
	if err != nil {
		return drafts, err
	}
	if c.Pays == nil {
		return c.keepTerms(v, drafts)
	}
	var bookings []ID
	for i, d := range drafts {
		_, request := d.Fact.(*BookingRequested)
		if past, ok := d.Fact.(*StayNoted); request || ok && past.Booking.IsZero() {
			bookings = append(bookings, SubjectOf(v.Next(i)))
		}
	}
	if bookings == nil && !c.Pays.Booking.IsZero() {
		bookings = []ID{c.Pays.Booking}
	}
	for _, id := range bookings {
		pays := *c.Pays
		pays.Booking = id
		drafts = append(drafts, Draft{Fact: &pays})
	}
	return drafts, nil
}

func (c ImportStay) keepTerms(v View, drafts []Draft) ([]Draft, error) {
	all, err := withTerms(v, drafts, c.Booking)
	contradicts := func(d Draft) bool {
		set, ok := d.Fact.(*PaymentSet)
		return ok && c.Payer != PayerUnset && set.Terms.Payer != c.Payer
	}
	if slices.ContainsFunc(all, contradicts) {
		return drafts, err
	}
	return all, err
}

func (c ImportStay) stayDrafts(v View) ([]Draft, error) {
	f, sys, today := c.Stay, v.System(), DateOf(v.Now())
	switch err := sys.mayState(v.Actor(), f.Org, today); {
	case err != nil:
		return nil, err
	case !c.Booking.IsZero():
		return c.correct(v)
	case f.Nights == Range{} && !f.Stay.IsZero():
		return []Draft{{Fact: &StayImported{Org: f.Org, Stay: f.Stay}}}, nil
	}
	if err := cmp.Or(sys.knownOrg(f.HostOrg), checkDates(f.Nights)); err != nil {
		return nil, err
	}
	if booked, err := c.alreadyBooked(v); booked || err != nil {
		return nil, err
	}
	b := newBatchView(v)
	for _, g := range c.Guests[min(len(f.People), len(c.Guests)):] {
		id, err := g.record(b, &f)
		if err != nil {
			return nil, err
		}
		f.People = append(slices.Clip(f.People), id)
	}
	if f.Nights.To > today {
		return f.book(b, !c.Unconfirmed)
	}
	r, err := v.Room(f.Room)
	if err == nil {
		err = r.checkNobodyElse(ID{}, f.Nights)
	}
	if unlessMissing(err) != nil {
		return nil, err
	}
	if f.Group = PlainGroup(f.Group); !f.valid(today) {
		return nil, Errorf(Invalid, "A stay can have 1 to %d guests, and a rent of up to %s.", maxPeople, maxWeek.Week())
	}
	return append(b.drafts, f.draft(c.Traces)), nil
}

func (f *StayImported) draft(traces string) Draft {
	readers := []Audience{{Ring: RingLeads, Org: f.Org}, {Ring: RingRecovery, Org: f.Org}}
	seal := Seal{Class: ClassB, To: readers, Fields: map[Field]string{FieldReference: traces}}
	return Draft{Fact: f, Private: Private{Seal: []Seal{seal}}}
}

// record returns the guest's ID. The record of a former guest is closed, so that it has no journey and no tasks.
func (g StayGuest) record(b *batchView, stay *StayImported) (ID, error) {
	if id, err := importedAs(b, g.Arrival, g.Key); err != nil {
		return id, err
	} else if !id.IsZero() {
		return id, stay.reopen(b, id)
	}
	const noon = 12 * time.Hour // a landing without a time
	facts := ArrivalFacts{Org: stay.Org, Group: stay.Group, At: londonTime(g.Nights.From, noon), Nights: g.Nights.Nights(), Import: g.Key}
	id, today := SubjectOf(b.Next(0)), DateOf(b.Now())
	finished := stay.Nights.To <= today
	if finished && (g.Given+g.Family == "" || facts.keptUntil(b.System()) < today) {
		return g.Key, nil
	}
	personal := Personal{Given: g.Given, Family: g.Family, Email: g.Email, Reference: g.Reference}
	err := b.decide(RecordArrival{Facts: facts, Personal: personal})
	if err == nil && finished {
		err = b.decide(CloseArrival{Arrival: id})
	}
	return id, err
}

// reopen opens the record of a former guest who has a new booking.
func (f *StayImported) reopen(b *batchView, guest ID) error {
	if f.Nights.To <= DateOf(b.Now()) {
		return nil
	}
	a, err := b.Arrival(guest)
	if err != nil {
		return err
	}
	if closed, err := a.closedByImport(b); !closed {
		return err
	}
	return cmp.Or(b.follow(guest), b.decide(ReopenArrival{Arrival: guest}))
}

// closedByImport reports whether a list of stays created the record closed, and nobody has closed it since.
func (a *Arrival) closedByImport(v View) (bool, error) {
	past, ok := ViewAs[PastView](v)
	if !ok || !a.Closed || a.Erased || a.Reason != ReasonOther || a.Facts.Import == [16]byte{} {
		return false, nil
	}
	history, err := past.History(a.ID)
	for _, e := range slices.Backward(history) {
		if _, closed := e.Fact.(*ArrivalClosed); closed {
			return a.ID == SubjectOf(Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - 1}), nil
		}
	}
	return false, err
}

// alreadyBooked reports whether the guests' bookings cover the stay. A list never overrules a booking.
func (c ImportStay) alreadyBooked(v View) (bool, error) {
	var covered []Range
	var differs *Booking
	var leftOn Date
	for _, g := range c.Guests {
		bookings, _, err := agreementsOf(v, g.Arrival)
		if err != nil {
			return false, err
		}
		for _, b := range bookings {
			nights := b.nightsInUse(InstantOf(v.Now()))
			agreed, err := b.agreement(v)
			if err != nil {
				return false, err
			}
			if agreed != nil && nights.Nights() > 0 { // its past nights are recorded when it is confirmed
				nights.From = agreed.From
			}
			if left := b.Left(g.Arrival); left != nil {
				nights.To = min(nights.To, left.On)
			}
			called := b.State.In(StateCancelled, StateDeclined, StateWithdrawn, StateNoShow) && b.Reason != ReasonAddedByMistake
			if nights.Nights() > 0 && nights.Overlaps(c.Stay.Nights) {
				covered, differs, leftOn = append(covered, nights), b, 0
				if !b.LeftOn.IsZero() || b.Left(g.Arrival) != nil {
					leftOn = nights.To
				}
			} else if r, _ := v.RoomOfBooking(b.ID); called && r != nil && r.ID == c.Stay.Room && b.Dates.To == c.Stay.Nights.To {
				differs = cmp.Or(differs, b)
			}
		}
	}
	if differs == nil || len(subtractRanges([]Range{c.Stay.Nights}, joinRanges(covered))) == 0 {
		return differs != nil, nil
	}
	status := "with the status “" + differs.State.Label() + "”"
	if !leftOn.IsZero() {
		status = "and they left on " + leftOn.Long()
	}
	return false, Errorf(Invalid, "Settle already has a booking for this guest from %s, %s. "+
		"Correct the list, or make the change on the Bookings page.", differs.WholeStay(), status)
}

// nightsInUse returns the nights that were slept, or are requested or agreed.
func (b *Booking) nightsInUse(now Instant) Range {
	if b.ArrivedOn.IsZero() && b.StateAt(now).In(StateRequested, StateAccepted, StateConfirmed, StateConflict) {
		return b.Dates
	}
	return b.stay(nil)
}
