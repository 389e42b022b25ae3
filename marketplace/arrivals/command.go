package arrivals

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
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
		guests.KeepSealedFacts(&c.Facts, a.Facts, opened)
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
	edited, err := editDraft(v, a, &facts, private)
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
	if err := command.CheckOrg(v.System(), facts.Org); err != nil {
		return facts, none, err
	}
	if !v.System().ActsFor(v.Actor(), facts.Org, core.DateOf(v.Now())) {
		return facts, none, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can add arrivals for that organisation. "+
			"Ask one of them.", command.OrgLabel(facts.Org))
	}
	if err := checkFacts(&facts); err != nil {
		return facts, none, err
	}
	alias, err := command.Tidy("alias", alias, core.MaxName)
	if err != nil {
		return facts, none, err
	}
	fields, err := guests.PersonalFields(p)
	if err := cmp.Or(err, guests.CheckNumbers(p, guests.PersonalOf(opened))); err != nil {
		return facts, none, err
	}
	facts = guests.SealSensitive(facts, fields, before, opened)
	if alias == "" || strings.Contains(strings.ToLower(alias), core.GroupRefugee) {
		alias = facts.Alias()
	}
	return facts, guests.PrivatePart(&facts, alias, fields), nil
}

// checkFacts validates the user's input.
func checkFacts(f *core.ArrivalFacts) error {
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
		return core.Errorf(core.Invalid, "%q is not an airport code. Enter the 3-letter code, like LHR.", core.Excerpt(f.Airport)).On("airport")
	case len(f.Site) > core.MaxShortCode:
		return core.Errorf(core.Invalid, "%q is not a workplace code. Select a workplace from the list.", core.Excerpt(f.Site)).On("site")
	case !core.ValidLanguages(f.Languages):
		return core.Errorf(core.Invalid, "Enter up to %d language codes, like “en” for English or “yo” for Yoruba.", core.MaxLanguages).On("languages")
	}
	return nil
}

// editDraft drafts the RecordEdited for a change, by comparing it with the readable values.
func editDraft(v command.View, a *core.Arrival, next *core.ArrivalFacts, private core.Private) (core.Draft, error) {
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
		fact.Facts = append(fact.Facts, core.RouteFactKey) // else a plain route that was written meanwhile would hide this one
	}
	return core.Draft{Fact: fact}, err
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

// NamedKinds are the kinds of help for which a lead can name someone who need not be a member. See package match.
var NamedKinds = []core.OfferKind{core.OfferBuddy, core.OfferMentor}

// awaitHelpers marks a guest who has a newly named helper, so that Home need not decrypt every guest to find them.
func awaitHelpers(p *core.Personal, was core.Personal, guest core.ID, org string) []core.Draft {
	if (p.Buddy == "" || p.Buddy == was.Buddy) && (p.Mentor == "" || p.Mentor == was.Mentor) {
		return nil
	}
	return []core.Draft{{Fact: &core.HostAwaited{Org: org, Guest: guest}}}
}
