package marketplace

import (
	"cmp"
	"slices"
)

// Limits for an offer's fields.
const (
	maxCapacity = 100
	keyCapacity = 8   // in [OfferFacts]
	maxPlaces   = 100 // outcodes, airports
)

var offerShape = recordShape{
	fields: []Field{FieldTitle, FieldOffers},
	facts:  map[uint]string{3: "organisation", 4: "languages", 5: "places", 6: "airports", 7: "days", 9: "first day", 10: "last day"},
}

// Words returns the offer's title and note, put together from the entries that hold them.
func (o *Offer) Words(text func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	return gatherFields(o.Text, o.Merged.Value().Apart, text)
}

// NoteIn returns the entry whose text holds the offer's note.
func (o *Offer) NoteIn() Ref { return heldIn(o.Text, o.Merged.Value().Apart, FieldOffers) }

// FoldOffer folds a pastoral offer's entries and its pairings. The offer is nil while no birth is in effect.
//
// The device that created the offer is its keeper until it hands it over. Only the keeper's entries, in log order, take
// and free slots. Other devices can only request that. So a late entry can never exceed the volunteer's capacity.
func FoldOffer(sys *System, entries []*Entry) (*Offer, []Verdict) {
	f := &offerFold{sys: sys, held: map[ID]bool{}, merger: newMerger(&offerShape, sys, entries)}
	birth := slices.IndexFunc(entries, func(e *Entry) bool {
		return offerBirth(e.Fact) != nil && e.Subject == SubjectOf(e.Ref)
	})
	if birth < 0 {
		return nil, foldEach(sys, entries, f.apply)
	}
	f.keepers, entries = keepersOf(sys, entries, entries[birth])
	// Birth first, then requests: a reissued acceptance may have an earlier clock than its request.
	rank := func(e *Entry) int {
		switch e.Fact.(type) {
		case *OfferMade, *OfferMadeV2:
			return 0
		case *PairingAskedFor:
			return 1
		}
		return 2
	}
	entries = slices.SortedStableFunc(slices.Values(entries), func(a, b *Entry) int { return rank(a) - rank(b) })
	var verdicts []Verdict
	for _, e := range entries {
		j, ok := f.judge(e)
		if !ok {
			verdicts = append(verdicts, foldEach(sys, []*Entry{e}, f.apply)...)
			continue
		}
		if f.offer == nil {
			j = judgement{Waiting, "birth"}
		}
		if j.outcome != Applied {
			verdicts = append(verdicts, Verdict{e.Ref, j.outcome, j.why})
		}
	}
	if f.offer != nil {
		f.offer.holds = len(f.held)
		f.offer.NeedsNewer = slices.ContainsFunc(entries, func(e *Entry) bool { return e.Fact == nil })
	}
	return f.offer, verdicts
}

type offerFold struct {
	sys     *System
	offer   *Offer
	keepers *succession
	merger  merger
	held    map[ID]bool // pairings that hold a slot

	confirmedBefore Instant // the last change
}

func (f *offerFold) apply(e *Entry, actor Actor) (Outcome, string) {
	if birth := offerBirth(e.Fact); birth != nil {
		return f.make(e, actor, birth)
	}
	if f.offer == nil {
		return Waiting, "birth"
	}
	switch fact := e.Fact.(type) {
	case *OfferChanged:
		return f.change(e, actor, &fact.Facts)
	case *RecordEdited:
		return f.merger.judge(e)
	case *PartyBriefed:
		return f.brief(e, actor, fact)
	case *PairingNoted:
		return f.note(e, actor, fact)
	case *OfferLimited:
		return f.limit(e, actor, fact)
	case *OfferMoved:
		return f.move(e, actor, fact)
	case *PairingAskedFor:
		return f.ask(e, actor, fact)
	case *PairingAnswered:
		return f.answer(e, actor, fact)
	case *PairingTakenBack:
		return f.takeBack(e, actor, fact)
	case *PairingFinished:
		return f.finish(e, actor, fact)
	case *ContactLogged:
		return f.logContact(e, actor, fact)
	}
	return Void, "misplaced"
}

func (f *offerFold) make(e *Entry, actor Actor, fact *OfferMade) (Outcome, string) {
	switch {
	case e.Subject != SubjectOf(e.Ref) || f.offer != nil:
		return Void, "born_already"
	case !fact.Facts.valid(), e.Fact.Version() == 1 && fact.Facts.Kind > OfferDialect:
		return Void, "invalid"
	case !fact.Facts.Kind.known():
		return Unreadable, "newer"
	case fact.Facts.Volunteer != actor.Person && !f.sys.actsFor(actor, fact.Facts.Org, e.date()):
		return Void, "not_allowed"
	}
	keeps := f.keepers.current()
	f.offer = &Offer{
		ID: e.Subject, Facts: fact.Facts.clone(), State: OfferOpen, Keeper: keeps.Keeper, Kept: keeps.Epoch, Epoch: len(f.keepers.epochs),
		ConfirmedAt: e.Clock.Instant(), Text: e.Ref, Means: fact.Facts.Capacity,
	}
	return Applied, ""
}

// change updates the offer. Its volunteer and kind never change, and only the keeper can change the capacity.
func (f *offerFold) change(e *Entry, actor Actor, next *OfferFacts) (Outcome, string) {
	o := f.offer
	switch {
	case !o.MayChange(f.sys, actor, e.date()):
		return Void, "not_allowed"
	case !next.valid() || next.Kind != o.Facts.Kind || next.Volunteer != o.Facts.Volunteer:
		return Void, "invalid"
	case next.Capacity != o.Facts.Capacity && !f.keepers.counts(e.Ref):
		if edited := f.merger.edits[e.Ref]; edited == nil || slices.Contains(edited.Facts, keyCapacity) || next.Org != o.Facts.Org {
			return Void, "not_keeper"
		}
		// The keeper changed the capacity meanwhile. This writer only copied the old one.
		kept := *next
		kept.Capacity = o.Facts.Capacity
		next = &kept
	}
	key := o.Facts.Import
	f.merger.begin(o.Text)
	o.Facts = mergeChange(&f.merger, e, actor.Person, o.Facts, next.clone(), func(merged *OfferFacts) bool {
		merged.Org, merged.Capacity = next.Org, next.Capacity
		return merged.Until.IsZero() || merged.From <= merged.Until
	})
	o.Text, o.Merged = f.merger.result()
	f.confirmedBefore, o.ConfirmedAt = o.ConfirmedAt, e.Clock.Instant()
	o.Facts.Import = key
	if next.Capacity < maxCapacity {
		o.Means = next.Capacity
	}
	return Applied, ""
}

func (f *offerFold) move(e *Entry, actor Actor, m *OfferMoved) (Outcome, string) {
	switch {
	case !f.offer.MayChange(f.sys, actor, e.date()):
		return Void, "not_allowed"
	case m.To > OfferClosed:
		return Void, "invalid"
	}
	f.offer.State = m.To
	if m.To == OfferOpen {
		f.offer.ConfirmedAt = e.Clock.Instant()
	}
	return Applied, ""
}

// MayChange reports whether the actor may change, pause or close the offer: the volunteer, and whoever answers for
// their organisation on that date.
func (o *Offer) MayChange(sys *System, actor Actor, on Date) bool {
	return o.Facts.Volunteer == actor.Person || sys.actsFor(actor, o.Facts.Org, on)
}

func (f *OfferFacts) clone() OfferFacts {
	c := *f
	c.Languages, c.Outcodes, c.Airports = slices.Clone(f.Languages), slices.Clone(f.Outcodes), slices.Clone(f.Airports)
	return c
}

func (f *OfferFacts) valid() bool {
	if f.Volunteer.IsZero() || !validOrgCode(f.Org) || f.Capacity < 1 || f.Capacity > maxCapacity {
		return false
	}
	if !f.From.IsZero() && !f.From.Valid() || !f.Until.IsZero() && !f.Until.Valid() || f.Days > 0x7f {
		return false
	}
	return validLanguages(f.Languages) && validCodes(f.Outcodes) && validCodes(f.Airports)
}

func validCodes(codes []string) bool {
	if len(codes) > maxPlaces {
		return false
	}
	for _, c := range codes {
		if c == "" || len(c) > maxShortCode {
			return false
		}
	}
	return true
}

// keepersOf computes an offer's keepers by the rules of a room's calendar (see succession). It returns the entries in
// fold order, except that the keepers' entries are ordered by epoch and seq, whatever their clocks.
func keepersOf(sys *System, entries []*Entry, birth *Entry) (*succession, []*Entry) {
	handed := make([]*Entry, len(entries))
	for i, e := range entries {
		handed[i] = asCalendars(e)
	}
	s := successionOf(sys, handed, birth)
	s.entries = entries
	if len(s.epochs) == 1 {
		return s, entries
	}
	type timed struct {
		*Entry
		clock Clock
	}
	kept := make([]timed, 0, len(entries))
	var after Clock
	for i := range s.epochs {
		p := &s.epochs[i]
		var log []*Entry
		for _, e := range entries {
			if e.Ref.Device == p.Keeper && e.Ref.Seq > p.from && e.Ref.Seq <= p.to {
				log = append(log, e)
			}
		}
		slices.SortStableFunc(log, func(a, b *Entry) int { return cmp.Compare(a.Ref.Seq, b.Ref.Seq) })
		for _, e := range log {
			after = max(after, e.Clock)
			kept = append(kept, timed{e, after})
		}
	}
	all := slices.Clone(kept)
	for _, e := range entries {
		if !s.counts(e.Ref) {
			all = append(all, timed{e, e.Clock})
		}
	}
	// Stable, so that of equal clocks the keepers' come first and in their order.
	slices.SortStableFunc(all, func(a, b timed) int { return cmp.Compare(a.clock, b.clock) })
	ordered := make([]*Entry, len(all))
	for i, p := range all {
		ordered[i] = p.Entry
	}
	return s, ordered
}

// asCalendars converts an offer's transfer entry to the equivalent for a calendar. It returns nil for other entries.
func asCalendars(e *Entry) *Entry {
	c := *e
	switch fact := e.Fact.(type) {
	case *OfferHanded:
		c.Fact = (*KeeperHanded)(fact)
	case *OfferTaken:
		c.Fact = (*KeeperTaken)(fact)
	case *OfferBegan:
		c.Fact = (*KeeperBegan)(fact)
	default:
		return nil
	}
	return &c
}

// judge returns the verdict on a transfer entry. ok is false for other entries.
func (f *offerFold) judge(e *Entry) (j judgement, ok bool) {
	switch fact := e.Fact.(type) {
	case *OfferHanded, *OfferTaken:
		return f.keepers.judged[e.Ref], true
	case *OfferBegan:
		if first := f.keepers.began[fact.Opened]; first == nil || first.Ref != e.Ref {
			return judgement{Void, "not_keeper"}, true
		}
		return judgement{}, true
	}
	return judgement{}, false
}

// claim records an acceptance that an earlier keeper wrote after its epoch. The current keeper decides whether there is
// a slot.
func (f *offerFold) claim(e *Entry, p *Pairing) (Outcome, string) {
	switch {
	case p == nil:
		return Waiting, "pairing"
	case f.held[p.ID]:
		return Void, "answered"
	case e.Clock.Instant() > p.Facts.Deadline:
		return Void, "late"
	case p.State != PairingAsked && !p.yields():
		return Void, "over"
	}
	p.State, p.Reason, p.Claim = PairingAsked, ReasonOther, e.Ref
	return Void, "epoch_over"
}

// yields reports whether the pairing was declined by a device whose answer the keeper's acceptance overrides.
func (p *Pairing) yields() bool { return p.State == PairingDeclined && !p.keeperSaidNo }

// Duties returns the entries that this device must write for the offer now, as its keeper or for its guests' leads.
func (o *Offer) Duties(v View) ([]Draft, error) {
	if inherits(v, o.Keeper) {
		return HandOffer{Offer: o.ID, To: v.Actor().Device}.Decide(v)
	}
	if due := o.keeperDuties(v); len(due) > 0 {
		return due, nil
	}
	if due, err := o.joinsDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := o.briefsDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := o.contactNotesDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	return o.nodeDue(v)
}

// keeperDuties returns the entries that are due if this device keeps the offer: OfferBegan, then answers to claims. It
// answers none while the offer has unreadable entries.
func (o *Offer) keeperDuties(v View) []Draft {
	if v.Actor().Device != o.Keeper {
		return nil
	}
	if !o.Kept.Begun {
		if !o.Kept.mayBegin(v) {
			return nil
		}
		return []Draft{{Subject: o.ID, Fact: &OfferBegan{Opened: o.Kept.Opened}}}
	}
	if o.NeedsNewer {
		return nil
	}
	for _, p := range o.Pairings {
		if p.Claim.IsZero() {
			continue
		}
		// One at a time, because each may take the last slot.
		freed := o.freeEnded()
		if raised, err := o.raise(v, len(freed)); err == nil && !o.fullFor(v, p) {
			return append(append(freed, raised...), Draft{Subject: o.ID, Fact: &PairingAnswered{Pairing: p.ID, Accept: true}})
		}
		return []Draft{{Subject: o.ID, Fact: &PairingAnswered{Pairing: p.ID, Reason: ReasonTooBusy}}}
	}
	return nil
}

// HandOffer hands an offer to another device of the same person, of the volunteer, or in the offer's organisation. It
// runs on the keeper or on another device of the keeper's owner.
type HandOffer struct {
	Offer ID
	To    DeviceID
}

// Decide implements [Command].
func (c HandOffer) Decide(v View) ([]Draft, error) {
	o, err := v.Offer(c.Offer)
	if err != nil {
		return nil, err
	}
	sys, actor := v.System(), v.Actor()
	if d := sys.Devices[o.Keeper]; actor.Device != o.Keeper && (d == nil || d.Person != actor.Person) {
		return nil, Errorf(NotAllowed, "This offer is managed on someone else's computer. Ask them to transfer the offer. "+
			"If their computer is lost, ask your Settle registrar (who manages access) to take over the offer.")
	}
	to, err := sys.nextKeeper(o.Keeper, c.To, "this offer")
	if err != nil {
		return nil, err
	}
	if to.Person != actor.Person && to.Person != o.Facts.Volunteer && !sys.belongs(to, o.Facts.Org, DateOf(v.Now())) {
		return nil, Errorf(Refused, "Transfer the offer to a computer that belongs to you, the volunteer or someone at %s.", OrgLabel(o.Facts.Org))
	}
	return []Draft{{Subject: o.ID, Fact: &OfferHanded{To: c.To, Ends: o.Kept.Opened, Last: o.Kept.last}}}, nil
}

// TakeOffer lets a registrar give an offer whose keeper is lost to another device. Acceptances by the old keeper that
// arrive later become claims for the new one.
type TakeOffer struct {
	Offer ID
	To    DeviceID // zero is this one
}

// Decide implements [Command].
func (c TakeOffer) Decide(v View) ([]Draft, error) {
	o, err := v.Offer(c.Offer)
	if err != nil {
		return nil, err
	}
	if !v.Actor().Roles.Has(RoleRegistrar) {
		return nil, Errorf(NotAllowed, "Only a Settle registrar (who manages access) can take over an offer from a lost computer. Ask them to do this.")
	}
	if c.To.IsZero() {
		c.To = v.Actor().Device
	}
	if _, err := v.System().nextKeeper(o.Keeper, c.To, "this offer"); err != nil {
		return nil, err
	}
	return []Draft{{Subject: o.ID, Fact: &OfferTaken{To: c.To, Ends: o.Kept.Opened, Last: o.Kept.last}}}, nil
}
