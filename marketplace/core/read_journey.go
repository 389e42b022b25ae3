package core

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
)

// Label returns the phase as a heading.
func (p Phase) Label() string {
	switch p {
	case "before":
		return "Before arrival"
	case "to six months":
		return "Up to 6 months"
	}
	return plural.Capital(string(p))
}

// Label returns the role as people say it.
func (r TeamRole) Label() string { return teamSet.Label(uint8(r)) }

// Label returns the wish as people say it.
func (w Wish) Label() string { return wishSet.Label(uint8(w)) }

// Label returns the state's display name.
func (h HomeState) Label() string { return nextHomeSet.Label(uint8(h)) }

// Label returns the state's display name.
func (g Guarantor) Label() string { return guarantorSet.Label(uint8(g)) }

// TeamMember is who has a role for a newcomer.
type TeamMember struct {
	Named   bool
	Person  ID // zero for a non-member
	Name    string
	Contact string
	Gone    bool // has left, or is no longer a lead there

	Corrected Clock // when Contact last followed a change in the member's own details
}

// Label returns the member in a line.
func (m TeamMember) Label() string {
	name := cmp.Or(m.Name, "Name not available on this computer")
	switch {
	case !m.Named:
		return "Nobody yet"
	case m.Gone:
		return name + ", who has left this role"
	case m.Contact != "":
		return name + ", " + m.Contact
	}
	return name
}

// HidesTicks reports whether some private tick is missing from those that were read.
func (l *JourneyLog) HidesTicks(read map[string][]Authored[StepTicked]) bool {
	n := 0
	for _, ticks := range read {
		n += len(ticks)
	}
	return n < len(l.Ticks)
}

// Opener is [command.View.Opened].
type Opener = func(Ref) (map[Field]string, error)

// Read opens an entry, or else its newest copy that opens here.
func (l *JourneyLog) Read(open Opener, ref Ref) (fields map[Field]string, err error) {
	if !ref.IsZero() {
		if fields, err = open(ref); err != nil || len(fields) > 0 {
			return fields, err
		}
	}
	changes := -1
	for _, c := range slices.Backward(l.Copies) {
		if c.Fact.Of != ref || c.Fact.Changes <= changes {
			continue
		}
		copied, err := open(c.Ref)
		if err != nil {
			return nil, err
		}
		if len(copied) > 0 {
			fields, changes = copied, c.Fact.Changes
		}
	}
	return fields, nil
}

// ReadTicks returns the ticks by step, without private ones that do not open here.
func (l *JourneyLog) ReadTicks(open Opener) (map[string][]Authored[StepTicked], error) {
	all := map[string][]Authored[StepTicked]{}
	for _, t := range l.Ticks {
		if f := &t.Fact; f.Step == "" {
			fields, err := l.Read(open, t.Ref)
			if err != nil {
				return nil, err
			}
			if _, err := fmt.Sscan(fields[FieldTick], &f.Step, &f.State, &f.On); err != nil || !f.Valid() {
				continue
			}
		}
		all[t.Fact.Step] = append(all[t.Fact.Step], t)
	}
	return all, nil
}

// ReadMember returns who was named for a role. The caller adds the name of a member.
func (l *JourneyLog) ReadMember(open Opener, role TeamRole) (TeamMember, error) {
	named := l.Team[role]
	if !named.Fact.Sealed {
		return TeamMember{Named: !named.Fact.Person.IsZero(), Person: named.Fact.Person}, nil
	}
	fields, err := l.Read(open, named.Ref)
	return TeamMember{Named: true, Person: named.Fact.Person, Name: fields[FieldName], Contact: fields[FieldPhone]}, err
}

// Uncopied returns the sealed entries in effect that a reader cannot open yet, or only as sealed for a stay that ended
// before a day.
func (l *JourneyLog) Uncopied(to CopyReader, ends Date) []Origin {
	return slices.DeleteFunc(l.Sealed(), func(o Origin) bool {
		wrote := o.By == to.Person && (to.Device.IsZero() || to.Device == o.Ref.Device)
		return (wrote || o.Org == to.Org) && o.ends >= ends || l.Copied(o.Ref, to, 0, ends)
	})
}

// Copied reports whether the reader has a copy of the entry that covers at least these changes and this end date.
func (l *JourneyLog) Copied(of Ref, to CopyReader, changes int, ends Date) bool {
	return slices.ContainsFunc(l.Copies, func(c Authored[JourneyCopied]) bool {
		return c.Fact.Of == of && c.Fact.For == to && c.Fact.Changes >= changes && c.ends >= ends
	})
}

// Someone who appointed themselves is sent new confidences like any other lead or pastoral person. They get earlier
// ones only when a lead shares them.

// SelfNamed reports whether the pastoral person named themselves, other than as a lead whom someone else appointed.
func (l *JourneyLog) SelfNamed(sys *System, on Date) bool {
	named := l.Team[TeamPastoral]
	if named.Fact.Person.IsZero() || !sys.mayBeUsedBy(named.Ref.Device, named.Fact.Person) {
		return false
	}
	isLead := func(a Actor) bool { return sys.IsLeadAt(a, named.Org, on) }
	_, namer := sys.StandingOf(named.Ref)
	return !isLead(namer) || sys.selfAppointedIn(namer.Person, sys.Persons[namer.Person].termsTo(named.Ref), isLead)
}

// AwaitsSharing reports whether some answers or private steps are still only for a former organisation's leads.
func (a *Arrival) AwaitsSharing() bool {
	return len(a.Journey.Uncopied(CopyReader{Org: a.Facts.Org}, 0)) > 0
}

// Lead returns the named recruitment lead, or who recorded the arrival.
func (a *Arrival) Lead() ID {
	if named := a.Journey.Team[TeamLead]; !named.Ref.IsZero() {
		return named.Fact.Person
	}
	return a.By
}

// NextHome returns the plan for after their stay.
func (a *Arrival) NextHome() NextHome { return a.Journey.Home }

// AppointedByAnother reports whether someone else made a confidant a lead at the arrival's trust, or its pastoral person.
func (a *Arrival) AppointedByAnother(sys *System, person ID, on Date) bool {
	isLead := func(who Actor) bool { return sys.IsLeadAt(who, a.Facts.Org, on) }
	p := sys.Persons[person]
	return p != nil && isLead(Actor{Org: p.Org, Roles: p.Roles}) && !sys.AppointedThemselves(person, isLead) ||
		person == a.Pastoral() && !a.Journey.SelfNamed(sys, on)
}
