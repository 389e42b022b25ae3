package arrivals

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// hasToken reports whether tokens name a person, with any number of computers.
func hasToken(tokens []string, person core.ID) bool {
	prefix := fmt.Sprintf("%x.", person[:8])
	return slices.ContainsFunc(tokens, func(t string) bool { return strings.HasPrefix(t, prefix) })
}

// CopyReaders returns the confidants who may get a copy of a confidence that was sealed to the tokens in have.
func CopyReaders(a *core.Arrival, sys *core.System, on core.Date, have []string) []core.ID {
	return slices.DeleteFunc(confidants(a, sys, on), func(id core.ID) bool {
		return !hasToken(have, id) && !a.AppointedByAnother(sys, id, on)
	})
}

// withheldFrom returns the confidences that a person who appointed themselves has never been given.
func withheldFrom(v command.View, a *core.Arrival, person core.ID) (withheld []core.Origin, _ error) {
	if a.AppointedByAnother(v.System(), person, core.DateOf(v.Now())) {
		return nil, nil
	}
	for _, o := range a.Journey.Sealed() {
		have, err := ConfidedTo(v, &a.Journey, o.Ref, a.Facts.Org)
		if err != nil {
			return nil, err
		}
		isTheirCopy := func(c core.Authored[core.JourneyCopied]) bool {
			return c.Fact.Of == o.Ref && c.Fact.For.Person == person
		}
		if len(have) > 0 && !hasToken(have, person) && !slices.ContainsFunc(a.Journey.Copies, isTheirCopy) {
			withheld = append(withheld, o)
		}
	}
	return withheld, nil
}

// NotSharedWith returns who appointed themselves and so cannot read earlier confidences, without names. It is empty
// unless the actor looks after the arrival.
func NotSharedWith(v command.View, a *core.Arrival) (people []core.TeamMember, _ error) {
	sys, today := v.System(), core.DateOf(v.Now())
	if !a.LookedAfterBy(sys, v.Actor(), today) {
		return nil, nil
	}
	all := confidants(a, sys, today)
	if sys.Reachable(a.Pastoral()) && !slices.Contains(all, a.Pastoral()) {
		all = append(all, a.Pastoral())
	}
	for _, id := range all {
		withheld, err := withheldFrom(v, a, id)
		if err != nil {
			return nil, err
		}
		if len(withheld) > 0 {
			people = append(people, core.TeamMember{Named: true, Person: id})
		}
	}
	return people, nil
}

// NotSharedWords explains to a reader why one of [Journey.NotShared] cannot see earlier confidences.
func NotSharedWords(m core.TeamMember, reader core.ID) string {
	if m.Person == reader {
		return "You cannot see earlier private answers and steps, because you appointed yourself. " +
			"Ask a lead at this person’s trust to share them with you."
	}
	return m.Name + " cannot see earlier private answers and steps, because they appointed themselves."
}

// MayShareWith reports whether to offer the reader [ShareConfidences] for one of NotShared.
func (j *Journey) MayShareWith(m core.TeamMember, reader core.Actor) bool {
	return j.Leads && j.Confidant && reader.Roles.Has(core.RoleLead) && m.Person != reader.Person
}

// ShareConfidences lets a lead or pastoral person who appointed themselves read an arrival's earlier worries and
// private steps. A lead at the arrival's trust may do it, for those that they can read.
type ShareConfidences struct{ Arrival, With core.ID }

// Decide implements [command.Command].
func (c ShareConfidences) Decide(v command.View) ([]core.Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	sys, today := v.System(), core.DateOf(v.Now())
	if !sys.IsLeadAt(v.Actor(), a.Facts.Org, today) || c.With == v.Actor().Person {
		return nil, core.Errorf(core.NotAllowed, "Only another lead at %s can share private answers and steps. Ask one of them.",
			command.OrgLabel(a.Facts.Org))
	}
	to := core.CopyReader{Org: a.Facts.Org}
	switch {
	case slices.Contains(confidants(a, sys, today), c.With):
	case c.With == a.Pastoral() && sys.Reachable(c.With):
		to = readerOf(sys, c.With)
	default:
		return nil, core.Errorf(core.Refused, "You can only share these with a lead at %s or the person giving pastoral support.",
			command.OrgLabel(a.Facts.Org))
	}
	withheld, err := withheldFrom(v, a, c.With)
	if err != nil {
		return nil, err
	}
	drafts, err := copiesFor(a, sys, v.Opened, to, withheld, laterReaders(v, a, confidantToken(sys, c.With)))
	if err == nil && len(drafts) == 0 {
		return nil, core.Errorf(core.Refused, "There is nothing to share. They can already see all the private answers and steps that you can.")
	}
	return drafts, err
}
