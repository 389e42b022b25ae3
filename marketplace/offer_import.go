package marketplace

import (
	"cmp"
	"reflect"
)

// ImportOffer makes an offer from a list for a volunteer who takes part, or brings the one that it is about up to date. What the import leaves empty keeps what stands; an offer that says the same already comes to nothing. It
// is made by the volunteer, or by a lead of the organisation, whose device then keeps its capacity.
type ImportOffer struct {
	Facts OfferFacts // Volunteer must be set; Import is zero where the list has no reference
	Title string
	Note  string
	Offer ID // which one the row is about, where that is known; zero is the one that has the import key, else a new one
}

// Decide implements [Command].
func (c ImportOffer) Decide(v View) ([]Draft, error) {
	id, err := importedAs(v, c.Offer, c.Facts.Import)
	if err != nil {
		return nil, err
	}
	if id.IsZero() {
		c.Facts.Capacity = cmp.Or(c.Facts.Capacity, 1)
		return MakeOffer{Facts: c.Facts, Title: c.Title, Note: c.Note}.Decide(v)
	}
	o, err := v.Offer(id)
	if err != nil {
		return nil, err
	}
	switch {
	case c.Facts.Kind != o.Facts.Kind:
		return nil, Errorf(Refused, "This reference stands for an offer of another kind: %s. Give the new offer a reference of its own.", o.Facts.Kind.Label()).On("kind")
	case c.Facts.Volunteer != o.Facts.Volunteer:
		return nil, Errorf(Refused, "This reference stands for an offer of somebody else. Give the new offer a reference of its own.").On("volunteer")
	}
	change := ChangeOffer{Offer: id, Facts: c.Facts.over(&o.Facts), Title: c.Title}
	if c.Note != "" {
		change.Note = &c.Note
	}
	drafts, err := change.Decide(v)
	if err != nil {
		return nil, err
	}
	text, err := o.Words(v.Text)
	if err != nil {
		return nil, err
	}
	if next := drafts[0].Fact.(*OfferChanged).Facts; next.equal(&o.Facts) && reflect.DeepEqual(text, drafts[0].Private.Text) {
		drafts = nil
	}
	undone, err := importUndone(v, o)
	if undone {
		drafts = append(drafts, Draft{Subject: id, Fact: &OfferMoved{To: OfferOpen}})
	}
	return drafts, err
}

// importUndone tells whether this person took back the import that made the offer: it is closed, and they alone wrote of it.
func importUndone(v View, o *Offer) (bool, error) {
	if o.State != OfferClosed || o.Facts.Volunteer == v.Actor().Person {
		return false, nil
	}
	past, err := pastOf(v)
	if err != nil {
		return false, err
	}
	entries, err := past.History(o.ID)
	for _, e := range entries {
		if d := v.System().Devices[e.Ref.Device]; d == nil || d.Person != v.Actor().Person {
			return false, err
		}
	}
	return true, err
}

// over fills what f leaves empty from what stands.
func (f *OfferFacts) over(old *OfferFacts) OfferFacts {
	next := f.clone()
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

func (f *OfferFacts) equal(o *OfferFacts) bool {
	a, b := f.clone(), o.clone()
	for _, list := range []*[]string{&a.Languages, &b.Languages, &a.Outcodes, &b.Outcodes, &a.Airports, &b.Airports} {
		if len(*list) == 0 {
			*list = nil
		}
	}
	return reflect.DeepEqual(a, b)
}
