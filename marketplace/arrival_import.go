package marketplace

import (
	"cmp"
	"maps"
	"reflect"
)

// ImportArrival records an arrival from a list, or brings the one that it is about up to date. What the list leaves
// empty keeps what stands, and an arrival that says the same already comes to nothing.
type ImportArrival struct {
	Facts    ArrivalFacts // Import is zero where the list has no reference by which the person is known again
	Alias    string       // as of RecordArrival; it follows when the date, the airport or the group changes
	Personal Personal
	Arrival  ID   // whom the row is about, where that is known; zero is whoever has the import key, else somebody new
	DayOnly  bool // the list names no time of landing: where the day is the same, the time that stands stays
}

// Decide implements [Command].
func (c ImportArrival) Decide(v View) ([]Draft, error) {
	id, err := importedAs(v, c.Arrival, c.Facts.Import)
	if err != nil {
		return nil, err
	}
	if id.IsZero() {
		return RecordArrival{Facts: c.Facts, Alias: c.Alias, Personal: c.Personal}.Decide(v)
	}
	a, err := v.Arrival(id)
	if err != nil {
		return nil, err
	}
	opened, err := a.Opened(v.Opened)
	if err != nil {
		return nil, err
	}
	if c.DayOnly && c.Facts.At.Date() == a.Facts.At.Date() {
		c.Facts.At = a.Facts.At
	}
	facts, personal := c.Facts.over(a.Facts.Unsealed(opened)), c.Personal.over(PersonalOf(opened))
	change := ChangeArrival{Arrival: id, Facts: facts, Personal: &personal}
	again := a.comesAfterAll(facts.At)
	if again || facts.At != a.Facts.At || facts.Airport != a.Facts.Airport || PlainGroup(facts.Group) != PlainGroup(a.Facts.Group) {
		change.Alias = c.Alias
	}
	drafts, err := change.Decide(v)
	if err != nil {
		return nil, err
	}
	if again {
		return append([]Draft{{Subject: id, Fact: &ArrivalReopened{}}}, drafts...), nil
	}
	next := drafts[0].Fact.(*ArrivalChanged).Facts
	if next.equal(a.Facts) && maps.Equal(opened, drafts[0].Private.Seal[0].Fields) {
		return nil, nil
	}
	return drafts, nil
}

// comesAfterAll tells whether a list opens a closed arrival again: one whose import was undone, and one that was called off
// and has a new day of landing. The same list brought again leaves closed what somebody closed.
func (a *Arrival) comesAfterAll(lands Instant) bool {
	return a.Closed && (a.Reason == ReasonAddedByMistake || a.Reason != ReasonReplaced && lands.Date() > a.Facts.At.Date())
}

// importedAs is what a row of a list is about: the record that was found for it, else the one that its import key made,
// else none yet.
func importedAs(v View, found ID, key [16]byte) (ID, error) {
	if !found.IsZero() || key == [16]byte{} {
		return found, nil
	}
	return v.Imported(key)
}

// over fills what f leaves empty from what stands.
func (f ArrivalFacts) over(old ArrivalFacts) ArrivalFacts {
	f.Org = cmp.Or(f.Org, old.Org)
	f.Site = cmp.Or(f.Site, old.Site)
	f.Route = cmp.Or(f.Route, old.Route)
	f.Airport = cmp.Or(f.Airport, old.Airport)
	f.Nights = cmp.Or(f.Nights, old.Nights)
	f.Needs = cmp.Or(f.Needs, old.Needs)
	f.Budget = cmp.Or(f.Budget, old.Budget)
	if len(f.Languages) == 0 {
		f.Languages = old.Languages
	}
	return f
}

func (p Personal) over(old Personal) Personal {
	return Personal{
		Given: cmp.Or(p.Given, old.Given), Family: cmp.Or(p.Family, old.Family), Email: cmp.Or(p.Email, old.Email),
		Phone: cmp.Or(p.Phone, old.Phone), Flight: cmp.Or(p.Flight, old.Flight), Note: cmp.Or(p.Note, old.Note),
		Reference: cmp.Or(p.Reference, old.Reference), Terminal: cmp.Or(p.Terminal, old.Terminal),
	}
}

func (f ArrivalFacts) equal(o ArrivalFacts) bool {
	if len(f.Languages) == 0 && len(o.Languages) == 0 {
		f.Languages, o.Languages = nil, nil
	}
	return reflect.DeepEqual(f, o)
}
