package amend

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
)

// JoinsDue moves pairings to the record that their guest's record was joined to. As a duty it also covers a request
// that a colleague sent before they heard of the join.
func JoinsDue(v command.View, o *core.Offer) (due []core.Draft, err error) {
	now := core.InstantOf(v.Now())
	for _, p := range o.Pairings {
		if s := p.StateAt(now); s != core.PairingAsked && s != core.PairingAccepted || !members.IsResponsibleFor(v, p.Facts.GuestOrg) {
			continue
		}
		a, err := guests.KeptRecord(v, p.Facts.Arrival)
		if command.UnlessMissing(err) != nil {
			return nil, err
		}
		if err == nil && a.ID != p.Facts.Arrival && a.JoinedTo.IsZero() {
			due = append(due, handOverPairing(o, p, a.ID))
		}
	}
	return due, nil
}

func handOverPairing(o *core.Offer, p *core.Pairing, to core.ID) core.Draft {
	return core.Draft{Fact: &core.PairingNoted{Offer: o.ID, Pairing: p.ID, Arrival: to, Event: core.NoteJoined}}
}

// SamePerson merges two arrivals that are one person. It keeps the one with a bed, then an open one, then one for which
// a room or else a volunteer was asked, then the lower id, so that two offline leads choose alike. That one keeps its
// name and takes the other's values, volunteers and journey. Where both know a value, the later wins unless the user
// chose otherwise. The other arrival is closed and linked to it, and its requests for rooms are withdrawn.
type SamePerson struct {
	Arrival, Other core.ID
	Choices        *MergeChoices // optional
}

// Decide implements [command.Command].
func (c SamePerson) Decide(v command.View) ([]core.Draft, error) {
	if c.Arrival == c.Other {
		return nil, core.Errorf(core.Invalid, "You have chosen the same record twice. Choose 2 different records to merge.").On("other")
	}
	kept, err := TwinOf(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	gone, err := TwinOf(v, c.Other)
	if err != nil {
		return nil, err
	}
	if gone.before(kept) {
		kept, gone = gone, kept
	}
	if gone.bed {
		return nil, core.Errorf(core.Refused, "Both records have a booking. Cancel the booking that is not needed, then merge the records.")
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
		core.Draft{Fact: &core.ArrivalJoined{Arrival: kept.ID, Other: gone.ID, Kept: true}}, core.Draft{Fact: &core.ArrivalJoined{Arrival: gone.ID, Other: kept.ID}})
	if err := kept.compareTerms(v, gone, c.Choices); err != nil {
		return nil, err
	}
	own, err := kept.adoptOwnColumns(v, gone, c.Choices)
	if err != nil {
		return nil, err
	}
	drafts = append(drafts, own...)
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
	closed, err := arrivals.CloseArrival{Arrival: gone.ID, Reason: core.ReasonReplaced, Open: &arrivals.Agreed{Bookings: gone.bookings}}.Decide(v)
	return slices.Concat(drafts, plan, payer, closed), err
}

// compareTerms names the terms that stay behind with the other record.
func (t Twin) compareTerms(v command.View, gone Twin, choices *MergeChoices) error {
	if gone.bookings == nil {
		return nil
	}
	facts, err := bookings.AgreedTerms(v, gone.Facts.Org)
	if err != nil {
		return err
	}
	choices.Drop("Payment terms", cmp.Or(t.ownTerms(facts), "the usual terms"), gone.ownTerms(facts))
	return nil
}

// ownTerms describes the terms that a lead agreed for the record's bookings, if any.
func (t Twin) ownTerms(facts bookings.PaymentFacts) string {
	for _, booking := range slices.Backward(t.bookings) {
		if terms := facts.Agreed(booking, t.ID).Terms; terms.Payer != core.PayerUnset {
			return terms.PayerWords()
		}
	}
	return ""
}

// adoptPayer keeps what a list said of the other record, unless a host may already have been told who pays.
func (t Twin) adoptPayer(v command.View, gone Twin, choices *MergeChoices) ([]core.Draft, error) {
	if t.Facts.Org != gone.Facts.Org {
		return nil, nil
	}
	all, err := command.StatementsFor(v, &core.GuestPayerSet{Org: t.Facts.Org})
	var own, other, last, first core.Payer
	for _, s := range all {
		switch f, ok := s.Fact.(*core.GuestPayerSet); {
		case ok && f.Arrival == gone.ID:
			other, last, first = f.Payer, f.Payer, own
		case ok && f.Arrival == t.ID:
			own, last, first = f.Payer, f.Payer, other
		}
	}
	const label = "Who pays the rent"
	words := func(p core.Payer) string {
		return map[core.Payer]string{core.PayerGuest: "The guest", core.PayerTrust: "The trust"}[p]
	}
	if t.bookings != nil {
		if other != own {
			choices.Drop(label, "As shown in the booking", words(other))
		}
		return nil, err
	}
	payer := PickValue(choices, label, last, first, words)
	if payer == own {
		return nil, err
	}
	return []core.Draft{{Fact: &core.GuestPayerSet{Org: t.Facts.Org, Arrival: t.ID, Payer: payer}}}, err
}

// adoptOwnColumns copies the other record's cells. If both have a value, the record that stays wins unless the user chooses.
func (t Twin) adoptOwnColumns(v command.View, gone Twin, choices *MergeChoices) ([]core.Draft, error) {
	ours, err := arrivals.OwnColumnsOf(v, t.ID)
	if err != nil {
		return nil, err
	}
	theirs, err := arrivals.OwnColumnsOf(v, gone.ID)
	if err != nil || len(theirs) == 0 {
		return nil, err
	}
	for i, cell := range theirs {
		theirs[i].Text = choices.Text(cell.Heading, ours.Text(cell.Heading), cell.Text)
	}
	return arrivals.SetOwnColumns{Arrival: t.ID, Cells: theirs}.Decide(v)
}

// nameWords returns the words of the name, without case and accents.
func nameWords(p core.Personal) []string {
	return strings.Fields(written.Fold(p.Given + " " + p.Family))
}

func includesName(p core.Personal, of core.Personal) bool {
	words := nameWords(p)
	return !slices.ContainsFunc(nameWords(of), func(w string) bool { return !slices.Contains(words, w) })
}

// adoptPlan moves the other record's journey, outside arrangements and volunteers to this one.
func (t Twin) adoptPlan(v command.View, gone Twin, choices *MergeChoices) ([]core.Draft, error) {
	if hidden, err := arrivals.HidesConfidences(v, &gone.Journey); err != nil || hidden {
		return nil, cmp.Or(err, error(core.Errorf(core.Refused,
			"You cannot merge these records, because one has private answers or steps that you cannot see. "+
				"Ask a lead at %s to merge them.", command.OrgLabel(gone.Facts.Org))))
	}
	drafts, err := adoptJourney(v, t.Arrival, &gone.Journey, choices)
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
		again, err := arrivals.SealAnew(v, t.Arrival, &core.ArrivalStep{Arrival: t.ID, Step: core.GapSteps[x.Gap], State: core.StepNotNeeded, Days: x.Days}, address)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, again...)
	}
	for _, o := range gone.offers {
		for _, p := range o.Pairings {
			if p.Facts.Arrival == gone.ID && v.System().ActsFor(v.Actor(), p.Facts.GuestOrg, core.DateOf(v.Now())) {
				drafts = append(drafts, handOverPairing(o, p, t.ID))
			}
		}
	}
	return drafts, nil
}

// Twin is one of two arrivals that are one person.
type Twin struct {
	*core.Arrival
	whole      core.ArrivalFacts // with the sealed ones
	Personal   core.Personal
	alias      string
	written    core.Clock // when it was last changed
	landingSet core.Clock // when its landing was
	bed        bool       // has an active booking
	bookings   []core.ID
	offers     []*core.Offer // that were asked for it
}

// TwinOf reads an arrival that the actor may merge. It refuses one that has been merged already.
func TwinOf(v command.View, id core.ID) (Twin, error) {
	a, err := guests.ArrivalToChange(v, id)
	if err != nil {
		return Twin{}, err
	}
	if a.Closed && a.Reason == core.ReasonReplaced || !a.JoinedTo.IsZero() {
		return Twin{}, core.Errorf(core.Refused, "One of these records has already been merged into another record. "+
			"Choose the record it was merged into instead.")
	}
	opened, err := a.Opened(v.Opened)
	if err != nil {
		return Twin{}, err
	}
	if _, open := opened[core.FieldGivenName]; !open || a.Erased {
		return Twin{}, core.Errorf(core.Refused, "You cannot merge these records, because you cannot see the name in one of them. "+
			"Ask a lead at %s to merge them.", command.OrgLabel(a.Facts.Org))
	}
	text, err := v.Text(a.AliasIn())
	if err != nil {
		return Twin{}, err
	}
	t := Twin{Arrival: a, whole: a.Facts.Unsealed(opened), Personal: guests.PersonalOf(opened), alias: text[core.FieldAlias]}
	if t.alias == a.Facts.Alias() {
		t.alias = "" // a generated alias, so generate it again
	}
	if err := t.readEntries(v); err != nil {
		return t, err
	}
	bed, err := v.BookedElsewhere(id, core.Range{From: core.MinDate, To: core.MaxDate}, core.ID{})
	t.bed = !bed.IsZero()
	return t, err
}

// readEntries finds when the record was last changed, and the rooms and offers that were asked for it.
func (t *Twin) readEntries(v command.View) error {
	entries, err := v.Parts(t.ID)
	if err != nil {
		return err
	}
	t.findLandingSet(entries)
	seen := map[core.ID]bool{t.ID: true}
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
		if err := cmp.Or(command.UnlessMissing(err), command.UnlessMissing(notOffer)); err != nil {
			return err
		}
		if notOffer == nil {
			t.offers = append(t.offers, o)
		}
	}
	return nil
}

func (t *Twin) findLandingSet(entries []*core.Entry) {
	var was core.ArrivalFacts
	for _, e := range slices.SortedFunc(slices.Values(entries), func(a, b *core.Entry) int { return cmp.Compare(a.Clock, b.Clock) }) {
		is := was
		switch f := e.Fact.(type) {
		case *core.ArrivalRecorded:
			is = f.Facts
		case *core.ArrivalChanged:
			is = f.Facts
		}
		if is.At != was.At || is.Airport != was.Airport {
			was, t.landingSet = is, e.Clock
		}
	}
	t.landingSet = max(t.landingSet, t.Journey.Edited.Flight)
}

// before reports whether t is kept rather than o.
func (t Twin) before(o Twin) bool {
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
