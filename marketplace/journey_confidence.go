package marketplace

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Confidences are a newcomer's personal answers and private steps. Coordinators share the leads' ring, so confidences
// are sealed to each lead in person instead. That needs no new kind of ring, and leads on older versions can read them.

var confidentialAnswers = []Field{FieldMotives, FieldWorries, FieldCompanions}

func isConfidence(fields map[Field]string) bool {
	if tick, ok := fields[fieldTick]; ok {
		step, _, _ := strings.Cut(tick, " ")
		// Without these, a coordinator would be told that nobody is in touch, or that nobody has tried.
		return step != DayHeard && step != DayAway && !strings.HasPrefix(step, noAnswerKey)
	}
	return slices.ContainsFunc(confidentialAnswers, func(f Field) bool { _, ok := fields[f]; return ok })
}

// splitConfidences returns the practical answers and the confidential ones, or just one set if the other is empty.
func splitConfidences(answers map[Field]string) []map[Field]string {
	practical, confidential := maps.Clone(answers), maps.Clone(answers)
	maps.DeleteFunc(practical, func(f Field, _ string) bool { return slices.Contains(confidentialAnswers, f) })
	maps.DeleteFunc(confidential, func(f Field, _ string) bool { return !slices.Contains(confidentialAnswers, f) })
	if len(practical) == 0 || len(confidential) == 0 {
		return []map[Field]string{answers}
	}
	return []map[Field]string{practical, confidential}
}

// confidants returns the trust's leads, and the pastoral person if they get no copies of their own.
func (a *Arrival) confidants(sys *System, on Date) (people []ID) {
	for id, p := range sys.Persons {
		who := Actor{Org: p.Org, Roles: p.Roles}
		if sys.Reachable(id) && (sys.IsLeadAt(who, a.Facts.Org, on) || id == a.Pastoral() && who.Speaks(a.Facts.Org)) {
			people = append(people, id)
		}
	}
	slices.SortFunc(people, func(x, y ID) int { return slices.Compare(x[:], y[:]) })
	return people
}

// confidantToken names a reader. It changes when they get another computer, which may not open earlier seals.
func (s *System) confidantToken(person ID) string {
	return fmt.Sprintf("%x.%d", person[:8], s.readerOf(person).Keys)
}

// confidantsInASeal keeps a seal within its limit of readers, even if each person has several computers and no ring.
const confidantsInASeal = 12

func (a *Arrival) confide(sys *System, people []ID, fields map[Field]string) Private {
	tokens, readers := []string{a.Facts.Org}, []Audience{{Ring: RingRecovery, Org: a.Facts.Org}}
	for _, id := range people {
		tokens, readers = append(tokens, sys.confidantToken(id)), append(readers, Audience{Ring: RingPerson, Person: id})
	}
	private := Private{Text: map[Field]string{FieldConfidants: strings.Join(tokens, " ")}}
	for to := range slices.Chunk(readers, confidantsInASeal) {
		private.Seal = append(private.Seal, Seal{Class: ClassB, To: to, Fields: fields})
	}
	return private
}

// confidedTo returns the tokens of those at a trust who can open a confidence or one of its copies. It is empty for any
// other entry.
func (l *journeyLog) confidedTo(v View, of Ref, org string) (tokens []string, _ error) {
	refs := []Ref{of}
	for _, c := range l.copies {
		if c.fact.Of == of && c.fact.For.Org == org {
			refs = append(refs, c.ref)
		}
	}
	for _, ref := range refs {
		text, err := v.Text(ref)
		if err != nil {
			return nil, err
		}
		if words := strings.Fields(text[FieldConfidants]); len(words) > 0 && words[0] == org {
			tokens = append(tokens, words...)
		}
	}
	return tokens, nil
}

// readerChoice chooses who a copy of the confidence at a ref is sealed to.
type readerChoice = func(Ref) ([]ID, error)

// laterReaders chooses the readers of copies within the arrival's trust. also holds the tokens of people to add.
func (a *Arrival) laterReaders(v View, also ...string) readerChoice {
	return func(ref Ref) ([]ID, error) {
		have, err := a.journey.confidedTo(v, ref, a.Facts.Org)
		return a.copyReaders(v.System(), DateOf(v.Now()), append(have, also...)), err
	}
}

// confidencesDue seals confidences again when the trust has a lead, or a lead has a computer, that cannot open them.
// It passes over people who appointed themselves. Only staff do it, because nobody else can tell whether that lead is stopped.
func (a *Arrival) confidencesDue(v View) ([]Draft, error) {
	sys, today := v.System(), DateOf(v.Now())
	if today > a.Facts.keptUntil(sys) || !v.Actor().Roles.Has(RoleLead|RoleCoordinator) || !a.LookedAfterBy(sys, v.Actor(), today) {
		return nil, nil
	}
	var owed []origin
	for _, o := range a.journey.sealed() {
		have, err := a.journey.confidedTo(v, o.ref, a.Facts.Org)
		if err != nil {
			return nil, err
		}
		lacks := func(id ID) bool { return !slices.Contains(have, sys.confidantToken(id)) }
		if len(have) > 0 && slices.ContainsFunc(a.copyReaders(sys, today, have), lacks) {
			owed = append(owed, o)
		}
	}
	due, err := a.copiesFor(sys, v.Opened, CopyReader{Org: a.Facts.Org}, owed, a.laterReaders(v))
	// A copy that names no readers would stay due for ever.
	return slices.DeleteFunc(due, func(d Draft) bool { return d.Private.Text == nil }), err
}

// hidesConfidences reports whether the journey has a confidence that does not open here.
func (l *journeyLog) hidesConfidences(v View) (bool, error) {
	for _, o := range l.sealed() {
		readers, err := l.confidedTo(v, o.ref, o.org)
		if err != nil {
			return false, err
		}
		if len(readers) == 0 {
			continue
		}
		if fields, err := l.read(v.Opened, o.ref); err != nil || len(fields) == 0 {
			return true, err
		}
	}
	return false, nil
}

// hidesTicks reports whether some private tick is missing from those that were read.
func (l *journeyLog) hidesTicks(read map[string][]signed[StepTicked]) bool {
	n := 0
	for _, ticks := range read {
		n += len(ticks)
	}
	return n < len(l.ticks)
}
