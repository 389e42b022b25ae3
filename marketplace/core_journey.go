package marketplace

import (
	"regexp"
	"slices"
)

// Phase is one of the four parts of a journey.
type Phase string

var stepKeyForm = regexp.MustCompile(`^[a-z][a-z0-9_]{0,47}$`)

// TeamRole is what somebody is to a newcomer.
type TeamRole uint8

// The roles of a team.
const (
	TeamLead TeamRole = iota
	TeamPastoral
	TeamManager
	TeamSupervisor
	teamRoles
)

// Wish is a yes or no that may not have been said.
type Wish uint8

// The wishes.
const (
	WishUnsaid Wish = iota
	WishYes
	WishNo
)

// HomeState is how far the search for the next home has got.
type HomeState uint8

// The states of the next home.
const (
	HomeUnplanned HomeState = iota
	HomeLooking
	HomeFound
	HomeNotNeeded
)

// Guarantor is how far the search for a guarantor has got.
type Guarantor uint8

// The states of a guarantor.
const (
	GuarantorNone Guarantor = iota
	GuarantorAsked
	GuarantorAgreed
	GuarantorRefused
	GuarantorNotNeeded
)

var (
	teamSet      = enumeration{{"lead", "Recruitment lead"}, {"pastoral", "Pastoral support"}, {"manager", "Manager"}, {"supervisor", "Supervisor"}}
	wishSet      = enumeration{{"not_said", "Not answered"}, {"yes", "Yes"}, {"no", "No"}}
	nextHomeSet  = enumeration{{"not_planned", "Not planned yet"}, {"looking", "Looking"}, {"found", "Found"}, {"not_needed", "Not needed"}}
	guarantorSet = enumeration{{"not_asked", "Not asked yet"}, {"asked", "Asked"}, {"agreed", "Agreed"}, {"refused", "Refused"}, {"not_needed", "Not needed"}}
)

func (r TeamRole) String() string  { return teamSet.name(uint8(r)) }
func (w Wish) String() string      { return wishSet.name(uint8(w)) }
func (h HomeState) String() string { return nextHomeSet.name(uint8(h)) }
func (g Guarantor) String() string { return guarantorSet.name(uint8(g)) }

// TeamNamed says who has a role for an arrival. The contact and a non-member's name are sealed.
type TeamNamed struct {
	Arrival ID       `cbor:"1,keyasint"`
	Role    TeamRole `cbor:"2,keyasint,omitzero"`
	Person  ID       `cbor:"3,keyasint,omitzero"`
	Sealed  bool     `cbor:"4,keyasint,omitzero"` // without this or Person, the role is vacant
}

// AnswersGiven holds the answers of the questionnaire that changed. All but Buddy are sealed.
type AnswersGiven struct {
	Arrival ID   `cbor:"1,keyasint"`
	Buddy   Wish `cbor:"2,keyasint,omitzero"`
}

// The other states of a tick, beside [StepNotNeeded].
const (
	StepOpen    StepState = 0 // takes ticks back
	StepDone    StepState = 1
	StepPlanned StepState = 3 // for a day
)

// StepTicked ticks a step. A tick counts until another names it in Undoes. A private step seals Step, State and On.
type StepTicked struct {
	Arrival ID        `cbor:"1,keyasint"`
	Step    string    `cbor:"2,keyasint,omitempty"`
	State   StepState `cbor:"3,keyasint,omitzero"`
	On      Date      `cbor:"4,keyasint,omitzero"`
	Told    Told      `cbor:"5,keyasint,omitzero"`
	Undoes  []Ref     `cbor:"6,keyasint,omitempty"`
}

// Told is what a step passed on to somebody. Values are compared, not clocks: an earlier change can arrive later.
type Told struct {
	Lands    Instant `cbor:"1,keyasint,omitzero"`
	Airport  string  `cbor:"2,keyasint,omitempty"`
	Start    Date    `cbor:"3,keyasint,omitzero"`
	Bed      ID      `cbor:"4,keyasint,omitzero"` // the first confirmed booking
	Nights   Range   `cbor:"5,keyasint,omitzero"`
	Pickup   ID      `cbor:"6,keyasint,omitzero"`
	Buddy    ID      `cbor:"7,keyasint,omitzero"`
	Lead     ID      `cbor:"8,keyasint,omitzero"`
	Pastoral ID      `cbor:"9,keyasint,omitzero"`
	Manager  ID      `cbor:"10,keyasint,omitzero"`
	LastBed  ID      `cbor:"11,keyasint,omitzero"` // of a stay in several rooms
	InAll    int     `cbor:"12,keyasint,omitzero"` // confirmed nights
	WayIn    Instant `cbor:"13,keyasint,omitzero"` // when a host last sent an address after their yes
	OwnWay   bool    `cbor:"14,keyasint,omitzero"` // from the airport, arranged outside Settle
	OwnBed   int     `cbor:"15,keyasint,omitzero"` // nights arranged outside Settle
}

// NextHome is the state of a newcomer's search for a home after their stay.
type NextHome struct {
	State     HomeState `cbor:"1,keyasint,omitzero"`
	From      Date      `cbor:"2,keyasint,omitzero"`
	Guarantor Guarantor `cbor:"3,keyasint,omitzero"`
	Org       string    `cbor:"4,keyasint,omitempty"` // the guarantor, where that is an organisation
}

func (h NextHome) valid() bool {
	return h.State <= HomeNotNeeded && h.Guarantor <= GuarantorNotNeeded && (h.From.IsZero() || h.From.Valid()) && (h.Org == "" || validOrgCode(h.Org))
}

// NextHomePlanned replaces an arrival's [NextHome].
type NextHomePlanned struct {
	Arrival ID       `cbor:"1,keyasint"`
	Home    NextHome `cbor:"2,keyasint,omitzero"`
}

// JourneyCopied seals the fields of an entry again for another reader.
type JourneyCopied struct {
	Arrival ID         `cbor:"1,keyasint"`
	Of      Ref        `cbor:"2,keyasint,omitzero"` // zero is the arrival's name and contacts
	For     CopyReader `cbor:"3,keyasint"`
	Changes int        `cbor:"4,keyasint,omitzero"` // of the arrival, where Of is zero
}

// CopyReader is a pastoral person, or the leads of the trust to which a newcomer moved.
type CopyReader struct {
	Person ID       `cbor:"1,keyasint,omitzero"`
	Device DeviceID `cbor:"2,keyasint,omitzero"` // see [System.Replacement]
	Org    string   `cbor:"3,keyasint,omitempty"`
	// Keys counts the person's computers so far. Without a ring of theirs, a copy opens only on those that it was sealed for.
	Keys int `cbor:"4,keyasint,omitzero"`
}

func (TeamNamed) Kind() string       { return "arrival.team" }
func (AnswersGiven) Kind() string    { return "arrival.answers" }
func (StepTicked) Kind() string      { return "arrival.ticked" }
func (NextHomePlanned) Kind() string { return "arrival.home" }
func (JourneyCopied) Kind() string   { return "arrival.copied" }

func (TeamNamed) Version() uint       { return 1 }
func (AnswersGiven) Version() uint    { return 1 }
func (StepTicked) Version() uint      { return 1 }
func (NextHomePlanned) Version() uint { return 1 }
func (JourneyCopied) Version() uint   { return 1 }

// Record implements [Attached].
func (f *TeamNamed) Record() ID { return f.Arrival }

// Record implements [Attached].
func (f *AnswersGiven) Record() ID { return f.Arrival }

// Record implements [Attached].
func (f *StepTicked) Record() ID { return f.Arrival }

// Record implements [Attached].
func (f *NextHomePlanned) Record() ID { return f.Arrival }

// Record implements [Attached].
func (f *JourneyCopied) Record() ID { return f.Arrival }

const (
	maxTicks     = 512
	maxAnswers   = 256
	handOverDays = 14 // a replaced pastoral person's entries count this long: their computer may not have heard
)

// journeyLog is the fold of an arrival's journey entries.
type journeyLog struct {
	recorded Date // the day on which the arrival was recorded
	begun    Date // of the first entry
	team     [teamRoles]signed[TeamNamed]
	relieved map[ID]Date // former pastoral people
	buddy    Wish
	answers  []origin
	ticks    []signed[StepTicked]
	home     NextHome
	homeBeds []Ref // see [Arrival.noteBed]
	copies   []signed[JourneyCopied]
	edited   packEdits
}

// packEdits holds when details in a pack were last edited. Most are sealed, so a tick cannot repeat them in [Told].
type packEdits struct {
	taxi, flight, workplace, home Clock
	name                          Clock // the guest's
	numbers                       [TeamPastoral + 1]Clock
	meeter                        Clock
}

// note records a change to the arrival. edit is nil if an older version wrote the change.
func (p *packEdits) note(at Clock, edit *RecordEdited, newWorkplace bool) {
	if newWorkplace {
		p.workplace = at
	}
	if edit == nil {
		return
	}
	if slices.ContainsFunc(edit.Fields, func(f Field) bool { return f == fieldTaxi || f == fieldTaxiPhone || f == fieldTaxiFare }) {
		p.taxi = at
	}
	if slices.Contains(edit.Fields, fieldMetBy) || slices.Contains(edit.Fields, fieldMetByPhone) {
		p.meeter = at
	}
	if slices.Contains(edit.Fields, FieldFlight) || slices.Contains(edit.Fields, FieldTerminal) {
		p.flight = at
	}
	if slices.Contains(edit.Fields, FieldGivenName) || slices.Contains(edit.Fields, FieldFamilyName) {
		p.name = at
	}
}

// origin is an entry with its writer, and the trust whose leads it was sealed for.
type origin struct {
	ref   Ref
	by    ID
	org   string
	ends  Date // of the nights wanted at that time, from which its retention counts
	clock Clock
}

type signed[F any] struct {
	origin
	fact F
}

// journeyFact is a fact that the pastoral person may write too.
type journeyFact interface {
	apply(l *journeyLog, o origin, on Date) (valid bool)
}

// Pastoral returns the pastoral person, if they are a member.
func (a *Arrival) Pastoral() ID { return a.journey.team[TeamPastoral].fact.Person }

// JourneyBegun reports whether anything of the journey was written.
func (a *Arrival) JourneyBegun() bool { return !a.journey.begun.IsZero() }

// LookedAfterBy reports whether the actor keeps the arrival's journey.
func (a *Arrival) LookedAfterBy(sys *System, actor Actor, on Date) bool {
	return sys.actsFor(actor, a.Facts.Org, on) || actor.Roles != 0 && actor.Person == a.Pastoral()
}

func (a *Arrival) takeJourney(sys *System, e *Entry, actor Actor, fact journeyFact) (Outcome, string) {
	on, home := e.date(), a.journey.home
	allowed := a.LookedAfterBy(sys, actor, on) || on <= a.journey.relieved[actor.Person]+handOverDays
	if named, ok := fact.(*TeamNamed); ok && named.Role <= TeamPastoral {
		allowed = sys.actsFor(actor, a.Facts.Org, on)
	}
	if copied, ok := fact.(*JourneyCopied); ok && copied.For == (CopyReader{Org: a.Facts.Org}) {
		allowed = allowed || a.wasLedBy(sys, actor, on)
	}
	switch {
	case !allowed:
		return Void, "not_allowed"
	case !fact.apply(&a.journey, origin{e.Ref, actor.Person, a.Facts.Org, a.Facts.Wanted().To, e.Clock}, on):
		return Void, "invalid"
	case !a.JourneyBegun():
		a.journey.begun = on
	}
	if _, planned := fact.(*NextHomePlanned); planned {
		a.noteHousing(home, e)
	}
	return Applied, ""
}

func (f *TeamNamed) apply(l *journeyLog, o origin, on Date) bool {
	if f.Role >= teamRoles {
		return false
	}
	if was := l.team[f.Role].fact.Person; f.Role == TeamPastoral && !was.IsZero() {
		if l.relieved == nil {
			l.relieved = map[ID]Date{}
		}
		l.relieved[was] = on
	}
	if f.Role <= TeamPastoral && (f.Sealed || l.team[f.Role].fact.Sealed) {
		l.edited.numbers[f.Role] = o.clock
	}
	l.team[f.Role] = signed[TeamNamed]{o, *f}
	return true
}

func (f *AnswersGiven) apply(l *journeyLog, o origin, _ Date) bool {
	if f.Buddy > WishNo {
		return false
	}
	if f.Buddy != WishUnsaid {
		l.buddy = f.Buddy
	}
	l.answers = newest(append(l.answers, o), maxAnswers)
	return true
}

func (f *StepTicked) valid() bool {
	return stepKeyForm.MatchString(f.Step) && f.State <= StepPlanned && f.On.Valid()
}

func (f *StepTicked) apply(l *journeyLog, o origin, _ Date) bool {
	if f.Step != "" && !f.valid() || len(f.Undoes) > maxTicks || len(f.Told.Airport) > maxShortCode {
		return false
	}
	l.ticks = slices.DeleteFunc(l.ticks, func(t signed[StepTicked]) bool { return slices.Contains(f.Undoes, t.ref) })
	l.ticks = newest(append(l.ticks, signed[StepTicked]{o, *f}), maxTicks)
	return true
}

func (f *NextHomePlanned) apply(l *journeyLog, _ origin, _ Date) bool {
	if f.Home.valid() {
		l.home = f.Home
	}
	return f.Home.valid()
}

func (f *JourneyCopied) apply(l *journeyLog, o origin, _ Date) bool {
	l.copies = append(l.copies, signed[JourneyCopied]{o, *f})
	return true
}

// sealed returns the entries in effect that may have sealed fields.
func (l *journeyLog) sealed() []origin {
	all := slices.Clone(l.answers)
	for _, m := range l.team {
		if m.fact.Sealed {
			all = append(all, m.origin)
		}
	}
	for _, t := range l.ticks {
		if t.fact.Step == "" {
			all = append(all, t.origin)
		}
	}
	return all
}

// IsLeadAt reports whether the actor is a lead at an organisation or its successor. Being a coordinator does not count.
func (s *System) IsLeadAt(a Actor, org string, on Date) bool {
	return a.Roles.Has(RoleLead) && s.belongs(a, org, on)
}

// wasLedBy reports whether the actor is a lead at a trust for which some of the journey was sealed. After a move to
// another trust, they may be the only people who can pass its confidences on.
func (a *Arrival) wasLedBy(sys *System, actor Actor, on Date) bool {
	return slices.ContainsFunc(a.journey.sealed(), func(o origin) bool { return sys.IsLeadAt(actor, o.org, on) })
}
