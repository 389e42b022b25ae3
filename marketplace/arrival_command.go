package marketplace

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// RecordArrival records a colleague who comes from overseas. Their organisation's leads and coordinators may do it.
type RecordArrival struct {
	Facts    ArrivalFacts // Org empty is the actor's
	Alias    string       // what everyone sees instead of the name; empty makes one of group, date and airport
	Personal Personal
}

// Decide implements [Command].
func (c RecordArrival) Decide(v View) ([]Draft, error) {
	if c.Facts.Org == "" {
		c.Facts.Org = v.Actor().Org
	}
	facts, private, err := arrivalDraft(v, c.Facts, c.Alias, c.Personal, ArrivalFacts{}, nil)
	if err != nil {
		return nil, err
	}
	drafts := []Draft{{Fact: &ArrivalRecorded{Facts: facts}, Private: private, DeleteAfter: facts.keptUntil(v.System())}}
	return append(drafts, c.Personal.awaitHelpers(Personal{}, SubjectOf(v.Next(0)), facts.Org)...), nil
}

// ChangeArrival replaces what was recorded of an arrival.
type ChangeArrival struct {
	Arrival  ID
	Facts    ArrivalFacts
	Alias    string       // empty keeps the current alias
	Personal *Personal    // nil keeps the current values; without Was, also the sealed facts that Facts omits
	Was      *ArrivalSeen // what the form loaded; fields that the user left alone keep their current value
}

// Decide implements [Command].
func (c ChangeArrival) Decide(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	opened, err := a.Opened(v.Opened)
	switch {
	case err != nil:
		return nil, err
	case c.Was != nil:
		c.rebaseOn(a, opened)
	case c.Personal == nil:
		c.Facts.keepSealed(a.Facts, opened)
	}
	c.Facts.Import = a.Facts.Import
	if c.Facts.Org == "" {
		c.Facts.Org = a.Facts.Org
	}
	if c.Alias == "" {
		text, err := v.Text(a.AliasIn())
		if err != nil {
			return nil, err
		}
		if c.Alias = text[FieldAlias]; c.Alias == a.Facts.Alias() {
			c.Alias = "" // a generated alias, so generate it again
		}
	}
	if c.Personal == nil {
		if _, open := opened[FieldGivenName]; !open {
			return nil, Errorf(Refused, "You cannot change this arrival’s record, because only the leads at %s can see the "+
				"person’s name. Ask one of those leads to make the change.", OrgLabel(a.Facts.Org))
		}
		p := PersonalOf(opened)
		c.Personal = &p
	}
	facts, private, err := arrivalDraft(v, c.Facts, c.Alias, *c.Personal, a.Facts, opened)
	if err != nil {
		return nil, err
	}
	edited, err := a.edited(v, &facts, private)
	if err != nil {
		return nil, err
	}
	drafts := []Draft{{Subject: a.ID, Fact: &ArrivalChanged{Facts: facts}, Private: private, DeleteAfter: facts.keptUntil(v.System())}, edited}
	drafts = append(drafts, c.Personal.awaitHelpers(PersonalOf(opened), a.ID, facts.Org)...)
	if was := PersonalOf(opened); !a.Erased || was.Given == c.Personal.Given && was.Family == c.Personal.Family {
		return drafts, nil
	}
	lifted, err := liftErasure(v, a.ID)
	return append(lifted, drafts...), err
}

// ReopenArrival undoes [CloseArrival].
type ReopenArrival struct {
	Arrival ID
}

// Decide implements [Command].
func (c ReopenArrival) Decide(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	if !a.Closed {
		return nil, Errorf(Refused, "This arrival’s record is already open.")
	}
	return []Draft{{Subject: a.ID, Fact: &ArrivalReopened{}}}, nil
}

func arrivalToChange(v View, id ID) (*Arrival, error) {
	a, err := v.Arrival(id)
	if err != nil {
		return nil, err
	}
	if !v.System().actsFor(v.Actor(), a.Facts.Org, DateOf(v.Now())) {
		return nil, Errorf(NotAllowed, "Only a lead at %s or a coordinator can change this arrival’s record.", OrgLabel(a.Facts.Org))
	}
	return a, nil
}

// arrivalDraft validates the input and builds the facts and the private part. before and opened are the record that it
// replaces.
func arrivalDraft(v View, facts ArrivalFacts, alias string, p Personal, before ArrivalFacts, opened map[Field]string) (ArrivalFacts, Private, error) {
	none := Private{}
	facts = facts.clone()
	facts.Airport = strings.ToUpper(strings.TrimSpace(facts.Airport))
	if err := v.System().knownOrg(facts.Org); err != nil {
		return facts, none, err
	}
	if !v.System().actsFor(v.Actor(), facts.Org, DateOf(v.Now())) {
		return facts, none, Errorf(NotAllowed, "Only a lead at %s or a coordinator can add arrivals for that organisation. "+
			"Ask one of them.", OrgLabel(facts.Org))
	}
	if err := facts.check(); err != nil {
		return facts, none, err
	}
	alias, err := tidy("alias", alias, MaxName)
	if err != nil {
		return facts, none, err
	}
	fields, err := p.fields()
	if err := cmp.Or(err, p.checkNumbers(PersonalOf(opened))); err != nil {
		return facts, none, err
	}
	facts = facts.seal(fields, before, opened)
	if alias == "" || strings.Contains(strings.ToLower(alias), groupRefugee) {
		alias = facts.Alias()
	}
	return facts, facts.private(alias, fields), nil
}

// check validates the user's input.
func (f *ArrivalFacts) check() error {
	switch {
	case f.Group == "" || len(f.Group) > maxShortCode:
		return Errorf(Invalid, "Select the arrival’s staff group.").On("group")
	case !f.At.Valid():
		return Errorf(Invalid, "Enter the landing date and time. The year must be from 2000 to 2199.").On("at")
	case f.Nights < 0 || f.Nights > maxNights:
		return Errorf(Invalid, "The number of nights must be %d or fewer. You entered %d.", maxNights, f.Nights).On("nights")
	case f.Budget < 0 || f.Budget > maxWeek:
		return Errorf(Invalid, "%s is not a valid weekly rent. Enter an amount up to %s, or leave it blank.", f.Budget, maxWeek).On("budget")
	case len(f.Airport) > maxShortCode:
		return Errorf(Invalid, "%q is not an airport code. Enter the 3-letter code, like LHR.", clip(f.Airport)).On("airport")
	case len(f.Site) > maxShortCode:
		return Errorf(Invalid, "%q is not a workplace code. Select a workplace from the list.", clip(f.Site)).On("site")
	case !validLanguages(f.Languages):
		return Errorf(Invalid, "Enter up to %d language codes, like “en” for English or “yo” for Yoruba.", maxLanguages).On("languages")
	}
	return nil
}

// CloseArrival records that a newcomer will not come, or has settled in, and ends their open bookings and pairings.
type CloseArrival struct {
	Arrival ID
	Reason  Reason
	Open    *Agreed // what to end; nil for nothing
}

// Agreed lists open bookings and pairings. A booking that is shared continues for the other guests.
type Agreed struct {
	Bookings []ID
	Pairings []ID
}

// Closing returns the command that closes the arrival and ends all that is open, and the people who will be told.
func (d *ArrivalDetail) Closing(why Reason) (c CloseArrival, told []string) {
	var open Agreed
	tell := func(name, org string) {
		if name == "" {
			name = org
		}
		if name != "" && !slices.Contains(told, name) {
			told = append(told, name)
		}
	}
	for i := range d.Bookings {
		b := &d.Bookings[i]
		if b.State.In(StateDraft, StateRequested, StateAccepted, StateConfirmed, StateConflict) || b.State == StateArrived && b.People > 1 {
			open.Bookings = append(open.Bookings, b.Booking)
			if b.State != StateDraft && b.State != StateArrived {
				tell(b.HostName, b.HostOrg)
			}
		}
	}
	for i := range d.Pairings {
		if p := &d.Pairings[i]; p.State == PairingAsked || p.State == PairingAccepted {
			open.Pairings = append(open.Pairings, p.Pairing)
			if why.neverCame() || !p.Over {
				tell(p.Volunteer, "")
			}
		}
	}
	return CloseArrival{Arrival: d.Arrival, Reason: why, Open: &open}, told
}

// Decide implements [Command].
func (c CloseArrival) Decide(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	if a.Closed {
		return nil, Errorf(Refused, "This arrival’s record is already closed.")
	}
	if c.Reason == ReasonArrivalCancelled {
		if err := a.refuseIfArrived(v); err != nil {
			return nil, err
		}
	}
	open := Agreed{}
	if c.Open != nil {
		open = *c.Open
	}
	var drafts []Draft
	add := func(more []Draft, err error) error {
		drafts = append(drafts, more...)
		return err
	}
	for _, id := range open.Bookings {
		_, b, err := bookingOf(v, id)
		if err != nil {
			return nil, err
		}
		if remove, known := b.removalOnClosing(a.ID, c.Reason, InstantOf(v.Now())); known {
			if err := add(remove.Decide(v)); err != nil {
				return nil, err
			}
		}
		if !slices.Equal(b.Guests(), []ID{a.ID}) {
			continue
		}
		switch b.StateAt(InstantOf(v.Now())) {
		case StateDraft, StateRequested, StateAccepted:
			err = add(WithdrawBooking{Booking: id}.Decide(v))
		case StateConfirmed, StateConflict:
			err = add(CancelBooking{Booking: id, Side: SideGuest, Reason: c.Reason}.Decide(v))
		default:
		}
		if err != nil {
			return nil, err
		}
	}
	for _, id := range open.Pairings {
		o, p, err := partyTo(v, id)
		if err != nil {
			return nil, err
		}
		if p.Facts.Arrival != a.ID || p.State != PairingAsked && p.State != PairingAccepted {
			continue
		}
		if err := add(c.endHelp(v, a, o.Facts.Kind, p)); err != nil {
			return nil, err
		}
	}
	return append(drafts, Draft{Subject: a.ID, Fact: &ArrivalClosed{Reason: c.Reason}}), nil
}

// refuseIfArrived includes a stay whose nights have passed, because its rent would still be owed.
func (a *Arrival) refuseIfArrived(v View) error {
	today := DateOf(v.Now())
	for _, nights := range []Range{{today, today + earlyArrivalDays}, {today - maxNoteAge, today}} {
		id, err := v.BookedElsewhere(a.ID, nights, ID{})
		if err != nil {
			return err
		}
		if _, b, err := bookingOf(v, id); err == nil && b.State == StateArrived && len(b.Guests()) == 1 {
			return b.refuseEnd(v, ReasonArrivalCancelled)
		}
	}
	return nil
}

// neverCame reports whether a record closed for this reason had no help, whatever was agreed.
func (r Reason) neverCame() bool { return r == ReasonArrivalCancelled || r == ReasonAddedByMistake }

// endHelp withdraws a pairing, so that its volunteer is told. Help that has already been given is not withdrawn.
func (c CloseArrival) endHelp(v View, a *Arrival, kind OfferKind, p *Pairing) ([]Draft, error) {
	help := PairingRow{Kind: kind, State: p.State, At: p.Facts.At, Contacts: p.Contacts}
	help.Begins = max(a.Facts.At, p.AnsweredAt).Date()
	switch {
	case c.Reason.neverCame() || !help.IsOverAt(InstantOf(v.Now())):
		return TakeBackPairing{Pairing: p.ID, Reason: c.Reason}.Decide(v)
	case kind.OneOff(): // someone still has to record whether it happened
		return nil, nil
	}
	return FinishPairing{Pairing: p.ID, To: PairingEnded}.Decide(v)
}

// AliasIn returns the entry whose text holds the alias.
func (a *Arrival) AliasIn() Ref { return heldIn(a.Last, a.Apart, FieldAlias) }

// Opened returns the arrival's readable sealed fields, merged from the entries that hold them.
func (a *Arrival) Opened(open func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	return gatherFields(a.Last, a.Apart, open)
}

// edited drafts the RecordEdited for a change, by comparing it with the readable values.
func (a *Arrival) edited(v View, next *ArrivalFacts, private Private) (Draft, error) {
	both := func(text, sealed map[Field]string) map[Field]string {
		all := map[Field]string{FieldAlias: text[FieldAlias]}
		maps.Copy(all, sealed)
		return all
	}
	read := func(ref Ref) (map[Field]string, error) {
		text, err := v.Text(ref)
		if err != nil {
			return nil, err
		}
		sealed, err := v.Opened(ref)
		return both(text, sealed), err
	}
	fact := &RecordEdited{Of: a.ID, Facts: changedFacts(&a.Facts, next)}
	err := arrivalShape.describe(fact, a.Last, Merged{Apart: a.Apart, Heads: a.Heads}, read, both(private.Text, private.Seal[0].Fields))
	if a.Facts.Route == next.Route && slices.Contains(fact.Fields, FieldRoute) {
		fact.Facts = append(fact.Facts, routeKey) // else a plain route that was written meanwhile would hide this one
	}
	return Draft{Fact: fact}, err
}

// ArrivalSeen is an arrival as a form loaded it.
type ArrivalSeen struct {
	Facts    ArrivalFacts
	Personal Personal
}

// Seen returns the recorded values that the page shows.
func (d *ArrivalDetail) Seen() *ArrivalSeen {
	p := d.Personal
	p.Given, p.Family, p.Email, p.Phone, p.Flight, p.Terminal, p.Note, p.Reference = d.Given, d.Family, d.Email, d.Phone, d.Flight, d.Terminal, d.Note, d.Ref
	return &ArrivalSeen{
		Facts: ArrivalFacts{
			Org: d.Org, Site: d.Site, Group: d.Group, Route: d.Route, At: d.At, Airport: d.Airport, Nights: d.Nights, Needs: d.Needs,
			Budget: d.Budget, Languages: d.Languages,
		},
		Personal: p,
	}
}

// rebaseOn replaces the values that the user left unchanged with the current ones.
func (c *ChangeArrival) rebaseOn(a *Arrival, opened map[Field]string) {
	lands := rebaseLanding(a.Facts.At, c.Was.Facts.At, c.Facts.At)
	c.Facts = rebaseFacts(a.Facts.Unsealed(opened), c.Was.Facts, c.Facts)
	c.Facts.At = lands
	if c.Personal == nil {
		return
	}
	was, now := c.Was.Personal.texts(), *c.Personal
	for i, f := range now.texts() {
		*f.text = rebase(opened[f.field], *was[i].text, *f.text)
	}
	c.Personal = &now
}
