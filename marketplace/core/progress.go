package core

import "slices"

// These statements record how an organisation is doing. Their lists, wording and commands are in package progress.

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

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *AssessmentGiven) OwnerOrg() string { return f.Org }

// Valid checks the form of the item's key, but not that the item exists.
func (f *AssessmentGiven) Valid(Date) bool {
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

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *FiguresGiven) OwnerOrg() string { return f.Org }

// Valid refuses a future year. Each count must be withheld, zero or a multiple of 5 from 10 upwards.
func (f *FiguresGiven) Valid(written Date) bool {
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

// OwnerOrg returns the organisation whose action plan holds the pledge.
func (f *PledgeMade) OwnerOrg() string { return f.Org }

// Valid requires an owner and a due date. The item is optional.
func (f *PledgeMade) Valid(Date) bool {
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

// OwnerOrg returns the organisation whose action plan holds the pledge.
func (f *PledgeMoved) OwnerOrg() string { return f.Org }

// Valid requires only the organisation and the pledge. Any state or date must be valid.
func (f *PledgeMoved) Valid(Date) bool {
	return f.Org != "" && !f.Pledge.IsZero() && (f.Due.IsZero() || f.Due.Valid()) &&
		slices.Contains([]PledgeState{"", PledgeOpen, PledgeDone, PledgeDropped}, f.State)
}

// pledgesForSelf reports whether a fact is a pledge that anyone in its organisation may write. The fold of a move cannot
// see its pledge, so PledgesOf checks whose it is.
func (s *System) pledgesForSelf(fact Fact, a Actor, on Date) bool {
	switch f := fact.(type) {
	case *PledgeMade:
		return s.Belongs(a, f.Org, on) && f.Owner == a.Person
	case *PledgeMoved:
		return s.Belongs(a, f.Org, on) && f.Owner.IsZero()
	}
	return false
}
