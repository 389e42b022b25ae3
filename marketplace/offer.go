package marketplace

import (
	"cmp"
	"reflect"
	"strings"

	"settle.example/settle/internal/reach"
)

// OfferLasts is how long an offer counts as confirmed. After that, its volunteer is asked last.
const OfferLasts = 90 // days

// HeardOn returns the last day on which the volunteer confirmed the offer, answered a request or helped.
func (o *Offer) HeardOn() Date {
	last := o.ConfirmedAt.Date()
	for _, p := range o.Pairings {
		last = max(last, max(o.ConfirmedAt, p.AnsweredAt, p.ConsentAt).Date())
		if p.State == PairingDone {
			last = max(last, p.FinishedOn)
		}
		for _, c := range p.Contacts {
			last = max(last, c.On)
		}
	}
	return last
}

// IsOffered reports whether an offer in this state is neither paused nor closed.
func (v OfferState) IsOffered() bool { return v != OfferPaused && v != OfferClosed }

// StateAt returns the offer's state at a time: closed after its last day, full if all slots are taken, lapsed after 90
// days of silence. One-off offers are never full: see [Offer.Busy].
func (o *Offer) StateAt(now Instant) OfferState {
	switch {
	case o.State != OfferOpen:
		return o.State
	case !o.Facts.Until.IsZero() && now.Date() > o.Facts.Until:
		return OfferClosed
	case !o.Facts.Kind.OneOff() && o.Taken() >= o.Means:
		return OfferFull
	case now.Date() > o.HeardOn()+OfferLasts:
		return OfferLapsed
	}
	return OfferOpen
}

// Taken returns the number of pairings that are accepted and not over.
func (o *Offer) Taken() int {
	n := 0
	for _, p := range o.Pairings {
		if p.State == PairingAccepted {
			n++
		}
	}
	return n
}

// clash is the minimum time between two one-off pairings that share a slot.
const clash = Instant(4 * 60 * 60)

// BuddyDays is the minimum time between the starts of two newcomers who share a buddy's slot: twelve weeks.
const BuddyDays = 12 * 7

// fullFor reports whether the volunteer has no room for a pairing.
func (o *Offer) fullFor(v View, p *Pairing) bool {
	clash, _, err := o.clashOf(v, p)
	return err != nil || clash != NoClash
}

// raise makes room for an acceptance that does not overlap the others. The fold counts all held slots regardless of
// time, so if they are full the keeper first raises the capacity to the maximum. Means keeps the real number.
func (o *Offer) raise(v View, freed int) ([]Draft, error) {
	if o.holds-freed < o.Facts.Capacity {
		return nil, nil
	}
	facts := o.Facts.clone()
	facts.Capacity = maxCapacity
	return ChangeOffer{Offer: o.ID, Facts: facts}.Decide(v)
}

// PairingByID finds one of the offer's pairings.
func (o *Offer) PairingByID(id ID) (*Pairing, bool) {
	p := o.pairing(id)
	return p, p != nil
}

// OfferFilter restricts a list of offers.
type OfferFilter struct {
	Kind     *OfferKind
	Mine     bool
	Language string
	On       Date // available on that date
	Begins   Date // the newcomer's landing, around which a buddy needs a free slot
	Outcode  string
	Airport  string
	OpenOnly bool
	Offset   int
	Limit    int

	Volunteer ID // only this person's
}

// OfferRow is an offer in a list.
type OfferRow struct {
	Offer     ID
	Clearance Clearance
	Facts     OfferFacts
	Title     string
	Note      string
	State     OfferState
	Volunteer string
	OrgName   string
	Taken     int // pairings that take capacity now
	Mine      bool
}

// HideContacts does as [Offer.Words] does, except for those who may change the offer. It may be their only note of a number.
func (r *OfferRow) HideContacts() {
	if !r.Mine {
		r.Title, r.Note = reach.Hide(r.Title), reach.Hide(r.Note)
	}
}

// OfferDetail is an offer's page.
type OfferDetail struct {
	OfferRow
	Pairings []PairingRow
	KeptBy   KeeperRow // the device that accepts pairings and enforces the capacity
	Epoch    int       // how many devices have kept it, this one included
}

// MakeOffer creates an offer of help, such as an airport pickup or being a buddy. This device becomes its keeper.
type MakeOffer struct {
	Facts OfferFacts // Volunteer zero is the actor, Org empty the actor's
	Title string
	Note  string
}

// Decide implements [Command].
func (c MakeOffer) Decide(v View) ([]Draft, error) {
	actor := v.Actor()
	if c.Facts.Volunteer.IsZero() {
		c.Facts.Volunteer = actor.Person
	}
	if c.Facts.Org == "" {
		c.Facts.Org = actor.Org
	}
	facts, err := c.Facts.check(v)
	if err != nil {
		return nil, err
	}
	if facts.Volunteer != actor.Person && !v.System().actsFor(actor, facts.Org, DateOf(v.Now())) {
		return nil, Errorf(NotAllowed, "You can only add an offer for yourself. To add an offer for someone else, ask a lead at %s.", OrgLabel(facts.Org))
	}
	if !facts.Until.IsZero() && facts.Until < DateOf(v.Now()) {
		return nil, Errorf(Invalid, "The last day (%s) is in the past. Enter a later date or leave it empty.", facts.Until.Long()).On("until")
	}
	text, err := offerText(facts.Kind, c.Title, c.Note)
	if err != nil {
		return nil, err
	}
	var birth Fact = &OfferMade{Facts: facts}
	if facts.Kind > OfferDialect {
		birth = &OfferMadeV2{Facts: facts}
	}
	return []Draft{{Fact: birth, Private: Private{Text: text}}}, nil
}

// ChangeOffer updates an offer. Its kind and volunteer never change, and only its keeper can change the capacity.
type ChangeOffer struct {
	Offer ID
	Facts OfferFacts
	Title string    // empty keeps the current one
	Note  *string   // nil keeps the current note; an empty one removes it
	Was   *OfferRow // what the form loaded; fields that the user left alone keep their current value
}

// Decide implements [Command].
func (c ChangeOffer) Decide(v View) ([]Draft, error) {
	o, err := mayChangeOffer(v, c.Offer)
	if err != nil {
		return nil, err
	}
	if c.Was != nil {
		c.Facts, c.Title = rebaseFacts(o.Facts, c.Was.Facts, c.Facts), rebase("", c.Was.Title, c.Title)
		if c.Note != nil && *c.Note == c.Was.Note {
			c.Note = nil
		}
	}
	c.Facts.Kind, c.Facts.Volunteer, c.Facts.Import = o.Facts.Kind, o.Facts.Volunteer, o.Facts.Import
	if c.Facts.Org == "" {
		c.Facts.Org = o.Facts.Org
	}
	facts, err := c.Facts.check(v)
	if err != nil {
		return nil, err
	}
	if facts.Capacity == o.Means {
		facts.Capacity = o.Facts.Capacity // forms show Means, so this is no change
	}
	var limited []Draft
	if facts.Capacity != o.Facts.Capacity && o.Facts.Capacity == maxCapacity && v.System().WasNamed(o.Keeper) {
		limited, facts.Capacity = []Draft{{Fact: &OfferLimited{Offer: o.ID, Means: facts.Capacity}}}, maxCapacity
	}
	if facts.Capacity != o.Facts.Capacity && o.Keeper != v.Actor().Device {
		return nil, Errorf(Refused, "This offer is managed on another computer. Use that computer to change how many "+
			"people the volunteer can help.").On("capacity")
	}
	old, err := o.Words(v.Text)
	if err != nil {
		return nil, err
	}
	if c.Title == "" {
		c.Title = old[FieldTitle]
	}
	note := old[FieldOffers]
	if c.Note != nil {
		note = *c.Note
	}
	text, err := offerText(facts.Kind, c.Title, note)
	if err != nil {
		return nil, err
	}
	edited := &RecordEdited{Of: o.ID, Facts: changedFacts(&o.Facts, &facts)}
	if err := offerShape.describe(edited, o.Text, o.Merged.Value(), v.Text, text); err != nil {
		return nil, err
	}
	changed := Draft{Subject: o.ID, Fact: &OfferChanged{Facts: facts}, Private: Private{Text: text}}
	return append([]Draft{changed, {Fact: edited}}, limited...), nil
}

// MoveOffer opens, pauses or closes an offer. Opening one that is open says that it is still true, for 90 days.
type MoveOffer struct {
	Offer ID
	To    OfferState
}

// Decide implements [Command].
func (c MoveOffer) Decide(v View) ([]Draft, error) {
	o, err := mayChangeOffer(v, c.Offer)
	if err != nil {
		return nil, err
	}
	if c.To > OfferClosed {
		return nil, Errorf(Invalid, "You can only open, pause or close an offer.").On("to")
	}
	if c.To == OfferOpen && !o.Facts.Until.IsZero() && o.Facts.Until < DateOf(v.Now()) {
		return nil, Errorf(Refused, "This offer ended on %s. To reopen it, first change its last day to a future date.", o.Facts.Until.Long()).On("until")
	}
	return []Draft{{Subject: o.ID, Fact: &OfferMoved{To: c.To}}}, nil
}

func mayChangeOffer(v View, id ID) (*Offer, error) {
	o, err := v.Offer(id)
	if err != nil {
		return nil, err
	}
	if !o.MayChange(v.System(), v.Actor(), DateOf(v.Now())) {
		return nil, Errorf(NotAllowed, "Only the volunteer or a lead at %s can change this offer.", OrgLabel(o.Facts.Org))
	}
	return o, nil
}

// offerText leaves out contact details, because every member can read it. An address stays, as it may be a place to meet.
func offerText(kind OfferKind, title, note string) (map[Field]string, error) {
	text, err := tidyAll(fieldText{"title", title, MaxName, FieldTitle}, fieldText{"note", note, MaxProse, FieldOffers})
	if err != nil {
		return nil, err
	}
	for field, typed := range text {
		text[field] = reach.Hide(typed)
	}
	if text[FieldTitle] == "" {
		text[FieldTitle] = kind.Label()
	}
	return text, nil
}

// check validates the user's input and returns it normalised.
func (f OfferFacts) check(v View) (OfferFacts, error) {
	c := f.clone()
	for _, codes := range [][]string{c.Outcodes, c.Airports} {
		for i := range codes {
			codes[i] = strings.ToUpper(strings.TrimSpace(codes[i]))
		}
	}
	if err := v.System().knownOrg(c.Org); err != nil {
		return c, err
	}
	if v.System().Persons[c.Volunteer] == nil {
		return c, Errorf(NotFound, "This volunteer has not been added to Settle yet. Add them first.").On("volunteer")
	}
	switch {
	case c.Capacity < 1 || c.Capacity > maxCapacity:
		return c, Errorf(Invalid, "Enter how many people you can help at one time, from 1 to %d.", maxCapacity).On("capacity")
	case !c.From.IsZero() && !c.From.Valid() || !c.Until.IsZero() && !c.Until.Valid():
		return c, Errorf(Invalid, "Enter dates from 2000 to 2199.").On("until")
	case !c.From.IsZero() && !c.Until.IsZero() && c.Until < c.From:
		return c, Errorf(Invalid, "The last day (%s) must be the same as or after the first day (%s).", c.Until.Long(), c.From.Long()).On("until")
	case !validLanguages(c.Languages):
		return c, Errorf(Invalid, "Enter up to %d language codes, like “en” for English or “yo” for Yoruba.", maxLanguages).On("languages")
	case !validCodes(c.Outcodes):
		return c, Errorf(Invalid, "Enter up to %d areas. Use the first part of each postcode, like GU2.", maxPlaces).On("outcodes")
	case !validCodes(c.Airports):
		return c, Errorf(Invalid, "Enter up to %d airport codes, like LHR.", maxPlaces).On("airports")
	case !c.Kind.known() || c.Days > 0x7f:
		return c, Errorf(Invalid, "Install the latest version of Settle to offer this type of help.").On("kind")
	}
	return c, nil
}

// ImportOffer creates or updates a member's offer from a row of a list. Empty cells keep the current values. It writes
// nothing if nothing changes. The volunteer or a lead of their organisation may do it; that device keeps a new offer.
type ImportOffer struct {
	Facts OfferFacts // Volunteer must be set; Import is zero where the list has no reference
	Title string
	Note  string
	Offer ID // the matched record; zero looks up the import key, or else creates one

	Reopen bool // if it is closed
	Renew  bool // if it is open: the volunteer has offered it again
	Close  bool // the volunteer no longer offers it; nothing else changes, and its pairings continue

	// Awaited, if it has an email address, is a volunteer whom a coordinator must add first. See [AddAwaitedVolunteer].
	Awaited ImportPerson
}

// Decide implements [Command].
func (c ImportOffer) Decide(v View) ([]Draft, error) {
	id, err := importedAs(v, c.Offer, c.Facts.Import)
	if err != nil {
		return nil, err
	}
	if id.IsZero() {
		c.Facts.Capacity = cmp.Or(c.Facts.Capacity, 1)
		offer := MakeOffer{Facts: c.Facts, Title: c.Title, Note: c.Note}
		if c.Awaited.Email != "" {
			return offer.await(v, c.Awaited)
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
	case c.Close && o.State == OfferClosed:
		return nil, nil
	case c.Close:
		return MoveOffer{Offer: id, To: OfferClosed}.Decide(v)
	case c.Facts.Kind != o.Facts.Kind:
		return nil, Errorf(Refused, "This reference code is already used for another type of help (%s). "+
			"Give the new offer a different code.", o.Facts.Kind.Label()).On("kind")
	case c.Facts.Volunteer != o.Facts.Volunteer:
		return nil, Errorf(Refused, "This reference code is already used for someone else's offer. "+
			"Give the new offer a different code.").On("volunteer")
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
	_, limited := drafts[len(drafts)-1].Fact.(*OfferLimited)
	if next := drafts[0].Fact.(*OfferChanged).Facts; !limited && next.equal(&o.Facts) && reflect.DeepEqual(text, drafts[0].Private.Text) {
		drafts = nil
	}
	undone, err := importUndone(v, o)
	if undone || c.Reopen && o.State == OfferClosed || c.Renew && o.State == OfferOpen {
		drafts = append(drafts, Draft{Subject: id, Fact: &OfferMoved{To: OfferOpen}})
	}
	return drafts, err
}

// importUndone reports whether the actor undid the offer's import: it is closed, and they wrote all its entries.
func importUndone(v View, o *Offer) (bool, error) {
	if o.State != OfferClosed || o.Facts.Volunteer == v.Actor().Person {
		return false, nil
	}
	past, err := pastOf(v)
	if err != nil {
		return false, err
	}
	entries, err := past.History(o.ID)
	for _, e := range withoutHandOvers(entries) {
		if d := v.System().Devices[e.Ref.Device]; d == nil || d.Person != v.Actor().Person {
			return false, err
		}
	}
	return true, err
}

// over fills the empty fields of f from old.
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
