package rooms_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/rooms"
)

func TestEachCodeHasOneLevel(t *testing.T) {
	for code := range rooms.All.Each() {
		levels := []rooms.Findings{rooms.Refuse, rooms.NeverSuggest, rooms.Warn}
		expect.Len(t, slices.DeleteFunc(levels, func(level rooms.Findings) bool { return !level.Has(code) }), 1)
	}
	expect.Equal(t, rooms.Refuse|rooms.NeverSuggest|rooms.Warn, rooms.All)
}

func TestDoubt(t *testing.T) {
	order := []rooms.Findings{0, rooms.AskOther, rooms.Unapproved, rooms.Warn &^ rooms.Health, rooms.AskSteps, rooms.Warn, rooms.HostAway}
	for i, worse := range order[1:] {
		expect.AtLeast(t, worse.Doubt(), order[i].Doubt()+1)
	}
}
