package sqlite_test

import (
	"flag"
	"fmt"
	"testing"
	"testing/cryptotest"
	"time"

	"settle.example/settle/internal/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
)

var (
	years    = flag.Uint64("years", 1, "how many years to play on real stores")
	yearSeed = flag.Uint64("year", 0, "the first of them")
	yearDays = flag.Int("days", 50, "how long each is")
)

// stores is a [markettest.Cluster] of real stores.
type stores struct {
	t       *testing.T
	options sqlite.Options
}

func (s *stores) keep(store *sqlite.Store, err error) markettest.Computer {
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(closing(s.t, store))
	return store
}

func (s *stores) Found(now func() time.Time) markettest.Computer {
	s.options.Now = now
	return s.keep(sqlite.Found(s.t.Context(), s.t.TempDir(), founding(now()), s.options))
}

func (s *stores) Join(inviter markettest.Computer, who marketplace.InvitePerson) markettest.Computer {
	i, err := inviter.(*sqlite.Store).Invite(s.t.Context(), who)
	if err != nil {
		s.t.Fatal(err)
	}
	return s.keep(sqlite.Join(s.t.Context(), s.t.TempDir(), i, s.options))
}

func (s *stores) Exchange(a, b markettest.Computer) { even(s.t, a.(*sqlite.Store), b.(*sqlite.Store)) }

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

func (s *seededStores) Join(inviter markettest.Computer, who marketplace.InvitePerson) markettest.Computer {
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
