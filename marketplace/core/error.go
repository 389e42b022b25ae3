package core

import "fmt"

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
	Advice  any    // what would be accepted instead. It holds a command, so read it with [command.WayIn]
}

// Error returns the message for the user.
func (e *Error) Error() string { return e.Message }

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

// Is matches an Error with the same code and no message, so that errors.Is(err, ErrNotFound) works.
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
