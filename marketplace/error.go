package marketplace

import (
	"errors"
	"fmt"
)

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

// Sentinels for errors.Is: one for each code that callers branch on.
var (
	ErrInvalid    = &Error{Code: Invalid}
	ErrNotFound   = &Error{Code: NotFound}
	ErrRefused    = &Error{Code: Refused}
	ErrNotAllowed = &Error{Code: NotAllowed}
	ErrNotFree    = &Error{Code: NotFree}
	ErrOverCap    = &Error{Code: OverCap}
	ErrDamaged    = &Error{Code: Damaged}
	ErrNotAMember = &Error{Code: NotAMember}
	ErrLocked     = &Error{Code: Locked}
)

// Errorf makes an Error. The text is for a person: a whole sentence, and what to do.
func Errorf(code Code, format string, args ...any) *Error {
	return &Error{Code: code, Message: fmt.Sprintf(format, args...)}
}

// On says which field the error is about and returns it.
func (e *Error) On(field string) *Error {
	e.Field = field
	return e
}

// CodeOf returns the code of err, or "internal" for one that carries no code.
func CodeOf(err error) Code {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Code
	}
	return internalCode
}

// Sentence returns err's message for the user, or a neutral one if it has none.
func Sentence(err error) string {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Message
	}
	return "Something went wrong in Settle. Nothing was changed. Try again. " +
		"If it happens again, send your log file to your coordinator."
}
