package rooms

import (
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// SetInstantRules sets the rules for instant acceptance. The keeper then accepts matching requests, including those
// already waiting. The host may do it or, for a room without one, its organisation.
type SetInstantRules struct {
	Room core.ID
	core.RoomRules
}

// Decide implements [command.Command].
func (c SetInstantRules) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	rules := c.RoomRules
	if !rules.On {
		rules = core.RoomRules{}
	}
	if err := checkInstantRules(&rules, r); err != nil {
		return nil, err
	}
	if rules == r.Instant.RoomRules {
		return nil, nil
	}
	return []core.Draft{{Subject: r.ID, Fact: &rules}}, nil
}

// checkInstantRules says what is wrong with the rules of a room.
func checkInstantRules(f *core.RoomRules, r *core.Room) error {
	switch {
	case !f.On:
		return nil
	case f.MinNights < 0 || f.MinNights > core.MaxNights || f.MaxNights < 0 || f.MaxNights > core.MaxNights:
		return core.Errorf(core.Invalid, "Enter a number of nights from 1 to %s, or leave it empty.", plural.Number(core.MaxNights)).On("nights")
	case f.MaxNights > 0 && f.MinNights > f.MaxNights:
		return core.Errorf(core.Invalid, "The minimum number of nights (%d) cannot be more than the maximum (%d). Change one of them.", f.MinNights, f.MaxNights).On("nights")
	case f.NoticeDays < 0 || f.NoticeDays > core.MaxNoticeDays:
		return core.Errorf(core.Invalid, "Enter a notice period from 0 to %d days.", core.MaxNoticeDays).On("notice")
	case f.GapDays < 0 || f.GapDays > core.MaxNoticeDays:
		return core.Errorf(core.Invalid, "Enter the number of days between guests, from 0 to %d.", core.MaxNoticeDays).On("gap")
	case f.For > core.InstantAny:
		return core.Errorf(core.Invalid, "Select which guests to accept automatically.").On("for")
	case f.MaxNights > 0 && f.MaxNights < r.Facts.MinNights:
		return core.Errorf(core.Invalid, "This room’s minimum stay is %s, so no request would be accepted automatically. Enter a longer stay.", plural.Of(r.Facts.MinNights, "night")).On("nights")
	case r.Facts.MaxNights > 0 && f.MinNights > r.Facts.MaxNights:
		return core.Errorf(core.Invalid, "This room’s maximum stay is %s, so no request would be accepted automatically. "+
			"Enter a shorter stay.", plural.Of(r.Facts.MaxNights, "night")).On("nights")
	}
	return nil
}

// Undo implements [command.Undoable]. It switches the rules off, which is always safe.
func (c SetInstantRules) Undo(command.Receipt) (command.Command, bool) {
	if !c.On {
		return nil, false
	}
	return SetInstantRules{Room: c.Room}, true
}
