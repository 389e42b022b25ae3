package marketplace

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
)

// agreementsOf returns an arrival's bookings and pairings, whatever their state.
func agreementsOf(v View, arrival ID) (bookings []*Booking, pairings []*Pairing, _ error) {
	if arrival.IsZero() {
		return nil, nil, nil
	}
	parts, err := v.Parts(arrival)
	seen := map[ID]bool{}
	for _, e := range parts {
		if seen[e.Subject] || err != nil {
			continue
		}
		seen[e.Subject] = true
		r, noRoom := v.Room(e.Subject)
		o, noOffer := v.Offer(e.Subject)
		err = cmp.Or(unlessMissing(noRoom), unlessMissing(noOffer))
		for _, b := range cmp.Or(r, &Room{}).Bookings {
			if !slices.Contains(b.Facts.People, arrival) {
				continue
			}
			if _, hidden := v.RoomOfBooking(b.ID); hidden == nil {
				bookings = append(bookings, b)
			}
		}
		for _, p := range cmp.Or(o, &Offer{}).Pairings {
			if p.Facts.Arrival == arrival {
				pairings = append(pairings, p)
			}
		}
	}
	return bookings, pairings, err
}

// Withdrawals returns the commands that withdraw the unanswered requests that are only for these people.
func Withdrawals(v View, people []ID) (all []Command, _ error) {
	now, isOther := InstantOf(v.Now()), func(id ID) bool { return !slices.Contains(people, id) }
	for _, id := range people {
		bookings, pairings, err := agreementsOf(v, id)
		if err != nil {
			return nil, err
		}
		for _, b := range bookings {
			if b.StateAt(now) == StateRequested && b.Consent.IsZero() && b.Guests()[0] == id && !slices.ContainsFunc(b.Guests(), isOther) {
				all = append(all, WithdrawBooking{Booking: b.ID})
			}
		}
		for _, p := range pairings {
			if p.StateAt(now) == PairingAsked {
				all = append(all, TakeBackPairing{Pairing: p.ID, Reason: ReasonPlansChanged})
			}
		}
	}
	return all, nil
}

// dependants tells an undo what still needs a record.
type dependants struct {
	now     Instant
	inStays map[ID]bool // the guests, rooms and hosts of the imported stays that remain
	ended   map[ID]bool // the bookings that this undo ends
}

var errInUse = Errorf(Changed, "Settle has kept this record because it has a request, booking, stay or volunteer. "+
	"Withdraw or cancel those first, then undo the import again.")

// check refuses if any of the agreements is open, or has taken place.
func (d *dependants) check(bookings []*Booking, pairings []*Pairing) error {
	booked := func(b *Booking) bool { return !d.ended[b.ID] && b.nightsInUse(d.now).Nights() > 0 }
	matched := func(p *Pairing) bool {
		return !slices.Contains([]PairingState{PairingDeclined, PairingWithdrawn, PairingExpired}, p.StateAt(d.now))
	}
	if slices.ContainsFunc(bookings, booked) || slices.ContainsFunc(pairings, matched) {
		return errInUse
	}
	return nil
}

// stays undoes the finished stays and the bookings among an import's entries.
func (c TakeBack) stays(v View, written []*Entry) (drafts []Draft, _ *dependants, _ error) {
	all, err := v.Statements(StayImported{}.Kind())
	if err != nil {
		return nil, nil, err
	}
	versions := map[ID][]*Entry{}
	for _, s := range all {
		id := s.Fact.(*StayImported).Stay
		versions[id] = append(versions[id], s.Entry)
	}
	d := &dependants{now: InstantOf(v.Now()), inStays: map[ID]bool{}, ended: map[ID]bool{}}
	listed, err := bookingsInRentLists(v)
	if err != nil {
		return nil, nil, err
	}
	endBooking := func(v View, id ID) ([]Draft, error) { return c.endBooking(v, id, listed[id]) }
	for _, e := range written {
		id, undo := SubjectOf(e.Ref), endBooking
		switch f := e.Fact.(type) {
		case *StayImported:
			id, undo = f.Stay, func(v View, id ID) ([]Draft, error) { return restoreStay(v, e, versions[id]) }
		case *StayNoted:
			if !f.Booking.IsZero() {
				continue
			}
		case *BookingRequested:
		default:
			continue
		}
		if c.skips(id) {
			continue
		}
		taken, err := undo(v, id)
		if err != nil && !isRefusal(err) {
			return nil, nil, err
		}
		if c.Each != nil {
			c.Each(id, err)
		}
		drafts, d.ended[id] = append(drafts, taken...), err == nil
	}
	for _, draft := range drafts {
		all = append(all, Statement{Entry: &Entry{Fact: draft.Fact}})
	}
	for _, s := range ImportedStays(all) {
		f := s.Fact.(*StayImported)
		for _, id := range append([]ID{f.Room, f.Host}, f.People...) {
			d.inStays[id] = true
		}
	}
	return drafts, d, nil
}

// restoreStay brings back the version of a stay before e, or removes the stay if there is none.
func restoreStay(v View, e *Entry, versions []*Entry) ([]Draft, error) {
	f, at := e.Fact.(*StayImported), slices.IndexFunc(versions, func(o *Entry) bool { return o.Ref == e.Ref })
	if err := v.System().mayState(v.Actor(), f.Org, DateOf(v.Now())); err != nil {
		return nil, err
	}
	switch {
	case at < 0 || !reflect.DeepEqual(f, versions[len(versions)-1].Fact):
		return nil, errTouched
	case at == 0:
		return []Draft{{Fact: &StayImported{Org: f.Org, Stay: f.Stay}}}, nil
	}
	was := *versions[at-1].Fact.(*StayImported)
	opened, err := v.Opened(versions[at-1].Ref)
	return []Draft{was.draft(opened[FieldReference])}, err
}

func bookingsInRentLists(v View) (map[ID]bool, error) {
	lists, err := v.Statements(RentExported{}.Kind())
	listed := map[ID]bool{}
	for _, list := range lists {
		for _, row := range list.Fact.(*RentExported).Rows {
			listed[row.Booking] = true
		}
	}
	return listed, err
}

// endBooking ends an imported booking, unless someone has acted on it since.
func (c TakeBack) endBooking(v View, id ID, inRentList bool) ([]Draft, error) {
	r, b, err := bookingOf(v, id)
	later := func(s Step) bool { // the keeper's answer, the confirmation and an imported rent follow automatically
		own := s.Ref.Device == c.Device
		confirms := c.wrote(b.Consent) && (s.Ref == b.Accepted || own && s.At == b.ConfirmedAt)
		prices := own && len(b.Changes) > 0 && s.At == b.RequestedAt
		return !c.wrote(s.Ref) && !confirms && !prices
	}
	switch {
	case err != nil || b.nightsInUse(InstantOf(v.Now())).Nights() <= 0:
		return nil, err
	case slices.ContainsFunc(b.Trail, later):
		return nil, errTouched
	case inRentList:
		return nil, Errorf(Changed, "Settle has kept this stay because its rent has been sent to finance or paid. "+
			"If the stay never happened, correct the booking, then undo the import again.")
	}
	return b.takeBack(v, r.ID, ReasonAddedByMistake)
}

// takeBack ends a booking so that none of its nights count.
func (b *Booking) takeBack(v View, room ID, why Reason) ([]Draft, error) {
	cancel := CancelBooking{Booking: b.ID, Side: SideGuest, Reason: why}
	switch {
	case b.State == StateArrived:
		batch := newBatchView(v)
		if err := cmp.Or(batch.follow(room), batch.decide(UndoArrival{Booking: b.ID}), batch.decide(cancel)); err != nil {
			return nil, err
		}
		return batch.drafts, nil
	case !b.ArrivedOn.IsZero():
		return MarkLeft{Booking: b.ID, On: b.ArrivedOn, Reason: why}.Decide(v)
	case b.State == StateConfirmed:
		return cancel.Decide(v)
	}
	return WithdrawBooking{Booking: b.ID}.Decide(v)
}

// ofAgreement reports whether an entry is about a request for a record, and so does not change the record itself.
func ofAgreement(e *Entry) bool {
	switch e.Fact.(type) {
	case *ArrivalCall, *CallTurn, *KeeperAccepted, *KeeperReleased, *KeeperChanged, *ChangeProposed, *ChangeAnswered,
		*StayNoted, *PartyBriefed:
		return true
	}
	return strings.HasPrefix(e.Kind, "booking.") || strings.HasPrefix(e.Kind, "pairing.")
}

// checkUnused refuses to undo a record that has been requested since the import, unless that came to nothing.
func (u *undoing) checkUnused(v PastView, d *dependants) error {
	if len(u.before) == 0 && d.inStays[u.id] {
		return errInUse
	}
	if r, err := v.Room(u.id); err == nil && u.requested {
		return d.check(r.Bookings, nil)
	}
	if o, err := v.Offer(u.id); err == nil && u.requested {
		return d.check(nil, o.Pairings)
	}
	if asked, err := v.AskedFor(u.id); err != nil || asked <= u.imported[0].Clock {
		return err
	}
	bookings, pairings, err := agreementsOf(v, u.id)
	if err == nil && len(bookings)+len(pairings) == 0 { // this user cannot see them
		return errTouched
	}
	return cmp.Or(err, d.check(bookings, pairings))
}
