package imports

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// agreementsOf returns an arrival's bookings and pairings, whatever their state.
func agreementsOf(v command.View, arrival core.ID) (bookings []*core.Booking, pairings []*core.Pairing, _ error) {
	if arrival.IsZero() {
		return nil, nil, nil
	}
	parts, err := v.Parts(arrival)
	seen := map[core.ID]bool{}
	for _, e := range parts {
		if seen[e.Subject] || err != nil {
			continue
		}
		seen[e.Subject] = true
		r, noRoom := v.Room(e.Subject)
		o, noOffer := v.Offer(e.Subject)
		err = cmp.Or(command.UnlessMissing(noRoom), command.UnlessMissing(noOffer))
		for _, b := range cmp.Or(r, &core.Room{}).Bookings {
			if !slices.Contains(b.Facts.People, arrival) {
				continue
			}
			if _, hidden := v.RoomOfBooking(b.ID); hidden == nil {
				bookings = append(bookings, b)
			}
		}
		for _, p := range cmp.Or(o, &core.Offer{}).Pairings {
			if p.Facts.Arrival == arrival {
				pairings = append(pairings, p)
			}
		}
	}
	return bookings, pairings, err
}

// Withdrawals returns the commands that withdraw the unanswered requests that are only for these people.
func Withdrawals(v command.View, people []core.ID) (all []command.Command, _ error) {
	now, isOther := core.InstantOf(v.Now()), func(id core.ID) bool { return !slices.Contains(people, id) }
	for _, id := range people {
		requests, pairings, err := agreementsOf(v, id)
		if err != nil {
			return nil, err
		}
		for _, b := range requests {
			if b.StateAt(now) == core.StateRequested && b.Consent.IsZero() && b.Guests()[0] == id && !slices.ContainsFunc(b.Guests(), isOther) {
				all = append(all, bookings.WithdrawBooking{Booking: b.ID})
			}
		}
		for _, p := range pairings {
			if p.StateAt(now) == core.PairingAsked {
				all = append(all, volunteers.TakeBackPairing{Pairing: p.ID, Reason: core.ReasonPlansChanged})
			}
		}
	}
	return all, nil
}

// dependants tells an undo what still needs a record.
type dependants struct {
	now     core.Instant
	inStays map[core.ID]bool // the guests, rooms and hosts of the imported stays that remain
	ended   map[core.ID]bool // the bookings that this undo ends
}

var errInUse = core.Errorf(core.Changed, "Settle has kept this record because it has a request, booking, stay or volunteer. "+
	"Withdraw or cancel those first, then undo the import again.")

// check refuses if any of the agreements is open, or has taken place.
func (d *dependants) check(stays []*core.Booking, pairings []*core.Pairing) error {
	booked := func(b *core.Booking) bool { return !d.ended[b.ID] && bookings.NightsInUse(b, d.now).Nights() > 0 }
	matched := func(p *core.Pairing) bool {
		return !slices.Contains([]core.PairingState{core.PairingDeclined, core.PairingWithdrawn, core.PairingExpired}, p.StateAt(d.now))
	}
	if slices.ContainsFunc(stays, booked) || slices.ContainsFunc(pairings, matched) {
		return errInUse
	}
	return nil
}

// stays undoes the finished stays and the bookings among an import's entries.
func (c TakeBack) stays(v command.View, written []*core.Entry) (drafts []core.Draft, _ *dependants, _ error) {
	all, err := v.Statements(core.StayImported{}.Kind())
	if err != nil {
		return nil, nil, err
	}
	versions := map[core.ID][]*core.Entry{}
	for _, s := range all {
		id := s.Fact.(*core.StayImported).Stay
		versions[id] = append(versions[id], s.Entry)
	}
	d := &dependants{now: core.InstantOf(v.Now()), inStays: map[core.ID]bool{}, ended: map[core.ID]bool{}}
	listed, err := c.bookingsInRentLists(v)
	if err != nil {
		return nil, nil, err
	}
	endBooking := func(v command.View, id core.ID) ([]core.Draft, error) { return c.endBooking(v, id, listed[id]) }
	for _, e := range written {
		id, undo := core.SubjectOf(e.Ref), endBooking
		switch f := e.Fact.(type) {
		case *core.StayImported:
			id, undo = f.Stay, func(v command.View, id core.ID) ([]core.Draft, error) { return restoreStay(v, e, versions[id]) }
		case *core.StayNoted:
			if !f.Booking.IsZero() {
				continue
			}
		case *core.BookingRequested:
		default:
			continue
		}
		if c.skips(id) {
			continue
		}
		taken, err := undo(v, id)
		if err != nil && !command.IsRefusal(err) {
			return nil, nil, err
		}
		if c.Each != nil {
			c.Each(id, err)
		}
		drafts, d.ended[id] = append(drafts, taken...), err == nil
	}
	for _, draft := range drafts {
		all = append(all, command.Statement{Entry: &core.Entry{Fact: draft.Fact}})
	}
	for _, s := range bookings.ImportedStays(all) {
		f := s.Fact.(*core.StayImported)
		for _, id := range append([]core.ID{f.Room, f.Host}, f.People...) {
			d.inStays[id] = true
		}
	}
	return drafts, d, nil
}

// restoreStay brings back the version of a stay before e, or removes the stay if there is none.
func restoreStay(v command.View, e *core.Entry, versions []*core.Entry) ([]core.Draft, error) {
	f, at := e.Fact.(*core.StayImported), slices.IndexFunc(versions, func(o *core.Entry) bool { return o.Ref == e.Ref })
	if err := command.MayState(v.System(), v.Actor(), f.Org, core.DateOf(v.Now())); err != nil {
		return nil, err
	}
	switch {
	case at < 0 || !reflect.DeepEqual(f, versions[len(versions)-1].Fact):
		return nil, errTouched
	case at == 0:
		return []core.Draft{{Fact: &core.StayImported{Org: f.Org, Stay: f.Stay}}}, nil
	}
	was := *versions[at-1].Fact.(*core.StayImported)
	opened, err := v.Opened(versions[at-1].Ref)
	return []core.Draft{bookings.ImportedStayDraft(&was, opened[core.FieldReference])}, err
}

// bookingsInRentLists leaves out the months that this import marked as paid, and any such mark that has been undone.
func (c TakeBack) bookingsInRentLists(v command.View) (map[core.ID]bool, error) {
	marks, err := v.Statements(core.RentPaid{}.Kind())
	if err != nil {
		return nil, err
	}
	wasOutside, isWithdrawn := map[core.Ref]bool{}, map[core.Ref]bool{}
	for _, mark := range marks {
		paid := mark.Fact.(*core.RentPaid)
		wasOutside[paid.List] = wasOutside[paid.List] || paid.Outside
		isWithdrawn[paid.List] = wasOutside[paid.List] && *paid == core.RentPaid{Org: paid.Org, List: paid.List}
	}

	lists, err := v.Statements(core.RentExported{}.Kind())
	listed := map[core.ID]bool{}
	for _, list := range lists {
		part := list.Fact.(*core.RentExported)
		first := core.Ref{Device: list.Ref.Device, Seq: list.Ref.Seq - uint64(part.Part)}
		if isWithdrawn[first] || c.PaidHere != nil && c.PaidHere(first) {
			continue
		}
		for _, row := range part.Rows {
			listed[row.Booking] = true
		}
	}
	return listed, err
}

// endBooking ends an imported booking, unless someone has acted on it since.
func (c TakeBack) endBooking(v command.View, id core.ID, inRentList bool) ([]core.Draft, error) {
	r, b, err := bookings.BookingOf(v, id)
	later := func(s core.Step) bool { // the keeper's answer, the confirmation and an imported rent follow automatically
		own := s.Ref.Device == c.Device
		confirms := c.wrote(b.Consent) && (s.Ref == b.Accepted || own && s.At == b.ConfirmedAt)
		prices := own && len(b.Changes) > 0 && s.At == b.RequestedAt
		return !c.wrote(s.Ref) && !confirms && !prices
	}
	switch {
	case err != nil || bookings.NightsInUse(b, core.InstantOf(v.Now())).Nights() <= 0:
		return nil, err
	case slices.ContainsFunc(b.Trail, later):
		return nil, errTouched
	case inRentList:
		return nil, core.Errorf(core.Changed, "Settle has kept this stay because its rent has been sent to finance or paid. "+
			"If the stay never happened, correct the booking, then undo the import again.")
	}
	return bookings.TakeBack(v, b, r.ID, core.ReasonAddedByMistake)
}

// ofAgreement reports whether an entry is about a request for a record, and so does not change the record itself.
func ofAgreement(e *core.Entry) bool {
	switch e.Fact.(type) {
	case *core.ArrivalCall, *core.CallTurn, *core.KeeperAccepted, *core.KeeperReleased, *core.KeeperChanged, *core.ChangeProposed, *core.ChangeAnswered,
		*core.StayNoted, *core.PartyBriefed:
		return true
	}
	return strings.HasPrefix(e.Kind, "booking.") || strings.HasPrefix(e.Kind, "pairing.")
}

// checkUnused refuses to undo a record that has been requested since the import, unless that came to nothing.
func (u *undoing) checkUnused(v command.PastView, d *dependants) error {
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
	if err != nil {
		return err
	}
	return d.check(bookings, pairings)
}
