package cohort_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/cohort"
)

func TestPausedRoomsAreOnlyMentionedForSomeoneWithoutABed(t *testing.T) {
	market := cohort.Market{
		People:  []cohort.Person{person("Ada", 0, 28, 0)},
		Dormant: []cohort.Room{room("Attic", 1, m.RoomFacts{}), room("Brief", 1, m.RoomFacts{MaxNights: 7})},
	}
	proposal := market.Propose(t.Context(), cohort.Choice{}, nil)
	expect.Contains(t, lines(proposal)[0], "1 suitable room is paused")
	expect.Len(t, proposal.WorthAsking(), 1)
	market.Rooms = []cohort.Room{room("Loft", 1, m.RoomFacts{})}
	expect.Len(t, market.Propose(t.Context(), cohort.Choice{}, nil).WorthAsking(), 0)
}
