package marketplace

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/differ"
	"settle.example/settle/marketplace/written"
)

// keptRecord follows an arrival's joins to the record that stays. It stops at a link that the other record does not
// confirm, because that entry may not have arrived, or its author may not speak for both.
func keptRecord(v View, id ID) (*Arrival, error) {
	a, err := v.Arrival(id)
	for n := 0; err == nil && !a.JoinedTo.IsZero() && n < maxJoined; n++ {
		next, err := v.Arrival(a.JoinedTo)
		if err != nil || !slices.Contains(next.absorbed, a.ID) {
			return a, unlessMissing(err)
		}
		a = next
	}
	return a, err
}

// WasMerged reports whether the record has been merged into another, or another into it.
func (a *Arrival) WasMerged() bool { return !a.JoinedTo.IsZero() || len(a.absorbed) > 0 }

// RecordsOf returns all the records of the person whom an arrival describes. The one that stays comes first.
func RecordsOf(v View, id ID) ([]*Arrival, error) {
	kept, err := keptRecord(v, id)
	if err != nil {
		return nil, err
	}
	all := []*Arrival{kept}
	for i := 0; i < len(all); i++ {
		for _, id := range all[i].absorbed {
			a, err := v.Arrival(id)
			if unlessMissing(err) != nil {
				return nil, err
			}
			if err == nil && a.JoinedTo == all[i].ID && id != kept.ID {
				all = append(all, a)
			}
		}
	}
	return all, nil
}

// joinsDue moves pairings to the record that their guest's record was joined to. As a duty it also covers a request
// that a colleague sent before they heard of the join.
func (o *Offer) joinsDue(v View) (due []Draft, err error) {
	now := InstantOf(v.Now())
	for _, p := range o.Pairings {
		if s := p.StateAt(now); s != PairingAsked && s != PairingAccepted || !leads(v, p.Facts.GuestOrg) {
			continue
		}
		a, err := keptRecord(v, p.Facts.Arrival)
		if unlessMissing(err) != nil {
			return nil, err
		}
		if err == nil && a.ID != p.Facts.Arrival && a.JoinedTo.IsZero() {
			due = append(due, o.handOver(p, a.ID))
		}
	}
	return due, nil
}

func (o *Offer) handOver(p *Pairing, to ID) Draft {
	return Draft{Fact: &PairingNoted{Offer: o.ID, Pairing: p.ID, Arrival: to, Event: noteJoined}}
}

// SamePerson merges two arrivals that are one person. It keeps the one with a bed, then an open one, then one for which
// a room or else a volunteer was asked, then the lower id, so that two offline leads choose alike. That one keeps its
// name and takes the other's values, volunteers and journey. Where both know a value, the later wins unless the user
// chose otherwise. The other arrival is closed and linked to it, and its requests for rooms are withdrawn.
type SamePerson struct {
	Arrival, Other ID
	Choices        *differ.Choices // optional
}

// Decide implements [Command].
func (c SamePerson) Decide(v View) ([]Draft, error) {
	if c.Arrival == c.Other {
		return nil, Errorf(Invalid, "You have chosen the same record twice. Choose 2 different records to merge.").On("other")
	}
	kept, err := twinOf(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	gone, err := twinOf(v, c.Other)
	if err != nil {
		return nil, err
	}
	if gone.before(kept) {
		kept, gone = gone, kept
	}
	if gone.bed {
		return nil, Errorf(Refused, "Both records have a booking. Cancel the booking that is not needed, then merge the records.")
	}
	ref, err := v.Index().Reference()
	if err != nil {
		return nil, err
	}
	drafts, err := kept.mergedWith(gone, ref, c.Choices).Decide(v)
	if err != nil {
		return nil, err
	}
	drafts = append(drafts,
		Draft{Fact: &ArrivalJoined{Arrival: kept.ID, Other: gone.ID, Kept: true}}, Draft{Fact: &ArrivalJoined{Arrival: gone.ID, Other: kept.ID}})
	if err := kept.compareTerms(v, gone, c.Choices); err != nil {
		return nil, err
	}
	if gone.Closed {
		return drafts, nil
	}
	plan, err := kept.adoptPlan(v, gone, c.Choices)
	if err != nil {
		return nil, err
	}
	payer, err := kept.adoptPayer(v, gone, c.Choices)
	if err != nil {
		return nil, err
	}
	closed, err := CloseArrival{Arrival: gone.ID, Reason: ReasonReplaced, Open: &Agreed{Bookings: gone.bookings}}.Decide(v)
	return slices.Concat(drafts, plan, payer, closed), err
}

// compareTerms names the terms that stay behind with the other record.
func (t twin) compareTerms(v View, gone twin, choices *differ.Choices) error {
	if gone.bookings == nil {
		return nil
	}
	facts, err := AgreedTerms(v, gone.Facts.Org)
	if err != nil {
		return err
	}
	choices.Drop("Payment terms", cmp.Or(t.ownTerms(facts), "the usual terms"), gone.ownTerms(facts))
	return nil
}

// ownTerms describes the terms that a lead agreed for the record's bookings, if any.
func (t twin) ownTerms(facts PaymentFacts) string {
	for _, booking := range slices.Backward(t.bookings) {
		if terms := facts.Agreed(booking, t.ID).Terms; terms.Payer != PayerUnset {
			return terms.PayerWords()
		}
	}
	return ""
}

// adoptPayer keeps what a list said of the other record, unless a host may already have been told who pays.
func (t twin) adoptPayer(v View, gone twin, choices *differ.Choices) ([]Draft, error) {
	if t.Facts.Org != gone.Facts.Org {
		return nil, nil
	}
	all, err := statementsFor(v, &GuestPayerSet{Org: t.Facts.Org})
	var own, other, last, first Payer
	for _, s := range all {
		switch f, ok := s.Fact.(*GuestPayerSet); {
		case ok && f.Arrival == gone.ID:
			other, last, first = f.Payer, f.Payer, own
		case ok && f.Arrival == t.ID:
			own, last, first = f.Payer, f.Payer, other
		}
	}
	const label = "Who pays the rent"
	words := func(p Payer) string { return map[Payer]string{PayerGuest: "The guest", PayerTrust: "The trust"}[p] }
	if t.bookings != nil {
		if other != own {
			choices.Drop(label, "As shown in the booking", words(other))
		}
		return nil, err
	}
	payer := differ.Pick(choices, label, last, first, words)
	if payer == own {
		return nil, err
	}
	return []Draft{{Fact: &GuestPayerSet{Org: t.Facts.Org, Arrival: t.ID, Payer: payer}}}, err
}

// nameWords returns the words of the name, without case and accents.
func (p Personal) nameWords() []string { return strings.Fields(written.Fold(p.Given + " " + p.Family)) }

func (p Personal) includesName(of Personal) bool {
	words := p.nameWords()
	return !slices.ContainsFunc(of.nameWords(), func(w string) bool { return !slices.Contains(words, w) })
}

// adoptPlan moves the other record's journey, outside arrangements and volunteers to this one.
func (t twin) adoptPlan(v View, gone twin, choices *differ.Choices) ([]Draft, error) {
	if hidden, err := gone.journey.hidesConfidences(v); err != nil || hidden {
		return nil, cmp.Or(err, error(Errorf(Refused,
			"You cannot merge these records, because one has private answers or steps that you cannot see. "+
				"Ask a lead at %s to merge them.", OrgLabel(gone.Facts.Org))))
	}
	drafts, err := t.adoptJourney(v, &gone.journey, choices)
	if err != nil {
		return nil, err
	}
	for _, x := range gone.Arranged {
		address, err := v.Opened(x.Said)
		if err != nil {
			return nil, err
		}
		if len(address) == 0 && t.ArrangedFor(x.Gap) {
			continue
		}
		again, err := t.sealAnew(v, &ArrivalStep{Arrival: t.ID, Step: gapSteps[x.Gap], State: StepNotNeeded, Days: x.Days}, address)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, again...)
	}
	for _, o := range gone.offers {
		for _, p := range o.Pairings {
			if p.Facts.Arrival == gone.ID && v.System().actsFor(v.Actor(), p.Facts.GuestOrg, DateOf(v.Now())) {
				drafts = append(drafts, o.handOver(p, t.ID))
			}
		}
	}
	return drafts, nil
}

// twin is one of two arrivals that are one person.
type twin struct {
	*Arrival
	whole      ArrivalFacts // with the sealed ones
	personal   Personal
	alias      string
	written    Clock // when it was last changed
	landingSet Clock // when its landing was
	bed        bool  // has an active booking
	bookings   []ID
	offers     []*Offer // that were asked for it
}

func twinOf(v View, id ID) (twin, error) {
	a, err := arrivalToChange(v, id)
	if err != nil {
		return twin{}, err
	}
	if a.Closed && a.Reason == ReasonReplaced || !a.JoinedTo.IsZero() {
		return twin{}, Errorf(Refused, "One of these records has already been merged into another record. "+
			"Choose the record it was merged into instead.")
	}
	opened, err := a.Opened(v.Opened)
	if err != nil {
		return twin{}, err
	}
	if _, open := opened[FieldGivenName]; !open || a.Erased {
		return twin{}, Errorf(Refused, "You cannot merge these records, because you cannot see the name in one of them. "+
			"Ask a lead at %s to merge them.", OrgLabel(a.Facts.Org))
	}
	text, err := v.Text(a.AliasIn())
	if err != nil {
		return twin{}, err
	}
	t := twin{Arrival: a, whole: a.Facts.Unsealed(opened), personal: PersonalOf(opened), alias: text[FieldAlias]}
	if t.alias == a.Facts.Alias() {
		t.alias = "" // a generated alias, so generate it again
	}
	if err := t.readEntries(v); err != nil {
		return t, err
	}
	bed, err := v.BookedElsewhere(id, Range{MinDate, MaxDate}, ID{})
	t.bed = !bed.IsZero()
	return t, err
}

// readEntries finds when the record was last changed, and the rooms and offers that were asked for it.
func (t *twin) readEntries(v View) error {
	entries, err := v.Parts(t.ID)
	if err != nil {
		return err
	}
	t.findLandingSet(entries)
	seen := map[ID]bool{t.ID: true}
	for _, e := range entries {
		if e.Ref == t.Last {
			t.written = e.Clock
		}
		if seen[e.Subject] {
			continue
		}
		seen[e.Subject] = true
		r, err := v.Room(e.Subject)
		if err == nil {
			for _, b := range r.Bookings {
				if slices.Contains(b.Facts.People, t.ID) {
					t.bookings = append(t.bookings, b.ID)
				}
			}
			continue
		}
		o, notOffer := v.Offer(e.Subject)
		if err := cmp.Or(unlessMissing(err), unlessMissing(notOffer)); err != nil {
			return err
		}
		if notOffer == nil {
			t.offers = append(t.offers, o)
		}
	}
	return nil
}

func (t *twin) findLandingSet(entries []*Entry) {
	var was ArrivalFacts
	for _, e := range slices.SortedFunc(slices.Values(entries), func(a, b *Entry) int { return cmp.Compare(a.Clock, b.Clock) }) {
		is := was
		switch f := e.Fact.(type) {
		case *ArrivalRecorded:
			is = f.Facts
		case *ArrivalChanged:
			is = f.Facts
		}
		if is.At != was.At || is.Airport != was.Airport {
			was, t.landingSet = is, e.Clock
		}
	}
	t.landingSet = max(t.landingSet, t.journey.edited.flight)
}

// before reports whether t is kept rather than o.
func (t twin) before(o twin) bool {
	switch {
	case t.bed != o.bed:
		return t.bed
	case t.Closed != o.Closed:
		return o.Closed
	case (t.bookings == nil) != (o.bookings == nil):
		return t.bookings != nil
	case (t.offers == nil) != (o.offers == nil):
		return t.offers != nil
	}
	return slices.Compare(t.ID[:], o.ID[:]) < 0
}
