package marketplace

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"settle.example/settle/marketplace/internal/notelines"
)

// ImportArrival creates or updates an arrival from a row of a list. Empty cells keep the current values, and a note is
// only added to. It writes nothing if nothing changes.
type ImportArrival struct {
	Facts    ArrivalFacts // Import is zero if the list has no reference for the person
	Alias    string       // as in RecordArrival; updated when the date, the airport or the group changes
	Personal Personal
	Arrival  ID               // the matched arrival; zero looks up the import key, or else creates one
	DayOnly  bool             // the list has no landing time: keep the current time if the day is the same
	Journey  *ImportedJourney // nil if the list has no such columns
}

// Decide implements [Command].
func (c ImportArrival) Decide(v View) ([]Draft, error) {
	id, err := importedAs(v, c.Arrival, c.Facts.Import)
	if err != nil {
		return nil, err
	}
	if !id.IsZero() {
		a, err := keptRecord(v, id)
		if err != nil || a.Erased {
			return nil, err
		}
		if a.ID != id { // the lead has decided that this row's name and reference are those of a duplicate
			id, c.Personal.Given, c.Personal.Family, c.Personal.Reference = a.ID, "", "", ""
		}
	}
	drafts, err := c.record(v, id)
	if err != nil || c.Journey == nil {
		return drafts, err
	}
	return c.Journey.after(v, id, drafts)
}

func (c ImportArrival) record(v View, id ID) ([]Draft, error) {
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
	note := opened[FieldNote]
	if facts.Site != a.Facts.Site {
		note = notelines.WithoutWorkplace(note)
	}
	personal.Note = notelines.Add(note, c.Personal.Note)
	if facts.Org != a.Facts.Org && c.Facts.Site == "" {
		facts.Site = "" // it was the old organisation's
	}
	if a.Facts.Airport != "" && facts.Airport != a.Facts.Airport {
		personal.Terminal = c.Personal.Terminal // the recorded one was at the old airport
	}
	if c.Journey != nil && c.Journey.InUK {
		facts.Airport, personal.Flight, personal.Terminal = "", "", ""
	}
	change := ChangeArrival{Arrival: id, Facts: facts, Personal: &personal}
	former, err := a.closedByImport(v)
	if err != nil {
		return nil, err
	}
	again := former || a.reopenedByImport(facts.At)
	if again || facts.At != a.Facts.At || facts.Airport != a.Facts.Airport || PlainGroup(facts.Group) != PlainGroup(a.Facts.Group) {
		change.Alias = c.Alias
	}
	drafts, err := change.Decide(v)
	if err != nil {
		return nil, err
	}
	if facts.Org != a.Facts.Org {
		addresses, err := a.addressesFor(v, facts.Org)
		if err != nil {
			return nil, err
		}
		drafts = slices.Concat(drafts, a.releaseTeam(v.System(), facts.Org, DateOf(v.Now()), c.Journey), addresses)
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

// reopenedByImport reports whether an import reopens a closed arrival: its earlier import was undone, or it now has a
// later landing day. Importing the same list again does not reopen what somebody closed.
func (a *Arrival) reopenedByImport(lands Instant) bool {
	return a.Closed && (a.Reason == ReasonAddedByMistake || a.Reason != ReasonReplaced && lands.Date() > a.Facts.At.Date())
}

// importedAs returns the record for a row: the matched one, otherwise the one with its import key, otherwise zero.
func importedAs(v View, found ID, key [16]byte) (ID, error) {
	if !found.IsZero() || key == [16]byte{} {
		return found, nil
	}
	return v.Imported(key)
}

// over fills the empty fields of f from old.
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
	stored := old.texts()
	for i, f := range p.texts() {
		*f.text = cmp.Or(*f.text, *stored[i].text)
	}
	return p
}

func (f ArrivalFacts) equal(o ArrivalFacts) bool {
	if len(f.Languages) == 0 && len(o.Languages) == 0 {
		f.Languages, o.Languages = nil, nil
	}
	return reflect.DeepEqual(f, o)
}

// ImportedJourney is what a row of a list says of a journey. Zero values keep what is there.
type ImportedJourney struct {
	Team    [teamRoles]TeamMember
	Answers Answers
	Start   Date // the first working day
	OwnHome bool // only for a new record, so that an old list cannot undo a lead's plans
	InUK    bool // see [Arrival.InUK]
	Abroad  bool // undoes InUK
}

// importedView shows an arrival as its row leaves it.
type importedView struct {
	View
	arrival *Arrival
}

func (v importedView) Arrival(ID) (*Arrival, error) { return v.arrival, nil }

// after appends the journey's entries to the drafts of the row's arrival. id is zero for a new one.
func (j *ImportedJourney) after(v View, id ID, drafts []Draft) ([]Draft, error) {
	a := Arrival{ID: SubjectOf(v.Next(0)), By: v.Actor().Person}
	if !id.IsZero() {
		was, err := v.Arrival(id)
		if err != nil {
			return nil, err
		}
		a = *was
	}
	isNew := id.IsZero() || a.Closed && a.Reason == ReasonAddedByMistake
	for _, d := range drafts {
		switch f := d.Fact.(type) {
		case *ArrivalRecorded:
			a.Facts = f.Facts
		case *ArrivalChanged:
			a.Facts, a.Last = f.Facts, Ref{} // not stored yet
		case *ArrivalReopened:
			a.Closed = false
		}
	}
	if a.Closed || a.Facts.ExpiredBy(v.System(), DateOf(v.Now())) {
		return drafts, nil
	}
	commands, err := j.commands(v, &a)
	if err != nil {
		return nil, err
	}
	if j.OwnHome && isNew {
		commands = append(commands, RecordOwnHome{Arrival: a.ID})
	}
	more, err := Batch{Commands: commands}.Decide(importedView{v, &a})
	return append(drafts, more...), err
}

func (j *ImportedJourney) commands(v View, a *Arrival) (all []Command, err error) {
	for role := range teamRoles {
		m := j.Team[role]
		if !m.Named {
			continue
		}
		was, err := a.journey.readMember(v.Opened, role)
		if err != nil {
			return nil, err
		}
		if m.Contact != "" || m.Person != was.Person || m.Name != was.Name {
			all = append(all, NameTeam{Arrival: a.ID, Role: role, Person: m.Person, Name: m.Name, Contact: m.Contact})
		}
	}
	texts := maps.Clone(j.Answers.Texts)
	maps.DeleteFunc(texts, func(_ Field, text string) bool { return text == "" })
	all = append(all, RecordAnswers{Arrival: a.ID, Buddy: j.Answers.Buddy, Texts: texts})
	if j.InUK {
		all = append(all, TickStep{Arrival: a.ID, Step: StepInUK, State: StepDone})
	} else if j.Abroad {
		all = append(all, TickStep{Arrival: a.ID, Step: StepInUK})
	}
	if !j.Start.IsZero() {
		all = append(all, TickStep{Arrival: a.ID, Step: DayStart, State: StepPlanned, On: j.Start})
	}
	return all, nil
}

// retractJourney undoes the import's journey entries and erases their sealed parts.
func (u *undoing) retractJourney(v View) ([]Draft, error) {
	var refs []Ref
	for _, e := range u.imported {
		if ofJourney(e) && v.System().authoredOrNames(v.Actor().Person, e.Ref) {
			refs = append(refs, e.Ref)
		}
	}
	if refs == nil {
		return nil, nil
	}
	if _, err := arrivalToChange(v, u.id); err != nil {
		return nil, err
	}
	erased, err := erase(v, u.id, func(e *Entry) bool { return slices.Contains(refs, e.Ref) })
	if err != nil && CodeOf(err) != NotFound {
		return nil, err
	}
	return append(erased, Draft{Fact: &JourneyRetracted{Arrival: u.id, Refs: refs}}), nil
}
