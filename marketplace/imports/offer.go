package imports

import (
	"cmp"
	"reflect"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

// ImportOffer creates or updates a member's offer from a row of a list. Empty cells keep the current values. It writes
// nothing if nothing changes. The volunteer or a lead of their organisation may do it; that device keeps a new offer.
type ImportOffer struct {
	Facts core.OfferFacts // Volunteer must be set; Import is zero where the list has no reference
	Title string
	Note  string
	Offer core.ID // the matched record; zero looks up the import key, or else creates one

	Reopen bool // if it is closed
	Renew  bool // if it is open: the volunteer has offered it again
	Close  bool // the volunteer no longer offers it; nothing else changes, and its pairings continue

	// Awaited, if it has an email address, is a volunteer whom a coordinator must add first. See [AddAwaitedVolunteer].
	Awaited ImportPerson
}

// Decide implements [command.Command].
func (c ImportOffer) Decide(v command.View) ([]core.Draft, error) {
	id, err := importedAs(v, c.Offer, c.Facts.Import)
	if err != nil {
		return nil, err
	}
	if id.IsZero() {
		c.Facts.Capacity = cmp.Or(c.Facts.Capacity, 1)
		offer := volunteers.MakeOffer{Facts: c.Facts, Title: c.Title, Note: c.Note}
		if c.Awaited.Email != "" {
			return awaitVolunteer(v, offer, c.Awaited)
		}
		return offer.Decide(v)
	}
	o, err := v.Offer(id)
	if err != nil {
		return nil, err
	}
	merges, err := v.Index().Merges()
	if merges.Kept(c.Facts.Volunteer) == merges.Kept(o.Facts.Volunteer) {
		c.Facts.Volunteer = o.Facts.Volunteer
	}
	switch {
	case err != nil:
		return nil, err
	case c.Close && o.State == core.OfferClosed:
		return nil, nil
	case c.Close:
		return volunteers.MoveOffer{Offer: id, To: core.OfferClosed}.Decide(v)
	case c.Facts.Kind != o.Facts.Kind:
		return nil, core.Errorf(core.Refused, "This reference code is already used for another type of help (%s). "+
			"Give the new offer a different code.", o.Facts.Kind.Label()).On("kind")
	case c.Facts.Volunteer != o.Facts.Volunteer:
		return nil, core.Errorf(core.Refused, "This reference code is already used for someone else's offer. "+
			"Give the new offer a different code.").On("volunteer")
	}
	change := volunteers.ChangeOffer{Offer: id, Facts: fillOfferFacts(&c.Facts, &o.Facts), Title: c.Title}
	if c.Note != "" {
		change.Note = &c.Note
	}
	drafts, err := change.Decide(v)
	if err != nil {
		return nil, err
	}
	text, err := volunteers.OfferWords(o, v.Text)
	if err != nil {
		return nil, err
	}
	_, limited := drafts[len(drafts)-1].Fact.(*core.OfferLimited)
	if next := drafts[0].Fact.(*core.OfferChanged).Facts; !limited && sameOfferFacts(&next, &o.Facts) && reflect.DeepEqual(text, drafts[0].Private.Text) {
		drafts = nil
	}
	undone, err := isOfferImportUndone(v, o)
	if undone || c.Reopen && o.State == core.OfferClosed || c.Renew && o.State == core.OfferOpen {
		drafts = append(drafts, core.Draft{Subject: id, Fact: &core.OfferMoved{To: core.OfferOpen}})
	}
	return drafts, err
}

// isOfferImportUndone reports whether the actor undid the offer's import: it is closed, and they wrote all its entries.
func isOfferImportUndone(v command.View, o *core.Offer) (bool, error) {
	if o.State != core.OfferClosed || o.Facts.Volunteer == v.Actor().Person {
		return false, nil
	}
	past, err := command.PastOf(v)
	if err != nil {
		return false, err
	}
	entries, err := past.History(o.ID)
	for _, e := range members.WithoutHandOvers(entries) {
		if d := v.System().Devices[e.Ref.Device]; d == nil || d.Person != v.Actor().Person {
			return false, err
		}
	}
	return true, err
}

// fillOfferFacts fills the empty fields of f from old.
func fillOfferFacts(f *core.OfferFacts, old *core.OfferFacts) core.OfferFacts {
	next := f.Clone()
	next.Org, next.Capacity = cmp.Or(f.Org, old.Org), cmp.Or(f.Capacity, old.Capacity)
	next.Days, next.From, next.Until = cmp.Or(f.Days, old.Days), cmp.Or(f.From, old.From), cmp.Or(f.Until, old.Until)
	for _, list := range []struct{ new, old *[]string }{
		{&next.Languages, &old.Languages}, {&next.Outcodes, &old.Outcodes}, {&next.Airports, &old.Airports},
	} {
		if len(*list.new) == 0 {
			*list.new = *list.old
		}
	}
	return next
}

func sameOfferFacts(f *core.OfferFacts, o *core.OfferFacts) bool {
	a, b := f.Clone(), o.Clone()
	for _, list := range []*[]string{&a.Languages, &b.Languages, &a.Outcodes, &b.Outcodes, &a.Airports, &b.Airports} {
		if len(*list) == 0 {
			*list = nil
		}
	}
	return reflect.DeepEqual(a, b)
}
