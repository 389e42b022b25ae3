package command

import "settle.example/settle/marketplace/core"

// Command is a user's action. Decide checks it against the view and returns the entries to write, or a [core.Error] that
// explains the refusal. It has no side effects.
type Command interface {
	Decide(v View) ([]core.Draft, error)
}

// Receipt describes the entries that a command wrote. They are already durable.
type Receipt struct {
	Refs     []core.Ref
	Subjects []core.ID // for each ref, the aggregate it belongs to
	Began    []core.ID // for each ref, SubjectOf it: the id of the room, booking, pairing … that it began

	Broke []BrokenPlan // the plans that the command broke
}

// Undoable is a command that another command can undo.
type Undoable interface {
	Command
	// Undo returns the command that undoes this one, given its receipt, or false if there is none.
	Undo(r Receipt) (c Command, ok bool)
}

// Undo returns the command that undoes c, given its receipt, or false if there is none. It is an ordinary command: it
// writes new entries, and may be refused if the state has changed.
func Undo(c Command, r Receipt) (Command, bool) {
	u, ok := c.(Undoable)
	if !ok || len(r.Refs) == 0 || len(r.Began) != len(r.Refs) {
		return nil, false
	}
	return u.Undo(r)
}
