package reimport

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace"
)

type arrivalCells struct {
	marketplace.ArrivalFacts
	marketplace.Personal
}

func arrivalCellsOf(f marketplace.ArrivalFacts, opened map[marketplace.Field]string) *arrivalCells {
	return &arrivalCells{f.Unsealed(opened), marketplace.PersonalOf(opened)}
}

// Arrival removes the old values from a row about an arrival, and returns the person's name.
func (r *Row) Arrival(id marketplace.ID, c *marketplace.ImportArrival) (name string, _ error) {
	records, err := marketplace.RecordsOf(r.v, id)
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
func (r *Row) arrivalHistory(kept, id marketplace.ID) ([]*marketplace.Entry, error) {
	history, err := r.history(kept)
	if history = standing(r.m, history, refOf); err != nil || kept == id || len(history) == 0 {
		return history, err
	}
	duplicate, err := r.history(id)
	if err != nil || len(duplicate) == 0 {
		return history, err
	}
	merged := duplicate[len(duplicate)-1]
	at := slices.IndexFunc(history, func(e *marketplace.Entry) bool { return merged.Before(e) })
	if at < 0 {
		at = len(history)
	}
	before := slices.DeleteFunc(slices.Clone(history[:at]), func(e *marketplace.Entry) bool { return !describesArrival(e) })
	return slices.Concat(history[:at], standing(r.m, duplicate, refOf), before[max(0, len(before)-1):], history[at:]), nil
}

// ListedLanding returns the day of landing that an import last gave an arrival, or zero.
func (r *Row) ListedLanding(id marketplace.ID) (day marketplace.Date, _ error) {
	history, err := r.history(id)
	for _, e := range history {
		if r.m.runOf(e.Ref) == nil {
			continue
		}
		switch f := e.Fact.(type) {
		case *marketplace.ArrivalRecorded:
			day = f.Facts.At.Date()
		case *marketplace.ArrivalChanged:
			day = f.Facts.At.Date()
		}
	}
	return day, err
}

func describesArrival(e *marketplace.Entry) bool {
	switch e.Fact.(type) {
	case *marketplace.ArrivalRecorded, *marketplace.ArrivalChanged:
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

func teamCell(role marketplace.TeamRole) string { return fmt.Sprint("team ", int(role)) }
func answerCell(f marketplace.Field) string     { return fmt.Sprint("answer ", uint(f)) }

// answerValue ignores the order of an answer's choices.
func answerValue(f marketplace.Field, text string) string {
	if f != marketplace.FieldHelp && f != marketplace.FieldMatchBy {
		return plain(text)
	}
	return strings.Join(slices.Compact(slices.Sorted(strings.SplitSeq(text, ","))), ",")
}

// readArrival adds an entry to the trail. It returns the record as the entry has it, or nil for any other entry.
func (r *Row) readArrival(t trail, e *marketplace.Entry) (cells *arrivalCells, _ error) {
	opened, err := r.v.Opened(e.Ref)
	switch f := e.Fact.(type) {
	case *marketplace.ArrivalRecorded:
		cells = arrivalCellsOf(f.Facts, opened)
	case *marketplace.ArrivalChanged:
		cells = arrivalCellsOf(f.Facts, opened)
	case *marketplace.TeamNamed:
		t.set(e.Ref, teamCell(f.Role), f.Person.String()+plain(opened[marketplace.FieldName]))
		t.set(e.Ref, teamCell(f.Role)+" contact", plain(opened[marketplace.FieldPhone]))
	case *marketplace.AnswersGiven:
		if f.Buddy != marketplace.WishUnsaid {
			t.set(e.Ref, cellBuddy, fmt.Sprint(f.Buddy))
		}
		for field, text := range opened {
			t.set(e.Ref, answerCell(field), answerValue(field, text))
		}
	case *marketplace.StepTicked:
		if f.Step == marketplace.StepInUK {
			t.set(e.Ref, cellInUK, fmt.Sprint(f.State))
		}
		if f.Step == marketplace.DayStart && f.State == marketplace.StepOpen {
			t.set(e.Ref, cellStart, "")
		} else if f.Step == marketplace.DayStart {
			t.set(e.Ref, cellStart, f.On.String())
		}
	}
	if cells != nil {
		t.add(e.Ref, cells)
	}
	return cells, err
}

// journey returns j with its old values emptied.
func (r *Row) journey(t trail, j marketplace.ImportedJourney) *marketplace.ImportedJourney {
	old := func(cell, value, label string) bool { return r.keeps(t[cell], value, t.last(cell), label) }
	for role, m := range j.Team {
		cell, who := teamCell(marketplace.TeamRole(role)), m.Person.String()+plain(m.Name)
		if m.Named && (old(cell, who, "team") || who == t.last(cell) && old(cell+" contact", plain(m.Contact), "team")) {
			j.Team[role] = marketplace.TeamMember{}
		}
	}
	if j.Answers.Buddy != marketplace.WishUnsaid && old(cellBuddy, fmt.Sprint(j.Answers.Buddy), "answer about a buddy") {
		j.Answers.Buddy = marketplace.WishUnsaid
	}
	texts := map[marketplace.Field]string{}
	for field, text := range j.Answers.Texts {
		if old(answerCell(field), answerValue(field, text), "questionnaire answers") {
			continue
		}
		if field == marketplace.FieldHelp {
			text = r.withoutRemovedWishes(t[answerCell(field)], text)
		}
		texts[field] = text
	}
	if j.Answers.Texts = texts; !j.Start.IsZero() && old(cellStart, j.Start.String(), "first working day") {
		j.Start = 0
	}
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
