//go:build trials && !windows

// On Windows the settings and the usual folders are in the registry, where the test cannot redirect them.

package app

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/cryptotest"
	"testing/synctest"
	"time"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

var (
	randomEvents = flag.Int("events", 0, "how many events TestRandomInput sends in a long run")
	randomSeed   = flag.Uint64("seed", 1, "the seed of TestRandomInput")
)

// A seat is a person at a computer. With no roles, the computer is at the start page.
type seat struct {
	name  string
	demo  bool
	roles core.Roles
	share int // of the events, in percent
}

const everyRole = core.RoleGuardian<<1 - 1

var seats = []seat{
	{"demo-host", true, core.RoleHost, 8},
	{"demo-volunteer", true, core.RoleVolunteer, 4},
	{"demo-lead", true, core.RoleLead, 16},
	{"demo-founder", true, everyRole, 34},
	{"demo-coordinator", true, core.RoleCoordinator, 4},
	{"demo-registrar", true, core.RoleRegistrar, 4},
	{"demo-guardian", true, core.RoleGuardian, 2},
	{"empty-host", false, core.RoleHost, 3},
	{"empty-volunteer", false, core.RoleVolunteer, 2},
	{"empty-lead", false, core.RoleLead, 3},
	{"empty-founder", false, everyRole, 10},
	{"empty-coordinator", false, core.RoleCoordinator, 2},
	{"empty-registrar", false, core.RoleRegistrar, 2},
	{"empty-guardian", false, core.RoleGuardian, 2},
	{"start", false, 0, 4},
}

// TestRandomInput sends random input to every page, in every role, while changes arrive from another computer. Time is
// simulated, and keys and IDs come from the seed.
func TestRandomInput(t *testing.T) { sendRandomInput(t, false) }

// The race detector is too slow for more than one seat.
func TestRaceRandomInput(t *testing.T) { sendRandomInput(t, true) }

func sendRandomInput(t *testing.T, race bool) {
	events, dialogs := *randomEvents, dialogsInSource(t)
	if events == 0 {
		events = expect.Rounds(10_000)
	}
	startCompression(t)
	for i, seat := range seats {
		if race != (seat.name == "empty-founder") {
			continue
		}
		t.Run(seat.name, func(t *testing.T) {
			// Each seat starts later than the last, because Fyne's caches expire by the clock.
			u := &randomUser{seat: seat, dialogs: dialogs, start: time.Duration(i+1) * 2 * time.Hour}
			u.run(t, i, func() { u.visitPages(events * seat.share / 100) })
		})
	}
}

// run opens the window for the nth user of a test, and fails on a panic or a hang.
func (u *randomUser) run(t *testing.T, nth int, use func()) {
	u.Rand = rand.New(rand.NewPCG(*randomSeed, uint64(nth)))
	u.trail.command = fmt.Sprintf("go test -tags trials ./app -timeout 0 -run '%s$' -short=%t -seed %d -events %d",
		t.Name(), testing.Short(), *randomSeed, *randomEvents)
	t.Log(u.trail.command)
	u.prepare(t)
	cryptotest.SetGlobalRandom(t, *randomSeed)
	defer u.trail.watch()()
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(fault.Handle(func(p *fault.Panic) { t.Errorf("%v\n%s\n%s", p, p.Stack, &u.trail) }))
		time.Sleep(time.Until(demoTime.Add(u.start)))
		u.sitDown(t)
		defer fault.Recover()
		use()
		t.Logf("%d events, %d changes from the other computer", u.trail.count.Load(), u.changes)
	})
}

// startCompression makes the channels that all transfer files share. One made in simulated time cannot outlive it.
func startCompression(t *testing.T) {
	d := newDesktop(t)
	file := filepath.Join(t.TempDir(), "all.settle")
	must(replication.Export(t.Context(), d.store, file, replication.Exporting{}))
	must(replication.Import(t.Context(), d.store, file, replication.Importing{}))
}

// visitPages goes to each page, and spends the rest of the events where there is most left to try. With -short, only
// founders go to all of them.
func (u *randomUser) visitPages(events int) {
	more := func() bool { return int(u.trail.count.Load()) < events && !u.t.Failed() }
	if u.roles == 0 {
		for more() {
			u.returnToStart()
			u.useFor(min(events, 250))
		}
		return
	}
	unvisited, everyPage := u.screens(), u.roles == everyRole || !testing.Short()
	for _, route := range u.routes() {
		if unvisited[route.Page] != nil && !u.t.Failed() && (everyPage || more()) {
			u.goTo(route)
			delete(unvisited, u.route().Page)
			u.typeIntoAField()
			u.gesture()
		}
	}
	if everyPage && len(unvisited) > 0 && !u.t.Failed() {
		u.t.Errorf("pages not visited: %v", slices.Sorted(maps.Keys(unvisited)))
	}
	for more() {
		if u.demo && !testing.Short() {
			u.complicate()
		}
		for _, route := range u.routes() {
			if more() {
				u.explore(route, more)
			}
		}
		u.round++
	}
	if *randomEvents > 0 && u.roles != everyRole && !u.t.Failed() {
		u.loseAccess()
	}
}

// explore tries each control of a page that is new in this round, with random input for each dialog and then the page.
func (u *randomUser) explore(route ui.Route, more func() bool) {
	u.goTo(route)
	used, fresh := 0, true
	for left := 300; left > 0 && more(); left-- {
		switch inDialog := u.canvas.Overlays().Top() != nil; {
		case u.route().Page != route.Page:
			u.goTo(route)
			fresh = true
		case inDialog && u.IntN(3) == 0:
			u.gesture()
		case u.tryNewControl():
			used, fresh = used+1, false
		case inDialog:
			u.leaveDialog()
		case !fresh:
			u.useFor(10)
			u.goTo(route)
			fresh = true
		default:
			u.useFor(1 + 3*used)
			return
		}
	}
}

func (u *randomUser) useFor(events int) {
	for end := u.trail.count.Load() + int64(events); u.trail.count.Load() < end && !u.t.Failed(); {
		if u.IntN(2) > 0 || u.roles != 0 || !u.tryNewControl() {
			u.gesture()
		}
	}
}

// trail records the steps, for the report of a failure.
type trail struct {
	command string
	count   atomic.Int64 // of events
	mu      sync.Mutex
	steps   []string
}

func (l *trail) add(format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.steps = append(l.steps, fmt.Sprintf("%7d  ", l.count.Load())+fmt.Sprintf(format, args...))
}

// String returns the steps since the last page was opened, and a few before.
func (l *trail) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	from := max(0, len(l.steps)-5)
	for from > 0 && !strings.Contains(l.steps[from], "  go to ") {
		from--
	}
	return "The last steps:\n" + strings.Join(l.steps[from:], "\n") + "\nTo repeat them: " + l.command
}

// watch ends the process with every goroutine's stack if an event never finishes.
func (l *trail) watch() (stop func()) {
	done := make(chan struct{})
	go func() {
		for seen := int64(-1); seen != l.count.Load(); {
			seen = l.count.Load()
			select {
			case <-done:
				return
			case <-time.After(3 * time.Minute):
			}
		}
		fmt.Fprintln(os.Stderr, l)
		debug.SetTraceback("all")
		panic("the window hangs")
	}()
	return func() { close(done) }
}
