// Package history says who changed what about a guest, booking, host or volunteer, and when.
//
// It stores nothing. It words the entries that the store lets the user see, so a line never says more than their pages
// could. It reads no incident, stop, concern, message or private step, and takes reasons only from a booking's steps.
package history

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/query"
)

// Line is one change.
type Line struct {
	At    core.Instant
	Who   string
	What  string // the rest of a sentence that begins with Who
	About string // the booking, room or match, in a person's history
}

// Source is the store.
type Source interface {
	accesslog.Source
	WithShown(ctx context.Context, read func(command.View, query.Shown) error) error
}

// reader gathers lines. It keeps its first failure in err.
type reader struct {
	view  command.View
	index command.Index
	shown query.Shown
	terms map[string][]*core.Entry    // by organisation
	rent  map[core.ID]payment.Amounts // by room
	lines []Line
	err   error
}

// read returns the gathered lines, oldest first.
func read(ctx context.Context, src Source, gather func(*reader)) ([]Line, error) {
	r := reader{terms: map[string][]*core.Entry{}, rent: map[core.ID]payment.Amounts{}}
	err := src.WithShown(ctx, func(v command.View, shown query.Shown) error {
		r.view, r.index, r.shown = v, v.Index(), shown
		gather(&r)
		return r.err
	})
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(r.lines, func(a, b Line) int { return cmp.Compare(a.At, b.At) })
	return r.lines, nil
}

func ask[K, V any](r *reader, query func(K) (V, error), key K) V {
	value, err := query(key)
	r.err = cmp.Or(r.err, err)
	return value
}

// add credits an entry's author, unless there is nothing to say.
func (r *reader) add(e *core.Entry, what, about string) {
	if what != "" {
		r.lines = append(r.lines, Line{e.Clock.Instant(), r.name(r.author(e.Ref)), what, about})
	}
}

func (r *reader) addNotes(person core.ID) {
	notes, err := diary.About(r.view, person)
	r.err = cmp.Or(r.err, err)
	for _, n := range slices.Backward(notes) {
		r.lines = append(r.lines, Line{At: n.At, Who: n.WriterName, What: "wrote a note: “" + n.Excerpt() + "”"})
		for _, c := range n.Changes {
			r.lines = append(r.lines, Line{c.At, c.ByName, c.Words, "“" + n.Excerpt() + "”"})
		}
	}
}

func (r *reader) author(ref core.Ref) core.ID {
	_, author := r.view.System().StandingOf(ref)
	return author.Person
}

func (r *reader) name(person core.ID) string {
	name := ask(r, r.index.MemberName, person)
	isComputer, err := members.IsComputer(r.view, person, name)
	if r.err = cmp.Or(r.err, err); isComputer {
		return "Settle"
	}
	return cmp.Or(name, "Someone")
}

// changed words a new value. It is empty if the value is the same.
func changed(thing, was, is string) string {
	switch {
	case was == is:
		return ""
	case was == "":
		return "set the " + thing + " to " + is
	case is == "":
		return "removed the " + thing + " (" + was + ")"
	}
	return "changed the " + thing + " from " + was + " to " + is
}

func pounds(p core.Pence) string {
	if p == 0 {
		return ""
	}
	return p.String()
}
