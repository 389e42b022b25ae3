package imports

import (
	"cmp"
	"slices"
	"time"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// ImportStay records a row of a list of stays. A finished stay becomes a [core.StayImported]. Any other becomes a booking of
// Stay.Room, which is confirmed if it has begun, or if the user could do that by hand. It writes nothing if the guests
// already have a booking for the nights. Zero nights remove the stay, or cancel the Booking.
type ImportStay struct {
	Stay   core.StayImported // People is filled from Guests if it is empty
	Guests []StayGuest
	Traces string // see [core.StayImported]
	Place  string // the host or room as the list has it, for a preview; it is not stored

	AsBooking   bool             // a finished stay becomes a booking of Stay.Room too, so that it can be paid for
	Unconfirmed bool             // the list does not say that the host has agreed, so a future stay is only requested
	Booking     core.ID          // from an earlier import, which the row corrects
	Pays        *core.PaymentSet // for the bookings that the row makes, or else for the one that it names; nil for no change
	Payer       core.Payer       // if the list names one; a guest only keeps terms that agree with it
}

// StayGuest is a guest of an [ImportStay]. A name is only ever stored in an arrival's record, where it can be erased.
type StayGuest struct {
	Arrival          core.ID // zero if Settle does not know them
	Key              core.ID // the import key of a new record, or their ID in reports if they get none
	Given, Family    string
	Nights           core.Range // for a new record
	Email, Reference string     // likewise
}

// Decide implements [command.Command].
func (c ImportStay) Decide(v command.View) ([]core.Draft, error) {
	drafts, err := c.stayDrafts(v)
	if err != nil {
		return drafts, err
	}
	if c.Pays == nil {
		return c.keepTerms(v, drafts)
	}
	var bookings []core.ID
	for i, d := range drafts {
		_, request := d.Fact.(*core.BookingRequested)
		if past, ok := d.Fact.(*core.StayNoted); request || ok && past.Booking.IsZero() {
			bookings = append(bookings, core.SubjectOf(v.Next(i)))
		}
	}
	if bookings == nil && !c.Pays.Booking.IsZero() {
		bookings = []core.ID{c.Pays.Booking}
	}
	for _, id := range bookings {
		pays := *c.Pays
		pays.Booking = id
		drafts = append(drafts, core.Draft{Fact: &pays})
	}
	return drafts, nil
}

func (c ImportStay) keepTerms(v command.View, drafts []core.Draft) ([]core.Draft, error) {
	all, err := bookings.WithTerms(v, drafts, c.Booking)
	contradicts := func(d core.Draft) bool {
		set, ok := d.Fact.(*core.PaymentSet)
		return ok && c.Payer != core.PayerUnset && set.Terms.Payer != c.Payer
	}
	if slices.ContainsFunc(all, contradicts) {
		return drafts, err
	}
	return all, err
}

func (c ImportStay) stayDrafts(v command.View) ([]core.Draft, error) {
	f, sys, today := c.Stay, v.System(), core.DateOf(v.Now())
	switch err := command.MayState(sys, v.Actor(), f.Org, today); {
	case err != nil:
		return nil, err
	case !c.Booking.IsZero():
		return c.correct(v)
	case f.Nights == core.Range{} && !f.Stay.IsZero():
		return []core.Draft{{Fact: &core.StayImported{Org: f.Org, Stay: f.Stay}}}, nil
	}
	if err := cmp.Or(command.CheckOrg(sys, f.HostOrg), rooms.CheckDates(f.Nights)); err != nil {
		return nil, err
	}
	if booked, err := c.alreadyBooked(v); booked || err != nil {
		return nil, err
	}
	b := command.NewBatchView(v)
	for _, g := range c.Guests[min(len(f.People), len(c.Guests)):] {
		id, err := g.record(b, &f)
		if err != nil {
			return nil, err
		}
		f.People = append(slices.Clip(f.People), id)
	}
	if f.Nights.To > today {
		return bookings.BookImportedStay(&f, b, !c.Unconfirmed)
	}
	if c.AsBooking {
		err := b.Decide(pastStay{Room: f.Room, Arrivals: f.People, Nights: f.Nights, Week: f.Week})
		return b.Drafts, err
	}
	r, err := v.Room(f.Room)
	if err == nil {
		err = bookings.CheckUnbooked(v, r, f.People, f.Nights)
	}
	if command.UnlessMissing(err) != nil {
		return nil, err
	}
	if f.Group = core.PlainGroup(f.Group); !f.Valid(today) {
		return nil, core.Errorf(core.Invalid, "A stay can have 1 to %d guests, and a rent of up to %s.", core.MaxPeople, core.MaxWeek.Week())
	}
	return append(b.Drafts, bookings.ImportedStayDraft(&f, c.Traces)), nil
}

// pastStay leaves the terms to [ImportStay], which has all the drafts.
type pastStay bookings.NoteStay

func (c pastStay) Decide(v command.View) ([]core.Draft, error) {
	return bookings.NoteStay(c).DecideWithoutTerms(v)
}

// record returns the guest's ID. The record of a former guest is closed, so that it has no journey and no tasks.
func (g StayGuest) record(b *command.BatchView, stay *core.StayImported) (core.ID, error) {
	if id, err := importedAs(b, g.Arrival, g.Key); err != nil {
		return id, err
	} else if !id.IsZero() {
		return id, reopenGuest(stay, b, id)
	}
	const noon = 12 * time.Hour // a landing without a time
	facts := core.ArrivalFacts{Org: stay.Org, Group: stay.Group, At: core.LondonTime(g.Nights.From, noon), Nights: g.Nights.Nights(), Import: g.Key}
	id, today := core.SubjectOf(b.Next(0)), core.DateOf(b.Now())
	finished := stay.Nights.To <= today
	if finished && (g.Given+g.Family == "" || facts.KeptUntil(b.System()) < today) {
		return g.Key, nil
	}
	personal := core.Personal{Given: g.Given, Family: g.Family, Email: g.Email, Reference: g.Reference}
	err := b.Decide(arrivals.RecordArrival{Facts: facts, Personal: personal})
	if err == nil && finished {
		err = b.Decide(arrivals.CloseArrival{Arrival: id})
	}
	return id, err
}

// reopenGuest opens the record of a former guest who has a new booking.
func reopenGuest(f *core.StayImported, b *command.BatchView, guest core.ID) error {
	if f.Nights.To <= core.DateOf(b.Now()) {
		return nil
	}
	a, err := b.Arrival(guest)
	if err != nil {
		return err
	}
	if closed, err := closedByImport(b, a); !closed {
		return err
	}
	if err := b.Follow(guest); err != nil {
		return err
	}
	return b.Decide(guests.ReopenArrival{Arrival: guest})
}

// closedByImport reports whether a list of stays created the record closed, and nobody has closed it since.
func closedByImport(v command.View, a *core.Arrival) (bool, error) {
	past, ok := command.ViewAs[command.PastView](v)
	if !ok || !a.Closed || a.Erased || a.Reason != core.ReasonOther || a.Facts.Import == [16]byte{} {
		return false, nil
	}
	history, err := past.History(a.ID)
	for _, e := range slices.Backward(history) {
		if _, closed := e.Fact.(*core.ArrivalClosed); closed {
			return a.ID == core.SubjectOf(core.Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - 1}), nil
		}
	}
	return false, err
}

// alreadyBooked reports whether the guests' bookings cover the stay. A list never overrules a booking.
func (c ImportStay) alreadyBooked(v command.View) (bool, error) {
	var covered []core.Range
	var differs *core.Booking
	var leftOn core.Date
	for _, g := range c.Guests {
		existing, _, err := agreementsOf(v, g.Arrival)
		if err != nil {
			return false, err
		}
		for _, b := range existing {
			nights := bookings.NightsInUse(b, core.InstantOf(v.Now()))
			agreed, err := WaitingAgreement(v, b)
			if err != nil {
				return false, err
			}
			if agreed != nil && nights.Nights() > 0 { // its past nights are recorded when it is confirmed
				nights.From = agreed.From
			}
			if left := b.Left(g.Arrival); left != nil {
				nights.To = min(nights.To, left.On)
			}
			called := b.State.In(core.StateCancelled, core.StateDeclined, core.StateWithdrawn, core.StateNoShow) && b.Reason != core.ReasonAddedByMistake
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
	if differs == nil || len(core.SubtractRanges([]core.Range{c.Stay.Nights}, core.JoinRanges(covered))) == 0 {
		return differs != nil, nil
	}
	status := "with the status “" + differs.State.Label() + "”"
	if !leftOn.IsZero() {
		status = "and they left on " + leftOn.Long()
	}
	return false, core.Errorf(core.Invalid, "Settle already has a booking for this guest from %s, %s. "+
		"Correct the list, or make the change on the Bookings page.", differs.WholeStay(), status)
}
