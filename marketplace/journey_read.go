package marketplace

import (
	"fmt"
	"maps"
	"slices"
)

// readerOf returns a person as the reader of copies. They need new ones when it changes.
func (s *System) readerOf(person ID) CopyReader {
	r := CopyReader{Person: person, Device: s.Replacement(person)}
	for _, d := range s.Devices {
		if d.Person == person {
			r.Keys++
		}
	}
	return r
}

// Lead returns the named recruitment lead, or who recorded the arrival.
func (a *Arrival) Lead() ID {
	if named := a.journey.team[TeamLead]; !named.ref.IsZero() {
		return named.fact.Person
	}
	return a.By
}

// NextHome returns the plan for after their stay.
func (a *Arrival) NextHome() NextHome { return a.journey.home }

// opener is [View.Opened].
type opener = func(Ref) (map[Field]string, error)

// read opens an entry, or else its newest copy that opens here.
func (l *journeyLog) read(open opener, ref Ref) (fields map[Field]string, err error) {
	if !ref.IsZero() {
		if fields, err = open(ref); err != nil || len(fields) > 0 {
			return fields, err
		}
	}
	changes := -1
	for _, c := range slices.Backward(l.copies) {
		if c.fact.Of != ref || c.fact.Changes <= changes {
			continue
		}
		copied, err := open(c.ref)
		if err != nil {
			return nil, err
		}
		if len(copied) > 0 {
			fields, changes = copied, c.fact.Changes
		}
	}
	return fields, nil
}

// OpenedBy is [Arrival.Opened], or for the pastoral person the copy that they were given.
func (a *Arrival) OpenedBy(actor Actor, open func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	fields, err := a.Opened(open)
	if _, named := fields[FieldGivenName]; named || err != nil || actor.Roles == 0 || actor.Person != a.Pastoral() {
		return fields, err
	}
	return a.journey.read(open, Ref{})
}

// readAnswers merges the answers. The later one counts, question by question.
func (l *journeyLog) readAnswers(open opener) (Answers, error) {
	all := Answers{Given: len(l.answers) > 0, Buddy: l.buddy, Texts: map[Field]string{}}
	for _, o := range l.answers {
		fields, err := l.read(open, o.ref)
		if err != nil {
			return all, err
		}
		maps.Copy(all.Texts, fields)
	}
	return all, nil
}

// readTicks returns the ticks by step, without private ones that do not open here.
func (l *journeyLog) readTicks(open opener) (map[string][]signed[StepTicked], error) {
	all := map[string][]signed[StepTicked]{}
	for _, t := range l.ticks {
		if f := &t.fact; f.Step == "" {
			fields, err := l.read(open, t.ref)
			if err != nil {
				return nil, err
			}
			if _, err := fmt.Sscan(fields[fieldTick], &f.Step, &f.State, &f.On); err != nil || !f.valid() {
				continue
			}
		}
		all[t.fact.Step] = append(all[t.fact.Step], t)
	}
	return all, nil
}

// readMember returns who was named for a role. The caller adds the name of a member.
func (l *journeyLog) readMember(open opener, role TeamRole) (TeamMember, error) {
	named := l.team[role]
	if !named.fact.Sealed {
		return TeamMember{Named: !named.fact.Person.IsZero(), Person: named.fact.Person}, nil
	}
	fields, err := l.read(open, named.ref)
	return TeamMember{Named: true, Person: named.fact.Person, Name: fields[FieldName], Contact: fields[FieldPhone]}, err
}

// uncopied returns the sealed entries in effect that a reader cannot open yet, or only as sealed for a stay that ended
// before a day.
func (l *journeyLog) uncopied(to CopyReader, ends Date) []origin {
	return slices.DeleteFunc(l.sealed(), func(o origin) bool {
		wrote := o.by == to.Person && (to.Device.IsZero() || to.Device == o.ref.Device)
		return (wrote || o.org == to.Org) && o.ends >= ends || l.copied(o.ref, to, 0, ends)
	})
}

func (l *journeyLog) copied(of Ref, to CopyReader, changes int, ends Date) bool {
	return slices.ContainsFunc(l.copies, func(c signed[JourneyCopied]) bool {
		return c.fact.Of == of && c.fact.For == to && c.fact.Changes >= changes && c.ends >= ends
	})
}
