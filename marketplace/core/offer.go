package core

import (
	"cmp"
	"slices"
)

// Offer is the fold of a pastoral offer's entries with its pairings.
type Offer struct {
	ID          ID
	Facts       OfferFacts
	State       OfferState // open, paused or closed as stored; see StateAt
	Keeper      DeviceID
	ConfirmedAt Instant
	Text        Ref
	Pairings    []*Pairing
	NeedsNewer  bool // has unreadable entries, so the keeper adopts no claims

	Means int // how many the volunteer looks after at one time; Facts.Capacity may have been raised past it, see [volunteers.RaiseCapacity]

	Kept  Epoch // the current epoch
	Epoch int   // its number

	Merged *Merged

	HeldSlots int // slots that the keeper holds, including those of missing pairings

	ConsentedOn DeviceID // of the latest consent
}

// OfferFacts is what a volunteer offers. A title and a note are text. The volunteer's own device keeps its capacity.
type OfferFacts struct {
	Kind      OfferKind `cbor:"1,keyasint,omitzero"`
	Volunteer ID        `cbor:"2,keyasint"`
	Org       string    `cbor:"3,keyasint"`
	Languages []string  `cbor:"4,keyasint,omitempty"`
	Outcodes  []string  `cbor:"5,keyasint,omitempty"` // where; none is anywhere
	Airports  []string  `cbor:"6,keyasint,omitempty"`
	Days      Weekdays  `cbor:"7,keyasint,omitzero"` // zero is any day
	Capacity  int       `cbor:"8,keyasint"`          // pairings at one time
	From      Date      `cbor:"9,keyasint,omitzero"`
	Until     Date      `cbor:"10,keyasint,omitzero"` // the last day
	Import    [16]byte  `cbor:"11,keyasint,omitzero"` // see [ImportKey]
}

// OfferMade creates an offer.
type OfferMade struct {
	Facts OfferFacts `cbor:"1,keyasint"`
}

// OfferMadeV2 creates an offer of a kind after OfferDialect. Older versions would void those in an OfferMade, but they
// keep and relay this.
type OfferMadeV2 OfferMade

// Kind implements [Fact].
func (OfferMadeV2) Kind() string { return OfferMade{}.Kind() }

// Version implements [Fact].
func (OfferMadeV2) Version() uint { return 2 }

// OfferBirth returns either version of offer.made, and nil for any other fact.
func OfferBirth(f Fact) *OfferMade {
	if second, ok := f.(*OfferMadeV2); ok {
		return (*OfferMade)(second)
	}
	first, _ := f.(*OfferMade)
	return first
}

// OfferChanged replaces the offer's facts.
type OfferChanged struct {
	Facts OfferFacts `cbor:"1,keyasint"`
}

// OfferMoved opens, pauses or closes an offer. Opening it again also says that it is still true, for 90 days.
type OfferMoved struct {
	To OfferState `cbor:"1,keyasint"`
}

// OfferHanded hands an offer to another keeper, as KeeperHanded does with a room's calendar.
type OfferHanded KeeperHanded

// OfferTaken is a registrar's transfer of an offer whose keeper is lost. It wins over an OfferHanded that ends the same
// epoch.
type OfferTaken KeeperHanded

// OfferBegan is the first entry of a new keeper's epoch: its answers count from here on.
type OfferBegan KeeperBegan

func (OfferMade) Kind() string    { return "offer.made" }
func (OfferChanged) Kind() string { return "offer.changed" }
func (OfferMoved) Kind() string   { return "offer.moved" }
func (OfferHanded) Kind() string  { return "offer.handed" }
func (OfferTaken) Kind() string   { return "offer.taken" }
func (OfferBegan) Kind() string   { return "offer.began" }

func (OfferMade) Version() uint    { return 1 }
func (OfferChanged) Version() uint { return 1 }
func (OfferMoved) Version() uint   { return 1 }
func (OfferHanded) Version() uint  { return 1 }
func (OfferTaken) Version() uint   { return 1 }
func (OfferBegan) Version() uint   { return 1 }

// Limits for an offer's fields.
const (
	MaxCapacity = 100
	keyCapacity = 8   // in [OfferFacts]
	MaxPlaces   = 100 // outcodes, airports
)

// OfferShape lists the sealed fields and plain facts that are merged when an offer is edited.
var OfferShape = RecordShape{
	fields: []Field{FieldTitle, FieldOffers},
	facts:  map[uint]string{3: "organisation", 4: "languages", 5: "places", 6: "airports", 7: "days", 9: "first day", 10: "last day"},
}

// FoldOffer folds a pastoral offer's entries and its pairings. The offer is nil while no birth is in effect.
//
// The device that created the offer is its keeper until it hands it over. Only the keeper's entries, in log order, take
// and free slots. Other devices can only request that. So a late entry can never exceed the volunteer's capacity.
func FoldOffer(sys *System, entries []*Entry) (*Offer, []Verdict) {
	f := &offerFold{sys: sys, held: map[ID]bool{}, merger: newMerger(&OfferShape, sys, entries)}
	birth := slices.IndexFunc(entries, func(e *Entry) bool {
		return OfferBirth(e.Fact) != nil && e.Subject == SubjectOf(e.Ref)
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
		f.offer.HeldSlots = len(f.held)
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
	if birth := OfferBirth(e.Fact); birth != nil {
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
	case *PairingRetimed:
		return f.retime(e, actor, fact)
	case *PairingReopened:
		return f.reopen(e, actor, fact)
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
	case !fact.Facts.Kind.Known():
		return Unreadable, "newer"
	case fact.Facts.Volunteer != actor.Person && !f.sys.ActsFor(actor, fact.Facts.Org, e.Date()):
		return Void, "not_allowed"
	}
	keeps := f.keepers.current()
	f.offer = &Offer{
		ID: e.Subject, Facts: fact.Facts.Clone(), State: OfferOpen, Keeper: keeps.Keeper, Kept: keeps.Epoch, Epoch: len(f.keepers.epochs),
		ConfirmedAt: e.Clock.Instant(), Text: e.Ref, Means: fact.Facts.Capacity,
	}
	return Applied, ""
}

// change updates the offer. Its volunteer and kind never change, and only the keeper can change the capacity.
func (f *offerFold) change(e *Entry, actor Actor, next *OfferFacts) (Outcome, string) {
	o := f.offer
	switch {
	case !o.MayChange(f.sys, actor, e.Date()):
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
	o.Facts = mergeChange(&f.merger, e, actor.Person, o.Facts, next.Clone(), func(merged *OfferFacts) bool {
		merged.Org, merged.Capacity = next.Org, next.Capacity
		return merged.Until.IsZero() || merged.From <= merged.Until
	})
	o.Text, o.Merged = f.merger.result()
	f.confirmedBefore, o.ConfirmedAt = o.ConfirmedAt, e.Clock.Instant()
	o.Facts.Import = key
	if next.Capacity < MaxCapacity {
		o.Means = next.Capacity
	}
	return Applied, ""
}

func (f *offerFold) move(e *Entry, actor Actor, m *OfferMoved) (Outcome, string) {
	switch {
	case !f.offer.MayChange(f.sys, actor, e.Date()):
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
	return o.Facts.Volunteer == actor.Person || sys.ActsFor(actor, o.Facts.Org, on)
}

// Clone returns a copy with its own lists of languages, outcodes and airports.
func (f *OfferFacts) Clone() OfferFacts {
	c := *f
	c.Languages, c.Outcodes, c.Airports = slices.Clone(f.Languages), slices.Clone(f.Outcodes), slices.Clone(f.Airports)
	return c
}

func (f *OfferFacts) valid() bool {
	if f.Volunteer.IsZero() || !ValidOrgCode(f.Org) || f.Capacity < 1 || f.Capacity > MaxCapacity {
		return false
	}
	if !f.From.IsZero() && !f.From.Valid() || !f.Until.IsZero() && !f.Until.Valid() || f.Days > 0x7f {
		return false
	}
	return ValidLanguages(f.Languages) && ValidPlaceCodes(f.Outcodes) && ValidPlaceCodes(f.Airports)
}

// ValidPlaceCodes checks only the number and length of the codes, not that the places exist.
func ValidPlaceCodes(codes []string) bool {
	if len(codes) > MaxPlaces {
		return false
	}
	for _, c := range codes {
		if c == "" || len(c) > MaxShortCode {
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
	case *OfferCovered:
		c.Fact = (*KeeperCovered)(fact)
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
	case *OfferHanded, *OfferTaken, *OfferCovered:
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

// OfferLimited sets how many people a volunteer helps at one time, while a node keeps their offer. With Means zero, it
// marks the change before it as part of a hand-over, which does not confirm the offer.
type OfferLimited struct {
	Offer ID  `cbor:"1,keyasint"`
	Means int `cbor:"2,keyasint,omitzero"`
}

// Record implements [Attached].
func (f *OfferLimited) Record() ID { return f.Offer }

// Kind implements [Fact].
func (OfferLimited) Kind() string { return "offer.limited" }

// Version implements [Fact].
func (OfferLimited) Version() uint { return 1 }

func (f *offerFold) limit(e *Entry, actor Actor, fact *OfferLimited) (Outcome, string) {
	switch {
	case !f.offer.MayChange(f.sys, actor, e.Date()):
		return Void, "not_allowed"
	case fact.Means < 0 || fact.Means > MaxCapacity:
		return Void, "invalid"
	case fact.Means > 0:
		f.offer.Means = fact.Means
	case !f.confirmedBefore.IsZero():
		f.offer.ConfirmedAt = f.confirmedBefore
	}
	return Applied, ""
}

// MaxAway bounds the periods away that a profile lists.
const MaxAway = 12

// VolunteerDescribed is a statement that applies to all of a volunteer's offers. The newest counts.
type VolunteerDescribed struct {
	Person ID      `cbor:"1,keyasint"`
	Org    string  `cbor:"2,keyasint"`
	Limit  int     `cbor:"3,keyasint,omitzero"`
	Away   []Range `cbor:"4,keyasint,omitempty"`
	Group  string  `cbor:"5,keyasint,omitempty"`
	Site   string  `cbor:"6,keyasint,omitempty"`
}

// Kind implements [Fact].
func (VolunteerDescribed) Kind() string { return "volunteer.about" }

// Version implements [Fact].
func (VolunteerDescribed) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this, as the volunteer also may.
func (f *VolunteerDescribed) OwnerOrg() string { return f.Org }

// Valid requires a person, and limits the size of their details, which may be empty.
func (f *VolunteerDescribed) Valid(Date) bool {
	return !f.Person.IsZero() && f.Limit >= 0 && f.Limit <= MaxCapacity && len(f.Away) <= MaxAway &&
		!slices.ContainsFunc(f.Away, func(r Range) bool { return !r.Valid() }) &&
		len(f.Group) <= MaxShortCode && len(f.Site) <= MaxShortCode
}

// describesSelf reports whether a statement is its writer's own profile, which needs no role.
func describesSelf(f Fact, actor Actor) bool {
	if contact, ok := f.(*MemberContact); ok {
		return contact.Person == actor.Person
	}
	described, ok := f.(*VolunteerDescribed)
	return ok && described.Person == actor.Person
}
