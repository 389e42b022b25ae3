//go:build trials

package simulation_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/cryptotest"
	"testing/synctest"
	"time"

	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/sync/gossip/memnet"
)

var (
	historyCount = flag.Uint64("histories", 0, "how many recovery histories to play")
	firstHistory = flag.Uint64("history", 0, "the seed of the first; without -histories, of the only one")
	alwaysFolder = flag.Bool("folder", false, "share through a folder in every history, not one in four")
	onlyMishaps  = flag.String("mishaps", "", "the kinds of mishap in a history, separated by commas; without it, all")
)

const (
	day            = 24 * time.Hour
	mishapsPerSeed = 3
)

// story is one history: a small trust whose computers suffer mishaps, with a model of what its people have saved.
type story struct {
	*year
	node, coordinator *installation
	leads, hosts      []*installation
	named             bool   // the node manages the calendars
	drive             *drive // nil if the desktops call the node

	facts  []*fact
	rooms  []*room
	guests []*guest
}

// TestRecoveryHistories mixes ordinary work with what people do to computers, and then follows Settle's advice. After each
// mishap, every person must read exactly what the model says.
func TestRecoveryHistories(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // see TestAYearOfSharing
	startCodec(t)
	kinds := chosenAccidents(t)
	count := *historyCount
	switch {
	case count > 0:
	case *firstHistory > 0:
		count = 1
	case testing.Short():
		count = seedsForAll(kinds)
	default:
		count = 4 * seedsForAll(kinds)
	}
	for n := range count {
		seed := max(*firstHistory, 1) + n
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			defer t.Logf("To repeat: go test -tags trials ./app/simulation -run Recovery -history %d -mishaps=%s -folder=%t", seed, *onlyMishaps, *alwaysFolder)
			cryptotest.SetGlobalRandom(t, seed)
			synctest.Test(t, func(t *testing.T) { playHistory(t, seed, deal(kinds, seed)) })
		})
	}
}

func chosenAccidents(t *testing.T) (kinds []accident) {
	if *onlyMishaps == "" {
		return accidents
	}
	for name := range strings.SplitSeq(*onlyMishaps, ",") {
		at := slices.IndexFunc(accidents, func(a accident) bool { return a.name == name })
		if at < 0 {
			t.Fatalf("%q is not one of %v", name, accidents)
		}
		kinds = append(kinds, accidents[at])
	}
	return kinds
}

// seedsForAll is how many seeds, from the first, have every kind of mishap between them.
func seedsForAll(kinds []accident) uint64 {
	return uint64(len(kinds)+mishapsPerSeed-1) / mishapsPerSeed
}

// deal takes a seed's mishaps from a shuffled pack that it shares with its neighbours.
func deal(kinds []accident, seed uint64) (hand []accident) {
	pack, place := (seed-1)/seedsForAll(kinds), int((seed-1)%seedsForAll(kinds))
	order := rand.New(rand.NewPCG(pack, 1)).Perm(len(kinds))
	for i := range mishapsPerSeed {
		hand = append(hand, kinds[order[(place*mishapsPerSeed+i)%len(kinds)]])
	}
	return hand
}

func playHistory(t *testing.T, seed uint64, hand []accident) {
	h := &story{year: &year{T: t, rand: rand.New(rand.NewPCG(seed, 0)), net: memnet.New()}}
	defer func() {
		h.switchOff()
		pass(time.Minute) // memberlist ends its last probes
		if t.Failed() || testing.Verbose() {
			t.Log("\n" + strings.Join(h.diary, "\n"))
		}
	}()
	pass(time.Until(markettest.Start))
	h.setUp()
	if *alwaysFolder || seed%4 == 2 {
		h.drive = &drive{path: t.TempDir(), late: map[string][]byte{}}
		h.visit(h.node)
		h.connect(h.desks...)
	}
	for _, host := range h.hosts {
		h.listRoom(host)
		h.connect(host)
	}
	h.book(h.leads[0], h.rooms[0], 20)
	for _, a := range hand {
		if h.oneIn(3) {
			h.wait(time.Duration(1+h.rand.IntN(5)) * time.Hour)
		}
		c := oneOf(h, slices.Concat(h.leads, h.hosts, []*installation{h.coordinator, h.node, h.node}))
		h.note("MISHAP %s (%s)", a, c.name)
		a.play(h, c)
		h.followAdvice()
		h.compare()
	}
	h.note("WORK CONTINUES")
	for i, lead := range h.leads {
		h.book(lead, h.rooms[i], 100)
	}
	h.catchUp()
	h.compare()
	h.verify()
}

func oneOf[T any](h *story, from []T) T { return from[h.rand.IntN(len(from))] }

func (h *story) oneIn(n int) bool { return h.rand.IntN(n) == 0 }

func shuffled[T any](h *story, all []T) []T {
	all = slices.Clone(all)
	h.rand.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

// must returns the answer of a query, which may never fail.
func must[T any](answer T, err error) func(*story) T {
	return func(h *story) T {
		h.Helper()
		h.ok(err)
		return answer
	}
}
