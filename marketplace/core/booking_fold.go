package core

import (
	"cmp"
	"slices"
)

// applyLifecycle applies the entries that follow a booking's creation. It checks each transition against the state at the
// entry's time, so an entry written after a deadline is void whenever it arrives.
func (f *roomFold) applyLifecycle(e *Entry) (outcome Outcome, why string, mine bool) {
	switch fact := e.Fact.(type) {
	case nil, *CommuteStated, *RoomOwner, *RoomListed, *RoomChanged, *RecordEdited, *RoomPriced, *RoomMoved, *RoomReconfirmed, *RoomChecked, *RoomDeclared, *RoomClaimed, *RoomRules, *RoomPhotoAdded, *RoomPhotoRemoved,
		*RoomOffered, *RoomPhotosErased, *RoomBlockAsked, *RoomWithheld, *KeeperHanded, *KeeperTaken, *KeeperCovered,
		*KeeperBegan, *KeeperBlocked, *KeeperOpened, *BookingDrafted, *BookingRequested:
		return Applied, "", false
	case *KeeperAccepted:
		outcome, why = f.accept(e, fact)
	case *KeeperReleased:
		outcome, why = f.release(e, fact)
	case *KeeperChanged:
		outcome, why = f.applyChange(e, fact)
	case *KeeperAdopted:
		outcome, why = f.adopted(e, fact)
	case *BookingConflicted:
		outcome, why = f.conflicted(e, fact)
	case *BookingWithdrawn:
		outcome, why = f.act(e, fact.Booking, SideGuest, func(b *Booking, a Actor) string { return f.withdraw(e, b, a) })
	case *BookingDeclined:
		outcome, why = f.decline(e, fact)
	case *BookingConsented:
		outcome, why = f.act(e, fact.Booking, SideHost, func(b *Booking, a Actor) string { return f.consent(e, b, a, fact) })
	case *BookingConfirmed:
		outcome, why = f.act(e, fact.Booking, SideGuest, func(b *Booking, a Actor) string { return f.confirm(e, b, a) })
	case *BookingCancelled:
		outcome, why = f.act(e, fact.Booking, fact.Side, func(b *Booking, a Actor) string { return f.cancel(e, b, a, fact) })
	case *BookingArrivedOn:
		outcome, why = f.act(e, fact.Booking, SideNone, func(b *Booking, a Actor) string {
			return f.orNote(e, b, a, b.arrive(e, a, fact.On), &StayNoted{Came: fact.On})
		})
	case *ArrivalAssumed:
		outcome, why = f.act(e, fact.Booking, SideNone, func(b *Booking, _ Actor) string { return b.assumeArrival(fact.On) })
	case *BookingLeftOn:
		outcome, why = f.act(e, fact.Booking, SideNone, func(b *Booking, a Actor) string {
			return f.orNote(e, b, a, b.leave(e, a, fact), &StayNoted{Left: fact.On})
		})
	case *BookingNoShowed:
		outcome, why = f.act(e, fact.Booking, SideNone, func(b *Booking, a Actor) string { return b.noShow(e, a) })
	case *BookingMovedTo:
		outcome, why = f.act(e, fact.Booking, SideNone, func(b *Booking, a Actor) string { return f.moveGuest(e, b, a, fact) })
	case *PartyBriefed:
		outcome, why = f.act(e, fact.About, SideGuest, func(b *Booking, _ Actor) string { return f.briefHost(e, b, fact) })
	case *GuestLeft:
		outcome, why = f.act(e, fact.Booking, SideNone, func(b *Booking, a Actor) string { return f.guestLeft(e, b, a, fact) })
	case *StayUndone:
		outcome, why = f.act(e, fact.Booking, SideNone, func(b *Booking, a Actor) string { return f.undoStay(e, b, a, fact) })
	case *StayCorrected:
		outcome, why = f.act(e, fact.Booking, SideGuest, func(b *Booking, a Actor) string { return b.correctStay(e, a, fact) })
	case *BookingRepriced:
		outcome, why = f.reprice(e, fact)
	case *RepricingAnswered:
		outcome, why = f.answerRepricing(e, fact)
	case *BookingReinstated:
		outcome, why = f.reinstate(e, fact)
	case *KeeperRefusedUndo:
		outcome, why = f.refuseUndo(e, fact)
	case *BookingWayIn:
		outcome, why = f.act(e, fact.Booking, SideHost, func(b *Booking, _ Actor) string { return b.setWayIn(e) })
	case *RightToRentSeen:
		outcome, why = f.act(e, fact.Booking, SideNone, func(b *Booking, a Actor) string { return f.seeRightToRent(e, b, a, fact) })
	case *RightToRentChecked:
		outcome, why = f.act(e, fact.Booking, SideNone, func(b *Booking, a Actor) string { return f.checkRightToRent(e, b, a, fact) })
	case *RightToRentMisfiled:
		outcome, why = f.act(e, fact.Booking, SideNone, func(b *Booking, a Actor) string { return b.withdrawCheck(e, a, fact) })
	case *StayNoted:
		if fact.Booking.IsZero() {
			return Applied, "", false
		}
		outcome, why = f.act(e, fact.Booking, SideNone, func(b *Booking, a Actor) string { return f.note(e, b, a, fact) })
	case *ChangeProposed:
		outcome, why = f.act(e, fact.Booking, fact.Side, func(b *Booking, a Actor) string { return f.proposeChange(e, b, a, fact) })
	case *ChangeAnswered:
		outcome, why = f.answerChange(e, fact)
	default:
		return Void, "misplaced", true
	}
	return outcome, why, true
}

// act calls do if the author may act for that side; SideNone means either. do returns why the entry is void, or "".
func (f *roomFold) act(e *Entry, booking ID, side Side, do func(*Booking, Actor) string) (Outcome, string) {
	b := f.bookings[booking]
	if b == nil {
		return Waiting, "booking"
	}
	actor, outcome, why := f.author(e)
	if outcome != Applied {
		return outcome, why
	}
	host, guest := f.room.Sides(f.sys, b, actor, e.Clock.Instant().Date())
	if side == SideHost && !host || side == SideGuest && !guest || !host && !guest || side > SideGuest {
		return Void, "not_allowed"
	}
	f.keepReport(e, b, actor.Person)
	if why := do(b, actor); why != "" {
		return Void, why
	}
	b.noteEnd(e.Fact, guest)
	isOwnHome := actor.Person == cmp.Or(f.room.Facts.Host, f.room.Owner)
	f.keepFirstWords(e, b, recorder{person: actor.Person, leads: guest, hosts: isOwnHome})
	f.dateNights(e, b)
	return Applied, ""
}

func (f *roomFold) withdraw(e *Entry, b *Booking, a Actor) string {
	if b.State.In(StateDraft, StateRequested, StateAccepted) {
		b.end(e, StateWithdrawn, SideGuest, ReasonOther)
		b.step(e, a.Person, "withdrew the request")
		return ""
	}
	if b.State == StateConfirmed { // the guest keeps the bed, but whoever wrote this believes that it was given up
		b.withdrawnLate = Step{Ref: e.Ref, At: e.Clock.Instant(), By: a.Person, What: "tried to withdraw the request"}
	}
	return "over"
}

// decline applies the host's refusal, or the keeper's if a consent found the nights taken. The keeper's acceptance
// overrides it, whichever was written first.
func (f *roomFold) decline(e *Entry, fact *BookingDeclined) (Outcome, string) {
	if b := f.bookings[fact.Booking]; b != nil && f.occ.counts(e.Ref) && !b.Consent.IsZero() {
		if why := f.refuse(e, b, f.writer(e), fact); why != "" {
			return Void, why
		}
		return Applied, ""
	}
	return f.act(e, fact.Booking, SideHost, func(b *Booking, a Actor) string { return f.refuse(e, b, a.Person, fact) })
}

func (f *roomFold) refuse(e *Entry, b *Booking, by ID, fact *BookingDeclined) string {
	switch {
	case f.acceptedAs(b, Applied), f.claimedUnderCover(b):
		return "accepted"
	case b.State != StateRequested:
		return "over"
	case b.Consent.IsZero() && e.Clock.Instant() > b.Facts.Deadline:
		return "late"
	}
	b.end(e, StateDeclined, SideHost, fact.Reason)
	b.step(e, by, "declined"+because(fact.Reason))
	return ""
}

func (f *roomFold) consent(e *Entry, b *Booking, a Actor, fact *BookingConsented) string {
	switch {
	case fact.Via > ViaRules:
		return "invalid"
	case b.State != StateRequested:
		return "over"
	case !b.Consent.IsZero():
		return "answered"
	case e.Clock.Instant() > b.Facts.Deadline:
		return "late"
	}
	b.Consent, b.ConsentBy, b.ConsentAt, b.Via = e.Ref, a.Person, e.Clock.Instant(), fact.Via
	b.RecordedBy = a.Person
	b.step(e, a.Person, "agreed"+fact.Via.how())
	return ""
}

// accept applies the keeper's acceptance. The calendar always holds the nights. The booking becomes accepted only if
// the consent was given in time and for the requested nights.
func (f *roomFold) accept(e *Entry, fact *KeeperAccepted) (Outcome, string) {
	b := f.bookings[fact.Booking]
	if outcome, why := f.keeperVerdict(e); outcome != Applied && !f.claimResolved(e.Ref) {
		if b != nil && f.occ.claimed[e.Ref] != nil {
			if outcome, _ := f.acceptable(e, b); outcome == Applied {
				b.Claim, b.claimedAt = e.Ref, e.Clock.Instant()
			}
		}
		return outcome, why
	}
	if b == nil {
		return Waiting, "booking"
	}
	if b.Held = f.occ.after[e.Ref]; !b.Undo.Ask.IsZero() {
		f.answerUndo(e, b)
		return Applied, ""
	}
	if outcome, why := f.acceptable(e, b); outcome != Applied {
		return outcome, why
	}
	if b.State != StateRequested && b.State != StateWithdrawn {
		return Void, "over"
	}
	b.Accepted, b.AcceptedBy, b.AcceptedAt, b.ConfirmBy, b.Via = e.Ref, fact.By, e.Clock.Instant(), fact.Deadline, fact.Via
	source := f.consentEntry(e)
	if b.RecordedBy = f.writer(source); source != e {
		b.Consent = source.Ref
	}
	b.step(e, fact.By, "accepted"+fact.Via.how())
	if b.State == StateRequested {
		b.State = StateAccepted
	}
	return Applied, ""
}

// acceptable checks the keeper's acceptance against the request and the host's consent. That is the consent or rules
// entry that it names, or else the acceptance itself.
func (f *roomFold) acceptable(e *Entry, b *Booking) (Outcome, string) {
	fact := e.Fact.(*KeeperAccepted)
	source := f.consentEntry(e)
	if source == nil {
		return Waiting, "consent"
	}
	by, outcome, why := f.consentAuthor(source, e)
	if outcome != Applied {
		return outcome, why
	}
	switch consent := source.Fact.(type) {
	case *RoomRules:
		if outcome, why := consent.byRules(fact); outcome != Applied {
			return outcome, why
		}
		source = e
	case *BookingConsented:
		if consent.Booking != b.ID {
			return Void, "consent"
		}
	case *KeeperAccepted:
		if fact.Via == ViaRules || by != fact.By && fact.Via != ViaPhone {
			return Void, "consent"
		}
	}
	switch {
	case b.Facts.Dates != fact.Dates:
		return Void, "other_dates"
	case source.Clock.Instant() > b.Facts.Deadline:
		return Void, "late"
	}
	return Applied, ""
}

// consentEntry returns the entry that holds the host's consent: the one that the acceptance names, or else the
// acceptance. If the named entry is missing, as after a fork, another consent to the same booking replaces it.
func (f *roomFold) consentEntry(e *Entry) *Entry {
	fact := e.Fact.(*KeeperAccepted)
	if fact.Consent.IsZero() {
		return e
	}
	if source := f.consents[fact.Consent]; source != nil {
		return source
	}
	gone := lostConsent{fact.Booking, f.acceptanceCounts(e.Ref)}
	source, known := f.substitutes[gone]
	if known {
		return source
	}
	for _, c := range f.consentsTo(fact.Booking) {
		if source != nil && !c.Before(source) {
			continue
		}
		if _, outcome, _ := f.consentAuthor(c, e); outcome == Applied {
			source = c
		}
	}
	f.substitutes[gone] = source
	return source
}

// lostConsent is the cache key for a substitute consent. The choice depends only on the booking and on whether the
// acceptance counts: see consentAuthor.
type lostConsent struct {
	booking ID
	counts  bool
}

// consentsTo returns the consents to a booking, in no order.
func (f *roomFold) consentsTo(booking ID) []*Entry {
	if f.agreed == nil {
		f.agreed = map[ID][]*Entry{}
		for _, c := range f.consents {
			if consent, ok := c.Fact.(*BookingConsented); ok {
				f.agreed[consent.Booking] = append(f.agreed[consent.Booking], c)
			}
		}
	}
	return f.agreed[booking]
}

// acceptanceCounts reports whether an acceptance was written within its keeper's epoch, or was answered by a later keeper.
func (f *roomFold) acceptanceCounts(accepted Ref) bool {
	return f.occ.counts(accepted) || f.claimResolved(accepted)
}

// consentAuthor returns who gave the consent for an acceptance, and checks that they could act for the host. Later revocations
// and changes of role or organisation do not undo it. If the author is unknown, the keeper is trusted, unless the
// author's device is a stranger.
func (f *roomFold) consentAuthor(source, accepted *Entry) (by ID, outcome Outcome, why string) {
	actor, outcome, why := f.author(source)
	if outcome != Applied && f.sys != nil {
		actor = f.sys.formerActor(source.Ref)
	}
	switch {
	case f.sys != nil && f.sys.stranger(source.Ref.Device):
		return by, Void, "consent"
	case actor.Person.IsZero() && f.acceptanceCounts(accepted.Ref):
		return accepted.Fact.(*KeeperAccepted).By, Applied, ""
	case actor.Person.IsZero():
		return by, outcome, why
	case !f.hosts[actor.Person] && !f.room.everAnswered(f.sys, actor.Person, source.Ref):
		return by, Void, "consent"
	}
	return actor.Person, Applied, ""
}

// acceptedAs reports whether any of the keeper's acceptances of the booking, at any position, has that outcome. Their
// dependencies are folded in earlier passes, so the outcomes are cached.
func (f *roomFold) acceptedAs(b *Booking, want Outcome) bool {
	judged, known := f.judged[b.ID]
	if !known {
		for _, e := range f.occ.accepted[b.ID] {
			outcome, _ := f.acceptable(e, b)
			judged |= 1 << outcome
		}
		f.judged[b.ID] = judged
	}
	return judged&(1<<want) != 0
}

// confirm applies the lead's confirmation. A timely one counts even if another lead withdrew before the host accepted.
// If the nights are no longer held, the booking becomes a conflict.
func (f *roomFold) confirm(e *Entry, b *Booking, a Actor) string {
	at := e.Clock.Instant()
	switch {
	case b.AcceptedAt.IsZero():
		return "not_accepted"
	case at > b.ConfirmBy:
		return "late"
	case b.State == StateAccepted, f.freed[b.ID], b.State == StateWithdrawn && b.EndedAt <= b.AcceptedAt:
	default:
		return "over"
	}
	delete(f.freed, b.ID)
	b.State, b.By, b.Reason, b.EndedAt, b.ConfirmedAt = StateConfirmed, SideNone, ReasonOther, 0, at
	b.step(e, a.Person, "confirmed")
	b.markConflict(e)
	return ""
}

// markConflict turns a promised booking into a conflict if its nights are not held.
func (b *Booking) markConflict(e *Entry) {
	if b.Promised() && !b.Covers() {
		b.State, b.EndedAt = StateConflict, e.Clock.Instant()
	}
}

// keeperBooking returns the booking that a keeper's entry names, if that entry is in effect.
func (f *roomFold) keeperBooking(e *Entry, booking ID) (*Booking, Outcome, string) {
	if outcome, why := f.keeperVerdict(e); outcome != Applied {
		return nil, outcome, why
	}
	b := f.bookings[booking]
	if b == nil {
		return nil, Waiting, "booking"
	}
	return b, Applied, ""
}

// release frees nights, even those of a missing request. If neither side has ended the booking, an accepted one ends
// and a confirmed one becomes a conflict.
func (f *roomFold) release(e *Entry, fact *KeeperReleased) (Outcome, string) {
	b, outcome, why := f.keeperBooking(e, fact.Booking)
	if outcome == Waiting {
		return Applied, ""
	}
	if outcome != Applied {
		return outcome, why
	}
	b.Held = f.occ.after[e.Ref]
	f.endAgain(e, b)
	at, by := e.Clock.Instant(), f.writer(e)
	switch {
	case b.State == StateAccepted && at > b.ConfirmBy:
		f.freed[b.ID] = true
		b.end(e, StateExpired, SideNone, ReasonOther)
		b.step(e, by, "released the nights: not confirmed in time")
	case b.State == StateAccepted && !b.Covers():
		f.freed[b.ID] = true
		b.end(e, StateCancelled, SideHost, fact.Reason)
		b.step(e, by, "took the nights back"+because(fact.Reason))
	case (b.State == StateConfirmed || b.State == StateArrived) && !b.Covers():
		b.By, b.Reason = SideHost, fact.Reason
		b.step(e, by, "took the nights back"+because(fact.Reason))
		b.markConflict(e)
	}
	if slept := b.Stay(f.notes[b.ID]); !b.LeftOn.IsZero() && slept.Nights() > 0 && slept.To > b.Held.To && f.notes[b.ID] == nil {
		f.recordNote(e, b, &StayNoted{Came: slept.From, Left: slept.To}) // the keeper did not know of the stay
	}
	return Applied, ""
}

// cancel ends a booking before the arrival. The keeper then releases the nights.
func (f *roomFold) cancel(e *Entry, b *Booking, a Actor, fact *BookingCancelled) string {
	switch {
	case fact.Side != SideHost && fact.Side != SideGuest:
		return "invalid"
	case b.State != StateAccepted && b.State != StateConfirmed && b.State != StateConflict:
		return "over"
	case b.StateAt(e.Clock.Instant()) == StateExpired:
		b.end(e, StateExpired, SideNone, ReasonOther)
		b.step(e, a.Person, "gave the nights back: not confirmed in time")
		return ""
	case fact.Unconfirmed:
		return "confirmed" // it has not expired
	}
	b.end(e, StateCancelled, fact.Side, fact.Reason)
	b.step(e, a.Person, "cancelled"+because(fact.Reason))
	return ""
}

func (b *Booking) end(e *Entry, state BookingState, by Side, why Reason) {
	b.State, b.By, b.Reason, b.EndedAt, b.ending = state, by, why, e.Clock.Instant(), e.Ref
}

// writer returns the person who wrote an entry, or zero if unknown.
func (f *roomFold) writer(e *Entry) ID {
	actor, _, _ := f.author(e)
	return actor.Person
}

// because formats a reason as a suffix: ": plans changed".
func because(r Reason) string {
	if r == ReasonOther {
		return ""
	}
	label := r.Label()
	if kept, ok := trailReasons[r.String()]; ok {
		label = kept
	}
	return ": " + LowerFirst(label)
}

// how says how a consent reached Settle: " by phone".
func (v Via) how() string {
	switch v {
	case ViaPhone:
		return " by phone"
	case ViaRules:
		return " by the host's rules"
	}
	return ""
}

// beginBooking creates a booking as a draft or a request. A request that the keeper has accepted creates it even if its
// author has lost their membership. The entry is then void, but the nights stay held until the keeper releases them.
func (f *roomFold) beginBooking(e *Entry, facts *BookingFacts, state BookingState) (Outcome, string) {
	if !facts.valid() {
		return Void, "invalid"
	}
	id := SubjectOf(e.Ref)
	promised := state != StateDraft && f.occ.promised(id, facts.Dates)
	policy, outcome, why := f.mayAsk(e, facts, promised)
	if why == "price" && outcome == Void {
		return outcome, why
	}
	if outcome != Applied && !promised {
		return outcome, why
	}
	b := &Booking{ID: id, Began: e.Ref, Area: f.room.Facts.Area, Included: f.room.Facts.Included, Fit: f.room.Fit()}
	b.ask(e, facts, policy, state)
	f.bookings[id] = b
	f.room.Bookings = append(f.room.Bookings, b)
	return outcome, why
}

// mayAsk checks that the author may request the room at that rent for that organisation, and returns the rent's cap
// version. The room must have been listed at that rent. For an accepted request, a rent set by a since revoked author
// also counts.
func (f *roomFold) mayAsk(e *Entry, facts *BookingFacts, promised bool) (policy Ref, outcome Outcome, why string) {
	policy, had := f.room.CapOf(facts.Week)
	if !had && promised {
		policy, had = f.revokedRents[facts.Week]
	}
	if !had && !f.unproven[facts.Week] {
		return Ref{}, Void, "price"
	}
	actor, outcome, why := f.author(e)
	switch {
	case outcome != Applied:
		return policy, outcome, why
	case !f.sys.ActsFor(actor, facts.GuestOrg, e.Clock.Instant().Date()) || facts.Lead != actor.Person:
		return policy, Void, "not_allowed"
	case !had:
		return policy, Waiting, "price"
	}
	return policy, Applied, ""
}

// sendDraft turns a draft into a request. The first sender wins; if the keeper has accepted, the first with the
// accepted dates wins.
func (f *roomFold) sendDraft(e *Entry, fact *BookingRequested) (Outcome, string) {
	facts := &fact.Facts
	if !facts.valid() {
		return Void, "invalid"
	}
	b := f.bookings[fact.Booking]
	if b == nil {
		return Waiting, "booking"
	}
	promised := f.occ.promised(b.ID, facts.Dates)
	switch {
	case b.State != StateDraft:
		return Void, "over"
	case facts.GuestOrg != b.Facts.GuestOrg:
		return Void, "invalid"
	case !promised && len(f.occ.accepted[b.ID]) > 0:
		return Void, "other_dates"
	}
	policy, outcome, why := f.mayAsk(e, facts, promised)
	if outcome != Applied && !promised || outcome == Void && why == "price" {
		return outcome, why
	}
	b.Began, b.Included, b.Fit = e.Ref, f.room.Facts.Included, f.room.Fit()
	b.ask(e, facts, policy, StateRequested)
	return outcome, why
}

func (b *Booking) ask(e *Entry, facts *BookingFacts, policy Ref, state BookingState) {
	b.Facts = *facts
	b.Facts.People, b.Facts.Groups = slices.Clone(facts.People), slices.Clone(facts.Groups)
	b.State, b.Dates, b.Week, b.Cap = state, facts.Dates, facts.Week, policy
	what := "prepared a request"
	if state == StateRequested {
		b.RequestedAt = e.Clock.Instant()
		what = "asked for the room"
	}
	b.step(e, facts.Lead, what)
}

func (b *Booking) step(e *Entry, by ID, what string) {
	b.Trail = append(b.Trail, Step{Ref: e.Ref, At: e.Clock.Instant(), By: by, What: what})
}
