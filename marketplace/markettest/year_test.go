//go:build trials

package markettest_test

import (
	"flag"
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/markettest"
)

const usualYears = 7

var (
	years    = flag.Uint64("years", usualYears, "how many years to play")
	yearSeed = flag.Uint64("year", 0, "the first of them")
	yearDays = flag.Int("days", 120, "how long each is")
	minimise = flag.Bool("minimise", false, "leave out the events that a failure does not need (slow)")
)

// TestYearsThatBroke plays again an arrival that new dates overtook, a driver asked for a landing that had moved, and a
// cancellation by a host who had not heard of the stay.
func TestYearsThatBroke(t *testing.T) {
	for _, seed := range []uint64{62, 261, 554} {
		if err := markettest.Year(markettest.YearOptions{Seed: seed, WholeStory: !*minimise}); err != nil {
			t.Error(err)
		}
	}
}

// TestYears plays years as they really go. A broken one prints its story; -year and -years 1 play it again.
func TestYears(t *testing.T) {
	for n := range expect.Rounds(*years) {
		t.Run(fmt.Sprint(*yearSeed+n), func(t *testing.T) {
			t.Parallel()
			seen := map[string]int{}
			o := markettest.YearOptions{Seed: *yearSeed + n, Days: *yearDays, Safety: true, Sharing: true, Corrections: true, Seen: func(what string) { seen[what]++ }}
			o.WholeStory = !*minimise
			if err := markettest.Year(o); err != nil {
				t.Fatal(err)
			}
			t.Log(seen)
			if *yearSeed+n >= usualYears { // any other year may lack a rare event by chance
				return
			}
			for _, what := range []string{
				"answers", "incidents", "stops", "refusals", "moves", "notes hidden from a lead", "shared rooms", "shared cars",
				"undone departures", "corrected dates", "exports", "adjustments",
			} {
				expect.AtLeast(t, seen[what], 1, what)
			}
		})
	}
}
