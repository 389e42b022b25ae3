package imports

import (
	"cmp"
	"reflect"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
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
			return await(v, offer, c.Awaited)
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
	change := volunteers.ChangeOffer{Offer: id, Facts: volunteers.Over(&c.Facts, &o.Facts), Title: c.Title}
	if c.Note != "" {
		change.Note = &c.Note
	}
	drafts, err := change.Decide(v)
	if err != nil {
		return nil, err
	}
	text, err := volunteers.Words(o, v.Text)
	if err != nil {
		return nil, err
	}
	_, limited := drafts[len(drafts)-1].Fact.(*core.OfferLimited)
	if next := drafts[0].Fact.(*core.OfferChanged).Facts; !limited && volunteers.Equal(&next, &o.Facts) && reflect.DeepEqual(text, drafts[0].Private.Text) {
		drafts = nil
	}
	undone, err := volunteers.ImportUndone(v, o)
	if undone || c.Reopen && o.State == core.OfferClosed || c.Renew && o.State == core.OfferOpen {
		drafts = append(drafts, core.Draft{Subject: id, Fact: &core.OfferMoved{To: core.OfferOpen}})
	}
	return drafts, err
}
