package marketplace

import (
	"cmp"
	"errors"
)

// Way is a suggested command that fixes a problem: a button in the window, a command line for settlectl. The command
// may still need input from the user, such as a room.
type Way struct {
	Label string // on a button: "Propose the new dates"
	Do    Command
	Say   string // the sentence that names it in a refusal; the label where it is empty
	Open  bool   // the command needs more input, so it gets no dry run

	Replaces Range // of a change of dates: the nights that are agreed now
}

// WayIn returns what a refusal suggests instead, or nil.
func WayIn(err error) *Way {
	refusal, ok := errors.AsType[*Error](err)
	if !ok {
		return nil
	}
	way, _ := refusal.Advice.(*Way)
	return way
}

// Instead adds to a refusal the first of the ways that passes a dry run. So the advice in a refusal never leads to
// another refusal.
func (e *Error) Instead(v View, ways ...Way) *Error {
	if way := WayIn(e.Offering(v, ways...)); way != nil {
		way.Say = cmp.Or(way.Say, way.Label+".")
		e.Message += " " + way.Say
	}
	return e
}

// Offering is like [Error.Instead], but leaves the message unchanged.
func (e *Error) Offering(v View, ways ...Way) *Error {
	if _, within := ViewAs[dryRun](v); within {
		return e // a dry run needs no advice
	}
	for _, w := range ways {
		if w.passes(v) {
			e.Advice = &w
			break
		}
	}
	return e
}

// passes reports whether the way's command would be accepted now.
func (w Way) passes(v View) bool {
	if w.Open {
		return true
	}
	_, err := w.Do.Decide(dryRun{v})
	return err == nil
}

// dryRun marks a view in which a command is decided only to see whether it would be accepted.
type dryRun struct{ View }

// KeeperWays returns how this person can move the room's calendar to their own computer, if at all.
func (r *Room) KeeperWays(v View) []Way {
	if w := r.keeping(v).way(v); w.Do != nil {
		return []Way{w}
	}
	return nil
}

// NewCheckWay leads to where the date of a new safety check is entered.
func (r *Room) NewCheckWay() Way {
	return Way{Label: "Enter check date", Do: ChangeRoom{Room: r.ID, Safety: &RoomSafety{}}, Open: true}
}
