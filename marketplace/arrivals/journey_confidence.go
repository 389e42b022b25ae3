package arrivals

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Confidences are a newcomer's personal answers and private steps. Coordinators share the leads' ring, so confidences
// are sealed to each lead in person instead. That needs no new kind of ring, and leads on older versions can read them.

var confidentialAnswers = []core.Field{core.FieldMotives, core.FieldWorries, core.FieldCompanions}

func isConfidence(fields map[core.Field]string) bool {
	if tick, ok := fields[core.FieldTick]; ok {
		step, _, _ := strings.Cut(tick, " ")
		// Without these, a coordinator would be told that nobody is in touch, or that nobody has tried.
		return step != core.DayHeard && step != core.DayAway && !strings.HasPrefix(step, core.NoAnswerKey)
	}
	return slices.ContainsFunc(confidentialAnswers, func(f core.Field) bool { _, ok := fields[f]; return ok })
}

// splitConfidences returns the practical answers and the confidential ones, or just one set if the other is empty.
func splitConfidences(answers map[core.Field]string) []map[core.Field]string {
	practical, confidential := maps.Clone(answers), maps.Clone(answers)
	maps.DeleteFunc(practical, func(f core.Field, _ string) bool { return slices.Contains(confidentialAnswers, f) })
	maps.DeleteFunc(confidential, func(f core.Field, _ string) bool { return !slices.Contains(confidentialAnswers, f) })
	if len(practical) == 0 || len(confidential) == 0 {
		return []map[core.Field]string{answers}
	}
	return []map[core.Field]string{practical, confidential}
}

// confidants returns the trust's leads, and the pastoral person if they get no copies of their own.
func confidants(a *core.Arrival, sys *core.System, on core.Date) (people []core.ID) {
	for id, p := range sys.Persons {
		who := core.Actor{Org: p.Org, Roles: p.Roles}
		if sys.Reachable(id) && (sys.IsLeadAt(who, a.Facts.Org, on) || id == a.Pastoral() && who.Speaks(a.Facts.Org)) {
			people = append(people, id)
		}
	}
	slices.SortFunc(people, func(x, y core.ID) int { return slices.Compare(x[:], y[:]) })
	return people
}

// confidantToken names a reader. It changes when they get another computer, which may not open earlier seals.
func confidantToken(s *core.System, person core.ID) string {
	return fmt.Sprintf("%x.%d", person[:8], readerOf(s, person).Keys)
}

// confidantsInASeal keeps a seal within its limit of readers, even if each person has several computers and no ring.
const confidantsInASeal = 12

func confide(a *core.Arrival, sys *core.System, people []core.ID, fields map[core.Field]string) core.Private {
	tokens, readers := []string{a.Facts.Org}, []core.Audience{{Ring: core.RingRecovery, Org: a.Facts.Org}}
	for _, id := range people {
		tokens, readers = append(tokens, confidantToken(sys, id)), append(readers, core.Audience{Ring: core.RingPerson, Person: id})
	}
	private := core.Private{Text: map[core.Field]string{core.FieldConfidants: strings.Join(tokens, " ")}}
	for to := range slices.Chunk(readers, confidantsInASeal) {
		private.Seal = append(private.Seal, core.Seal{Class: core.ClassB, To: to, Fields: fields})
	}
	return private
}

// ConfidedTo returns the tokens of those at a trust who can open a confidence or one of its copies. It is empty for any
// other entry.
func ConfidedTo(v command.View, l *core.JourneyLog, of core.Ref, org string) (tokens []string, _ error) {
	refs := []core.Ref{of}
	for _, c := range l.Copies {
		if c.Fact.Of == of && c.Fact.For.Org == org {
			refs = append(refs, c.Ref)
		}
	}
	for _, ref := range refs {
		text, err := v.Text(ref)
		if err != nil {
			return nil, err
		}
		if words := strings.Fields(text[core.FieldConfidants]); len(words) > 0 && words[0] == org {
			tokens = append(tokens, words...)
		}
	}
	return tokens, nil
}

// readerChoice chooses who a copy of the confidence at a ref is sealed to.
type readerChoice = func(core.Ref) ([]core.ID, error)

// laterReaders chooses the readers of copies within the arrival's trust. also holds the tokens of people to add.
func laterReaders(v command.View, a *core.Arrival, also ...string) readerChoice {
	return func(ref core.Ref) ([]core.ID, error) {
		have, err := ConfidedTo(v, &a.Journey, ref, a.Facts.Org)
		return CopyReaders(a, v.System(), core.DateOf(v.Now()), append(have, also...)), err
	}
}

// confidencesDue seals confidences again when the trust has a lead, or a lead has a computer, that cannot open them.
// It passes over people who appointed themselves. Only staff do it, because nobody else can tell whether that lead is stopped.
func confidencesDue(v command.View, a *core.Arrival) ([]core.Draft, error) {
	sys, today := v.System(), core.DateOf(v.Now())
	if today > a.Facts.KeptUntil(sys) || !v.Actor().Roles.Has(core.RoleLead|core.RoleCoordinator) || !a.LookedAfterBy(sys, v.Actor(), today) {
		return nil, nil
	}
	var owed []core.Origin
	for _, o := range a.Journey.Sealed() {
		have, err := ConfidedTo(v, &a.Journey, o.Ref, a.Facts.Org)
		if err != nil {
			return nil, err
		}
		lacks := func(id core.ID) bool { return !slices.Contains(have, confidantToken(sys, id)) }
		if len(have) > 0 && slices.ContainsFunc(CopyReaders(a, sys, today, have), lacks) {
			owed = append(owed, o)
		}
	}
	due, err := copiesFor(a, sys, v.Opened, core.CopyReader{Org: a.Facts.Org}, owed, laterReaders(v, a))
	// A copy that names no readers would stay due for ever.
	return slices.DeleteFunc(due, func(d core.Draft) bool { return d.Private.Text == nil }), err
}

// HidesConfidences reports whether the journey has a confidence that does not open here.
func HidesConfidences(v command.View, l *core.JourneyLog) (bool, error) {
	for _, o := range l.Sealed() {
		readers, err := ConfidedTo(v, l, o.Ref, o.Org)
		if err != nil {
			return false, err
		}
		if len(readers) == 0 {
			continue
		}
		if fields, err := l.Read(v.Opened, o.Ref); err != nil || len(fields) == 0 {
			return true, err
		}
	}
	return false, nil
}
