package marketplace

import (
	"cmp"
	"slices"
)

// These statements record how an organisation is doing. Their lists, wording and commands are in package assess.

// Rating is an answer in a self-assessment. Zero is no answer.
type Rating uint8

// The ratings. Each list has its own words for them.
const (
	RatingRed Rating = iota + 1
	RatingAmber
	RatingGreen
)

// AssessmentGiven answers one item, so that colleagues can answer different items offline. Its text is the evidence.
type AssessmentGiven struct {
	Org    string `cbor:"1,keyasint"`
	Item   string `cbor:"2,keyasint"`
	Rating Rating `cbor:"3,keyasint,omitzero"` // zero withdraws the answer
}

// Kind implements [Fact].
func (AssessmentGiven) Kind() string { return "assessment.given" }

// Version implements [Fact].
func (AssessmentGiven) Version() uint { return 1 }

func (f *AssessmentGiven) owner() string { return f.Org }

func (f *AssessmentGiven) valid(Date) bool {
	return f.Org != "" && validKey(f.Item) && f.Rating <= RatingGreen
}

// Bounds on workforce figures.
const (
	// FigureWithheld replaces a count that is small, or that would give a small one away.
	FigureWithheld = -1
	// MaxFigure is more than any employer's headcount.
	MaxFigure = 1_000_000

	maxFigureKeys = 32
)

// FiguresGiven replaces an organisation's workforce figures for a year. Its counts are already rounded or withheld,
// because a fact cannot be erased. Its text is the source of the survey.
type FiguresGiven struct {
	Org    string                  `cbor:"1,keyasint"`
	Year   int                     `cbor:"2,keyasint"` // in which the 12 months ended
	Groups map[string]GroupFigures `cbor:"3,keyasint,omitempty"`
	Survey map[string]int          `cbor:"4,keyasint,omitempty"` // tenths of a per cent, by question
}

// GroupFigures is the figures of one group of staff.
type GroupFigures struct {
	Counts map[string]int `cbor:"1,keyasint,omitempty"` // by measure
	Reason string         `cbor:"2,keyasint,omitempty"` // the main one for leaving
}

// Kind implements [Fact].
func (FiguresGiven) Kind() string { return "figures.given" }

// Version implements [Fact].
func (FiguresGiven) Version() uint { return 1 }

func (f *FiguresGiven) owner() string { return f.Org }

func (f *FiguresGiven) valid(written Date) bool {
	published := func(n int) bool { return n == FigureWithheld || n == 0 || n >= 10 && n <= MaxFigure && n%5 == 0 }
	return f.Org != "" && f.Year >= MinDate.Time().Year() && f.Year <= written.Time().Year() &&
		validKeyed(f.Survey, func(n int) bool { return n >= 0 && n <= 1000 }) &&
		validKeyed(f.Groups, func(g GroupFigures) bool {
			return validKeyed(g.Counts, published) && (g.Reason == "" || validKey(g.Reason))
		})
}

func validKeyed[V any](values map[string]V, valid func(V) bool) bool {
	for key, v := range values {
		if !validKey(key) || !valid(v) {
			return false
		}
	}
	return len(values) <= maxFigureKeys
}

// PledgeState says whether a pledge is still to be kept.
type PledgeState string

// The states of a pledge.
const (
	PledgeOpen    PledgeState = "open"
	PledgeDone    PledgeState = "done"
	PledgeDropped PledgeState = "dropped"
)

// PledgeMade adds a pledge to an organisation's action plan. Its text is the pledge.
type PledgeMade struct {
	Org   string `cbor:"1,keyasint"`
	Owner ID     `cbor:"2,keyasint"`
	Due   Date   `cbor:"3,keyasint"`
	Item  string `cbor:"4,keyasint,omitempty"` // of the self-assessment
}

// Kind implements [Fact].
func (PledgeMade) Kind() string { return "pledge.made" }

// Version implements [Fact].
func (PledgeMade) Version() uint { return 1 }

func (f *PledgeMade) owner() string { return f.Org }

func (f *PledgeMade) valid(Date) bool {
	return f.Org != "" && !f.Owner.IsZero() && f.Due.Valid() && (f.Item == "" || validKey(f.Item))
}

// PledgeMoved changes a pledge. Whatever is zero stays, including the text, so a new date does not undo a colleague's "done".
type PledgeMoved struct {
	Org    string      `cbor:"1,keyasint"`
	Pledge ID          `cbor:"2,keyasint"`
	State  PledgeState `cbor:"3,keyasint,omitempty"`
	Owner  ID          `cbor:"4,keyasint,omitzero"`
	Due    Date        `cbor:"5,keyasint,omitzero"`
}

// Kind implements [Fact].
func (PledgeMoved) Kind() string { return "pledge.moved" }

// Version implements [Fact].
func (PledgeMoved) Version() uint { return 1 }

func (f *PledgeMoved) owner() string { return f.Org }

func (f *PledgeMoved) valid(Date) bool {
	return f.Org != "" && !f.Pledge.IsZero() && (f.Due.IsZero() || f.Due.Valid()) &&
		slices.Contains([]PledgeState{"", PledgeOpen, PledgeDone, PledgeDropped}, f.State)
}

// pledgesForSelf reports whether a fact is a pledge that anyone in its organisation may write. The fold of a move cannot
// see its pledge, so PledgesOf checks whose it is.
func (s *System) pledgesForSelf(fact Fact, a Actor, on Date) bool {
	switch f := fact.(type) {
	case *PledgeMade:
		return s.belongs(a, f.Org, on) && f.Owner == a.Person
	case *PledgeMoved:
		return s.belongs(a, f.Org, on) && f.Owner.IsZero()
	}
	return false
}

// Pledge is a pledge as it is now.
type Pledge struct {
	PledgeMade
	ID        ID
	Text      string
	State     PledgeState
	ClosedOn  Date   // zero while it is open
	OwnerLeft bool   // the system or the organisation
	OwnerName string // filled in by the store

	holders []ID // its writer and every owner so far: an owner may finish it offline while a lead hands it on
}

// Overdue reports whether the pledge is open after its date.
func (p *Pledge) Overdue(today Date) bool { return p.State == PledgeOpen && p.Due < today }

// MayChange reports whether the actor wrote or has owned the pledge, or leads its organisation.
func (p *Pledge) MayChange(sys *System, a Actor, on Date) bool {
	return sys.actsFor(a, p.Org, on) || sys.belongs(a, p.Org, on) && slices.Contains(p.holders, a.Person)
}

// MayOwnPledge reports whether a person works for the organisation or is a coordinator.
func (s *System) MayOwnPledge(person ID, org string, on Date) bool {
	p := s.Persons[person]
	return p != nil && !s.HasLeft(person, 0) && (p.Roles.Has(RoleCoordinator) || s.belongs(Actor{Org: p.Org}, org, on))
}

// PledgesOf works out all pledges: open ones by date, then the most recently closed. A successor inherits its predecessor's.
func PledgesOf(sys *System, statements func(kind string) ([]Statement, error), today Date) ([]Pledge, error) {
	made, err := statements(PledgeMade{}.Kind())
	if err != nil || len(made) == 0 {
		return nil, err
	}
	moved, err := statements(PledgeMoved{}.Kind())
	if err != nil {
		return nil, err
	}
	moves := map[ID][]Statement{}
	for _, s := range moved {
		if f, ok := s.Fact.(*PledgeMoved); ok {
			moves[f.Pledge] = append(moves[f.Pledge], s)
		}
	}
	var all []Pledge
	for _, s := range made {
		f, ok := s.Fact.(*PledgeMade)
		if !ok {
			continue
		}
		writer, _, _ := sys.Author(s.Entry)
		p := Pledge{PledgeMade: *f, ID: s.Subject, State: PledgeOpen, holders: []ID{writer.Person, f.Owner}}
		p.Text = cmp.Or(s.Text, "The text of this pledge is not available on this computer.")
		for _, move := range moves[p.ID] {
			p.applyMove(sys, move)
		}
		p.Org, p.OwnerLeft = sys.OrgOn(p.Org, today), !sys.MayOwnPledge(p.Owner, p.Org, today)
		all = append(all, p)
	}
	slices.SortStableFunc(all, func(a, b Pledge) int {
		return cmp.Or(cmp.Compare(cmp.Or(b.ClosedOn, MaxDate), cmp.Or(a.ClosedOn, MaxDate)), cmp.Compare(a.Due, b.Due))
	})
	return all, nil
}

func (p *Pledge) applyMove(sys *System, s Statement) {
	f, ok := s.Fact.(*PledgeMoved)
	if actor, _, _ := sys.Author(s.Entry); !ok || !p.MayChange(sys, actor, s.date()) {
		return
	}
	p.Text, p.Owner, p.Due = cmp.Or(s.Text, p.Text), cmp.Or(f.Owner, p.Owner), cmp.Or(f.Due, p.Due)
	p.holders = append(p.holders, p.Owner)
	switch f.State {
	case PledgeOpen:
		p.State, p.ClosedOn = f.State, 0
	case PledgeDone, PledgeDropped:
		p.State, p.ClosedOn = f.State, s.date()
	}
}

// ProgressFacts is what all organisations have recorded about their progress.
type ProgressFacts struct {
	System               *System
	Assessments, Figures []Statement // oldest first
	Pledges              []Pledge
}
