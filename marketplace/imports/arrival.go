package imports

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// ImportArrival creates or updates an arrival from a row of a list. Empty cells keep the current values, and a note is
// only added to. It writes nothing if nothing changes.
type ImportArrival struct {
	Facts    core.ArrivalFacts // Import is zero if the list has no reference for the person
	Alias    string            // as in RecordArrival; updated when the date, the airport or the group changes
	Personal core.Personal
	Arrival  core.ID                   // the matched arrival; zero looks up the import key, or else creates one
	DayOnly  bool                      // the list has no landing time: keep the current time if the day is the same
	Journey  *arrivals.ImportedJourney // nil if the list has no such columns
	HasLeft  bool                      // a new record is closed at once, so that it has no tasks
}

// Decide implements [command.Command].
func (c ImportArrival) Decide(v command.View) ([]core.Draft, error) {
	id, err := importedAs(v, c.Arrival, c.Facts.Import)
	if err != nil {
		return nil, err
	}
	if !id.IsZero() {
		a, err := guests.KeptRecord(v, id)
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
	drafts, err = withJourney(v, c.Journey, id, drafts)
	if err != nil || !c.HasLeft {
		return drafts, err
	}
	return closedIfNew(v, id, drafts), nil
}

// closedIfNew includes a record whose import was undone.
func closedIfNew(v command.View, id core.ID, drafts []core.Draft) []core.Draft {
	if was, err := v.Arrival(id); err == nil && (!was.Closed || was.Reason != core.ReasonAddedByMistake) {
		return drafts
	}
	return append(drafts, core.Draft{Subject: cmp.Or(id, core.SubjectOf(v.Next(0))), Fact: &core.ArrivalClosed{}})
}

func (c ImportArrival) record(v command.View, id core.ID) ([]core.Draft, error) {
	if id.IsZero() {
		return arrivals.RecordArrival{Facts: c.Facts, Alias: c.Alias, Personal: c.Personal}.Decide(v)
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
	facts, personal := arrivalFactsOver(c.Facts, a.Facts.Unsealed(opened)), c.Personal.FilledFrom(guests.PersonalOf(opened))
	note := opened[core.FieldNote]
	if facts.Site != a.Facts.Site {
		note = withoutWorkplaceLine(note)
	}
	personal.Note = written.AddLines(note, c.Personal.Note)
	if facts.Org != a.Facts.Org && c.Facts.Site == "" {
		facts.Site = "" // it was the old organisation's
	}
	if a.Facts.Airport != "" && facts.Airport != a.Facts.Airport {
		personal.Terminal = c.Personal.Terminal // the recorded one was at the old airport
	}
	if c.Journey != nil && c.Journey.InUK {
		facts.Airport, personal.Flight, personal.Terminal = "", "", ""
	}
	change := arrivals.ChangeArrival{Arrival: id, Facts: facts, Personal: &personal}
	former, err := closedByImport(v, a)
	if err != nil {
		return nil, err
	}
	again := former || reopenedByImport(a, facts.At)
	if again || facts.At != a.Facts.At || facts.Airport != a.Facts.Airport || core.PlainGroup(facts.Group) != core.PlainGroup(a.Facts.Group) {
		change.Alias = c.Alias
	}
	drafts, err := change.Decide(v)
	if err != nil {
		return nil, err
	}
	if facts.Org != a.Facts.Org {
		addresses, err := arrivals.AddressesFor(v, a, facts.Org)
		if err != nil {
			return nil, err
		}
		drafts = slices.Concat(drafts, arrivals.ReleaseTeam(a, v.System(), facts.Org, core.DateOf(v.Now()), c.Journey), addresses)
	}
	if again {
		return append([]core.Draft{{Subject: id, Fact: &core.ArrivalReopened{}}}, drafts...), nil
	}
	next := drafts[0].Fact.(*core.ArrivalChanged).Facts
	if sameArrivalFacts(next, a.Facts) && maps.Equal(opened, drafts[0].Private.Seal[0].Fields) {
		return nil, nil
	}
	return drafts, nil
}

// reopenedByImport reports whether an import reopens a closed arrival: its earlier import was undone, or it now has a
// later landing day. Importing the same list again does not reopen what somebody closed.
func reopenedByImport(a *core.Arrival, lands core.Instant) bool {
	return a.Closed && (a.Reason == core.ReasonAddedByMistake || a.Reason != core.ReasonReplaced && lands.Date() > a.Facts.At.Date())
}

// importedAs returns the record for a row: the matched one, otherwise the one with its import key, otherwise zero.
func importedAs(v command.View, found core.ID, key [16]byte) (core.ID, error) {
	if !found.IsZero() || key == [16]byte{} {
		return found, nil
	}
	return v.Imported(key)
}

// arrivalFactsOver fills the empty fields of f from old.
func arrivalFactsOver(f core.ArrivalFacts, old core.ArrivalFacts) core.ArrivalFacts {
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

func sameArrivalFacts(f core.ArrivalFacts, o core.ArrivalFacts) bool {
	if len(f.Languages) == 0 && len(o.Languages) == 0 {
		f.Languages, o.Languages = nil, nil
	}
	return reflect.DeepEqual(f, o)
}

// importedView shows an arrival as its row leaves it.
type importedView struct {
	command.View
	arrival *core.Arrival
}

func (v importedView) Arrival(core.ID) (*core.Arrival, error) { return v.arrival, nil }

// withJourney appends the journey's entries to the drafts of the row's arrival. id is zero for a new one.
func withJourney(v command.View, j *arrivals.ImportedJourney, id core.ID, drafts []core.Draft) ([]core.Draft, error) {
	a := core.Arrival{ID: core.SubjectOf(v.Next(0)), By: v.Actor().Person}
	if !id.IsZero() {
		was, err := v.Arrival(id)
		if err != nil {
			return nil, err
		}
		a = *was
	}
	isNew := id.IsZero() || a.Closed && a.Reason == core.ReasonAddedByMistake
	for _, d := range drafts {
		switch f := d.Fact.(type) {
		case *core.ArrivalRecorded:
			a.Facts = f.Facts
		case *core.ArrivalChanged:
			a.Facts, a.Last = f.Facts, core.Ref{} // not stored yet
		case *core.ArrivalReopened:
			a.Closed = false
		}
	}
	if a.Closed {
		return drafts, nil
	}

	today := core.DateOf(v.Now())
	var commands []command.Command
	if j.BeforeSettle && isNew && a.Facts.At.Date() < today { // even if their details have expired, their nights count
		commands = append(commands, arrivals.TickStep{Arrival: a.ID, Step: arrivals.StepFromTracker, State: core.StepDone})
	}
	if !a.Facts.ExpiredBy(v.System(), today) {
		details, err := journeyCommands(v, j, &a)
		if err != nil {
			return nil, err
		}
		commands = append(commands, details...)
		if j.OwnHome && isNew {
			commands = append(commands, arrivals.RecordOwnHome{Arrival: a.ID})
		}
		if !j.MovedOn.IsZero() && isNew {
			commands = append(commands, arrivals.PlanNextHome{Arrival: a.ID, Home: core.NextHome{State: core.HomeFound, From: j.MovedOn}})
		}
	}
	more, err := command.Batch{Commands: commands}.Decide(importedView{v, &a})
	return append(drafts, more...), err
}

func journeyCommands(v command.View, j *arrivals.ImportedJourney, a *core.Arrival) (all []command.Command, err error) {
	for role := range core.TeamRoles {
		m := j.Team[role]
		if !m.Named {
			continue
		}
		was, err := a.Journey.ReadMember(v.Opened, role)
		if err != nil {
			return nil, err
		}
		if m.Contact != "" || m.Person != was.Person || m.Name != was.Name {
			all = append(all, arrivals.NameTeam{Arrival: a.ID, Role: role, Person: m.Person, Name: m.Name, Contact: m.Contact})
		}
	}
	texts := maps.Clone(j.Answers.Texts)
	maps.DeleteFunc(texts, func(_ core.Field, text string) bool { return text == "" })
	all = append(all, arrivals.RecordAnswers{Arrival: a.ID, Buddy: j.Answers.Buddy, Texts: texts})
	if j.InUK {
		all = append(all, arrivals.TickStep{Arrival: a.ID, Step: core.StepInUK, State: core.StepDone})
	} else if j.Abroad {
		all = append(all, arrivals.TickStep{Arrival: a.ID, Step: core.StepInUK})
	}
	if !j.Start.IsZero() {
		all = append(all, arrivals.TickStep{Arrival: a.ID, Step: core.DayStart, State: core.StepPlanned, On: j.Start})
	}
	if len(j.Own) > 0 {
		all = append(all, arrivals.SetOwnColumns{Arrival: a.ID, Cells: j.Own})
	}
	return all, nil
}

func (v importedView) Unwrap() command.View { return v.View }

// withoutWorkplaceLine removes the line in which an import kept a workplace that it did not recognise.
func withoutWorkplaceLine(note string) string {
	isWorkplace := func(line string) bool { return strings.HasPrefix(line, "Postcode of the place of work: ") }
	return strings.Join(slices.DeleteFunc(strings.Split(note, "\n"), isWorkplace), "\n")
}
