package core

import "slices"

// FoldRoom folds a room's entries, sorted by Entry.Before, into the listing, its calendar and its bookings. The room
// is nil where no birth is in effect.
//
// It makes three passes, so that no late entry undoes an acceptance. The first reads only the keepers' logs, in seq
// order, to find the taken nights (see succession and occupancy). The second folds the listing and creates the
// bookings. The third folds each booking's lifecycle. Another device's entry, a clock or a revocation never frees held
// nights: such an entry is a request to the keeper, and both sides see it.
func FoldRoom(sys *System, entries []*Entry) (*Room, []Verdict) {
	f := &roomFold{
		sys: sys, entries: entries, outcomes: make([]judgement, len(entries)),
		bookings: map[ID]*Booking{}, changes: map[ID]changeOf{}, freed: map[ID]bool{}, consents: map[Ref]*Entry{}, unproven: map[Pence]bool{}, hosts: map[ID]bool{}, revokedRents: map[Pence]Ref{},
		substitutes: map[lostConsent]*Entry{}, judged: map[ID]uint8{}, merger: newMerger(&RoomShape, sys, entries),
	}
	birth := f.findBirth()
	if birth < 0 || !f.createRoom(birth) {
		f.withoutBirth(birth)
		return nil, f.verdicts()
	}
	for _, pass := range []func(*Entry) (Outcome, string, bool){f.applyListing, f.applyLifecycle} {
		for i, e := range entries {
			if i == birth || e == nil {
				continue
			}
			if outcome, why, mine := pass(e); mine {
				f.outcomes[i] = judgement{outcome, why}
			}
		}
	}
	f.finish()
	return f.room, f.verdicts()
}

// roomFold is the working state of FoldRoom.
type roomFold struct {
	sys          *System
	entries      []*Entry
	outcomes     []judgement
	room         *Room
	merger       merger
	occ          *occupancy
	bookings     map[ID]*Booking
	changes      map[ID]changeOf
	freed        map[ID]bool    // bookings whose nights the keeper released without being asked
	consents     map[Ref]*Entry // all consents and rules, whether or not they are in effect
	unproven     map[Pence]bool // rents whose version of the cap policy is not here or no longer in effect
	hosts        map[ID]bool    // people whose claim of the room is not in effect but may once have been allowed
	revokedRents map[Pence]Ref  // valid rents set by an author who is not a member now, with their cap versions

	agreed      map[ID][]*Entry        // consents by booking, see consentsTo
	substitutes map[lostConsent]*Entry // the replacement for each missing consent; nil if there is none
	notes       map[ID]*noted          // of stays, by booking
	noted       []noteAt               // in the order of folding
	fits        map[Ref]RoomFit        // see noteFit
	judged      map[ID]uint8           // how a booking's acceptances are judged: a bit for each Outcome among them

	repricings map[*Booking]*repricing
	withheld   []Range // nights that a lead has blocked, until the keeper answers
}

// findBirth returns the index of the entry that the room's id derives from, or −1.
func (f *roomFold) findBirth() int {
	return slices.IndexFunc(f.entries, func(e *Entry) bool {
		if e == nil {
			return false
		}
		_, ok := e.Fact.(*RoomListed)
		return ok && e.Subject == SubjectOf(e.Ref)
	})
}

// createRoom creates the room from its birth entry and reports whether it exists.
func (f *roomFold) createRoom(index int) bool {
	e := f.entries[index]
	fact := e.Fact.(*RoomListed)
	f.occ = occupancyOf(f.sys, f.entries, e)
	keeps := f.occ.current()
	actor, outcome, why := f.author(e)
	if outcome == Applied && fact.Facts.Valid() && !fact.Facts.MayList(f.sys, actor, e.Clock.Instant().Date()) {
		outcome, why = Void, "not_allowed"
	}
	member := judgement{outcome, why}
	// Membership changes free no nights. A room with accepted guests stays, suspended, even if its author's admission or
	// roles become void retroactively.
	spared := false
	switch {
	case outcome == Applied:
	case why == "revoked":
		spared = len(f.occ.accepted) > 0 && !f.sys.stranger(e.Ref.Device)
	case why == "not_allowed":
		spared = fact.Facts.everListed(f.sys, actor.Person, e.Ref) && f.relied()
	default:
		spared = f.relied()
	}
	if outcome == Applied || spared {
		outcome, why = f.listable(e, fact)
	}
	f.outcomes[index] = judgement{outcome, why}
	// If the cap version is missing, the room exists but has no rent and is not live.
	unpriced := outcome == Waiting && why == "cap"
	if outcome != Applied && !unpriced {
		return false
	}
	at := e.Clock.Instant()
	r := &Room{
		ID: e.Subject, Facts: fact.Facts.Clone(), State: RoomDraft, ListedAt: at, ConfirmedOn: at.Date(),
		Keeper: keeps.Keeper, Epoch: len(f.occ.epochs), Kept: keeps.Epoch, Text: e.Ref, Sealed: []Ref{e.Ref}, HouseholdEdit: e.Ref,
	}
	r.Facts.Pending = r.Facts.Pending && r.Facts.Import != [16]byte{} && r.Facts.Guards != AllGuards
	f.room = r
	switch {
	case unpriced:
		f.unproven[fact.Week] = true
	case fact.Week > 0:
		r.price(fact.Week, fact.Cap, e.Date())
	}
	if fact.Live && !unpriced {
		r.State = RoomLive
	}
	if spared {
		r.State, r.Reason = RoomSuspended, ReasonNotRecognised
		f.outcomes[index] = member
		if f.sys.formerActor(e.Ref).Person != r.Facts.Host {
			r.Facts.Home = ID{} // an unknown author must not use up the lodger limit of somebody else's home
		}
	}
	return true
}

// relied reports whether a keeper accepted a request from an authorised member. That member saw the room, so its author
// was a member then, or is one whose entries have not arrived.
func (f *roomFold) relied() bool {
	return slices.ContainsFunc(f.entries, func(e *Entry) bool {
		fact, ok := factOf[*BookingRequested](e)
		if !ok {
			return false
		}
		id := fact.Booking
		if id.IsZero() {
			id = SubjectOf(e.Ref)
		}
		actor, outcome, _ := f.author(e)
		return f.occ.promised(id, fact.Facts.Dates) && outcome == Applied && fact.Facts.Lead == actor.Person &&
			f.sys.ActsFor(actor, fact.Facts.GuestOrg, e.Clock.Instant().Date())
	})
}

// listable validates a birth entry. A listing can start live only with a price and its guards.
func (f *roomFold) listable(e *Entry, fact *RoomListed) (Outcome, string) {
	on := e.Clock.Instant().Date()
	facts := &fact.Facts
	switch {
	case !facts.Valid():
		return Void, "invalid"
	case fact.Week < 0 || fact.Live && fact.Week == 0:
		return Void, "no_price"
	case fact.Live && !facts.Ready(), facts.Pending && facts.Import == [16]byte{}:
		return Void, "guards"
	case fact.Week == 0:
		return Applied, ""
	}
	return UnderCap(f.sys, fact.Cap, facts.Area, fact.Week, on)
}

// withoutBirth marks all other entries as waiting for the birth, or as void if the birth is void.
func (f *roomFold) withoutBirth(birth int) {
	rest := judgement{Waiting, "birth"}
	if birth >= 0 && f.outcomes[birth].outcome == Void {
		rest = judgement{Void, "birth"}
	}
	for i, e := range f.entries {
		switch {
		case i == birth || e == nil:
		case e.Fact == nil:
			f.outcomes[i] = judgement{Unreadable, "newer"}
		default:
			f.outcomes[i] = rest
		}
	}
}

// author returns who wrote e; see System.Author.
func (f *roomFold) author(e *Entry) (Actor, Outcome, string) {
	if f.sys == nil {
		return Actor{}, Waiting, "membership"
	}
	return f.sys.Author(e)
}

// finish copies the final state of the calendar into the room.
func (f *roomFold) finish() {
	r := f.room
	for _, b := range r.Bookings {
		b.Held = f.occ.held[b.ID]
		b.AcceptanceWaits = b.Held.Nights() > 0 && b.AcceptedAt.IsZero() && f.acceptedAs(b, Waiting)
		if b.Promised() && !b.Covers() {
			b.State = StateConflict // happens only if a log's clock ran backwards
		}
		if b.State != StateRequested {
			b.Claim = Ref{}
		}
	}
	f.countNights()
	f.overlayRents()
	blocks := slices.Concat(f.occ.blocks, f.withheld)
	for _, n := range f.occ.nights {
		if f.bookings[n.booking] == nil { // its request is missing, but the nights are still taken
			blocks = append(blocks, n.Range)
			r.Unasked = append(r.Unasked, Unasked{n.booking, n.Range})
		}
	}
	if len(r.Unasked)+len(f.withheld) > 0 {
		blocks = JoinRanges(blocks)
	}
	for _, b := range blocks {
		r.Blocks = append(r.Blocks, Block{b})
	}
	r.LastAct = f.occ.last
}

func (f *roomFold) verdicts() []Verdict {
	var all []Verdict
	for i, e := range f.entries {
		if e != nil && f.outcomes[i].outcome != Applied {
			all = append(all, Verdict{e.Ref, f.outcomes[i].outcome, f.outcomes[i].why})
		}
	}
	return all
}

// MayList reports whether the actor may create the listing. Hosts may list their own rooms, and those who act for an
// organisation its rooms without a host.
func (f *RoomFacts) MayList(sys *System, a Actor, on Date) bool {
	if f.Host.IsZero() {
		return sys.ActsFor(a, f.HostOrg, on)
	}
	return f.Host == a.Person && a.Roles.Has(RoleHost) && sys.Belongs(a, f.HostOrg, on)
}

// everListed returns a lenient MayList for a room with guests. It accepts any role that the person had up to ref.
func (f *RoomFacts) everListed(sys *System, person ID, ref Ref) bool {
	return slices.ContainsFunc(sys.Persons[person].everTo(ref), func(t Term) bool {
		if f.Host.IsZero() {
			return t.Roles.Has(RoleCoordinator) || t.Roles.Has(RoleLead) && sys.related(f.HostOrg, t.Org)
		}
		return f.Host == person && t.Roles.Has(RoleHost) && sys.related(f.HostOrg, t.Org)
	})
}

// MayChange reports whether the actor may change the listing and its calendar. Only its host may or, if it has none,
// those who act for its organisation.
func (r *Room) MayChange(sys *System, a Actor, on Date) bool {
	if r.Facts.Host.IsZero() {
		return sys.ActsFor(a, r.Facts.HostOrg, on)
	}
	return r.Facts.Host == a.Person
}

// MayAnswer reports whether the actor may act on the host's side of a booking. The host may, and so may those who act
// for the host's organisation.
func (r *Room) MayAnswer(sys *System, a Actor, on Date) bool {
	return !r.Facts.Host.IsZero() && r.Facts.Host == a.Person || sys.ActsFor(a, r.Facts.HostOrg, on)
}

// everAnswered returns a lenient MayAnswer for an entry that a keeper has acted on. It accepts any role that the person
// had up to ref, and related organisations on any date.
func (r *Room) everAnswered(sys *System, person ID, ref Ref) bool {
	if !r.Facts.Host.IsZero() && r.Facts.Host == person {
		return true
	}
	return slices.ContainsFunc(sys.Persons[person].everTo(ref), func(t Term) bool {
		a := Actor{Org: t.Org, Roles: t.Roles}
		return a.Speaks(r.Facts.HostOrg) || t.Roles.Has(RoleLead) && sys.related(r.Facts.HostOrg, t.Org)
	})
}

// Sides reports on which sides of a booking the person may act: the host's, the guest's, both or neither.
func (r *Room) Sides(sys *System, b *Booking, a Actor, on Date) (host, guest bool) {
	return r.MayAnswer(sys, a, on), sys.ActsFor(a, b.Facts.GuestOrg, on)
}

// Unasked is a range of nights held for a missing request, which is either late or lost in a fork (see View.Lost). They
// are blocked for everyone except that guest.
type Unasked struct {
	Booking ID
	Nights  Range
}

// setWayIn records the entry that holds the access details for the guest's side.
func (b *Booking) setWayIn(e *Entry) string {
	if b.State.In(StateAccepted, StateConfirmed, StateArrived) {
		b.WayIn, b.WayInAt = e.Ref, e.Clock.Instant()
		return ""
	}
	return "over"
}

// A claim is an acceptance that an earlier keeper wrote after its epoch, because it did not know of the transfer or its
// entry arrived too late. The request stays open until the current keeper adopts it or reports a conflict. So no
// acceptance is dropped silently.

// claimResolved reports whether the keeper has answered the claim.
func (f *roomFold) claimResolved(claim Ref) bool {
	_, adopted := f.occ.after[claim]
	return f.occ.claimed[claim] != nil && (adopted || f.occ.refused[claim])
}

// adopted holds the nights of a claim. The original acceptance then applies at its position in fold order.
func (f *roomFold) adopted(e *Entry, fact *KeeperAdopted) (Outcome, string) {
	b, outcome, why := f.keeperBooking(e, fact.Booking)
	if outcome != Applied {
		return outcome, why
	}
	b.Held = f.occ.after[e.Ref]
	b.step(e, f.writer(e), "took over the acceptance")
	return Applied, ""
}

// conflicted ends an accepted or confirmed booking whose nights another guest has, unless it ended before.
func (f *roomFold) conflicted(e *Entry, fact *BookingConflicted) (Outcome, string) {
	b, outcome, why := f.keeperBooking(e, fact.Booking)
	if outcome != Applied {
		return outcome, why
	}
	if b.State.In(StateAccepted, StateConfirmed, StateArrived, StateConflict) {
		if !b.Covers() {
			b.State, b.EndedAt = StateConflict, e.Clock.Instant()
			b.step(e, f.writer(e), "found the nights taken")
		}
	}
	return Applied, ""
}

// BookingWayIn gives the guest's side the access details if the acceptance lacked them, because it was written by rules
// or by telephone on a device that cannot read the address. Address and contacts are sealed to the guest's leads, and
// shown once the booking is confirmed.
type BookingWayIn struct {
	Booking ID `cbor:"1,keyasint"`
}

func (BookingWayIn) Kind() string  { return "booking.way_in" }
func (BookingWayIn) Version() uint { return 1 }
