//go:build trials

package sqlite_test

import (
	"slices"
	"testing"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// Allocations stand in for time here: a statement, a fold and a decryption each take dozens.
func TestTasksAndGapsCostLittleForEachArrival(t *testing.T) {
	const people = 100
	ctx, dir, c := t.Context(), t.TempDir(), &storetest.Clock{Time: markettest.Start}
	s := storetest.FoundIn(t, dir, c)
	record := func(inDays int) {
		facts := core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(c.Time.AddDate(0, 0, inDays)), Airport: "LHR", Nights: 28}
		one := arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"}}
		storetest.Do(t, s, command.Batch{Commands: slices.Repeat([]command.Command{one}, people)})
	}
	home := func(s *sqlite.Store) { storetest.Must(s.Agenda(ctx, today.Query{Summary: true, Journeys: true})) }
	gaps := func(s *sqlite.Store) { storetest.Must(s.Gaps(ctx, arrivals.GapFilter{})) }
	measure := func() (allocations []int) {
		for _, query := range []func(*sqlite.Store){home, gaps} {
			cold := testing.AllocsPerRun(1, func() {
				fresh := storetest.Must(sqlite.Open(ctx, dir, sqlite.Options{Now: c.Now}))
				defer storetest.Closing(t, fresh)()
				query(fresh)
			})
			allocations = append(allocations, int(cold), int(testing.AllocsPerRun(1, func() { query(s) })))
		}
		return allocations
	}
	record(10)
	record(200)
	before := measure()
	for _, more := range []struct {
		inDays int
		most   [4]int
	}{{10, [4]int{120, 80, 420, 105}}, {200, [4]int{5, 5, 5, 5}}, {-200, [4]int{5, 5, 5, 5}}} {
		record(more.inDays)
		after := measure()
		for i, what := range []string{"Home", "Home again", "gaps", "gaps again"} {
			if each := (after[i] - before[i]) / people; each > more.most[i] {
				t.Errorf("%s: %d allocations for each person landing in %d days, want at most %d", what, each, more.inDays, more.most[i])
			}
		}
		before = after
	}
}
