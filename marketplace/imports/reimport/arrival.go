package reimport

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
)

type arrivalCells struct {
	core.ArrivalFacts
	core.Personal
}

func arrivalCellsOf(f core.ArrivalFacts, opened map[core.Field]string) *arrivalCells {
	return &arrivalCells{f.Unsealed(opened), guests.PersonalOf(opened)}
}

// Arrival removes the old values from a row about an arrival, and returns the person's name.
func (r *Row) Arrival(id core.ID, c *imports.ImportArrival) (name string, _ error) {
	records, err := guests.RecordsOf(r.v, id)
	if err != nil || records[0].Erased {
		return "", err
	}
	a := records[0]
	history, err := r.arrivalHistory(a.ID, id)
	if err != nil || len(history) < 2 && c.Facts.Needs == 0 && c.Personal.Note == "" {
		return "", err
	}
	t, row := trail{}, arrivalCells{c.Facts, c.Personal}
	if a.ID != id { // the command ignores these of a duplicate
		row.Given, row.Family, row.Reference = "", "", ""
	}
	var said pooled
	for _, e := range history {
		cells, err := r.readArrival(t, e)
		if err != nil {
			return "", err
		}
		if cells == nil {
			continue
		}
		said.add(cells, r.Wrote(e.Ref))
		if c.DayOnly && cells.At.Date() == c.Facts.At.Date() {
			row.At = cells.At // a day without a time is the same landing
		}
	}
	opened, err := a.Opened(r.v.Opened)
	if err != nil {
		return "", err
	}
	current := arrivalCellsOf(a.Facts, opened)
	r.pool(&said, &row, current)
	if r.keep(t, &row, current); row.At != current.At {
		row.At = c.Facts.At
	}
	wasCorrected := !a.InUK() && len(t[cellInUK]) > 0
	keptLanding := row.At != c.Facts.At
	c.Facts, c.Personal = row.ArrivalFacts, row.Personal
	if c.Journey != nil {
		c.Journey = r.journey(t, *c.Journey)
		if keptLanding || wasCorrected { // the row is out of date about where they live
			c.Journey.InUK, c.Journey.Abroad = false, false
		}
	}
	return plain(current.Given + " " + current.Family), nil
}

// arrivalHistory returns the history of the record that was kept. If the row is about a duplicate that was merged into
// it, the duplicate's details come just before the merge, because those are what the row's list said.
func (r *Row) arrivalHistory(kept, id core.ID) ([]*core.Entry, error) {
	history, err := r.history(kept)
	if history = standing(r.m, history, refOf); err != nil || kept == id || len(history) == 0 {
		return history, err
	}
	duplicate, err := r.history(id)
	if err != nil || len(duplicate) == 0 {
		return history, err
	}
	merged := duplicate[len(duplicate)-1]
	at := slices.IndexFunc(history, func(e *core.Entry) bool { return merged.Before(e) })
	if at < 0 {
		at = len(history)
	}
	before := slices.DeleteFunc(slices.Clone(history[:at]), func(e *core.Entry) bool { return !describesArrival(e) })
	return slices.Concat(history[:at], standing(r.m, duplicate, refOf), before[max(0, len(before)-1):], history[at:]), nil
}

// ListedLanding returns the day of landing that an import last gave an arrival, or zero.
func (r *Row) ListedLanding(id core.ID) (day core.Date, _ error) {
	history, err := r.history(id)
	for _, e := range history {
		if r.m.runOf(e.Ref) == nil {
			continue
		}
		switch f := e.Fact.(type) {
		case *core.ArrivalRecorded:
			day = f.Facts.At.Date()
		case *core.ArrivalChanged:
			day = f.Facts.At.Date()
		}
	}
	return day, err
}

func describesArrival(e *core.Entry) bool {
	switch e.Fact.(type) {
	case *core.ArrivalRecorded, *core.ArrivalChanged:
		return true
	}
	return false
}

// The cells of a journey.
const (
	cellBuddy = "buddy"
	cellStart = "start"
	cellInUK  = "in the UK"
)

func teamCell(role core.TeamRole) string { return fmt.Sprint("team ", int(role)) }
func ownCell(heading string) string      { return "own " + guests.HeadingKey(heading) }

func answerCell(f core.Field) string { return fmt.Sprint("answer ", uint(f)) }

// answerValue ignores the order of an answer's choices.
func answerValue(f core.Field, text string) string {
	if f != core.FieldHelp && f != core.FieldMatchBy {
		return plain(text)
	}
	return strings.Join(slices.Compact(slices.Sorted(strings.SplitSeq(text, ","))), ",")
}

// readArrival adds an entry to the trail. It returns the record as the entry has it, or nil for any other entry.
func (r *Row) readArrival(t trail, e *core.Entry) (cells *arrivalCells, _ error) {
	opened, err := r.v.Opened(e.Ref)
	switch f := e.Fact.(type) {
	case *core.ArrivalRecorded:
		cells = arrivalCellsOf(f.Facts, opened)
	case *core.ArrivalChanged:
		cells = arrivalCellsOf(f.Facts, opened)
	case *core.TeamNamed:
		t.set(e.Ref, teamCell(f.Role), f.Person.String()+plain(opened[core.FieldName]))
		t.set(e.Ref, teamCell(f.Role)+" contact", plain(opened[core.FieldPhone]))
	case *core.AnswersGiven:
		if f.Buddy != core.WishUnsaid {
			t.set(e.Ref, cellBuddy, fmt.Sprint(f.Buddy))
		}
		for field, text := range opened {
			t.set(e.Ref, answerCell(field), answerValue(field, text))
		}
	case *core.ArrivalStep:
		for _, cell := range guests.OwnColumnsIn(opened) {
			t.set(e.Ref, ownCell(cell.Heading), plain(cell.Text))
		}
	case *core.StepTicked:
		if f.Step == core.StepInUK {
			t.set(e.Ref, cellInUK, fmt.Sprint(f.State))
		}
		if f.Step == core.DayStart && f.State == core.StepOpen {
			t.set(e.Ref, cellStart, "")
		} else if f.Step == core.DayStart {
			t.set(e.Ref, cellStart, f.On.String())
		}
	}
	if cells != nil {
		t.add(e.Ref, cells)
	}
	return cells, err
}

// journey returns j with its old values emptied.
func (r *Row) journey(t trail, j arrivals.ImportedJourney) *arrivals.ImportedJourney {
	old := func(cell, value, label string) bool { return r.keeps(t[cell], value, t.last(cell), label) }
	for role, m := range j.Team {
		cell, who := teamCell(core.TeamRole(role)), m.Person.String()+plain(m.Name)
		if m.Named && (old(cell, who, "team") || who == t.last(cell) && old(cell+" contact", plain(m.Contact), "team")) {
			j.Team[role] = core.TeamMember{}
		}
	}
	if j.Answers.Buddy != core.WishUnsaid && old(cellBuddy, fmt.Sprint(j.Answers.Buddy), "answer about a buddy") {
		j.Answers.Buddy = core.WishUnsaid
	}
	texts := map[core.Field]string{}
	for field, text := range j.Answers.Texts {
		if old(answerCell(field), answerValue(field, text), "questionnaire answers") {
			continue
		}
		if field == core.FieldHelp {
			text = r.withoutRemovedWishes(t[answerCell(field)], text)
		}
		texts[field] = text
	}
	if j.Answers.Texts = texts; !j.Start.IsZero() && old(cellStart, j.Start.String(), "first working day") {
		j.Start = 0
	}
	j.Own = slices.DeleteFunc(slices.Clone(j.Own), func(cell guests.Cell) bool {
		return old(ownCell(cell.Heading), plain(cell.Text), "“"+cell.Heading+"”")
	})
	return &j
}

// withoutRemovedWishes treats each kind of help as a cell, so that a row with a new wish does not bring back an old one.
func (r *Row) withoutRemovedWishes(answers []step, text string) string {
	return strings.Join(slices.DeleteFunc(strings.Split(text, ","), func(kind string) bool {
		wish := trail{}
		for _, s := range answers {
			wish.set(s.entry, kind, strconv.FormatBool(slices.Contains(strings.Split(s.value, ","), kind)))
		}
		return r.keeps(wish[kind], "true", wish.last(kind), "questionnaire answers")
	}), ",")
}

// HadBed reports whether the list has recorded a bed outside Settle for these nights before. With anyEnd, only the first
// night is compared.
func (r *Row) HadBed(guest core.ID, nights core.Range, anyEnd bool) (bool, error) {
	history, err := r.history(guest)
	return slices.ContainsFunc(standing(r.m, history, refOf), func(e *core.Entry) bool {
		step, isStep := e.Fact.(*core.ArrivalStep)
		isListedBed := isStep && step.Step == core.GapSteps[core.GapBed] && r.Wrote(e.Ref)
		return isListedBed && step.Days.From == nights.From && (anyEnd || step.Days.To == nights.To)
	}), err
}
