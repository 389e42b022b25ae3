package cohort_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
)

func TestPausedRoomsAreOnlyMentionedForSomeoneWithoutABed(t *testing.T) {
	market := cohort.Market{
		People:  []cohort.Person{person("Ada", 0, 28, 0)},
		Dormant: []cohort.Room{room("Attic", 1, core.RoomFacts{}), room("Brief", 1, core.RoomFacts{MaxNights: 7})},
	}
	proposal := market.Propose(t.Context(), cohort.Choice{}, nil)
	expect.Contains(t, lines(proposal)[0], "1 suitable room is paused")
	expect.Len(t, proposal.WorthAsking(), 1)
	market.Rooms = []cohort.Room{room("Loft", 1, core.RoomFacts{})}
	expect.Len(t, market.Propose(t.Context(), cohort.Choice{}, nil).WorthAsking(), 0)
}
