package core

// RoomRules is a version of the host's rules for instant acceptance. It is a consent in advance, under which the keeper
// accepts requests without asking. A version without On withdraws it.
type RoomRules struct {
	On         bool       `cbor:"1,keyasint,omitzero"`
	For        InstantFor `cbor:"2,keyasint,omitzero"`
	MinNights  int        `cbor:"3,keyasint,omitzero"` // 0: no minimum
	MaxNights  int        `cbor:"4,keyasint,omitzero"` // 0: no maximum
	NoticeDays int        `cbor:"5,keyasint,omitzero"` // between the answer and the first night
	GapDays    int        `cbor:"6,keyasint,omitzero"` // between two guests
}

// InstantFor says whose guests are accepted at once.
type InstantFor uint8

// Whose guests.
const (
	InstantOwn InstantFor = iota // of the host's own organisation
	InstantAny                   // of any organisation of the system
)

func (RoomRules) Kind() string { return "room.rules" }

func (RoomRules) Version() uint { return 1 }

// InstantRules is the version of a host's rules for instant acceptance that is in force.
type InstantRules struct {
	RoomRules
	Ref Ref // that version: an acceptance by it names it as the host's consent
	By  ID  // who set it
	At  Instant
}

func (f *RoomRules) valid() bool {
	switch {
	case f.For > InstantAny, f.MinNights < 0, f.MinNights > MaxNights, f.MaxNights < 0, f.MaxNights > MaxNights:
		return false
	case f.NoticeDays < 0, f.NoticeDays > MaxNoticeDays, f.GapDays < 0, f.GapDays > MaxNoticeDays:
		return false
	}
	return f.MaxNights == 0 || f.MinNights <= f.MaxNights
}

// allow reports whether the rules allow a stay of this length. The keeper checks notice and gap when it answers,
// because they depend on the day and on other stays.
func (f *RoomRules) allow(dates Range) bool {
	nights := dates.Nights()
	return f.On && nights >= f.MinNights && (f.MaxNights == 0 || nights <= f.MaxNights)
}

// setRules puts a version in force.
func (r *Room) setRules(e *Entry, actor Actor, fact *RoomRules) (Outcome, string) {
	if !fact.valid() {
		return Void, "invalid"
	}
	r.Instant = InstantRules{RoomRules: *fact, Ref: e.Ref, By: actor.Person, At: e.Clock.Instant()}
	return Applied, ""
}

// byRules checks an acceptance against the version of the rules that it names. A newer version does not matter, because
// the keeper may not have had it.
func (f *RoomRules) byRules(fact *KeeperAccepted) (Outcome, string) {
	if fact.Via != ViaRules || !f.valid() || !f.allow(fact.Dates) {
		return Void, "rules"
	}
	return Applied, ""
}
