package markettest

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/core"
)

// YearOptions say which year is played. The same options play the same year.
type YearOptions struct {
	Seed uint64
	// Without leaves out events, by their numbers in the story.
	Without map[int]bool
	// Days shortens the year, to 50 at least. Zero is 365. Under 100, there are fewer people too.
	Days int
	// On plays it on real stores, and a failure's story is then not minimised. Nil plays it in memory.
	On Cluster
	// WholeStory reports a failure at once. Minimising its story plays the year hundreds of times.
	WholeStory bool
	// Matching adds cohorts, journeys and volunteers of several kinds, and has hosts and volunteers asked in turn.
	Matching bool
	// Safety adds approvals, incidents, answers and stops, and implies Matching. Even seeds require approval.
	Safety bool
	// Sharing adds people who share a room and a car, and then cancel or move out.
	Sharing bool
	// Corrections adds mistyped dates, departures that are undone, changes of payer and monthly exports of rent owed.
	Corrections bool
	// Seen, if set, is called for each of the year's "stops", "refusals" because of one, "moves", "resumptions" and so on.
	Seen func(what string)
}

// Year simulates a realistic year: flights move, hosts fall ill, people leave, laptops get lost, guests come early and
// leave late, and computers are offline for days. People act on what their own computer shows. A diary records the
// truth. After each day the year checks that
//
//   - each gap in a plan is shown to somebody who is present and may close it,
//   - what a refusal advises is accepted when followed,
//   - each night slept is counted once, and no other,
//   - no night is held for 2 bookings, even after a departure is undone,
//   - the exported lists of rent, with their adjustments, equal what is owed,
//   - nobody loses a bed or pickup because someone they share with has left,
//   - only the parties can open a name, a telephone number or an address,
//   - no volunteer is asked too often, or has taken on too much without being told,
//   - a search for a volunteer, or for a replacement, either moves on or is shown to a lead,
//   - a computer that knows of a stop never requests or confirms a place with that person, and shows who must move,
//   - nobody is placed without an approval that is required,
//   - nobody can open a stop, an incident or answers about themselves, and no entry gives safety as its plain reason.
//
// It returns the first broken promise, with the events needed to reproduce it.
func Year(o YearOptions) error {
	broken := play(o)
	if broken == nil {
		return nil
	}
	if o.On != nil || o.WholeStory {
		return broken
	}
	// Events that make no difference are left out of the story, first many at a time, then one by one.
	without := map[int]bool{}
	for n := range o.Without {
		without[n] = true
	}
	for size := max(1, broken.events/2); ; size /= 2 {
		for from := 0; from < broken.events; from += size {
			trial := map[int]bool{}
			for n := range without {
				trial[n] = true
			}
			for n := from; n < from+size; n++ {
				trial[n] = true
			}
			if len(trial) == len(without) {
				continue
			}
			o.Without, o.Seen = trial, nil
			if again := play(o); again != nil && again.promise == broken.promise {
				without, broken = trial, again
			}
		}
		if size <= 1 {
			return broken
		}
	}
}

// brokenPromise is a year that went wrong.
type brokenPromise struct {
	seed    uint64
	promise string // which, in a word
	what    string // a sentence
	story   []string
	events  int
}

// Error returns the story as dated sentences.
func (b *brokenPromise) Error() string {
	return fmt.Sprintf("seed %d: %s\n\t%s", b.seed, b.what, strings.Join(b.story, "\n\t"))
}

// year is one that is being played.
type year struct {
	*World
	seed   uint64
	days   int
	events []event
	story  []string

	staff     []*colleague
	newcomers []*newcomer
	hosts     map[core.ID]*colleague // by room
	drivers   map[core.ID]*colleague // by offer
	slept     map[night]core.ID      // the diary: the room of each night slept
	noted     []note

	matching bool
	offers   map[core.ID]*colleague // the volunteer of every offer
	needs    map[need]core.ID       // the request or stop that began each
	doubts   map[string]string      // what seemed wrong at the last check, with its promise
	scanned  int                    // how many entries noteRequests has seen

	sharing, corrections bool

	safety bool
	safetyRecord
}

// event is something that happens to people. Each has its own random numbers, so that leaving one out changes no other.
type event struct {
	n      int
	on     core.Date
	text   string
	happen func(*year, *rand.Rand)
}

const (
	yearDays  = 365
	yearStart = 20 // days in which people come in before anybody lands
)

func play(o YearOptions) (broken *brokenPromise) {
	y := &year{seed: o.Seed, days: max(50, cmp.Or(o.Days, yearDays)), hosts: map[core.ID]*colleague{}, drivers: map[core.ID]*colleague{}, slept: map[night]core.ID{}}
	defer func() {
		switch r := recover().(type) {
		case nil:
		case *brokenPromise:
			r.seed, r.story, r.events = o.Seed, y.story, len(y.events)
			broken = r
		case halted:
			broken = &brokenPromise{seed: o.Seed, promise: "world", what: string(r), story: y.story, events: len(y.events)}
		default:
			panic(r)
		}
	}()
	if start := time.Date(2026, time.January, 5, 9, 0, 0, 0, time.UTC); o.On != nil {
		y.World = newClusterWorld(halting{}, start, watched{o.On, y})
	} else {
		y.World = NewWorldWith(halting{}, Options{Now: start})
	}
	y.AssumeNo(leftToBusyWeeks...)
	y.sharing, y.corrections, y.keysGranted = o.Sharing, o.Corrections, true
	y.begin()
	y.safety = o.Safety
	y.safetyRecord = safetyRecord{hidden: map[core.ID]*colleague{}, holdings: map[core.DeviceID][]holding{}, seen: o.Seen}
	if y.matching, y.offers, y.needs = o.Matching || o.Safety, maps.Clone(y.drivers), map[need]core.ID{}; y.matching {
		y.beginHelp()
	}
	if y.safety {
		y.beginSafety()
	}
	y.draw()
	end := y.Today() + core.Date(y.days)
	for day := y.Today(); day < end; day++ {
		y.AdvanceTo(day)
		for i := range y.events {
			if e := &y.events[i]; e.on == day && !o.Without[e.n] {
				y.narrate("%s", e.text)
				e.happen(y, rand.New(rand.NewPCG(o.Seed, uint64(e.n)+100)))
			}
		}
		y.work()
		y.sleep(day)
		y.converge()
		if y.safety {
			y.checkSafety()
		}
		y.checkPlans()
		y.checkNights()
		y.checkCalendars()
		y.checkSecrets()
		if y.matching {
			y.checkHelp()
		}
	}
	y.AdvanceTo(end) // the last night is over in the morning
	y.reconnect()
	if y.safety {
		y.checkSafety()
	}
	y.checkNights()
	if y.corrections {
		y.exportAtLast()
	}
	y.checkEdits()
	y.checkStores()
	y.CheckRefold(o.Seed, 1)
	return nil
}

// scaled chooses between the number for a usual year and that for a short one.
func (y *year) scaled(usual, short int) int {
	if y.days < 100 {
		return short
	}
	return usual
}

// anyDay draws a day after those in which people join.
func (y *year) anyDay(r *rand.Rand) core.Date {
	start := y.scaled(yearStart, 5)
	return y.Today() + core.Date(start+r.IntN(y.days-start))
}

// narrate adds a dated sentence to the story.
func (y *year) narrate(format string, args ...any) {
	y.story = append(y.story, y.Today().Long()+": "+fmt.Sprintf(format, args...))
}

// breaks aborts the year with a broken promise.
func (y *year) breaks(promise, format string, args ...any) {
	panic(&brokenPromise{promise: promise, what: y.Today().Long() + ": " + fmt.Sprintf(format, args...)})
}

// halting is a TB whose Fatalf aborts the year.
type halting struct{}

type halted string

func (halting) Helper()                           {}
func (halting) Fatalf(format string, args ...any) { panic(halted(fmt.Sprintf(format, args...))) }

// random returns the generator for one person's action on one day. Other events do not affect it.
func (y *year) random(who, what int) *rand.Rand {
	return rand.New(rand.NewPCG(y.seed, uint64(y.Today())<<24|uint64(who)<<8|uint64(what)))
}

func chance(r *rand.Rand, percent int) bool { return r.IntN(100) < percent }

func oneOf[T any](r *rand.Rand, from []T) T { return from[r.IntN(len(from))] }

// reconnect reconnects all computers.
func (y *year) reconnect() {
	for _, c := range y.staff {
		if !c.revoked {
			c.d.Online()
		}
	}
	y.converge()
}

// converge synchronises the online stores until they converge.
func (y *year) converge() {
	resting := map[*colleague]bool{}
	for had, round := -1, 0; had != len(y.written); round++ {
		if round == 20 {
			y.breaks("loop", "the computers never stop writing %s", y.written[had].Entry.Kind)
		}
		had = len(y.written)
		for _, c := range y.staff {
			if c.d.exchange(); y.matching && !resting[c] {
				before := len(y.written)
				y.performDuties(c)
				resting[c] = before == len(y.written)
			}
		}
	}
}

// sorted returns the keys of a set of ids in a fixed order.
func sorted[T any](all map[core.ID]T) []core.ID {
	var ids []core.ID
	for id := range all {
		ids = append(ids, id)
	}
	slices.SortFunc(ids, compareIDs)
	return ids
}
