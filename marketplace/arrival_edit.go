package marketplace

import (
	"maps"
	"slices"
)

const routeKey = 4

var arrivalShape = recordShape{
	fields: []Field{
		FieldGivenName, FieldFamilyName, FieldPhone, FieldEmail, FieldFlight, FieldTerminal, FieldNote, FieldReference, FieldAlias,
		FieldNeeds, FieldLanguages, FieldRoute,
	},
	added: []Field{FieldTerminal, FieldNeeds, FieldLanguages, FieldRoute},
	facts: map[uint]string{
		1: "organisation", 2: "site", 3: "staff group", routeKey: "route", 5: "landing", 6: "airport", 7: "nights", 8: "needs", 9: "budget", 10: "languages",
	},
}

// AliasIn is the entry whose text holds the alias.
func (a *Arrival) AliasIn() Ref { return heldIn(a.Last, a.Apart, FieldAlias) }

// Opened is the sealed fields of the arrival that may be opened here, put together from the entries that hold them.
func (a *Arrival) Opened(open func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	return gatherFields(a.Last, a.Apart, open)
}

// edited says what a change of the arrival means: what it changes of what can be read here.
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

// ArrivalSeen is an arrival as a person had it before them.
type ArrivalSeen struct {
	Facts    ArrivalFacts
	Personal Personal
}

// Seen is what the page shows of what was recorded.
func (d *ArrivalDetail) Seen() *ArrivalSeen {
	return &ArrivalSeen{
		Facts: ArrivalFacts{
			Org: d.Org, Site: d.Site, Group: d.Group, Route: d.Route, At: d.At, Airport: d.Airport, Nights: d.Nights, Needs: d.Needs,
			Budget: d.Budget, Languages: d.Languages,
		},
		Personal: Personal{Given: d.Given, Family: d.Family, Email: d.Email, Phone: d.Phone, Flight: d.Flight, Terminal: d.Terminal, Note: d.Note, Reference: d.Ref},
	}
}

// keepNews puts what stands now where the person left what they saw as it was.
func (c *ChangeArrival) keepNews(a *Arrival, opened map[Field]string) {
	c.Facts = rebaseFacts(a.Facts.Unsealed(opened), c.Was.Facts, c.Facts)
	if c.Personal == nil {
		return
	}
	stands, was, now := PersonalOf(opened), c.Was.Personal, *c.Personal
	for _, f := range []struct{ now, was, stands *string }{
		{&now.Given, &was.Given, &stands.Given},
		{&now.Family, &was.Family, &stands.Family},
		{&now.Email, &was.Email, &stands.Email},
		{&now.Phone, &was.Phone, &stands.Phone},
		{&now.Flight, &was.Flight, &stands.Flight},
		{&now.Terminal, &was.Terminal, &stands.Terminal},
		{&now.Note, &was.Note, &stands.Note},
		{&now.Reference, &was.Reference, &stands.Reference},
	} {
		*f.now = rebase(*f.stands, *f.was, *f.now)
	}
	c.Personal = &now
}
