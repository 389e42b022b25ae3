package marketplace

import (
	"fmt"
	"time"

	"settle.example/settle/internal/plural"
)

// View is the state that a command reads while it decides: a consistent snapshot inside the transaction that will write
// its entries.
type View interface {
	// Now returns the transaction's fixed time.
	Now() time.Time
	// Actor returns the person at this device.
	Actor() Actor
	// System is never nil.
	System() *System
	// Home, Room, Arrival and Offer return ErrNotFound for an unknown id.
	Home(ID) (*Home, error)
	Room(ID) (*Room, error)
	Arrival(ID) (*Arrival, error)
	Offer(ID) (*Offer, error)
	// RoomOfBooking and OfferOfPairing find the aggregate that a booking or pairing belongs to.
	RoomOfBooking(ID) (*Room, error)
	OfferOfPairing(ID) (*Offer, error)
	// LodgersIn returns the largest number of guests that the home has at one time within dates, leaving one booking out.
	LodgersIn(home ID, dates Range, except ID) (int, error)
	// BookedElsewhere returns a booking of the arrival that overlaps dates and is accepted (and not lapsed), confirmed or
	// staying, leaving one booking out; zero when there is none.
	BookedElsewhere(arrival ID, dates Range, except ID) (ID, error)
	// Imported returns the subject that an import key made before, or zero.
	Imported(key [16]byte) (ID, error)
	// Next returns the reference that the n-th draft of this command (from 0) will get, so that drafts can name each other.
	Next(n int) Ref
	// Head returns the last stored seq of a device's log. For this device, that excludes the command's entries.
	Head(DeviceID) uint64
	// Complete reports whether the log of ref's device is here up to ref, or up to the proven fork at which it ends.
	Complete(ref Ref) bool
	// Lost returns the bookings whose first entry lies after a proven fork point and so will never arrive. A booking that
	// is merely late is not lost.
	Lost(bookings []ID) []ID
	// Opened returns the fields of a sealed part that this device may open, merged; empty where there are none.
	Opened(ref Ref) (map[Field]string, error)
	// Parts returns the entries about a subject whose private parts are not erased. For a person, these include the entry
	// with their name and their homes, rooms, offers and letters. For an arrival, they include the rooms and offers in
	// which it has a booking or pairing.
	Parts(about ID) ([]*Entry, error)
	// Text returns the class A text of the entry at ref.
	Text(ref Ref) (map[Field]string, error)
}

// Command is a user's action. Decide checks it against the view and returns the entries to write, or an [Error] that
// explains the refusal. It has no side effects.
type Command interface {
	Decide(v View) ([]Draft, error)
}

// Actor is the person using a device, according to the membership entries.
type Actor struct {
	Device DeviceID
	Person ID
	Org    string
	Roles  Roles
}

// Way is a suggested command that fixes a problem: a button in the window, a command line for settlectl. The command
// may still need input from the user, such as a room.
type Way struct {
	Label string // on a button: "Propose the new dates"
	Do    Command
	Say   string // the sentence that names it in a refusal; the label where it is empty
	Open  bool   // the command needs more input, so it gets no dry run

	Replaces Range // of a change of dates: the nights that are agreed now
}

// Code says, for a program, what kind of failure an [Error] is.
type Code string

// The codes. settlectl maps them to its exit codes.
const (
	Invalid      Code = "invalid"      // what was given does not parse or lies out of bounds
	NotFound     Code = "not_found"    // no such thing here (yet)
	Refused      Code = "refused"      // a rule of the marketplace forbids it
	NotAllowed   Code = "not_allowed"  // this person's role may not do it
	NotFree      Code = "not_free"     // the nights are taken
	OverCap      Code = "over_cap"     // the rent is over the cap of its area
	Changed      Code = "changed"      // somebody changed it meanwhile: look again
	Unavailable  Code = "unavailable"  // a machine problem: disk full, read-only or locked
	Damaged      Code = "damaged"      // stored data does not verify
	NotAMember   Code = "not_a_member" // this device has no system yet
	Locked       Code = "locked"       // the passphrase is missing or wrong
	internalCode Code = "internal"
)

// FieldNewPassphrase is the field of a Locked error that asks for a passphrase to be chosen, not remembered.
const FieldNewPassphrase = "new_passphrase"

// Error is a failure with a code for programs and a message for the user. The message says what is wrong and what to
// do.
type Error struct {
	Code    Code
	Message string
	Field   string // the form's or file's field that it is about, if one is
	Err     error  // the cause, for the log; never shown
	Way     *Way   // what would be accepted instead; nil where nothing is named
}

// Error returns the message for the user.
func (e *Error) Error() string { return e.Message }

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

// Is matches an Error with the same code and no message, so that errors.Is(err, ErrNotFree) works.
func (e *Error) Is(target error) bool {
	t, ok := target.(*Error)
	return ok && t.Message == "" && t.Code == e.Code
}

// Errorf makes an Error. The text is for a person: a whole sentence, and what to do.
func Errorf(code Code, format string, args ...any) *Error {
	return &Error{Code: code, Message: fmt.Sprintf(format, args...)}
}

// On says which field the error is about and returns it.
func (e *Error) On(field string) *Error {
	e.Field = field
	return e
}

// Bounds on what people write, in characters.
const (
	MaxName  = 120  // a name, a title, a telephone number
	MaxLine  = 400  // an address, a source
	MaxProse = 4000 // a description, a note
)

// count returns a number with its noun: 1 night, 28 nights.
func count(n int, noun string) string { return plural.Of(n, noun) }
