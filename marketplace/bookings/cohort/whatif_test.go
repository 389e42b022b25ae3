package cohort_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
)

func TestWhatWouldHelpDoes(t *testing.T) {
	market := county(30, 90)
	p := market.Propose(t.Context(), cohort.Choice{WithinKM: 6, MaxWeek: 9000}, nil)
	_, _, before := p.Counts()
	tried := 0
	for _, h := range p.WouldHelp(t.Context()) {
		if h.Choice != nil {
			_, _, after := market.Propose(t.Context(), *h.Choice, nil).Counts()
			expect.Equal(t, before-after, h.More, h.Change)
			tried++
		}
	}
	expect.Equal(t, tried, 2)
}

func TestGoingOverABudgetCanBeApplied(t *testing.T) {
	market := cohort.Market{People: []cohort.Person{person("Anu", 0, 28, 0)}, Rooms: []cohort.Room{room("Attic", 1, core.RoomFacts{})}}
	market.People[0].Budget = 9500
	help := market.Propose(t.Context(), cohort.Choice{}, nil).WouldHelp(t.Context())
	expect.Equal(t, lines(market.Propose(t.Context(), *help[0].Choice, nil)),
		[]string{"Anu in Attic: The rent is over their budget. The only room that Settle can suggest."})
}

func TestEverySuggestionCanBeFollowed(t *testing.T) {
	late := room("Late", 1, core.RoomFacts{})
	late.Free[0].From = march + 2
	market := cohort.Market{
		People: []cohort.Person{person("Anu", 0, 7, 0)}, Rooms: []cohort.Room{late, room("Long", 1, core.RoomFacts{MinNights: 28})},
	}
	help := market.Propose(t.Context(), cohort.Choice{}, nil).WouldHelp(t.Context())
	expect.Len(t, help, 2)
	expect.Equal(t, help[0].Rooms(), []*cohort.Room{&market.Rooms[1]})
	applied := market.Propose(t.Context(), *help[1].Choice, nil).Lines[0]
	expect.Equal(t, applied.Stays[0].Nights, core.Range{From: march + 2, To: march + 7})
	expect.Equal(t, applied.Without, []core.Range{{From: march, To: march + 2}})
}
