package marketplace

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/fit"
)

// checkFirst leaves a future stay as a request, for the lead to look at.
const checkFirst = fit.Stopped | fit.Traceable | fit.NeverSuggest&^(fit.Requests|fit.TurnedDown|fit.JustDeclined|fit.WomenOnly)

// book drafts the booking of a current or future stay.
func (f *StayImported) book(b *batchView, confirmed bool) ([]Draft, error) {
	r, err := b.Room(f.Room)
	if err != nil {
		return nil, err
	}
	prices, err := f.listRent(b, r)
	if err != nil {
		return nil, err
	}
	begun := f.Nights.From < DateOf(b.Now())
	request, err := RequestBooking{Room: r.ID, Arrivals: f.People, Dates: f.Nights}.decide(b, fit.Waivable|livingThere.If(begun))
	if err != nil {
		return nil, err
	}
	asked, id := &request[0].Fact.(*BookingRequested).Facts, SubjectOf(b.Next(len(prices)))
	asked.Week = f.Week
	if begun { // all the nights have one rent
		request[len(request)-1], asked.Deadline = movedIn(r.ID, id, f.Nights.From), answerBy(InstantOf(b.Now()), f.Nights.To)
	}
	if begun || confirmed {
		agreed, err := f.agree(b, id, slices.Concat(prices, request))
		if err == nil {
			return append(b.drafts, agreed...), nil
		}
		if !isRefusal(err) {
			return nil, err
		}
	}
	return slices.Concat(b.drafts, prices, request), nil
}

// listRent sets the stay's weekly rent. A request needs a rent that has been listed, so it may draft a pair of prices.
func (f *StayImported) listRent(v View, r *Room) ([]Draft, error) {
	if nights := Pence(f.Nights.Nights()); f.Total == Rent(r.Week, int(nights)) {
		f.Week = r.Week
	} else if f.Total > 0 {
		f.Week = (f.Total*7 + nights/2) / nights
	}
	if f.Week <= 0 {
		return nil, Errorf(Invalid, "This stay has not finished, so it needs a rent. Enter the weekly rent.").On("rent")
	}
	if _, listed := r.capOf(f.Week); listed {
		return nil, nil
	}
	price, err := PriceRoom{Room: r.ID, Week: f.Week}.Decide(v)
	restorable, _ := underCap(v.System(), r.Cap, r.Facts.Area, r.Week, DateOf(v.Now()))
	switch {
	case CodeOf(err) == OverCap:
		return nil, Errorf(Invalid, "%s", Sentence(err)).On("rent")
	case err != nil && !isRefusal(err):
		return nil, err
	case err != nil, f.Week > r.Week, restorable != Applied:
		return nil, Errorf(Invalid, "This room is offered at %s. Ask whoever manages the listing to change its rent to %s, "+
			"then try again.", r.Week.Week(), f.Week.Week()).On("rent")
	}
	return append(price, Draft{Subject: r.ID, Fact: &RoomPriced{Week: r.Week, Cap: r.Cap}}), nil
}

// agree returns the drafts of a request with the answers of both sides. It fails if someone has to look at it first.
func (f *StayImported) agree(v View, id ID, request []Draft) ([]Draft, error) {
	b := newBatchView(v)
	if err := b.follow(f.Room); err != nil {
		return nil, err
	}
	b.take(request)
	r, booking, err := bookingOf(b, id)
	if err != nil {
		return nil, err
	}
	if err := f.checkWarnings(v, r, booking); err != nil {
		return nil, err
	}
	waits := !r.keptBy(v.Actor().Device)
	if waits { // before the consent, so that the keeper has it when it answers
		b.take([]Draft{{Fact: &StayAgreed{Org: booking.Facts.GuestOrg, Booking: id, Room: r.ID, From: f.Nights.From}}})
	}
	if err := b.decide(AcceptBooking{Booking: id, Via: ViaPhone}); err != nil || waits {
		return b.drafts, err
	}
	confirmed, err := confirmStay(b, id, f.Nights.From)
	return append(b.drafts, confirmed...), err
}

func (f *StayImported) checkWarnings(v View, r *Room, b *Booking) error {
	party, err := ReadParty(v, b.Guests())
	if err != nil || f.Nights.From < b.Dates.From {
		return err
	}
	placement := Placement{Room: r, Party: party, Nights: f.Nights}
	if err := placement.read(v, checkFirst); err != nil {
		return err
	}
	return placement.Refusal(placement.Check(checkFirst))
}

// confirmStay confirms an imported stay whose nights are held, and records the arrival if it has begun.
func confirmStay(v View, booking ID, from Date) ([]Draft, error) {
	r, b, err := onSide(v, booking, SideGuest)
	if err != nil {
		return nil, err
	}
	if from >= b.Facts.Dates.From {
		return ConfirmBooking{Booking: b.ID}.Decide(v)
	}
	confirmed := Draft{Subject: r.ID, Fact: &BookingConfirmed{Booking: b.ID}}
	if !b.ArrivedOn.IsZero() {
		return []Draft{confirmed}, nil
	}
	return []Draft{confirmed, movedIn(r.ID, b.ID, from), {Subject: r.ID, Fact: &BookingArrivedOn{Booking: b.ID, On: b.Dates.From}}}, nil
}

// agreement returns the [StayAgreed] of a booking that is waiting to be confirmed, or nil.
func (b *Booking) agreement(v View) (*StayAgreed, error) {
	if b.Consent.IsZero() || !b.State.In(StateRequested, StateAccepted) {
		return nil, nil
	}
	return b.importedAgreement(v)
}

func (b *Booking) importedAgreement(v View) (*StayAgreed, error) {
	links, err := v.Index().Links(StayAgreed{}.Kind(), b.ID)
	for _, e := range links {
		if f := e.Fact.(*StayAgreed); f.Booking == b.ID && f.Org == b.Facts.GuestOrg {
			return f, nil
		}
	}
	return nil, err
}

// holdAgreed lets the keeper's acceptance of an imported stay last until it ends, because the lead may be offline for days.
func (r *Room) holdAgreed(v View, due []Draft) error {
	accepted, ok := due[0].Fact.(*KeeperAccepted)
	if !ok {
		return nil
	}
	b, _ := r.BookingByID(accepted.Booking)
	agreed, err := b.agreement(v)
	if agreed != nil {
		accepted.Deadline = startOf(b.Dates.To)
	}
	return err
}

// agreedDue confirms a stay that this computer imported, now that the keeper holds its nights.
func (r *Room) agreedDue(v View) ([]Draft, error) {
	for _, b := range r.Bookings {
		if b.Consent.Device != v.Actor().Device || b.StateAt(InstantOf(v.Now())) != StateAccepted {
			continue
		}
		agreed, err := b.agreement(v)
		if err != nil {
			return nil, err
		}
		if agreed == nil {
			continue
		}
		due, err := confirmStay(dryRun{v}, b.ID, agreed.From)
		if !isRefusal(err) { // or else the lead's task says why
			return due, err
		}
	}
	return nil, nil
}

// sleptDue records the past nights of a stay that this computer imported, if the keeper gave its other nights to
// somebody else first.
func (r *Room) sleptDue(v View) ([]Draft, error) {
	for _, b := range r.Bookings {
		if b.Consent.Device != v.Actor().Device || b.State != StateDeclined || b.Reason != ReasonDatesNoLongerFree {
			continue
		}
		agreed, err := b.importedAgreement(v)
		if err != nil {
			return nil, err
		}
		if agreed == nil {
			continue
		}
		if b.beganEarlier() { // they were noted with the request, so the stay only has to end
			if due, err := (MarkLeft{Booking: b.ID, On: b.Facts.Dates.From}).Decide(dryRun{v}); !isRefusal(err) {
				return due, err
			}
		}
		past := Range{agreed.From, b.Facts.Dates.From}
		isNoted := func(o *Booking) bool { return o.Facts.Dates == past && slices.Equal(o.Facts.People, b.Facts.People) }
		if past.Nights() <= 0 || !b.ArrivedOn.IsZero() || slices.ContainsFunc(r.Bookings, isNoted) { // even if somebody has taken them back since
			continue
		}
		due, err := NoteStay{Room: r.ID, Arrivals: b.Facts.People, Nights: past}.decide(v)
		if err == nil {
			due[0].Fact.(*StayNoted).Facts.Week = b.Facts.Week
		}
		if !isRefusal(err) {
			return due, err
		}
	}
	return nil, nil
}

// correct makes a booking agree with its row.
func (c ImportStay) correct(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideGuest)
	if err != nil {
		return nil, err
	}
	f, batch := c.Stay, newBatchView(v)
	if err := batch.follow(r.ID); err != nil {
		return nil, err
	}
	switch {
	case f.Nights == Range{}:
		return b.takeBack(v, r.ID, ReasonPlansChanged)
	case b.State == StateRequested && f.Room == r.ID && f.Nights == b.Dates && cmp.Or(f.Week, b.Week) == b.Week && !c.Unconfirmed:
		return f.agree(v, b.ID, nil)
	case b.State == StateRequested, f.Room != r.ID && !c.Unconfirmed:
		ended, refusal := b.takeBack(v, r.ID, ReasonAddedByMistake)
		if refusal != nil {
			return nil, refusal
		}
		batch.take(ended)
		batch.cancelled = b.ID
		c.Booking = ID{}
		again, err := c.stayDrafts(batch)
		return append(batch.drafts, again...), err
	case b.State == StateArrived && f.Nights.From == b.ArrivedOn && f.Nights.To <= DateOf(v.Now()):
		return MarkLeft{Booking: b.ID, On: f.Nights.To}.Decide(v)
	case c.Unconfirmed:
		return nil, Errorf(Invalid, "The list does not say that the host has agreed to this change. Enter “Confirmed” under “Status”.")
	default:
		change := ProposeChange{Booking: b.ID, Side: SideGuest, Dates: f.Nights, Week: f.Week}
		err = cmp.Or(batch.decide(change), batch.decide(AnswerChange{Booking: b.ID, Agree: true}))
	}
	if err != nil {
		return nil, err
	}
	return batch.drafts, nil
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
