package marketplace

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/differ"
)

// journeyMerge writes the journey of a duplicate again for the record that stays.
type journeyMerge struct {
	v       View
	kept    *Arrival
	other   *journeyLog
	choices *differ.Choices
	drafts  []Draft
	err     error // the first
}

// adoptJourney keeps what this record says, unless the user chose otherwise.
func (a *Arrival) adoptJourney(v View, other *journeyLog, choices *differ.Choices) ([]Draft, error) {
	m := journeyMerge{v: v, kept: a, other: other, choices: choices}
	m.team()
	m.answers()
	m.ticks()
	if home := differ.Pick(choices, "Next home", a.journey.home, other.home, NextHome.inShort); home != a.journey.home {
		m.drafts = append(m.drafts, Draft{Fact: &NextHomePlanned{Arrival: a.ID, Home: home}})
	}
	return m.drafts, m.err
}

// again repeats one of the duplicate's entries, without some of its sealed fields.
func (m *journeyMerge) again(o origin, fact Fact, without ...Field) {
	a, sys := m.kept, m.v.System()
	fields, readErr := m.other.read(m.v.Opened, o.ref)
	fields = maps.Clone(fields)
	maps.DeleteFunc(fields, func(f Field, _ string) bool { return slices.Contains(without, f) })
	have, err := m.other.confidedTo(m.v, o.ref, a.Facts.Org)
	m.err = cmp.Or(m.err, readErr, err)
	readers := func() []ID { return a.copyReaders(sys, DateOf(m.v.Now()), have) }
	m.drafts = append(m.drafts, a.journeyDraftFor(sys, fact, fields, readers))
}

func (m *journeyMerge) team() {
	for role := range teamRoles {
		own, other := m.member(&m.kept.journey, role), m.member(m.other, role)
		switch named := m.other.team[role]; {
		case role == TeamPastoral && m.other.selfNamed(m.v.System(), DateOf(m.v.Now())):
			m.choices.Drop(role.Label(), own, other) // written again, it would look like the choice of whoever merges
		case strings.HasPrefix(own, other+", "): // the same person, with contact details
		case strings.HasPrefix(other, own+", "), m.choices.Text(role.Label(), own, other) != own:
			named.fact.Arrival = m.kept.ID
			m.again(named.origin, &named.fact)
		}
	}
}

// member is empty if nobody has ever been named for the role.
func (m *journeyMerge) member(l *journeyLog, role TeamRole) string {
	if l.team[role].ref.IsZero() {
		return ""
	}
	member, err := l.readMember(m.v.Opened, role)
	m.err = cmp.Or(m.err, err)
	if p := m.v.System().Persons[member.Person]; p != nil {
		text, err := m.v.Text(p.Name)
		member.Name, m.err = text[FieldName], cmp.Or(m.err, err)
	}
	return member.Label()
}

func (m *journeyMerge) answers() {
	own, ownErr := m.kept.journey.readAnswers(m.v.Opened)
	other, otherErr := m.other.readAnswers(m.v.Opened)
	m.err = cmp.Or(m.err, ownErr, otherErr)
	var staying []Field
	for _, field := range slices.Sorted(maps.Keys(own.Texts)) {
		words := func(value string) string {
			_, text := field.Describe(value)
			return text
		}
		if text := own.Texts[field]; differ.Pick(m.choices, guestFieldLabels[field], text, other.Texts[field], words) == text {
			staying = append(staying, field)
		}
	}
	buddy := differ.Pick(m.choices, "Would like a buddy", own.Buddy, other.Buddy, Wish.Label)
	for _, o := range m.other.answers {
		m.again(o, &AnswersGiven{Arrival: m.kept.ID, Buddy: buddy}, staying...)
	}
}

func (m *journeyMerge) ticks() {
	own, ownErr := m.kept.journey.readTicks(m.v.Opened)
	other, otherErr := m.other.readTicks(m.v.Opened)
	m.err = cmp.Or(m.err, ownErr, otherErr)
	leftOut, undoes := map[Ref]bool{}, map[Ref][]Ref{}
	for _, day := range []string{DayStart, DayRegistration, DayChildren, DayAway} {
		ours, theirs := countingTick(own[day], Told{}), countingTick(other[day], Told{})
		if ours.fact.On.IsZero() || theirs.fact.On.IsZero() || ours.fact.On == theirs.fact.On {
			continue
		}
		usual, second := theirs.fact.On, ours.fact.On
		if countingTick([]signed[StepTicked]{ours, theirs}, Told{}).ref == ours.ref {
			usual, second = second, usual
		}
		keepsOurs := differ.Pick(m.choices, DayLabel(day), usual, second, Date.Long) == ours.fact.On
		for _, t := range other[day] {
			leftOut[t.ref] = keepsOurs
		}
		for _, t := range own[day] {
			undoes[theirs.ref] = append(undoes[theirs.ref], t.ref)
		}
	}
	for _, t := range m.other.ticks {
		if leftOut[t.ref] || strings.HasPrefix(t.fact.Step, editionKey) { // an edition describes the other record's entries
			continue
		}
		t.fact.Arrival, t.fact.Undoes = m.kept.ID, undoes[t.ref]
		m.again(t.origin, &t.fact)
	}
}

func (h NextHome) inShort() string {
	words := h.State.Label()
	if !h.From.IsZero() {
		words += ", from " + h.From.Long()
	}
	if h.Guarantor != 0 {
		words += ". Guarantor: " + joinKnown(h.Guarantor.Label(), OrgLabel(h.Org))
	}
	return words
}
