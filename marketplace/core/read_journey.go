package core

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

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
func (l *JourneyLog) HidesTicks(read map[string][]Signed[StepTicked]) bool {
	n := 0
	for _, ticks := range read {
		n += len(ticks)
	}
	return n < len(l.Ticks)
}

// AfterPack returns the ticks that follow the last pack's and have a prefix, without it.
func (l *JourneyLog) AfterPack(prefix string) (steps []string) {
	for _, t := range slices.Backward(l.Ticks) {
		if t.Fact.Step == StepPack {
			break
		}
		if rest, ok := strings.CutPrefix(t.Fact.Step, prefix); ok {
			steps = slices.Insert(steps, 0, rest)
		}
	}
	return steps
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
func (l *JourneyLog) ReadTicks(open Opener) (map[string][]Signed[StepTicked], error) {
	all := map[string][]Signed[StepTicked]{}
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

func (l *JourneyLog) Copied(of Ref, to CopyReader, changes int, ends Date) bool {
	return slices.ContainsFunc(l.Copies, func(c Signed[JourneyCopied]) bool {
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

// An arrival's unanswered call is a private tick, so that it is encrypted, passed on and erased like one. A tick has
// only a day, so its key holds the time. No journey has such a step, and older versions pass over it.
const (
	NoAnswerKey   = "no_answer_at_"
	NoAnswerClock = "1504"
)

// UnansweredAt returns the time of the call, if the tick records one.
func (f *StepTicked) UnansweredAt() (Instant, bool) {
	clock, ok := strings.CutPrefix(f.Step, NoAnswerKey)
	if !ok || f.State != StepDone {
		return 0, false
	}
	at, err := time.ParseInLocation(time.DateOnly+NoAnswerClock, f.On.String()+clock, London)
	return InstantOf(at), err == nil
}

func IsCheckIn(key string) bool { return strings.HasPrefix(key, "checkin_") }

// Unanswered returns the calls since the last contact, oldest first. ticks is from [JourneyLog.ReadTicks].
func (l *JourneyLog) Unanswered(ticks map[string][]Signed[StepTicked]) (calls []Signed[StepTicked]) {
	var events []Signed[StepTicked]
	for key, some := range ticks {
		if strings.HasPrefix(key, NoAnswerKey) {
			events = append(events, some...)
		}
	}
	if events == nil {
		return nil
	}
	for key, some := range ticks {
		if key == DayHeard || IsCheckIn(key) {
			events = append(events, some...)
		}
	}
	position := func(t Signed[StepTicked]) int {
		return slices.IndexFunc(l.Ticks, func(x Signed[StepTicked]) bool { return x.Ref == t.Ref })
	}
	slices.SortFunc(events, func(x, y Signed[StepTicked]) int { return position(x) - position(y) })
	for _, t := range events {
		if _, missed := t.Fact.UnansweredAt(); missed {
			calls = append(calls, t)
		} else if t.Fact.Step == DayHeard && t.Fact.State == StepPlanned || IsCheckIn(t.Fact.Step) && t.Fact.State == StepDone {
			calls = slices.DeleteFunc(calls, func(call Signed[StepTicked]) bool { return call.Fact.On <= t.Fact.On })
		}
	}
	return calls
}
