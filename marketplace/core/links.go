package core

// Statements that link two records. No fold reads them, so every version agrees on who has a bed.

// MovePlanned says that a booking was requested to replace another.
type MovePlanned struct {
	Org     string `cbor:"1,keyasint"`
	Booking ID     `cbor:"2,keyasint"`
	Instead ID     `cbor:"3,keyasint"`
}

// Kind implements [Fact].
func (MovePlanned) Kind() string { return "booking.linked" }

// Version implements [Fact].
func (MovePlanned) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *MovePlanned) OwnerOrg() string { return f.Org }

// Valid requires the organisation and both bookings.
func (f *MovePlanned) Valid(Date) bool {
	return f.Org != "" && !f.Booking.IsZero() && !f.Instead.IsZero()
}

// StayAgreed says that a request is an imported stay, to which both sides have agreed. The computer that imported it
// confirms it once the keeper holds the nights.
type StayAgreed struct {
	Org     string `cbor:"1,keyasint"`
	Booking ID     `cbor:"2,keyasint"`
	Room    ID     `cbor:"3,keyasint"`
	From    Date   `cbor:"4,keyasint"` // the first night, which is before the booking's if the stay has begun
}

// Kind implements [Fact].
func (StayAgreed) Kind() string { return "stay.agreed" }

// Version implements [Fact].
func (StayAgreed) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *StayAgreed) OwnerOrg() string { return f.Org }

// Valid requires every field.
func (f *StayAgreed) Valid(Date) bool {
	return f.Org != "" && !f.Booking.IsZero() && !f.Room.IsZero() && f.From.Valid()
}

// NotMovedIn says that a booking's guests had not moved in by the day of the entry, so nobody need ask about those nights.
type NotMovedIn struct {
	Org     string `cbor:"1,keyasint"`
	Booking ID     `cbor:"2,keyasint"`
}

// Kind implements [Fact].
func (NotMovedIn) Kind() string { return "stay.not_moved_in" }

// Version implements [Fact].
func (NotMovedIn) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *NotMovedIn) OwnerOrg() string { return f.Org }

// Valid requires the organisation and the booking.
func (f *NotMovedIn) Valid(Date) bool { return f.Org != "" && !f.Booking.IsZero() }

// MaxRanges bounds the ranges of one entry, which holds at most 64 KiB.
const MaxRanges = 2000

// BedShared says that two listings are for one bed. The newest one about a pair counts.
type BedShared struct {
	Kept    ID      `cbor:"1,keyasint"`
	Other   ID      `cbor:"2,keyasint"`
	Blocked []Range `cbor:"3,keyasint,omitempty"` // in Kept, because a guest has them in Other
}

// Kind implements [Fact].
func (BedShared) Kind() string { return "room.same_bed" }

// Version implements [Fact].
func (BedShared) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*BedShared) OwnerOrg() string { return "" }

// Valid requires two different listings and at most [MaxRanges] valid ranges.
func (f *BedShared) Valid(Date) bool {
	for _, nights := range f.Blocked {
		if !nights.Valid() {
			return false
		}
	}
	return f.Kept != f.Other && len(f.Blocked) <= MaxRanges
}

// Allows lets any member write it, because a keeper needs no role. Readers check the author against the room.
func (*BedShared) Allows(*System, Actor, Date) bool { return true }
