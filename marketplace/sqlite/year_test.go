//go:build trials

package sqlite_test

import (
	"flag"
	"fmt"
	"testing"
	"testing/cryptotest"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
)

var (
	years    = flag.Uint64("years", 1, "how many years to play on real stores")
	yearSeed = flag.Uint64("year", 2, "the first of them") // in many short years, no guest has to be moved
	yearDays = flag.Int("days", 50, "how long each is")
)

// seededStores gives each computer the same keys in every run. People's choices depend on IDs, which come from those keys.
type seededStores struct {
	stores
	seed uint64
}

func (s *seededStores) reseed() {
	s.seed += 1 << 32
	cryptotest.SetGlobalRandom(s.t, s.seed)
}

func (s *seededStores) Found(now func() time.Time) markettest.Computer {
	s.reseed()
	return s.stores.Found(now)
}

func (s *seededStores) Join(inviter markettest.Computer, who members.InvitePerson) markettest.Computer {
	s.reseed()
	return s.stores.Join(inviter, who)
}

// TestYearsOnStores plays years with real keys and the real list of today.
func TestYearsOnStores(t *testing.T) {
	for seed := *yearSeed; seed < *yearSeed+*years; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			seen := map[string]int{}
			o := markettest.YearOptions{
				Seed: seed, Days: *yearDays, Safety: true, Sharing: true, Corrections: true,
				Seen: func(what string) { seen[what]++ }, On: &seededStores{stores{t: t}, seed},
			}
			if err := markettest.Year(o); err != nil {
				t.Fatal(err)
			}
			t.Log(seen)
			for _, what := range []string{"answers", "incidents", "stops", "refusals", "moves", "notes hidden from a lead"} {
				expect.AtLeast(t, seen[what], 1, what)
			}
		})
	}
}
