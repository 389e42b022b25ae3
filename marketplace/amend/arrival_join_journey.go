package amend

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// journeyMerge writes the journey of a duplicate again for the record that stays.
type journeyMerge struct {
	v       command.View
	kept    *core.Arrival
	other   *core.JourneyLog
	choices *MergeChoices
	drafts  []core.Draft
	err     error // the first
}

// adoptJourney keeps what this record says, unless the user chose otherwise.
func adoptJourney(v command.View, a *core.Arrival, other *core.JourneyLog, choices *MergeChoices) ([]core.Draft, error) {
	m := journeyMerge{v: v, kept: a, other: other, choices: choices}
	m.team()
	m.answers()
	m.ticks()
	if home := PickValue(choices, "Next home", a.Journey.Home, other.Home, inShort); home != a.Journey.Home {
		m.drafts = append(m.drafts, core.Draft{Fact: &core.NextHomePlanned{Arrival: a.ID, Home: home}})
	}
	return m.drafts, m.err
}

// again repeats one of the duplicate's entries, without some of its sealed fields.
func (m *journeyMerge) again(o core.Origin, fact core.Fact, without ...core.Field) {
	a, sys := m.kept, m.v.System()
	fields, readErr := m.other.Read(m.v.Opened, o.Ref)
	fields = maps.Clone(fields)
	maps.DeleteFunc(fields, func(f core.Field, _ string) bool { return slices.Contains(without, f) })
	have, err := arrivals.ConfidedTo(m.v, m.other, o.Ref, a.Facts.Org)
	m.err = cmp.Or(m.err, readErr, err)
	readers := func() []core.ID { return arrivals.CopyReaders(a, sys, core.DateOf(m.v.Now()), have) }
	m.drafts = append(m.drafts, arrivals.JourneyDraftFor(a, sys, fact, fields, readers))
}

func (m *journeyMerge) team() {
	for role := range core.TeamRoles {
		own, other := m.member(&m.kept.Journey, role), m.member(m.other, role)
		switch named := m.other.Team[role]; {
		case role == core.TeamPastoral && m.other.SelfNamed(m.v.System(), core.DateOf(m.v.Now())):
			m.choices.Drop(role.Label(), own, other) // written again, it would look like the choice of whoever merges
		case strings.HasPrefix(own, other+", "): // the same person, with contact details
		case strings.HasPrefix(other, own+", "), m.choices.Text(role.Label(), own, other) != own:
			named.Fact.Arrival = m.kept.ID
			m.again(named.Origin, &named.Fact)
		}
	}
}

// member is empty if nobody has ever been named for the role.
func (m *journeyMerge) member(l *core.JourneyLog, role core.TeamRole) string {
	if l.Team[role].Ref.IsZero() {
		return ""
	}
	member, err := l.ReadMember(m.v.Opened, role)
	m.err = cmp.Or(m.err, err)
	if p := m.v.System().Persons[member.Person]; p != nil {
		text, err := m.v.Text(p.Name)
		member.Name, m.err = text[core.FieldName], cmp.Or(m.err, err)
	}
	return member.Label()
}

func (m *journeyMerge) answers() {
	own, ownErr := guests.ReadAnswers(&m.kept.Journey, m.v.Opened)
	other, otherErr := guests.ReadAnswers(m.other, m.v.Opened)
	m.err = cmp.Or(m.err, ownErr, otherErr)
	var staying []core.Field
	for _, field := range slices.Sorted(maps.Keys(own.Texts)) {
		words := func(value string) string {
			_, text := arrivals.DescribeField(field, value)
			return text
		}
		if text := own.Texts[field]; PickValue(m.choices, arrivals.FieldLabels[field], text, other.Texts[field], words) == text {
			staying = append(staying, field)
		}
	}
	buddy := PickValue(m.choices, "Would like a buddy", own.Buddy, other.Buddy, core.Wish.Label)
	for _, o := range m.other.Answers {
		m.again(o, &core.AnswersGiven{Arrival: m.kept.ID, Buddy: buddy}, staying...)
	}
}

func (m *journeyMerge) ticks() {
	own, ownErr := m.kept.Journey.ReadTicks(m.v.Opened)
	other, otherErr := m.other.ReadTicks(m.v.Opened)
	m.err = cmp.Or(m.err, ownErr, otherErr)
	leftOut, undoes := map[core.Ref]bool{}, map[core.Ref][]core.Ref{}
	for _, day := range []string{core.DayStart, core.DayRegistration, core.DayChildren, core.DayAway} {
		ours, theirs := arrivals.CountingTick(own[day], core.Told{}), arrivals.CountingTick(other[day], core.Told{})
		if ours.Fact.On.IsZero() || theirs.Fact.On.IsZero() || ours.Fact.On == theirs.Fact.On {
			continue
		}
		usual, second := theirs.Fact.On, ours.Fact.On
		if arrivals.CountingTick([]core.Authored[core.StepTicked]{ours, theirs}, core.Told{}).Ref == ours.Ref {
			usual, second = second, usual
		}
		keepsOurs := PickValue(m.choices, arrivals.DayLabel(day), usual, second, core.Date.Long) == ours.Fact.On
		for _, t := range other[day] {
			leftOut[t.Ref] = keepsOurs
		}
		for _, t := range own[day] {
			undoes[theirs.Ref] = append(undoes[theirs.Ref], t.Ref)
		}
	}
	for _, t := range m.other.Ticks {
		if leftOut[t.Ref] || strings.HasPrefix(t.Fact.Step, arrivals.EditionKey) { // an edition describes the other record's entries
			continue
		}
		t.Fact.Arrival, t.Fact.Undoes = m.kept.ID, undoes[t.Ref]
		m.again(t.Origin, &t.Fact)
	}
}

func inShort(h core.NextHome) string {
	words := h.State.Label()
	if !h.From.IsZero() {
		words += ", from " + h.From.Long()
	}
	if h.Guarantor != 0 {
		words += ". Guarantor: " + JoinKnown(h.Guarantor.Label(), command.OrgLabel(h.Org))
	}
	return words
}
