package roster_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
)

func TestABedThisWeekComesBeforeOlderLooseEnds(t *testing.T) {
	day := core.NewDate(2027, 1, 14)
	people := []*roster.Person{{}, {BedFrom: day + 8}, {BedFrom: day + 7}}
	roster.BedsFirst(people, day)
	expect.Equal(t, []core.Date{people[0].BedFrom, people[1].BedFrom, people[2].BedFrom}, []core.Date{day + 7, 0, day + 8})
}
