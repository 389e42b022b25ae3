package arrivals

import (
	"encoding/json"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/neverkept"
)

// The limits on a guest's own columns.
const (
	MaxOwnColumns = 60
	maxOwnBytes   = 32_000
)

// SetOwnColumns changes cells in the lead's own columns. An empty text clears its cell.
type SetOwnColumns struct {
	Arrival core.ID
	Cells   guests.OwnColumns
}

// Decide implements [command.Command].
func (c SetOwnColumns) Decide(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	current, err := OwnColumnsOf(v, a.ID)
	if err != nil {
		return nil, err
	}

	var changes guests.OwnColumns
	for _, typed := range c.Cells {
		cell, err := CheckCell(typed)
		if err != nil {
			return nil, err
		}
		if cell.Text != current.Text(cell.Heading) {
			changes = append(changes, cell)
		}
	}
	if len(changes) == 0 {
		return nil, nil
	}

	if len(current.With(changes)) > MaxOwnColumns {
		return nil, core.Errorf(core.Invalid, "A guest can have up to %d of your own columns. Clear one first.", MaxOwnColumns).On("own")
	}
	encoded, err := json.Marshal(changes)
	if err != nil {
		return nil, err
	}
	if len(encoded) > maxOwnBytes {
		return nil, core.Errorf(core.Invalid, "There is too much text in this guest’s columns. Shorten the longest ones.").On("own")
	}
	step := &core.ArrivalStep{Arrival: a.ID, Step: guests.StepOwnColumns}
	return SealAnew(v, a, step, map[core.Field]string{guests.FieldOwnColumns: string(encoded)})
}

// CheckCell tidies a cell, and refuses one that Settle must not keep.
func CheckCell(cell guests.Cell) (guests.Cell, error) {
	heading, err := command.Tidy("heading", strings.Join(strings.Fields(cell.Heading), " "), core.MaxName)
	if err != nil {
		return cell, err
	}
	if heading == "" {
		return cell, core.Errorf(core.Invalid, "Enter a heading for the column.").On("heading")
	}
	text, err := command.Tidy("text", cell.Text, core.MaxProse)
	if err != nil {
		return cell, err
	}

	if detail := neverkept.Under(heading); detail != "" && text != "" {
		return cell, core.Errorf(core.Invalid, "Settle never keeps %s. If this column is for something else, "+
			"choose another heading.", detail).On("heading")
	}
	if neverkept.RemoveFrom(heading, text) != text {
		return cell, core.Errorf(core.Invalid, "Settle never keeps %s. Remove them and try again.", neverkept.Any).On("text")
	}
	return guests.Cell{Heading: heading, Text: text}, nil
}

// OwnColumnsOf returns the cells that a command's user can read.
func OwnColumnsOf(v command.View, arrival core.ID) (guests.OwnColumns, error) {
	entries, err := v.Index().OwnColumns(arrival)
	if err != nil {
		return nil, err
	}

	var cells guests.OwnColumns
	for _, e := range entries {
		fields, err := v.Opened(e.Ref)
		if err != nil {
			return nil, err
		}
		cells = cells.With(guests.OwnColumnsIn(fields))
	}
	return cells, nil
}
