package arrivals

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// RecordArrival records a colleague who comes from overseas. Their organisation's leads and coordinators may do it.
type RecordArrival struct {
	Facts    core.ArrivalFacts // Org empty is the actor's
	Alias    string            // what everyone sees instead of the name; empty makes one of group, date and airport
	Personal core.Personal
}

// Decide implements [command.Command].
func (c RecordArrival) Decide(v command.View) ([]core.Draft, error) {
	if c.Facts.Org == "" {
		c.Facts.Org = v.Actor().Org
	}
	facts, private, err := arrivalDraft(v, c.Facts, c.Alias, c.Personal, core.ArrivalFacts{}, nil)
	if err != nil {
		return nil, err
	}
	drafts := []core.Draft{{Fact: &core.ArrivalRecorded{Facts: facts}, Private: private, DeleteAfter: facts.KeptUntil(v.System())}}
	return append(drafts, awaitHelpers(&c.Personal, core.Personal{}, core.SubjectOf(v.Next(0)), facts.Org)...), nil
}

// ChangeArrival replaces what was recorded of an arrival.
type ChangeArrival struct {
	Arrival  core.ID
	Facts    core.ArrivalFacts
	Alias    string         // empty keeps the current alias
	Personal *core.Personal // nil keeps the current values; without Was, also the sealed facts that Facts omits
	Was      *ArrivalSeen   // what the form loaded; fields that the user left alone keep their current value
}

// Decide implements [command.Command].
func (c ChangeArrival) Decide(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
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
		guests.KeepSealed(&c.Facts, a.Facts, opened)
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
		if c.Alias = text[core.FieldAlias]; c.Alias == a.Facts.Alias() {
			c.Alias = "" // a generated alias, so generate it again
		}
	}
	if c.Personal == nil {
		if _, open := opened[core.FieldGivenName]; !open {
			return nil, core.Errorf(core.Refused, "You cannot change this arrival’s record, because only the leads at %s can see the "+
				"person’s name. Ask one of those leads to make the change.", command.OrgLabel(a.Facts.Org))
		}
		p := guests.PersonalOf(opened)
		c.Personal = &p
	}
	facts, private, err := arrivalDraft(v, c.Facts, c.Alias, *c.Personal, a.Facts, opened)
	if err != nil {
		return nil, err
	}
	edited, err := edited(v, a, &facts, private)
	if err != nil {
		return nil, err
	}
	drafts := []core.Draft{{Subject: a.ID, Fact: &core.ArrivalChanged{Facts: facts}, Private: private, DeleteAfter: facts.KeptUntil(v.System())}, edited}
	drafts = append(drafts, awaitHelpers(c.Personal, guests.PersonalOf(opened), a.ID, facts.Org)...)
	if was := guests.PersonalOf(opened); !a.Erased || was.Given == c.Personal.Given && was.Family == c.Personal.Family {
		return drafts, nil
	}
	lifted, err := liftErasure(v, a.ID)
	return append(lifted, drafts...), err
}

// arrivalDraft validates the input and builds the facts and the private part. before and opened are the record that it
// replaces.
func arrivalDraft(v command.View, facts core.ArrivalFacts, alias string, p core.Personal, before core.ArrivalFacts, opened map[core.Field]string) (core.ArrivalFacts, core.Private, error) {
	none := core.Private{}
	facts = facts.Clone()
	facts.Airport = strings.ToUpper(strings.TrimSpace(facts.Airport))
	if err := command.KnownOrg(v.System(), facts.Org); err != nil {
		return facts, none, err
	}
	if !v.System().ActsFor(v.Actor(), facts.Org, core.DateOf(v.Now())) {
		return facts, none, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can add arrivals for that organisation. "+
			"Ask one of them.", command.OrgLabel(facts.Org))
	}
	if err := check(&facts); err != nil {
		return facts, none, err
	}
	alias, err := command.Tidy("alias", alias, core.MaxName)
	if err != nil {
		return facts, none, err
	}
	fields, err := guests.Fields(p)
	if err := cmp.Or(err, guests.CheckNumbers(p, guests.PersonalOf(opened))); err != nil {
		return facts, none, err
	}
	facts = guests.Seal(facts, fields, before, opened)
	if alias == "" || strings.Contains(strings.ToLower(alias), core.GroupRefugee) {
		alias = facts.Alias()
	}
	return facts, guests.Private(&facts, alias, fields), nil
}

// check validates the user's input.
func check(f *core.ArrivalFacts) error {
	switch {
	case f.Group == "" || len(f.Group) > core.MaxShortCode:
		return core.Errorf(core.Invalid, "Select the arrival’s staff group.").On("group")
	case !f.At.Valid():
		return core.Errorf(core.Invalid, "Enter the landing date and time. The year must be from 2000 to 2199.").On("at")
	case f.Nights < 0 || f.Nights > core.MaxNights:
		return core.Errorf(core.Invalid, "The number of nights must be %d or fewer. You entered %d.", core.MaxNights, f.Nights).On("nights")
	case f.Budget < 0 || f.Budget > core.MaxWeek:
		return core.Errorf(core.Invalid, "%s is not a valid weekly rent. Enter an amount up to %s, or leave it blank.", f.Budget, core.MaxWeek).On("budget")
	case len(f.Airport) > core.MaxShortCode:
		return core.Errorf(core.Invalid, "%q is not an airport code. Enter the 3-letter code, like LHR.", core.Clip(f.Airport)).On("airport")
	case len(f.Site) > core.MaxShortCode:
		return core.Errorf(core.Invalid, "%q is not a workplace code. Select a workplace from the list.", core.Clip(f.Site)).On("site")
	case !core.ValidLanguages(f.Languages):
		return core.Errorf(core.Invalid, "Enter up to %d language codes, like “en” for English or “yo” for Yoruba.", core.MaxLanguages).On("languages")
	}
	return nil
}

// CloseArrival records that a newcomer will not come, or has settled in, and ends their open bookings and pairings.
type CloseArrival struct {
	Arrival core.ID
	Reason  core.Reason
	Open    *Agreed // what to end; nil for nothing
}

// Agreed lists open bookings and pairings. A booking that is shared continues for the other guests.
type Agreed struct {
	Bookings []core.ID
	Pairings []core.ID
}

// Closing returns the command that closes the arrival and ends all that is open, and the people who will be told.
func (d *ArrivalDetail) Closing(why core.Reason) (c CloseArrival, told []string) {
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
		if b.State.In(core.StateDraft, core.StateRequested, core.StateAccepted, core.StateConfirmed, core.StateConflict) || b.State == core.StateArrived && b.People > 1 {
			open.Bookings = append(open.Bookings, b.Booking)
			if b.State != core.StateDraft && b.State != core.StateArrived {
				tell(b.HostName, b.HostOrg)
			}
		}
	}
	for i := range d.Pairings {
		if p := &d.Pairings[i]; p.State == core.PairingAsked || p.State == core.PairingAccepted {
			open.Pairings = append(open.Pairings, p.Pairing)
			if bookings.NeverCame(why) || !p.Over {
				tell(p.Volunteer, "")
			}
		}
	}
	return CloseArrival{Arrival: d.Arrival, Reason: why, Open: &open}, told
}

// Decide implements [command.Command].
func (c CloseArrival) Decide(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	if a.Closed {
		return nil, core.Errorf(core.Refused, "This arrival’s record is already closed.")
	}
	if c.Reason == core.ReasonArrivalCancelled {
		if err := refuseIfArrived(v, a); err != nil {
			return nil, err
		}
	}
	open := Agreed{}
	if c.Open != nil {
		open = *c.Open
	}
	var drafts []core.Draft
	add := func(more []core.Draft, err error) error {
		drafts = append(drafts, more...)
		return err
	}
	for _, id := range open.Bookings {
		_, b, err := bookings.BookingOf(v, id)
		if err != nil {
			return nil, err
		}
		if remove, known := bookings.RemovalOnClosing(b, a.ID, c.Reason, core.InstantOf(v.Now())); known {
			if err := add(remove.Decide(v)); err != nil {
				return nil, err
			}
		}
		if !slices.Equal(b.Guests(), []core.ID{a.ID}) {
			continue
		}
		switch b.StateAt(core.InstantOf(v.Now())) {
		case core.StateDraft, core.StateRequested, core.StateAccepted:
			err = add(bookings.WithdrawBooking{Booking: id}.Decide(v))
		case core.StateConfirmed, core.StateConflict:
			err = add(bookings.CancelBooking{Booking: id, Side: core.SideGuest, Reason: c.Reason}.Decide(v))
		default:
		}
		if err != nil {
			return nil, err
		}
	}
	for _, id := range open.Pairings {
		o, p, err := volunteers.PartyTo(v, id)
		if err != nil {
			return nil, err
		}
		if p.Facts.Arrival != a.ID || p.State != core.PairingAsked && p.State != core.PairingAccepted {
			continue
		}
		if err := add(c.endHelp(v, a, o.Facts.Kind, p)); err != nil {
			return nil, err
		}
	}
	return append(drafts, core.Draft{Subject: a.ID, Fact: &core.ArrivalClosed{Reason: c.Reason}}), nil
}

// refuseIfArrived includes a stay whose nights have passed, because its rent would still be owed.
func refuseIfArrived(v command.View, a *core.Arrival) error {
	today := core.DateOf(v.Now())
	for _, nights := range []core.Range{{today, today + core.EarlyArrivalDays}, {today - core.MaxNoteAge, today}} {
		id, err := v.BookedElsewhere(a.ID, nights, core.ID{})
		if err != nil {
			return err
		}
		if _, b, err := bookings.BookingOf(v, id); err == nil && b.State == core.StateArrived && len(b.Guests()) == 1 {
			return bookings.RefuseEnd(v, b, core.ReasonArrivalCancelled)
		}
	}
	return nil
}

// endHelp withdraws a pairing, so that its volunteer is told. Help that has already been given is not withdrawn.
func (c CloseArrival) endHelp(v command.View, a *core.Arrival, kind core.OfferKind, p *core.Pairing) ([]core.Draft, error) {
	help := volunteers.PairingRow{Kind: kind, State: p.State, At: p.Facts.At, Contacts: p.Contacts}
	help.Begins = max(a.Facts.At, p.AnsweredAt).Date()
	switch {
	case bookings.NeverCame(c.Reason) || !help.IsOverAt(core.InstantOf(v.Now())):
		return volunteers.TakeBackPairing{Pairing: p.ID, Reason: c.Reason}.Decide(v)
	case kind.OneOff(): // someone still has to record whether it happened
		return nil, nil
	}
	return volunteers.FinishPairing{Pairing: p.ID, To: core.PairingEnded}.Decide(v)
}

// edited drafts the RecordEdited for a change, by comparing it with the readable values.
func edited(v command.View, a *core.Arrival, next *core.ArrivalFacts, private core.Private) (core.Draft, error) {
	both := func(text, sealed map[core.Field]string) map[core.Field]string {
		all := map[core.Field]string{core.FieldAlias: text[core.FieldAlias]}
		maps.Copy(all, sealed)
		return all
	}
	read := func(ref core.Ref) (map[core.Field]string, error) {
		text, err := v.Text(ref)
		if err != nil {
			return nil, err
		}
		sealed, err := v.Opened(ref)
		return both(text, sealed), err
	}
	fact := &core.RecordEdited{Of: a.ID, Facts: core.ChangedFacts(&a.Facts, next)}
	err := core.ArrivalShape.Describe(fact, a.Last, core.Merged{Apart: a.Apart, Heads: a.Heads}, read, both(private.Text, private.Seal[0].Fields))
	if a.Facts.Route == next.Route && slices.Contains(fact.Fields, core.FieldRoute) {
		fact.Facts = append(fact.Facts, core.RouteKey) // else a plain route that was written meanwhile would hide this one
	}
	return core.Draft{Fact: fact}, err
}

// ArrivalSeen is an arrival as a form loaded it.
type ArrivalSeen struct {
	Facts    core.ArrivalFacts
	Personal core.Personal
}

// Seen returns the recorded values that the page shows.
func (d *ArrivalDetail) Seen() *ArrivalSeen {
	p := d.Personal
	p.Given, p.Family, p.Email, p.Phone, p.Flight, p.Terminal, p.Note, p.Reference = d.Given, d.Family, d.Email, d.Phone, d.Flight, d.Terminal, d.Note, d.Ref
	return &ArrivalSeen{
		Facts: core.ArrivalFacts{
			Org: d.Org, Site: d.Site, Group: d.Group, Route: d.Route, At: d.At, Airport: d.Airport, Nights: d.Nights, Needs: d.Needs,
			Budget: d.Budget, Languages: d.Languages,
		},
		Personal: p,
	}
}

// rebaseOn replaces the values that the user left unchanged with the current ones.
func (c *ChangeArrival) rebaseOn(a *core.Arrival, opened map[core.Field]string) {
	lands := core.RebaseLanding(a.Facts.At, c.Was.Facts.At, c.Facts.At)
	c.Facts = core.RebaseFacts(a.Facts.Unsealed(opened), c.Was.Facts, c.Facts)
	c.Facts.At = lands
	if c.Personal == nil {
		return
	}
	was, now := c.Was.Personal.Texts(), *c.Personal
	for i, f := range now.Texts() {
		*f.Text = core.Rebase(opened[f.Field], *was[i].Text, *f.Text)
	}
	c.Personal = &now
}

// EditPersonal changes some of an arrival's personal details, and keeps the rest.
type EditPersonal struct {
	Arrival core.ID
	Edit    func(*core.Personal)
}

// Decide implements [command.Command].
func (c EditPersonal) Decide(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	opened, err := a.Opened(v.Opened)
	if err != nil {
		return nil, err
	}
	next := guests.PersonalOf(opened)
	if c.Edit(&next); next == guests.PersonalOf(opened) {
		return nil, nil
	}
	if _, readable := opened[core.FieldGivenName]; !readable || a.Erased {
		return nil, core.Errorf(core.Invalid, "You cannot change this person’s details. They have been erased, or only the leads at %s "+
			"can see them.", command.OrgLabel(a.Facts.Org))
	}
	return ChangeArrival{Arrival: a.ID, Facts: a.Facts.Unsealed(opened), Personal: &next}.Decide(v)
}

// RemoveTaxi returns the command that removes the details of an arrival's taxi, or of whoever else was to meet them.
func RemoveTaxi(arrival core.ID) command.Command {
	return EditPersonal{arrival, func(p *core.Personal) { p.SetPickup(core.Personal{}) }}
}

// liftErasure lets a person's records hold their details again.
func liftErasure(v command.View, id core.ID) (drafts []core.Draft, _ error) {
	records, err := guests.RecordsOf(v, id)
	for _, a := range records {
		if a.Erased {
			drafts = append(drafts, core.Draft{Fact: &core.ArrivalErased{Arrival: a.ID, Lifts: a.ErasedIn}})
		}
	}
	return drafts, err
}
