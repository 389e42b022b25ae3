package core

import (
	"slices"
	"strings"
)

// Home is the fold of a home's entries.
type Home struct {
	ID    ID
	Facts HomeAdded
	Last  Ref     // the entry whose private part holds the address
	Said  Instant // when it was written

	Merged *Merged
	Owner  ID // the member for whom leads manage it

	Letting *SharedLetting // nil while nobody else has had income from it

	House ID // of the latest [HomeMoved]; zero if there is none
}

// Limits for a home's fields.
const (
	MaxLodgers   = 50
	maxAllowance = Pence(100_000_00)
)

// HomeShape lists the values that are merged when a home is edited. Only the address is sealed.
var HomeShape = RecordShape{fields: []Field{FieldAddress}, facts: map[uint]string{3: "number of lodgers", 4: "Rent a Room limit"}}

// FoldHome folds a home's entries. The home is nil while no birth is in effect.
func FoldHome(sys *System, entries []*Entry) (*Home, []Verdict) {
	var h *Home
	m := newMerger(&HomeShape, sys, entries)
	verdicts := foldEach(sys, entries, func(e *Entry, actor Actor) (Outcome, string) {
		switch fact := e.Fact.(type) {
		case *HomeAdded:
			return addHome(sys, &h, e, actor, fact)
		case *HomeChanged:
			return changeHome(sys, h, e, actor, fact, &m)
		case *RoomOwner:
			return h.nameOwner(sys, actor, fact, e.Date())
		case *HomeShared:
			return shareHome(sys, h, e, actor, fact)
		case *HomeMoved:
			return moveHome(sys, h, e, actor)
		case *RecordEdited:
			if h == nil {
				return Waiting, "birth"
			}
			return m.judge(e)
		}
		return Void, "misplaced"
	})
	return h, verdicts
}

func addHome(sys *System, h **Home, e *Entry, actor Actor, fact *HomeAdded) (Outcome, string) {
	switch {
	case e.Subject != SubjectOf(e.Ref) || *h != nil:
		return Void, "born_already"
	case !fact.valid():
		return Void, "invalid"
	case !fact.MayBeWrittenBy(sys, actor, e.Date()):
		return Void, "not_allowed"
	}
	*h = &Home{ID: e.Subject, Facts: *fact, Last: e.Ref, Said: e.Clock.Instant()}
	(*h).share(fact.halved(), e.Date())
	return Applied, ""
}

func changeHome(sys *System, h *Home, e *Entry, actor Actor, fact *HomeChanged, m *merger) (Outcome, string) {
	next := HomeAdded(*fact)
	switch {
	case h == nil:
		return Waiting, "birth"
	case !next.valid():
		return Void, "invalid"
	case !h.MayChange(sys, actor, e.Date()) || !next.MayBeWrittenBy(sys, actor, e.Date()):
		return Void, "not_allowed"
	}
	m.begin(h.Last)
	halved := h.Facts.halved()
	h.Facts = mergeChange(m, e, actor.Person, h.Facts, next, func(merged *HomeAdded) bool {
		merged.Host, merged.Org = next.Host, next.Org
		return true
	})
	if h.Facts.halved() != halved {
		h.share(!halved, e.Date())
	}
	if h.Last, h.Merged = m.result(); h.Last == e.Ref {
		h.Said = e.Clock.Instant()
	}
	return Applied, ""
}

// HomeMoved says that a home's address is now that of another house, so earlier visits do not count. Leads may not be
// able to read either address. It is attached to its home.
type HomeMoved struct {
	Home ID `cbor:"1,keyasint"`
}

// Record implements [Attached].
func (f *HomeMoved) Record() ID { return f.Home }

func (HomeMoved) Kind() string  { return "home.moved" }
func (HomeMoved) Version() uint { return 1 }

func moveHome(sys *System, h *Home, e *Entry, actor Actor) (Outcome, string) {
	switch {
	case h == nil:
		return Waiting, "birth"
	case !h.Facts.MayBeWrittenBy(sys, actor, e.Date()):
		return Void, "not_allowed"
	}
	h.House = SubjectOf(e.Ref)
	return Applied, ""
}

// MayChange reports whether the actor may change the home. Its host and those who act for its organisation may. So may
// any member of the organisation if the home is unclaimed, as its future host.
func (h *Home) MayChange(sys *System, actor Actor, on Date) bool {
	if h.Facts.Host.IsZero() && sys.Belongs(actor, h.Facts.Org, on) {
		return true
	}
	return h.Facts.MayBeWrittenBy(sys, actor, on)
}

// MayBeWrittenBy accepts the host, if there is one, and anyone who acts for the home's organisation.
func (f *HomeAdded) MayBeWrittenBy(sys *System, actor Actor, on Date) bool {
	return !f.Host.IsZero() && f.Host == actor.Person || sys.ActsFor(actor, f.Org, on)
}

func (f *HomeAdded) valid() bool {
	return ValidOrgCode(f.Org) && f.LodgerLimit >= 1 && f.LodgerLimit <= MaxLodgers && f.Allowance >= 0 && f.Allowance <= maxAllowance
}

// The two values by which entries say whether a home has the whole Rent a Room limit. [nights.RentARoomLimit] is the amount.
const (
	AllowanceFull   Pence = 7_500_00 // nobody else has income from letting in the home
	AllowanceShared Pence = 3_750_00 // somebody else has
)

// SharedLetting lists the days on which somebody besides the host had letting income from a home.
type SharedLetting struct {
	Days []Range
}

// HomeShared says whether somebody else has income from letting in a home, from a day on. It is attached to its home.
// Without it a change of the home's allowance holds from the day on which it was written.
type HomeShared struct {
	Home   ID   `cbor:"1,keyasint"`
	Since  Date `cbor:"2,keyasint"`
	Shared bool `cbor:"3,keyasint,omitzero"`
}

// Record implements [Attached].
func (f *HomeShared) Record() ID { return f.Home }

// Kind implements [Fact].
func (HomeShared) Kind() string { return "home.shared" }

// Version implements [Fact].
func (HomeShared) Version() uint { return 1 }

// Allowance returns the Rent a Room limit, which is lower if somebody else also has income from the home.
func (f *HomeShared) Allowance() Pence {
	if f.Shared {
		return AllowanceShared
	}
	return AllowanceFull
}

func shareHome(sys *System, h *Home, e *Entry, actor Actor, fact *HomeShared) (Outcome, string) {
	switch {
	case h == nil:
		return Waiting, "birth"
	case !fact.Since.Valid() || fact.Since > e.Date():
		return Void, "invalid"
	case !h.Facts.MayBeWrittenBy(sys, actor, e.Date()):
		return Void, "not_allowed"
	}
	h.Facts.Allowance = fact.Allowance()
	h.share(fact.Shared, fact.Since)
	return Applied, ""
}

// share sets whether the home's income is shared from a day on.
func (h *Home) share(shared bool, since Date) {
	onwards := []Range{{since, MaxDate}}
	switch {
	case shared:
		h.Letting = &SharedLetting{JoinRanges(append(onwards, h.SharedDays()...))}
	case h.Letting != nil:
		h.Letting = &SharedLetting{SubtractRanges(h.Letting.Days, onwards)}
	}
}

// SharedDays returns the days on which somebody besides the host had letting income, or nil if nobody has.
func (h *Home) SharedDays() []Range {
	if h.Letting == nil {
		return nil
	}
	return h.Letting.Days
}

func (f *HomeAdded) halved() bool { return f.Allowance > 0 && f.Allowance < AllowanceFull }

// Premises says what a room is part of. The guest's rights, the right to rent check and Rent a Room depend on it.
type Premises uint8

// The premises of a person's room, then those of an organisation's.
const (
	PremisesUnknown Premises = iota
	MainHome                 // the host's only or main home
	ConvertedFlat            // a separate flat in the converted house in which the host lives
	Annexe                   // a separate building, or another flat of a purpose-built block
	SecondHome               // a home that is not the host's main one
	StudentHall              // houses mainly students
	LetOnLicence
	LetOnTenancy
)

// PremisesWords holds the code and label of each [Premises], in the order of their values.
var PremisesWords = []struct{ Code, label string }{
	{"unknown", "Not entered yet"},
	{"main-home", "The host’s only or main home"},
	{"converted-flat", "A separate flat in the house where the host lives"},
	{"annexe", "A separate annexe, or another flat in the same block"},
	{"second-home", "A second home"},
	{"student-hall", "A hall where mainly students live"},
	{"licence", "Staff or other housing, with a licence agreement"},
	{"tenancy", "Staff or other housing, with a tenancy agreement"},
}

// String returns the code of the premises in flags and JSON.
func (p Premises) String() string { return PremisesWords[p.known()].Code }

func (p Premises) known() Premises {
	if int(p) >= len(PremisesWords) {
		return PremisesUnknown
	}
	return p
}

// Premises returns what a room of this supply can be part of.
func (s Supply) Premises() []Premises {
	switch s {
	case SupplyUniversity:
		return []Premises{StudentHall, LetOnLicence, LetOnTenancy}
	case SupplyTrust:
		return []Premises{LetOnLicence, LetOnTenancy}
	}
	return []Premises{MainHome, ConvertedFlat, Annexe, SecondHome}
}

// Declaration is what a host declares of a room for the law.
type Declaration struct {
	Premises Premises `cbor:"1,keyasint,omitzero"`
	Since    Date     `cbor:"2,keyasint,omitzero"` // from when the premises are these; zero is always
	Consents bool     `cbor:"3,keyasint,omitzero"` // lender, freeholder and landlord agree, and the insurer is told
}

// RoomDeclared replaces a room's declaration from its day on. It is attached to its room.
type RoomDeclared struct {
	Room        ID          `cbor:"1,keyasint"`
	Declaration Declaration `cbor:"2,keyasint"`
}

// Record implements [Attached].
func (f *RoomDeclared) Record() ID { return f.Room }

// Kind implements [Fact].
func (RoomDeclared) Kind() string { return "room.declared" }

// Version implements [Fact].
func (RoomDeclared) Version() uint { return 1 }

// Declared returns the current declaration, or zero if there is none.
func (r *Room) Declared() Declaration {
	if len(r.Declarations) == 0 {
		return Declaration{}
	}
	return r.Declarations[len(r.Declarations)-1]
}

// declare folds a declaration.
func (r *Room) declare(d Declaration, on Date) (Outcome, string) {
	if d.Check(r.Facts.Supply, on) != nil {
		return Void, "invalid"
	}
	r.Declarations = append(slices.DeleteFunc(r.Declarations, func(old Declaration) bool { return old.Since >= d.Since }), d)
	return Applied, ""
}

// Check refuses a property type that does not suit the supply, and an invalid or future date. Both may be unset.
func (d Declaration) Check(s Supply, today Date) error {
	switch {
	case d.Premises != PremisesUnknown && !slices.Contains(s.Premises(), d.Premises):
		var codes []string
		for _, p := range s.Premises() {
			codes = append(codes, p.String())
		}
		return Errorf(Invalid, "The property type %q cannot be used for this type of room. Choose one of these: %s.",
			d.Premises, strings.Join(codes, ", ")).On("premises")
	case !d.Since.IsZero() && (!d.Since.Valid() || d.Since > today):
		return Errorf(Invalid, "The date of the change must be today or in the past. "+
			"Leave it empty if the type of home has never changed.").On("since")
	}
	return nil
}
