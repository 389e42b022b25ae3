package core

import (
	"regexp"
	"slices"
)

// Phase is one of the four parts of a journey.
type Phase string

// StepKeyForm matches up to 48 lower-case letters, digits and underscores, starting with a letter.
var StepKeyForm = regexp.MustCompile(`^[a-z][a-z0-9_]{0,47}$`)

// TeamRole is what somebody is to a newcomer.
type TeamRole uint8

// The roles of a team.
const (
	TeamLead TeamRole = iota
	TeamPastoral
	TeamManager
	TeamSupervisor
	TeamRoles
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
	teamSet      = Enumeration{{"lead", "Recruitment lead"}, {"pastoral", "Pastoral support"}, {"manager", "Manager"}, {"supervisor", "Supervisor"}}
	wishSet      = Enumeration{{"not_said", "Not answered"}, {"yes", "Yes"}, {"no", "No"}}
	nextHomeSet  = Enumeration{{"not_planned", "Not planned yet"}, {"looking", "Looking"}, {"found", "Found"}, {"not_needed", "Not needed"}}
	guarantorSet = Enumeration{{"not_asked", "Not asked yet"}, {"asked", "Asked"}, {"agreed", "Agreed"}, {"refused", "Refused"}, {"not_needed", "Not needed"}}
)

func (r TeamRole) String() string  { return teamSet.Name(uint8(r)) }
func (w Wish) String() string      { return wishSet.Name(uint8(w)) }
func (h HomeState) String() string { return nextHomeSet.Name(uint8(h)) }
func (g Guarantor) String() string { return guarantorSet.Name(uint8(g)) }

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

// Valid accepts an empty date and an empty organisation.
func (h NextHome) Valid() bool {
	return h.State <= HomeNotNeeded && h.Guarantor <= GuarantorNotNeeded && (h.From.IsZero() || h.From.Valid()) && (h.Org == "" || ValidOrgCode(h.Org))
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
	maxTicks   = 512
	maxAnswers = 256
	// HandOverDays is how long a replaced pastoral person's entries count: their computer may not have heard.
	HandOverDays = 14
)

// JourneyLog is the fold of an arrival's journey entries.
type JourneyLog struct {
	Recorded Date // the day on which the arrival was recorded
	Begun    Date // of the first entry
	Team     [TeamRoles]Authored[TeamNamed]
	relieved map[ID]Date // former pastoral people
	Buddy    Wish
	Answers  []Origin
	Ticks    []Authored[StepTicked]
	Home     NextHome
	homeBeds []Ref // see [Arrival.noteBed]
	Copies   []Authored[JourneyCopied]
	Edited   packEdits
}

// packEdits holds when details in a pack were last edited. Most are sealed, so a tick cannot repeat them in [Told].
type packEdits struct {
	Taxi, Flight, Workplace, Home Clock
	Name                          Clock // the guest's
	Numbers                       [TeamPastoral + 1]Clock
	Meeter                        Clock
}

// note records a change to the arrival. edit is nil if an older version wrote the change.
func (p *packEdits) note(at Clock, edit *RecordEdited, newWorkplace bool) {
	if newWorkplace {
		p.Workplace = at
	}
	if edit == nil {
		return
	}
	if slices.ContainsFunc(edit.Fields, func(f Field) bool { return f == FieldTaxi || f == FieldTaxiPhone || f == FieldTaxiFare }) {
		p.Taxi = at
	}
	if slices.Contains(edit.Fields, FieldMetBy) || slices.Contains(edit.Fields, FieldMetByPhone) {
		p.Meeter = at
	}
	if slices.Contains(edit.Fields, FieldFlight) || slices.Contains(edit.Fields, FieldTerminal) {
		p.Flight = at
	}
	if slices.Contains(edit.Fields, FieldGivenName) || slices.Contains(edit.Fields, FieldFamilyName) {
		p.Name = at
	}
}

// Origin is an entry with its writer, and the trust whose leads it was sealed for.
type Origin struct {
	Ref   Ref
	By    ID
	Org   string
	ends  Date // of the nights wanted at that time, from which its retention counts
	Clock Clock
}

// Authored is a fact with the entry that holds it.
type Authored[F any] struct {
	Origin
	Fact F
}

// JourneyFact is a fact that the pastoral person may write too.
type JourneyFact interface {
	apply(l *JourneyLog, o Origin, on Date) (valid bool)
}

// Pastoral returns the pastoral person, if they are a member.
func (a *Arrival) Pastoral() ID { return a.Journey.Team[TeamPastoral].Fact.Person }

// JourneyBegun reports whether anything of the journey was written.
func (a *Arrival) JourneyBegun() bool { return !a.Journey.Begun.IsZero() }

// LookedAfterBy reports whether the actor keeps the arrival's journey.
func (a *Arrival) LookedAfterBy(sys *System, actor Actor, on Date) bool {
	return sys.ActsFor(actor, a.Facts.Org, on) || actor.Roles != 0 && actor.Person == a.Pastoral()
}

func (a *Arrival) takeJourney(sys *System, e *Entry, actor Actor, fact JourneyFact) (Outcome, string) {
	on, home := e.Date(), a.Journey.Home
	allowed := a.LookedAfterBy(sys, actor, on) || on <= a.Journey.relieved[actor.Person]+HandOverDays
	if named, ok := fact.(*TeamNamed); ok && named.Role <= TeamPastoral {
		allowed = sys.ActsFor(actor, a.Facts.Org, on)
	}
	if copied, ok := fact.(*JourneyCopied); ok && copied.For == (CopyReader{Org: a.Facts.Org}) {
		allowed = allowed || a.WasLedBy(sys, actor, on)
	}
	switch {
	case !allowed:
		return Void, "not_allowed"
	case !fact.apply(&a.Journey, Origin{e.Ref, actor.Person, a.Facts.Org, a.Facts.Wanted().To, e.Clock}, on):
		return Void, "invalid"
	case !a.JourneyBegun():
		a.Journey.Begun = on
	}
	if _, planned := fact.(*NextHomePlanned); planned {
		a.noteHousing(home, e)
	}
	return Applied, ""
}

func (f *TeamNamed) apply(l *JourneyLog, o Origin, on Date) bool {
	if f.Role >= TeamRoles {
		return false
	}
	if was := l.Team[f.Role].Fact.Person; f.Role == TeamPastoral && !was.IsZero() {
		if l.relieved == nil {
			l.relieved = map[ID]Date{}
		}
		l.relieved[was] = on
	}
	if f.Role <= TeamPastoral && (f.Sealed || l.Team[f.Role].Fact.Sealed) {
		l.Edited.Numbers[f.Role] = o.Clock
	}
	l.Team[f.Role] = Authored[TeamNamed]{o, *f}
	return true
}

func (f *AnswersGiven) apply(l *JourneyLog, o Origin, _ Date) bool {
	if f.Buddy > WishNo {
		return false
	}
	if f.Buddy != WishUnsaid {
		l.Buddy = f.Buddy
	}
	l.Answers = newest(append(l.Answers, o), maxAnswers)
	return true
}

// Valid checks the form of the step's key, but not that the step exists.
func (f *StepTicked) Valid() bool {
	return StepKeyForm.MatchString(f.Step) && f.State <= StepPlanned && f.On.Valid()
}

func (f *StepTicked) apply(l *JourneyLog, o Origin, _ Date) bool {
	if f.Step != "" && !f.Valid() || len(f.Undoes) > maxTicks || len(f.Told.Airport) > MaxShortCode {
		return false
	}
	l.Ticks = slices.DeleteFunc(l.Ticks, func(t Authored[StepTicked]) bool { return slices.Contains(f.Undoes, t.Ref) })
	l.Ticks = newest(append(l.Ticks, Authored[StepTicked]{o, *f}), maxTicks)
	return true
}

func (f *NextHomePlanned) apply(l *JourneyLog, _ Origin, _ Date) bool {
	if f.Home.Valid() {
		l.Home = f.Home
	}
	return f.Home.Valid()
}

func (f *JourneyCopied) apply(l *JourneyLog, o Origin, _ Date) bool {
	l.Copies = append(l.Copies, Authored[JourneyCopied]{o, *f})
	return true
}

// Sealed returns the entries in effect that may have sealed fields.
func (l *JourneyLog) Sealed() []Origin {
	all := slices.Clone(l.Answers)
	for _, m := range l.Team {
		if m.Fact.Sealed {
			all = append(all, m.Origin)
		}
	}
	for _, t := range l.Ticks {
		if t.Fact.Step == "" {
			all = append(all, t.Origin)
		}
	}
	return all
}

// WasLedBy reports whether the actor is a lead at a trust for which some of the journey was sealed. After a move to
// another trust, they may be the only people who can pass its confidences on.
func (a *Arrival) WasLedBy(sys *System, actor Actor, on Date) bool {
	return slices.ContainsFunc(a.Journey.Sealed(), func(o Origin) bool { return sys.IsLeadAt(actor, o.Org, on) })
}
