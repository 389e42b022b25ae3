package intake

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
)

// noGuest refuses a stay whose guest's own refusal gives the reason.
const noGuest = "The guest could not be imported."

func (t *Tracker) now() core.Instant { return core.InstantOf(t.answers.Today) }

// staysWithHosts returns those that are recent enough to be bookings.
func (t *Tracker) staysWithHosts() []*trackedStay {
	return slices.DeleteFunc(slices.Clone(t.stays), func(s *trackedStay) bool { return s.kind != withHost || s.isHistory(t.today) })
}

// findBookings looks up what Settle already has for each stay's guests and nights.
func (t *Tracker) findBookings(v command.View) error {
	for _, g := range t.guests {
		if g.id.IsZero() {
			continue
		}
		kept, err := guests.KeptRecord(v, g.id)
		if err != nil {
			return err
		}
		g.id = kept.ID
	}

	for _, s := range t.stays {
		if !s.isHistory(t.today) && slices.ContainsFunc(s.guests, func(g *trackedGuest) bool { return g.id.IsZero() && !g.isNew }) {
			s.refusal = noGuest
		}
		if s.kind != withHost || s.refusal != "" {
			continue
		}
		for _, g := range s.guests {
			if err := t.addBookingsOf(v, s, g.id); err != nil {
				return err
			}
		}
		s.chooseBooking(t.now())
	}
	return nil
}

// addBookingsOf includes those that were cancelled in Settle, so that the tracker does not bring them back.
func (t *Tracker) addBookingsOf(v command.View, s *trackedStay, guest core.ID) error {
	if guest.IsZero() {
		return nil
	}
	beds, err := v.Index().BedsOf(guest)
	if err != nil {
		return err
	}
	for _, bed := range beds {
		_, b, err := bookings.BookingOf(v, bed.Booking)
		if command.UnlessMissing(err) != nil {
			return err
		}
		if err != nil || t.wasTakenBack(b) {
			continue
		}
		neverAgreed := b.ConfirmedAt.IsZero() && b.ArrivedOn.IsZero() && b.StateAt(core.InstantOf(v.Now())).In(core.StateExpired, core.StateDraft)
		if !neverAgreed && (b.WholeStay().Overlaps(s.nights) || b.Dates.Overlaps(s.nights)) {
			s.bookings = appendOnce(s.bookings, b)
		}
	}
	return nil
}

// wasTakenBack reports whether a booking was only an importing mistake. A finished stay does not keep that reason.
func (t *Tracker) wasTakenBack(b *core.Booking) bool {
	hasUndo := slices.ContainsFunc(b.Trail, func(s core.Step) bool { return t.memory.IsUndo(s.Ref) })
	return b.Reason == core.ReasonAddedByMistake || hasUndo && bookings.NightsInUse(b, t.now()).Nights() <= 0
}

// chooseBooking takes the one that has most of the stay's nights.
func (s *trackedStay) chooseBooking(now core.Instant) {
	s.booking = nil
	most := -1
	for _, b := range s.bookings {
		nights := max(0, bookings.NightsInUse(b, now).Clip(s.nights).Nights())
		if nights > most && (nights > 0 || b.Dates.Overlaps(s.nights)) {
			s.booking, most = b, nights
		}
	}
}

// keepBookedEnd stops another import from extending a stay that has no leaving date.
func (s *trackedStay) keepBookedEnd() {
	if s.isOpenEnded && s.booking != nil {
		s.nights.To = max(s.booking.WholeStay().To, s.nights.From+1)
	}
}

// keepBookedRoom puts a stay where Settle already has it, if that is with its host.
func (t *Tracker) keepBookedRoom(s *trackedStay) {
	s.chooseBooking(t.now())
	if s.booking == nil || s.refusal != "" {
		return
	}
	for _, room := range s.host.rooms {
		if room.stored == nil {
			continue
		}
		if _, found := room.stored.BookingByID(s.booking.ID); found {
			s.putIn(room)
			room.isNamed = room.isNamed || s.roomName != ""
			return
		}
	}
	s.booking = nil
}

// otherBooking returns a booking that has the room on one of a stay's nights, and that the tracker does not describe.
func (r *trackedRoom) otherBooking(s *trackedStay, now core.Instant) *core.Booking {
	if r.stored == nil {
		return nil
	}
	for _, b := range r.stored.Bookings {
		isAgreed := b.Promised() || !b.ArrivedOn.IsZero()
		isTracked := slices.ContainsFunc(r.stays, func(o *trackedStay) bool { return o.booking != nil && o.booking.ID == b.ID })
		if nights := bookings.NightsInUse(b, now); isAgreed && !isTracked && nights.Nights() > 0 && nights.Overlaps(s.nights) {
			return b
		}
	}
	return nil
}

// inRounds orders stays so that those of one host or guest follow each other by date, and the others can share a transaction.
func inRounds(stays []*trackedStay) []*trackedStay {
	slices.SortStableFunc(stays, func(a, b *trackedStay) int { return cmp.Compare(a.nights.From, b.nights.From) })
	round, ofHost, ofGuest := map[*trackedStay]int{}, map[*trackedHost]int{}, map[*trackedGuest]int{}
	for _, s := range stays {
		n := ofHost[s.host]
		for _, g := range s.guests {
			n = max(n, ofGuest[g])
		}
		round[s], ofHost[s.host] = n, n+1
		for _, g := range s.guests {
			ofGuest[g] = n + 1
		}
	}
	slices.SortStableFunc(stays, func(a, b *trackedStay) int { return round[a] - round[b] })
	return stays
}

// planStays returns the bookings to make or change. It runs for the preview, and again once the guests and rooms exist.
func (t *Tracker) planStays(ctx context.Context, store Store) (*trackerStep, error) {
	step := t.newStep()
	l := &stayList{plan: step.Plan, today: t.today, continued: t.memory.Seen()}
	stays := inRounds(slices.DeleteFunc(t.staysWithHosts(), func(s *trackedStay) bool { return s.refusal != "" }))

	err := inspect(ctx, store, func(v command.View) error {
		l.view = v
		if err := l.readAllPayments(); err != nil {
			return err
		}
		history, err := importedNights(v)
		if err != nil {
			return err
		}

		rows, ofGuest := make([]*stayRow, len(stays)), map[*trackedGuest][]*stayRow{}
		for i, s := range stays {
			if rows[i], err = t.stayRowOf(v, s); err != nil {
				return err
			}
			ofGuest[s.guests[0]] = append(ofGuest[s.guests[0]], rows[i])
		}
		for i, s := range stays {
			l.rows = ofGuest[s.guests[0]]
			t.skipCountedNights(s, rows[i], history)
			if err := t.planStay(l, step, s, rows[i]); err != nil {
				return err
			}
		}
		return nil
	})
	return step, err
}

func (t *Tracker) stayRowOf(v command.View, s *trackedStay) (*stayRow, error) {
	r := &stayRow{reader: *s.reader(), where: fmt.Sprintf("%p", s.room)}
	r.AsBooking, r.Place = true, s.host.name
	r.Unconfirmed = t.isUnconfirmed(s)
	r.Stay = core.StayImported{Org: s.org(), HostOrg: s.host.org, Nights: s.nights, Week: s.week, Group: s.guests[0].imported.Facts.Group}
	for _, g := range s.guests {
		r.Guests = append(r.Guests, imports.StayGuest{Arrival: g.id})
		r.names = append(r.names, fmt.Sprintf("%p", g))
	}
	if s.booking != nil && sameSet(s.booking.Guests(), r.Guests) { // a booking lists them in its own order
		for i, id := range s.booking.Guests() {
			r.Guests[i].Arrival = id
		}
	}
	if s.room.id.IsZero() {
		return r, nil
	}

	room, err := v.Room(s.room.id)
	if err != nil {
		return nil, err
	}
	r.useRoom(room)
	if s.booking != nil {
		r.booking = s.booking.ID
	}
	return r, nil
}

// isUnconfirmed leaves a future stay as a request, so that a lead sees any warning about its host before confirming it.
func (t *Tracker) isUnconfirmed(s *trackedStay) bool {
	isApproved := t.policy.Host == 0 || t.members.checked[s.host.id] || t.areChecked && t.awaitsChecks(s.host)
	wasConfirmed := s.booking != nil && s.booking.State != core.StateRequested
	return s.isTentative || s.host.inDoubt || !isApproved && !wasConfirmed
}

func sameSet(booked []core.ID, listed []imports.StayGuest) bool {
	return len(booked) == len(listed) && !slices.ContainsFunc(listed, func(g imports.StayGuest) bool { return !slices.Contains(booked, g.Arrival) })
}

// importedNights returns the finished stays from other lists, by guest.
func importedNights(v command.View) (map[core.ID][]core.Range, error) {
	all, err := v.Statements(core.StayImported{}.Kind())
	byGuest := map[core.ID][]core.Range{}
	for _, statement := range bookings.ImportedStays(all) {
		stay := statement.Fact.(*core.StayImported)
		for _, guest := range stay.People {
			byGuest[guest] = append(byGuest[guest], stay.Nights)
		}
	}
	return byGuest, err
}

// skipCountedNights leaves a list of stays the nights that have been paid for. The tracker takes over the others.
func (t *Tracker) skipCountedNights(s *trackedStay, r *stayRow, history map[core.ID][]core.Range) {
	nights := &r.Stay.Nights
	for _, counted := range history[s.guests[0].id] {
		if counted.Overlaps(*nights) && counted.From <= nights.From {
			nights.From = max(nights.From, min(counted.To, t.paidUntil))
		}
	}
	nights.From = max(nights.From, s.bookFrom)
}

func (t *Tracker) planStay(l *stayList, step *trackerStep, s *trackedStay, r *stayRow) error {
	isKnown := !r.Guests[0].Arrival.IsZero() && !s.guests[0].isNew
	if r.Stay.Nights.Nights() <= 0 || s.booking != nil && !t.mayFollow(s, r) {
		return nil
	}
	if b := s.booking; b != nil && l.changedByHand(b) && b.WholeStay().To != s.nights.To {
		t.remark(s.origin, "This stay was changed in Settle, and still ends on “"+b.WholeStay().To.Long()+"”. If the tracker is right, change the booking.")
		return nil
	}
	if isKnown {
		offers := len(l.plan.replacing)
		l.correctBooking(r)
		if isKept := len(l.plan.replacing) > offers && r.Booking.IsZero(); isKept {
			if t.answers.All[AskReplace] == "" {
				s.refuse("This stay has changed since you imported it. Answer the question about changed stays.")
			}
			return nil
		}
		if err := l.correctRoom(r); err != nil {
			return err
		}
	}
	if s.payer != core.PayerUnset {
		l.setPayer(r, s.payer, guests.PayerCodes[s.payer])
	}
	for _, text := range r.remarks {
		t.remark(s.origin, text)
	}
	if r.reason != "" {
		s.refuse("%s", r.reason)
		return nil
	}

	if r.Booking.IsZero() && s.booking == nil {
		t.refuseClashes(s)
	} else if changes, err := t.tryChange(l.view, s, r); err != nil || !changes {
		return err
	}
	if s.refusal != "" {
		return nil
	}

	isNew := s.booking == nil && r.Booking.IsZero()
	if !isNew {
		r.change.Line, r.change.Name = s.row.Line, s.guestNames()
		step.Changes = append(step.Changes, r.change)
	}
	s.isAdded = isNew
	step.add(s.origin, r.ImportStay, func(o outcome) { t.tookStay(s, isNew, o) })
	return nil
}

// mayFollow reports whether a stay's booking can be compared with it. A booking that has begun keeps its first night.
func (t *Tracker) mayFollow(s *trackedStay, r *stayRow) bool {
	b := s.booking
	used := bookings.NightsInUse(b, t.now())
	switch {
	case used.Nights() <= 0:
		t.remark(s.origin, "This stay has been cancelled or declined in Settle, so the tracker does not bring it back.")
		return false
	case !sameSet(b.Guests(), r.Guests):
		t.remark(s.origin, "The booking in Settle is for other people than this stay. To add or remove a guest, open the booking and select “More”.")
		return false
	case b.ArrivedOn.IsZero():
		return true
	}

	hasOtherTerms := !b.LeftOn.IsZero() && (b.LeftOn != s.nights.To && !s.isOpenEnded || s.week != 0 && s.week != b.Week)
	if hasOtherTerms || b.ArrivedOn != s.nights.From && b.ArrivedOn != r.Stay.Nights.From {
		t.remark(s.origin, fmt.Sprintf("Settle has this stay from “%s” at “%s”, and has kept that. If the tracker is right, correct the booking.",
			used, b.Week.Week()))
	}
	r.Stay.Nights.From = b.ArrivedOn
	return b.LeftOn.IsZero() && r.Stay.Nights.Nights() > 0
}

// refuseClashes checks a new stay against the bookings that the tracker does not describe.
func (t *Tracker) refuseClashes(s *trackedStay) {
	if other := s.room.otherBooking(s, t.now()); other != nil {
		s.refuse("Another guest has this room in Settle, from %s. Correct the tracker or that booking.", other.WholeStay())
	}
	for _, b := range s.bookings {
		used := bookings.NightsInUse(b, t.now())
		isTracked := slices.ContainsFunc(s.guests[0].stays, func(o *trackedStay) bool { return o.booking != nil && o.booking.ID == b.ID })
		if !isTracked && used.Nights() > 0 && used.Overlaps(s.nights) {
			s.refuse("Settle has another booking for this guest, from %s. Correct the tracker, or make the change on the Bookings page.", used)
		}
	}
}

// tryChange reports whether a stay would change its booking.
func (t *Tracker) tryChange(v command.View, s *trackedStay, r *stayRow) (bool, error) {
	if s.room.id.IsZero() { // it moves to a room that is yet to be listed
		return true, nil
	}
	drafts, err := r.ImportStay.Decide(v)
	if err != nil && command.IsRefusal(err) {
		s.refuse("%s", core.Sentence(err))
		return false, nil
	}
	return len(drafts) > 0, err
}

func (t *Tracker) tookStay(s *trackedStay, isNew bool, o outcome) {
	switch {
	case o.err != nil:
		s.refuse("%s", core.Sentence(o.err))
	case o.drafts == 0:
	case isNew:
		t.saved.Stays++
	default:
		t.saved.Changed++
	}
	if o.request {
		t.saved.Requested++
	}
}

// planHistory counts the stays that are too old to be booked, as a list of stays does. It returns nil if there are none.
func (t *Tracker) planHistory(ctx context.Context, store Store) (*Plan, error) {
	old := slices.DeleteFunc(slices.Clone(t.stays), func(s *trackedStay) bool { return !s.isHistory(t.today) })
	if len(old) == 0 {
		return nil, nil
	}
	table := &Table{Name: t.name, HeaderLine: 1, Header: []string{"name", "from", "to", "rent_week", "host_name", "outcode"}}
	m := Mapping{}
	for i, field := range table.Header {
		m[field] = i
	}
	for i, s := range old {
		rent := ""
		if s.week > 0 {
			rent = s.week.Week()
		}
		cells := []string{s.guestNames(), s.nights.From.String(), s.nights.To.String(), rent, s.mention.name, s.mention.home.outcode}
		table.Rows = append(table.Rows, Row{Line: i + 1, Cells: cells})
	}

	a := Answers{Org: t.answers.Org, Today: t.answers.Today, Reference: t.answers.Reference, All: map[string]string{AskReplace: t.answers.All[AskReplace]}}
	p, err := PlanStays(ctx, store, table, m, a, "")
	if err != nil {
		return nil, err
	}
	for _, r := range p.Rejected {
		old[r.Line-1].refuse("%s", r.Reason)
	}
	t.askAsPlanned(p)
	t.note("Stays that began more than 2 years ago count in reports, but do not become bookings.")
	return p, nil
}
