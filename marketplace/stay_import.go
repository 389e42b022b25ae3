package marketplace

import (
	"cmp"
	"slices"
	"time"

	"settle.example/settle/internal/fit"
)

// ImportStay records a row of a list of stays. A finished stay becomes a [StayImported]. Any other becomes a booking of
// Stay.Room, which is accepted and confirmed as far as the user could do that by hand. It writes nothing if the guests
// already have a booking for the nights.
type ImportStay struct {
	Stay   StayImported // People is filled from Guests if it is empty
	Guests []StayGuest
	Traces string // see [StayImported]
	Place  string // the host or room as the list has it, for a preview; it is not stored
}

// StayGuest is a guest of an [ImportStay]. A name is only ever stored in an arrival's record, where it can be erased.
type StayGuest struct {
	Arrival       ID // zero if Settle does not know them
	Key           ID // the import key of a new record, or their ID in reports if they get none
	Given, Family string
	Nights        Range // for a new record
}

// Decide implements [Command].
func (c ImportStay) Decide(v View) ([]Draft, error) {
	f, sys, today := c.Stay, v.System(), DateOf(v.Now())
	if err := cmp.Or(sys.mayState(v.Actor(), f.Org, today), sys.knownOrg(f.HostOrg), checkDates(f.Nights)); err != nil {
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
		return f.book(b)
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
	if id, err := importedAs(b, g.Arrival, g.Key); err != nil || !id.IsZero() {
		return id, err
	}
	const noon = 12 * time.Hour // a landing without a time
	facts := ArrivalFacts{Org: stay.Org, Group: stay.Group, At: londonTime(g.Nights.From, noon), Nights: g.Nights.Nights(), Import: g.Key}
	id, today := SubjectOf(b.Next(0)), DateOf(b.Now())
	finished := stay.Nights.To <= today
	if finished && (g.Given+g.Family == "" || facts.keptUntil(b.System()) < today) {
		return g.Key, nil
	}
	err := b.decide(RecordArrival{Facts: facts, Personal: Personal{Given: g.Given, Family: g.Family}})
	if err == nil && finished {
		err = b.decide(CloseArrival{Arrival: id})
	}
	return id, err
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

// book drafts the booking of a current or future stay.
func (f *StayImported) book(b *batchView) ([]Draft, error) {
	r, err := b.Room(f.Room)
	if err != nil {
		return nil, err
	}
	if nights := Pence(f.Nights.Nights()); f.Total == Rent(r.Week, int(nights)) {
		f.Week = r.Week
	} else if f.Total > 0 {
		f.Week = (f.Total*7 + nights/2) / nights
	}
	if f.Week <= 0 {
		return nil, Errorf(Invalid, "This stay has not finished, so it needs a rent. Enter the weekly rent.").On("rent")
	}
	request, err := RequestBooking{Room: r.ID, Arrivals: f.People, Dates: f.Nights}.decide(b, true)
	if err != nil {
		return nil, err
	}
	agreed, err := f.agree(b, r, request)
	switch {
	case err != nil && !isRefusal(err):
		return nil, err
	case err == nil:
		return append(b.drafts, agreed...), nil
	case f.Week != r.Week:
		return nil, f.refuseRequest(b, r, err)
	}
	return append(b.drafts, request...), nil
}

// refuseRequest says why a stay that is not at the listed rent can neither be confirmed nor wait as a request.
func (f *StayImported) refuseRequest(v View, r *Room, cause error) error {
	clearance, err := r.Clearance(v)
	why := Sentence(cause)
	switch {
	case err != nil:
		return err
	case clearance.Barred():
		return Errorf(Invalid, "%s Then import this stay again.", clearance.Warning())
	case CodeOf(cause) == OverCap:
		return Errorf(Invalid, "%s", why).On("rent")
	case !r.keptBy(v.Actor().Device):
		why = "The room’s calendar is managed on another computer."
	}
	return Errorf(Invalid, "Settle cannot confirm this stay for you. %s The stay can only become a request, which uses the "+
		"listed rent (%s). Ask whoever manages the listing to change its rent to %s, then import this stay again.",
		why, r.Week.Week(), f.Week.Week()).On("rent")
}

// agree returns the request with the answers of both sides. It fails if someone has to look at the request first.
func (f *StayImported) agree(v View, r *Room, request []Draft) ([]Draft, error) {
	party, err := ReadParty(v, f.People)
	if err != nil {
		return nil, err
	}
	const warnings = fit.Avoided | fit.HostAway | fit.MaybeSameBed | fit.FamilyTooLarge | fit.SharedBathroom | fit.Traceable
	b, placement := newBatchView(v), Placement{Room: r, Party: party, Nights: f.Nights}
	if err := cmp.Or(placement.read(v, warnings), b.follow(r.ID)); err != nil {
		return nil, err
	}
	if found := placement.Check(warnings); found != 0 {
		return nil, Errorf(Refused, "%s", placement.Cautions(found)[0])
	}
	begun, listed := f.Nights.From < DateOf(v.Now()), f.Week == r.Week
	if begun && f.Week < r.Week { // a request needs a rent that has been listed, and a later change only applies from today
		lower, refused := PriceRoom{Room: r.ID, Week: f.Week}.Decide(b)
		back := Draft{Subject: r.ID, Fact: &RoomPriced{Week: r.Week, Cap: r.Cap}}
		if outcome, _ := underCap(v.System(), r.Cap, r.Facts.Area, r.Week, DateOf(v.Now())); refused == nil && outcome == Applied {
			b.take(append(lower, back))
			request[0].Fact.(*BookingRequested).Facts.Week, listed = f.Week, true
		}
	}
	if note := len(request) - 1; begun && listed { // the arrival will add the past nights to this booking
		request = request[:note]
	} else if begun {
		request[note].Fact.(*StayNoted).Facts.Week = f.Week
	}
	id := SubjectOf(b.Next(0))
	b.take(request)
	steps := []Command{AcceptBooking{Booking: id, Via: ViaPhone}, ConfirmBooking{Booking: id}}
	if !listed {
		steps = append(steps, ProposeChange{Booking: id, Side: SideGuest, Week: f.Week}, AnswerChange{Booking: id, Agree: true})
	} else if begun {
		steps = append(steps, MarkArrived{Booking: id, On: f.Nights.From})
	}
	for _, step := range steps {
		if err := b.decide(step); err != nil {
			return nil, err
		}
	}
	return b.drafts, nil
}

// WithoutAgreedRents leaves out the pairs of prices that [ImportStay] writes before a request.
// They leave the listing as it was.
func WithoutAgreedRents(all []*Entry) (kept []*Entry) {
	for _, e := range all {
		if asked, ok := e.Fact.(*BookingRequested); ok && len(kept) >= 2 {
			pair := kept[len(kept)-2:]
			lower, priced := pair[0].Fact.(*RoomPriced)
			_, back := pair[1].Fact.(*RoomPriced)
			if priced && back && lower.Week == asked.Facts.Week && pair[0].Ref == (Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - 2}) {
				kept = kept[:len(kept)-2]
			}
		}
		kept = append(kept, e)
	}
	return kept
}
