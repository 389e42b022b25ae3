package command

import (
	"cmp"
	"errors"

	"settle.example/settle/marketplace/core"
)

// Way is a suggested command that fixes a problem: a button in the window, a command line for settlectl. The command
// may still need input from the user, such as a room.
type Way struct {
	Label string // on a button: "Propose the new dates"
	Do    Command
	Say   string // the sentence that names it in a refusal; the label where it is empty
	Open  bool   // the command needs more input, so it gets no dry run

	Replaces core.Range // of a change of dates: the nights that are agreed now
}

// WayIn returns what a refusal suggests instead, or nil.
func WayIn(err error) *Way {
	refusal, ok := errors.AsType[*core.Error](err)
	if !ok {
		return nil
	}
	way, _ := refusal.Advice.(*Way)
	return way
}

// SuggestInstead adds to a refusal the first of the ways that passes a dry run. So the advice in a refusal never leads to
// another refusal.
func SuggestInstead(v View, e *core.Error, ways ...Way) *core.Error {
	if way := WayIn(AttachWay(v, e, ways...)); way != nil {
		way.Say = cmp.Or(way.Say, way.Label+".")
		e.Message += " " + way.Say
	}
	return e
}

// AttachWay is like [SuggestInstead], but leaves the message unchanged.
func AttachWay(v View, e *core.Error, ways ...Way) *core.Error {
	if _, within := ViewAs[DryRun](v); within {
		return e // a dry run needs no advice
	}
	for _, w := range ways {
		if w.Passes(v) {
			e.Advice = &w
			break
		}
	}
	return e
}

// Passes reports whether the way's command would be accepted now.
func (w Way) Passes(v View) bool {
	if w.Open {
		return true
	}
	_, err := w.Do.Decide(DryRun{v})
	return err == nil
}

// DryRun marks a view in which a command is decided only to see whether it would be accepted.
type DryRun struct{ View }

func (d DryRun) Unwrap() View { return d.View }
