package core

import "errors"

// Sentinels for errors.Is: one for each code that callers branch on.
var (
	ErrInvalid    = &Error{Code: Invalid}
	ErrNotFound   = &Error{Code: NotFound}
	ErrRefused    = &Error{Code: Refused}
	ErrDamaged    = &Error{Code: Damaged}
	ErrNotAMember = &Error{Code: NotAMember}
	ErrLocked     = &Error{Code: Locked}
)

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
