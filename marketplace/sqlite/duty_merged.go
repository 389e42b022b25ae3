package sqlite

import (
	"bytes"
	"maps"
	"slices"

	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// mergedDuties holds the members whose records have changed.
type mergedDuties map[core.ID]bool

func (t *tx) mergedDuties() mergedDuties {
	d, ok := t.dutySources[dutyKey{turn: mergedTurn}].(mergedDuties)
	if !ok {
		d = mergedDuties{}
		t.dutySources[dutyKey{turn: mergedTurn}] = d
	}
	return d
}

// Duties implements dutySource.
func (d mergedDuties) Duties(v command.View) ([]core.Draft, error) {
	people := slices.SortedFunc(maps.Keys(d), func(a, b core.ID) int { return bytes.Compare(a[:], b[:]) })
	return merge.RoomsDue(v, people)
}
