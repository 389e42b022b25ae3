package volunteers

import (
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// BuddyDays is the minimum time between the starts of two newcomers who share a buddy's slot: twelve weeks.
const BuddyDays = 12 * 7

// OfferFilter restricts a list of offers.
type OfferFilter struct {
	Kind     *core.OfferKind
	Mine     bool
	Language string
	On       core.Date // available on that date
	Begins   core.Date // the newcomer's landing, around which a buddy needs a free slot
	Outcode  string
	Airport  string
	OpenOnly bool
	Offset   int
	Limit    int

	Volunteer core.ID // only this person's
}

// OfferRow is an offer in a list.
type OfferRow struct {
	Offer     core.ID
	Clearance command.Clearance
	Facts     core.OfferFacts
	Title     string
	Note      string
	State     core.OfferState
	Volunteer string
	OrgName   string
	Taken     int // pairings that take capacity now
	Mine      bool
}

// HideContacts does as [OfferWords] does, except for those who may change the offer. It may be their only note of a number.
func (r *OfferRow) HideContacts() {
	if !r.Mine {
		r.Title, r.Note = guests.HideContacts(r.Title), guests.HideContacts(r.Note)
	}
}

// OfferDetail is an offer's page.
type OfferDetail struct {
	OfferRow
	Pairings []PairingRow
	KeptBy   command.KeeperRow // the device that accepts pairings and enforces the capacity
	Epoch    int               // how many devices have kept it, this one included
}

// MakeOffer creates an offer of help, such as an airport pickup or being a buddy. This device becomes its keeper.
type MakeOffer struct {
	Facts core.OfferFacts // Volunteer zero is the actor, Org empty the actor's
	Title string
	Note  string
}

// Decide implements [command.Command].
func (c MakeOffer) Decide(v command.View) ([]core.Draft, error) {
	actor := v.Actor()
	if c.Facts.Volunteer.IsZero() {
		c.Facts.Volunteer = actor.Person
	}
	if c.Facts.Org == "" {
		c.Facts.Org = actor.Org
	}
	facts, err := checkOfferFacts(v, c.Facts)
	if err != nil {
		return nil, err
	}
	if facts.Volunteer != actor.Person && !v.System().ActsFor(actor, facts.Org, core.DateOf(v.Now())) {
		return nil, core.Errorf(core.NotAllowed, "You can only add an offer for yourself. To add an offer for someone else, ask a lead at %s.", command.OrgLabel(facts.Org))
	}
	if !facts.Until.IsZero() && facts.Until < core.DateOf(v.Now()) {
		return nil, core.Errorf(core.Invalid, "The last day (%s) is in the past. Enter a later date or leave it empty.", facts.Until.Long()).On("until")
	}
	text, err := offerText(facts.Kind, c.Title, c.Note)
	if err != nil {
		return nil, err
	}
	var birth core.Fact = &core.OfferMade{Facts: facts}
	if facts.Kind > core.OfferDialect {
		birth = &core.OfferMadeV2{Facts: facts}
	}
	return []core.Draft{{Fact: birth, Private: core.Private{Text: text}}}, nil
}

// ChangeOffer updates an offer. Its kind and volunteer never change, and only its keeper can change the capacity.
type ChangeOffer struct {
	Offer core.ID
	Facts core.OfferFacts
	Title string    // empty keeps the current one
	Note  *string   // nil keeps the current note; an empty one removes it
	Was   *OfferRow // what the form loaded; fields that the user left alone keep their current value
}

// Decide implements [command.Command].
func (c ChangeOffer) Decide(v command.View) ([]core.Draft, error) {
	o, err := OfferToChange(v, c.Offer)
	if err != nil {
		return nil, err
	}
	if c.Was != nil {
		c.Facts, c.Title = core.RebaseFacts(o.Facts, c.Was.Facts, c.Facts), core.Rebase("", c.Was.Title, c.Title)
		if c.Note != nil && *c.Note == c.Was.Note {
			c.Note = nil
		}
	}
	c.Facts.Kind, c.Facts.Volunteer, c.Facts.Import = o.Facts.Kind, o.Facts.Volunteer, o.Facts.Import
	if c.Facts.Org == "" {
		c.Facts.Org = o.Facts.Org
	}
	facts, err := checkOfferFacts(v, c.Facts)
	if err != nil {
		return nil, err
	}
	if facts.Capacity == o.Means {
		facts.Capacity = o.Facts.Capacity // forms show Means, so this is no change
	}
	var limited []core.Draft
	if facts.Capacity != o.Facts.Capacity && o.Facts.Capacity == core.MaxCapacity && v.System().WasNamed(o.Keeper) {
		limited, facts.Capacity = []core.Draft{{Fact: &core.OfferLimited{Offer: o.ID, Means: facts.Capacity}}}, core.MaxCapacity
	}
	if facts.Capacity != o.Facts.Capacity && o.Keeper != v.Actor().Device {
		return nil, core.Errorf(core.Refused, "This offer is managed on another computer. Use that computer to change how many "+
			"people the volunteer can help.").On("capacity")
	}
	old, err := OfferWords(o, v.Text)
	if err != nil {
		return nil, err
	}
	if c.Title == "" {
		c.Title = old[core.FieldTitle]
	}
	note := old[core.FieldOffers]
	if c.Note != nil {
		note = *c.Note
	}
	text, err := offerText(facts.Kind, c.Title, note)
	if err != nil {
		return nil, err
	}
	edited := &core.RecordEdited{Of: o.ID, Facts: core.ChangedFacts(&o.Facts, &facts)}
	if err := core.OfferShape.Describe(edited, o.Text, o.Merged.Value(), v.Text, text); err != nil {
		return nil, err
	}
	changed := core.Draft{Subject: o.ID, Fact: &core.OfferChanged{Facts: facts}, Private: core.Private{Text: text}}
	return append([]core.Draft{changed, {Fact: edited}}, limited...), nil
}

// MoveOffer opens, pauses or closes an offer. Opening one that is open says that it is still true, for 90 days.
type MoveOffer struct {
	Offer core.ID
	To    core.OfferState
}

// Decide implements [command.Command].
func (c MoveOffer) Decide(v command.View) ([]core.Draft, error) {
	o, err := OfferToChange(v, c.Offer)
	if err != nil {
		return nil, err
	}
	if c.To > core.OfferClosed {
		return nil, core.Errorf(core.Invalid, "You can only open, pause or close an offer.").On("to")
	}
	if c.To == core.OfferOpen && !o.Facts.Until.IsZero() && o.Facts.Until < core.DateOf(v.Now()) {
		return nil, core.Errorf(core.Refused, "This offer ended on %s. To reopen it, first change its last day to a future date.", o.Facts.Until.Long()).On("until")
	}
	return []core.Draft{{Subject: o.ID, Fact: &core.OfferMoved{To: c.To}}}, nil
}

// OfferToChange returns an offer if the actor may change it.
func OfferToChange(v command.View, id core.ID) (*core.Offer, error) {
	o, err := v.Offer(id)
	if err != nil {
		return nil, err
	}
	if !o.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return nil, core.Errorf(core.NotAllowed, "Only the volunteer or a lead at %s can change this offer.", command.OrgLabel(o.Facts.Org))
	}
	return o, nil
}

// offerText leaves out contact details, because it is not encrypted. An address stays, as it may be a place to meet.
func offerText(kind core.OfferKind, title, note string) (map[core.Field]string, error) {
	text, err := command.TidyAll(command.FieldText{Name: "title", Value: title, MaxLen: core.MaxName, Field: core.FieldTitle}, command.FieldText{Name: "note", Value: note, MaxLen: core.MaxProse, Field: core.FieldOffers})
	if err != nil {
		return nil, err
	}
	for field, typed := range text {
		text[field] = guests.HideContacts(typed)
	}
	if text[core.FieldTitle] == "" {
		text[core.FieldTitle] = kind.Label()
	}
	return text, nil
}

// checkOfferFacts validates the user's input and returns it normalised.
func checkOfferFacts(v command.View, f core.OfferFacts) (core.OfferFacts, error) {
	c := f.Clone()
	for _, codes := range [][]string{c.Outcodes, c.Airports} {
		for i := range codes {
			codes[i] = strings.ToUpper(strings.TrimSpace(codes[i]))
		}
	}
	if err := command.CheckOrg(v.System(), c.Org); err != nil {
		return c, err
	}
	if v.System().Persons[c.Volunteer] == nil {
		return c, core.Errorf(core.NotFound, "This volunteer has not been added to Settle yet. Add them first.").On("volunteer")
	}
	switch {
	case c.Capacity < 1 || c.Capacity > core.MaxCapacity:
		return c, core.Errorf(core.Invalid, "Enter how many people you can help at one time, from 1 to %d.", core.MaxCapacity).On("capacity")
	case !c.From.IsZero() && !c.From.Valid() || !c.Until.IsZero() && !c.Until.Valid():
		return c, core.Errorf(core.Invalid, "Enter dates from 2000 to 2199.").On("until")
	case !c.From.IsZero() && !c.Until.IsZero() && c.Until < c.From:
		return c, core.Errorf(core.Invalid, "The last day (%s) must be the same as or after the first day (%s).", c.Until.Long(), c.From.Long()).On("until")
	case !core.ValidLanguages(c.Languages):
		return c, core.Errorf(core.Invalid, "Enter up to %d language codes, like “en” for English or “yo” for Yoruba.", core.MaxLanguages).On("languages")
	case !core.ValidPlaceCodes(c.Outcodes):
		return c, core.Errorf(core.Invalid, "Enter up to %d areas. Use the first part of each postcode, like GU2.", core.MaxPlaces).On("outcodes")
	case !core.ValidPlaceCodes(c.Airports):
		return c, core.Errorf(core.Invalid, "Enter up to %d airport codes, like LHR.", core.MaxPlaces).On("airports")
	case !c.Kind.Known() || c.Days > 0x7f:
		return c, core.Errorf(core.Invalid, "Install the latest version of Settle to offer this type of help.").On("kind")
	}
	return c, nil
}

// OfferWords returns the offer's title and note. It leaves out the contact details that earlier releases saved in them.
func OfferWords(o *core.Offer, text func(core.Ref) (map[core.Field]string, error)) (map[core.Field]string, error) {
	saved, err := core.GatherFields(o.Text, o.Merged.Value().Apart, text)
	words := make(map[core.Field]string, len(saved))
	for field, typed := range saved {
		words[field] = guests.HideContacts(typed)
	}
	return words, err
}

// WordsOfOffer is [OfferWords] for an ID.
func WordsOfOffer(v command.View, id core.ID) (map[core.Field]string, error) {
	offer, err := v.Offer(id)
	if err != nil {
		return nil, err
	}
	return OfferWords(offer, v.Text)
}
