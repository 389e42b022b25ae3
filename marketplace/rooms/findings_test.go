package rooms_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/rooms"
)

func TestEachCodeHasOneLevel(t *testing.T) {
	for code := range rooms.AllFindings.Each() {
		levels := []rooms.Findings{rooms.LevelRefuse, rooms.LevelNeverSuggest, rooms.LevelWarn}
		expect.Len(t, slices.DeleteFunc(levels, func(level rooms.Findings) bool { return !level.Has(code) }), 1)
	}
	expect.Equal(t, rooms.LevelRefuse|rooms.LevelNeverSuggest|rooms.LevelWarn, rooms.AllFindings)
}

func TestDoubt(t *testing.T) {
	order := []rooms.Findings{0, rooms.AskOther, rooms.Unapproved, rooms.LevelWarn &^ (rooms.HealthFindings | rooms.NotedPets), rooms.AskSteps, rooms.LevelWarn, rooms.HostAway}
	for i, worse := range order[1:] {
		expect.AtLeast(t, worse.Doubt(), order[i].Doubt()+1)
	}
}
