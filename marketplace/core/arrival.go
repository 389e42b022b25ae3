package core

import (
	"fmt"
	"slices"
	"strings"
)

// Arrival is the fold of an arrival's entries.
type Arrival struct {
	ID     ID
	Facts  ArrivalFacts
	Closed bool
	Reason Reason
	Last   Ref         // the entry whose private part holds alias and names
	Apart  []HeldField // fields held by other entries after concurrent edits; see Opened
	By     ID          // the person who recorded it

	LandsSince   Instant // when the time of the landing was last changed
	AirportSince Instant // and the airport
	LastClosed   Clock   // even if it has been reopened

	Arranged  []Arrangement
	Calls     []Call
	HelpCalls []Call // for volunteers
	Resident  bool   // already lives here: see [ColleagueRecorded]

	JoinedTo ID   // the record that stays, if this one is a duplicate; see [amend.SamePerson]
	Erased   bool // at the person's request; see [ArrivalErased]

	Absorbed []ID  // duplicates that were joined to this record
	ErasedIn []Ref // the entries that say so
	Changes  int   // in effect
	Journey  JourneyLog
	orgSince Instant // when it went to another organisation

	Replaced []Replaced // changes that a concurrent edit overwrote, the newest last
	Heads    []Ref      // see [Merged]

	Former       []FormerOrg // oldest first
	MovingTo     string      // see [ArrivalMoveAsked]
	MovingToSite string
	SealedApart  bool // the last change was a move, and left fields in entries that were sealed before it

	taxiSince Instant // when transport was last arranged outside Settle

	Housing Housing `json:"-"`
}

// ArrivalFacts describes a colleague who comes from overseas. Names, contacts and flight number are sealed to the
// organisation's leads; the alias is plain text. Route, needs and languages are sealed too, so entries and folds lack
// them: see [ArrivalFacts.Unsealed].
type ArrivalFacts struct {
	Org       string   `cbor:"1,keyasint"`
	Site      string   `cbor:"2,keyasint,omitempty"`
	Group     string   `cbor:"3,keyasint"` // staff group code
	Route     Route    `cbor:"4,keyasint,omitzero"`
	At        Instant  `cbor:"5,keyasint"`
	Airport   string   `cbor:"6,keyasint,omitempty"` // IATA code
	Nights    int      `cbor:"7,keyasint,omitzero"`
	Needs     Needs    `cbor:"8,keyasint,omitzero"`
	Budget    Pence    `cbor:"9,keyasint,omitzero"` // per week; zero if not given
	Languages []string `cbor:"10,keyasint,omitempty"`
	Import    [16]byte `cbor:"11,keyasint,omitzero"`
}

// ArrivalRecorded creates an arrival.
type ArrivalRecorded struct {
	Facts ArrivalFacts `cbor:"1,keyasint"`
}

// ArrivalChanged replaces what was recorded.
type ArrivalChanged struct {
	Facts ArrivalFacts `cbor:"1,keyasint"`
}

// ArrivalClosed records that the newcomer will not come, or has settled in.
type ArrivalClosed struct {
	Reason Reason `cbor:"1,keyasint,omitzero"`
}

// ArrivalReopened undoes ArrivalClosed.
type ArrivalReopened struct{}

func (ArrivalRecorded) Kind() string { return "arrival.recorded" }
func (ArrivalChanged) Kind() string  { return "arrival.changed" }
func (ArrivalClosed) Kind() string   { return "arrival.closed" }
func (ArrivalReopened) Kind() string { return "arrival.reopened" }

func (ArrivalRecorded) Version() uint { return 1 }
func (ArrivalChanged) Version() uint  { return 1 }
func (ArrivalClosed) Version() uint   { return 1 }
func (ArrivalReopened) Version() uint { return 1 }

// Personal holds the details of an arrival that only their organisation's leads may read. All fields are optional.
type Personal struct {
	Given, Family string
	Email, Phone  string
	Flight        string
	Note          string
	Reference     string // their id in the organisation's spreadsheet
	Terminal      string

	Taxi, TaxiPhone string // the firm that takes them from the airport
	Wish            string // about a volunteer; see [Personal.VolunteerWish]
	TaxiFare        string // who pays, in words for the pack
	WomensRoom      string // whether they can have a room for women: "yes", "no" or empty

	MetBy, MetByPhone string // see [Personal.Meeter]

	Buddy, BuddyPhone, Mentor, MentorPhone string // see [Personal.Helper]
}

// These sealed fields each store one text of [Personal].
const (
	FieldTaxiFare   Field = 194
	FieldWomensRoom Field = 227
	FieldMetBy      Field = 250
	FieldMetByPhone Field = 251

	FieldBuddy       Field = 290
	FieldBuddyPhone  Field = 291
	FieldMentor      Field = 292
	FieldMentorPhone Field = 293
)

// PersonalField ties one text of [Personal] to the sealed field that stores it.
type PersonalField struct {
	Field  Field
	Name   string // in messages
	MaxLen int
	added  bool // older versions drop it when they edit; true of every new field
	Text   *string
}

// Texts lists the fields of p. Sealing, reading and importing use this list.
func (p *Personal) Texts() []PersonalField {
	return []PersonalField{
		{FieldGivenName, "given name", MaxName, false, &p.Given},
		{FieldFamilyName, "family name", MaxName, false, &p.Family},
		{FieldPhone, "telephone number", MaxName, false, &p.Phone},
		{FieldEmail, "email", MaxName, false, &p.Email},
		{FieldFlight, "flight", MaxName, false, &p.Flight},
		{FieldTerminal, "terminal", MaxName, true, &p.Terminal},
		{FieldNote, "note", MaxProse, false, &p.Note},
		{FieldReference, "reference", MaxName, false, &p.Reference},
		{FieldTaxi, "taxi firm", MaxName, true, &p.Taxi},
		{FieldTaxiPhone, "taxi phone number", MaxName, true, &p.TaxiPhone},
		{FieldVolunteerWish, "wish about a volunteer", MaxProse, true, &p.Wish},
		{FieldTaxiFare, "taxi fare", MaxName, true, &p.TaxiFare},
		{FieldWomensRoom, "answer about rooms for women", MaxName, true, &p.WomensRoom},
		{FieldMetBy, "name for the pickup", MaxName, true, &p.MetBy},
		{FieldMetByPhone, "phone number for the pickup", MaxName, true, &p.MetByPhone},
		{FieldBuddy, "buddy’s name", MaxName, true, &p.Buddy},
		{FieldBuddyPhone, "buddy’s phone number", MaxName, true, &p.BuddyPhone},
		{FieldMentor, "mentor’s name", MaxName, true, &p.Mentor},
		{FieldMentorPhone, "mentor’s phone number", MaxName, true, &p.MentorPhone},
	}
}

// Needs, languages, route and the refugee staff group can reveal faith, health or origin. Commands take them in
// [ArrivalFacts] and write them as sealed fields. Older versions write them as plain facts, so readers merge both.
//
// Everybody can see which fields an edit changed. So all needs are one field, and the group lies within the route's.
const (
	FieldNeeds     Field = 50 // the set as a number; in a request, of the whole party
	FieldLanguages Field = 51 // codes with commas between
	FieldRoute     Field = 52 // its number, then a space and the staff group where that is sealed
)

// ColleagueRecorded creates the record of an international colleague who already lives here. It folds to an [Arrival]
// that has pairings, answers and a team, but is in no list of arrivals and lacks no bed. Facts.At is when it was saved.
type ColleagueRecorded ArrivalRecorded

// Kind implements [Fact].
func (ColleagueRecorded) Kind() string { return "colleague.recorded" }

// Version implements [Fact].
func (ColleagueRecorded) Version() uint { return 1 }

// RouteFactKey is the key of the route in [ArrivalFacts], as [RecordEdited] lists it.
const RouteFactKey = 4

// ArrivalShape lists the sealed fields and plain facts that are merged when an arrival is edited.
var ArrivalShape = RecordShape{
	fields: append(personalFields(false), FieldAlias, FieldNeeds, FieldLanguages, FieldRoute),
	added:  append(personalFields(true), FieldNeeds, FieldLanguages, FieldRoute),
	facts: map[uint]string{
		1: "organisation", 2: "site", 3: "staff group", RouteFactKey: "route", 5: "landing", 6: "airport", 7: "nights", 8: "needs", 9: "budget", 10: "languages",
	},
}

func personalFields(onlyAdded bool) (fields []Field) {
	for _, f := range new(Personal).Texts() {
		if f.added || !onlyAdded {
			fields = append(fields, f.Field)
		}
	}
	return fields
}

// GapKind says what a newcomer's plan lacks.
type GapKind uint8

// The kinds of gap, the worst first.
const (
	GapBed          GapKind = iota + 1 // nights without a bed
	GapDouble                          // two beds for the same nights
	GapClosed                          // will not come, and is still booked or met
	GapPickup                          // nobody to meet them
	GapAstray                          // a bed for nights on which they are not here
	GapTwoDrivers                      // a volunteer expects them but is not needed
	GapCountedTwice                    // noted in two rooms for one night
	GapMisfit                          // a room or help that no longer fits; never stored
)

// Wanted returns the nights for which the arrival needs a bed, from the landing on. A landing before 04:00 also needs
// the night in progress. If no number of nights is recorded, it returns one night.
func (f *ArrivalFacts) Wanted() Range {
	from := f.At.Date()
	if f.At.Time().In(London).Hour() < 4 {
		from--
	}
	return Range{from, from + Date(max(f.Nights, 1))}
}

// Limits for an arrival's fields.
const (
	MaxNights    = 1200
	MaxShortCode = 24 // a staff group, a site, an outcode
	MaxLanguages = 24
)

// FoldArrival folds an arrival's entries. The arrival is nil while no birth is in effect.
func FoldArrival(sys *System, entries []*Entry) (*Arrival, []Verdict) {
	var a *Arrival
	m := newMerger(&ArrivalShape, sys, entries)
	verdicts := foldEach(sys, withoutRetracted(sys, entries), func(e *Entry, actor Actor) (Outcome, string) {
		if birth, ok := e.Fact.(*ArrivalRecorded); ok {
			return recordArrival(sys, &a, e, actor, birth)
		}
		if birth, ok := e.Fact.(*ColleagueRecorded); ok {
			return recordArrival(sys, &a, e, actor, (*ArrivalRecorded)(birth))
		}
		if fact, ok := e.Fact.(JourneyFact); ok && a != nil {
			return a.takeJourney(sys, e, actor, fact)
		}
		switch {
		case a == nil:
			return Waiting, "birth"
		case !sys.ActsFor(actor, a.Facts.Org, e.Date()):
			return Void, "not_allowed"
		}
		switch fact := e.Fact.(type) {
		case *ArrivalChanged:
			return a.change(sys, e, actor, &fact.Facts, &m)
		case *RecordEdited:
			return m.judge(e)
		case *ArrivalStep:
			return a.takeStep(e, fact)
		case *ArrivalCall:
			return a.openCall(e, fact)
		case *CallTurn:
			return a.takeTurn(e, fact)
		case *ArrivalJoined:
			return a.takeJoin(fact)
		case *ArrivalMoveAsked:
			return a.takeMoveRequest(fact)
		case *ArrivalErased:
			return a.takeErasure(e, fact)
		case *ArrivalClosed:
			if a.Closed {
				return Void, "closed"
			}
			a.Closed, a.Reason, a.LastClosed = true, fact.Reason, e.Clock
			return Applied, ""
		case *ArrivalReopened:
			if !a.Closed {
				return Void, "open"
			}
			a.Closed, a.Reason, a.JoinedTo = false, ReasonOther, ID{}
			return Applied, ""
		}
		return Void, "misplaced"
	})
	return a, verdicts
}

func recordArrival(sys *System, a **Arrival, e *Entry, actor Actor, fact *ArrivalRecorded) (Outcome, string) {
	switch {
	case e.Subject != SubjectOf(e.Ref) || *a != nil:
		return Void, "born_already"
	case !fact.Facts.valid():
		return Void, "invalid"
	case !sys.ActsFor(actor, fact.Facts.Org, e.Date()):
		return Void, "not_allowed"
	}
	*a = &Arrival{ID: e.Subject, Facts: fact.Facts.Clone(), Last: e.Ref, By: actor.Person, Journey: JourneyLog{Recorded: e.Date()}}
	_, (*a).Resident = e.Fact.(*ColleagueRecorded)
	return Applied, ""
}

// change applies the values that the author edited. An older version does not list them, so its change replaces
// everything. The import key never changes.
func (a *Arrival) change(sys *System, e *Entry, actor Actor, next *ArrivalFacts, m *merger) (Outcome, string) {
	switch {
	case !next.valid():
		return Void, "invalid"
	case !sys.ActsFor(actor, next.Org, e.Date()):
		return Void, "not_allowed"
	}
	m.begin(a.Last)
	facts := mergeChange(m, e, actor.Person, a.Facts, *next, func(merged *ArrivalFacts) bool {
		merged.Org = next.Org
		return true
	})
	next = &facts
	a.Journey.Edited.note(e.Clock, m.edits[e.Ref], next.Site != a.Facts.Site)
	if next.At != a.Facts.At {
		a.LandsSince = e.Clock.Instant()
	}
	if next.Airport != a.Facts.Airport {
		a.AirportSince = e.Clock.Instant()
	}
	moves := next.Org != a.Facts.Org
	if moves {
		a.noteMove(e)
	}
	a.Changes++
	key := a.Facts.Import
	state := m.mergeState(e.Ref).Value()
	a.Facts, a.Last, a.Apart, a.Heads, a.Replaced = next.Clone(), e.Ref, state.Apart, state.Heads, state.Replaced
	a.Facts.Import, a.SealedApart = key, moves && len(a.Apart) > 0
	return Applied, ""
}

// Clone returns a copy with its own list of languages.
func (f *ArrivalFacts) Clone() ArrivalFacts {
	c := *f
	c.Languages = slices.Clone(f.Languages)
	return c
}

func (f *ArrivalFacts) valid() bool {
	return ValidOrgCode(f.Org) && f.At.Valid() && f.Group != "" && len(f.Group) <= MaxShortCode && len(f.Site) <= MaxShortCode &&
		len(f.Airport) <= MaxShortCode && f.Nights >= 0 && f.Nights <= MaxNights && f.Budget >= 0 && f.Budget <= MaxWeek &&
		ValidLanguages(f.Languages)
}

// ValidLanguages checks only the number of codes and that each has 2 to 12 bytes.
func ValidLanguages(codes []string) bool {
	if len(codes) > MaxLanguages {
		return false
	}
	for _, c := range codes {
		if len(c) < 2 || len(c) > 12 {
			return false
		}
	}
	return true
}

// StepState is the state of a step of an arrival's journey.
type StepState uint8

// StepNotNeeded means that the step is arranged outside Settle.
const StepNotNeeded StepState = 2

// ArrivalStep sets the state of one step of an arrival's journey, or undoes that. It is attached to its arrival.
// Unknown steps and states have no effect.
type ArrivalStep struct {
	Arrival ID        `cbor:"1,keyasint"`
	Step    string    `cbor:"2,keyasint,omitempty"`
	State   StepState `cbor:"3,keyasint,omitzero"`
	Days    Range     `cbor:"4,keyasint,omitzero"` // the days that it applies to
	Undoes  Ref       `cbor:"5,keyasint,omitzero"`
}

// Record implements [Attached].
func (f *ArrivalStep) Record() ID { return f.Arrival }

// Kind implements [Fact].
func (ArrivalStep) Kind() string { return "arrival.step" }

// Version implements [Fact].
func (ArrivalStep) Version() uint { return 1 }

// GapSteps maps each kind of gap to the step that closes it.
var GapSteps = map[GapKind]string{GapBed: "bed_booked", GapPickup: "pickup_arranged", GapAstray: "bed_dates"}

// TaxiForKey starts the step that says which landing some transport was arranged for.
const TaxiForKey = "pickup_for "

// LandingKey identifies the time and airport of the landing, in a step that starts with [TaxiForKey].
func (f *ArrivalFacts) LandingKey() string { return fmt.Sprint(int64(f.At), " ", f.Airport) }

const maxArrangements = 32

// Arrangement is something that a lead has taken care of outside Settle: a hotel, a cousin, the train.
type Arrangement struct {
	Gap  GapKind
	Days Range // nights with a bed; for the others the day of the landing, so that it lapses when the flight moves
	Said Ref
	At   Instant // when it was recorded
}

func (a *Arrival) takeStep(e *Entry, fact *ArrivalStep) (Outcome, string) {
	if !fact.Undoes.IsZero() {
		a.Arranged = slices.DeleteFunc(a.Arranged, func(x Arrangement) bool { return x.Said == fact.Undoes })
		return Applied, ""
	}
	for kind, step := range GapSteps {
		if step != fact.Step || fact.State != StepNotNeeded {
			continue
		}
		if !fact.Days.Valid() {
			return Void, "invalid"
		}
		a.Arranged = newest(append(a.Arranged, Arrangement{kind, fact.Days, e.Ref, e.Clock.Instant()}), maxArrangements)
		if kind == GapPickup {
			a.taxiSince = e.Clock.Instant()
		}
		if kind == GapBed {
			a.noteBed(fact.Days, e.Ref)
		}
	}
	if landing, ok := strings.CutPrefix(fact.Step, TaxiForKey); ok && landing != a.Facts.LandingKey() {
		a.taxiSince = 0 // its author had not heard of a change
	}
	return Applied, ""
}

// JourneyRetracted undoes an import's journey entries: the fold passes over them. It reaches only its author's entries.
type JourneyRetracted struct {
	Arrival ID    `cbor:"1,keyasint"`
	Refs    []Ref `cbor:"2,keyasint"`
}

// Kind implements [Fact].
func (JourneyRetracted) Kind() string { return "arrival.retracted" }

// Version implements [Fact].
func (JourneyRetracted) Version() uint { return 1 }

// Record implements [Attached].
func (f *JourneyRetracted) Record() ID { return f.Arrival }

// withoutRetracted returns the entries without the retractions in effect and what they name.
func withoutRetracted(sys *System, entries []*Entry) []*Entry {
	gone := map[Ref]bool{}
	for _, e := range entries {
		f, ok := e.Fact.(*JourneyRetracted)
		if !ok {
			continue
		}
		if actor, outcome, _ := sys.Author(e); outcome == Applied && actor.Roles.Has(RoleLead|RoleCoordinator) {
			gone[e.Ref] = true
			for _, ref := range f.Refs {
				gone[ref] = gone[ref] || sys.AuthoredOrNames(actor.Person, ref)
			}
		}
	}
	if len(gone) == 0 {
		return entries
	}
	return slices.DeleteFunc(slices.Clone(entries), func(e *Entry) bool {
		_, retraction := e.Fact.(*JourneyRetracted)
		return gone[e.Ref] && (retraction || IsJourneyEntry(e))
	})
}

// IsJourneyEntry reports whether the entry holds a [JourneyFact], which the pastoral person may write too.
func IsJourneyEntry(e *Entry) bool {
	_, ok := e.Fact.(JourneyFact)
	return ok
}

// ArrivalJoined links two records of one person. It is written once for each record, so that either leads to the other.
type ArrivalJoined struct {
	Arrival ID   `cbor:"1,keyasint"`
	Other   ID   `cbor:"2,keyasint"`
	Kept    bool `cbor:"3,keyasint,omitzero"` // Arrival is the record that stays
}

// Kind implements [Fact].
func (ArrivalJoined) Kind() string { return "arrival.joined" }

// Version implements [Fact].
func (ArrivalJoined) Version() uint { return 1 }

// Record implements [Attached].
func (f *ArrivalJoined) Record() ID { return f.Arrival }

// MaxJoined bounds the records of one person.
const MaxJoined = 32

func (a *Arrival) takeJoin(fact *ArrivalJoined) (Outcome, string) {
	switch {
	case fact.Other.IsZero() || fact.Other == a.ID || len(a.Absorbed) >= MaxJoined:
		return Void, "invalid"
	case !fact.Kept:
		a.JoinedTo = fact.Other
	case !slices.Contains(a.Absorbed, fact.Other):
		a.Absorbed = append(a.Absorbed, fact.Other)
	}
	return Applied, ""
}

// ArrivalErased records that a person's details must not be kept. Every computer then erases what its user may,
// including anything written later, and imports leave the person out.
type ArrivalErased struct {
	Arrival ID `cbor:"1,keyasint"`
	// Lifts, if set, ends those earlier entries instead: a lead who knew of them has entered the person's name again.
	Lifts []Ref `cbor:"2,keyasint,omitempty"`
}

// Kind implements [Fact].
func (ArrivalErased) Kind() string { return "arrival.erased" }

// Version implements [Fact].
func (ArrivalErased) Version() uint { return 1 }

// Record implements [Attached].
func (f *ArrivalErased) Record() ID { return f.Arrival }

func (a *Arrival) takeErasure(e *Entry, fact *ArrivalErased) (Outcome, string) {
	if len(fact.Lifts) == 0 {
		a.ErasedIn = newest(append(a.ErasedIn, e.Ref), MaxJoined)
	}
	a.ErasedIn = slices.DeleteFunc(a.ErasedIn, func(r Ref) bool { return slices.Contains(fact.Lifts, r) })
	a.Erased = len(a.ErasedIn) > 0
	return Applied, ""
}
