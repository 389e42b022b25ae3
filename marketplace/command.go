package marketplace

import (
	"context"
	"errors"
	"slices"
)

// Command is a user's action. Decide checks it against the view and returns the entries to write, or an [Error] that
// explains the refusal. It has no side effects.
type Command interface {
	Decide(v View) ([]Draft, error)
}

// Receipt describes the entries that a command wrote. They are already durable.
type Receipt struct {
	Refs     []Ref
	Subjects []ID // for each ref, the aggregate it belongs to
	Began    []ID // for each ref, SubjectOf it: the id of the room, booking, pairing … that it began

	Broke []BrokenPlan // the plans that the command broke
}

// BrokenPlan is a newcomer's plan that a command broke.
type BrokenPlan struct {
	Arrival  ID
	Gap      Gap
	Sentence string // for the user: "Ada Nwosu, booked from 10 May 2026, needs another bed. Their leads see it."
}

// Store persists the marketplace. It is safe for concurrent use, but must not be called from the UI goroutine.
type Store interface {
	// Do decides a command, appends its entries to the local log and folds them, in one transaction. On success they are
	// durable.
	Do(ctx context.Context, c Command) (Receipt, error)
	Queries
	// Subscribe calls f after each change, also by another process on the same folder (within 250 ms). f must only copy
	// and enqueue. The returned function ends the subscription.
	Subscribe(f func(Change)) (cancel func())
}

// Change lists the aggregates that changed. Empty Subjects means that anything may have changed.
type Change struct {
	Kinds    []AggregateKind
	Subjects []ID
}

// Members reports whether members or their roles may have changed.
func (c Change) Members() bool {
	return len(c.Subjects) == 0 || slices.Contains(c.Kinds, AggregateSystem)
}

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
