package marketplace

import "slices"

// Premises says what a room is part of. The guest's rights, the right to rent check and Rent a Room depend on it.
type Premises uint8

// The premises of a person's room, then those of an organisation's.
const (
	PremisesUnknown Premises = iota
	MainHome                 // the host's only or main home
	ConvertedFlat            // a separate flat in the converted house in which the host lives
	Annexe                   // a building apart, or another flat of a purpose-built block
	SecondHome               // a home that is not the host's main one
	StudentHall              // houses mainly students
	LetOnLicence
	LetOnTenancy
)

var premisesWords = []struct{ code, label string }{
	{"unknown", "Not said yet"},
	{"main-home", "The host’s only or main home"},
	{"converted-flat", "A separate flat in the house where the host lives"},
	{"annexe", "An annexe apart, or another flat of a block"},
	{"second-home", "A second home"},
	{"student-hall", "A hall that houses mainly students"},
	{"licence", "Staff or other housing, on a licence"},
	{"tenancy", "Staff or other housing, on a tenancy"},
}

// String is the code of the premises in flags and JSON.
func (p Premises) String() string { return premisesWords[p.known()].code }

// Label is the premises in words.
func (p Premises) Label() string { return premisesWords[p.known()].label }

func (p Premises) known() Premises {
	if int(p) >= len(premisesWords) {
		return PremisesUnknown
	}
	return p
}

// ParsePremises is the premises of a code; PremisesUnknown for any other text.
func ParsePremises(code string) Premises {
	for p, w := range premisesWords {
		if w.code == code {
			return Premises(p)
		}
	}
	return PremisesUnknown
}

// Premises is what a room of this supply can be part of.
func (s Supply) Premises() []Premises {
	switch s {
	case SupplyUniversity:
		return []Premises{StudentHall, LetOnLicence, LetOnTenancy}
	case SupplyTrust:
		return []Premises{LetOnLicence, LetOnTenancy}
	}
	return []Premises{MainHome, ConvertedFlat, Annexe, SecondHome}
}

// RentARoom tells whether rent from a person's room counts under Rent a Room. A home counts until its host says that it
// is not the main one.
func (p Premises) RentARoom() bool { return p == MainHome || p == PremisesUnknown }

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

// Declared is the declaration that stands; zero where there is none.
func (r *Room) Declared() Declaration {
	if len(r.Declarations) == 0 {
		return Declaration{}
	}
	return r.Declarations[len(r.Declarations)-1]
}

// PremisesOn is what the room was part of on a day.
func (r *Room) PremisesOn(on Date) Premises {
	for _, d := range slices.Backward(r.Declarations) {
		if d.Since <= on {
			return d.Premises
		}
	}
	return PremisesUnknown
}

// declare folds a declaration.
func (r *Room) declare(d Declaration, on Date) (Outcome, string) {
	if d.check(r.Facts.Supply, on) != nil {
		return Void, "invalid"
	}
	r.Declarations = append(slices.DeleteFunc(r.Declarations, func(old Declaration) bool { return old.Since >= d.Since }), d)
	return Applied, ""
}

func (d Declaration) check(s Supply, today Date) error {
	switch {
	case d.Premises != PremisesUnknown && !slices.Contains(s.Premises(), d.Premises):
		return Errorf(Invalid, "%q does not fit this kind of room. Choose one of %v.", d.Premises, s.Premises()).On("premises")
	case !d.Since.IsZero() && (!d.Since.Valid() || d.Since > today):
		return Errorf(Invalid, "Give the day since which this is so, today or earlier, or none if it always was.").On("since")
	}
	return nil
}

// drafts writes the declaration, where it is not the one that stands.
func (d Declaration) drafts(room ID, stands Declaration) []Draft {
	if d == stands {
		return nil
	}
	return []Draft{{Fact: &RoomDeclared{Room: room, Declaration: d}}}
}

// DeclareRoom says what a room is part of, and whether those who must agree to its letting do.
type DeclareRoom struct {
	Room ID
	Declaration
}

// Decide implements [Command].
func (c DeclareRoom) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	return ChangeRoom{Room: r.ID, Facts: r.Facts, Declared: &c.Declaration}.Decide(v)
}

// Undeclared lists what the host has yet to declare.
func (r *Room) Undeclared() []string {
	var missing []string
	if r.Declared().Premises == PremisesUnknown {
		missing = append(missing, "Which kind of home or housing it is")
	}
	if r.Facts.Supply == SupplyHome && !r.Declared().Consents {
		missing = append(missing, "Lender, freeholder or landlord agree, and the insurer is told")
	}
	return missing
}
