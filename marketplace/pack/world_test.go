package pack_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
)

// world is a practice system with one nurse who lands at Heathrow.
type world struct {
	t       *testing.T
	store   *sqlite.Store
	arrival core.ID
	now     time.Time

	included core.Included // in the rent of new rooms
}

var now = time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)

func newWorld(t *testing.T, lands core.Instant) *world {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	founding := setup.Founding{System: "Trial", Person: "Ada Price", Org: "RA2", Roles: core.RoleLead | core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true}
	w := &world{t: t, now: now}
	store, err := setup.Found(t.Context(), t.TempDir(), ref, founding, sqlite.Options{Now: func() time.Time { return w.now }})
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, store.Close()) })
	w.store = store
	w.arrival = w.do(arrivals.RecordArrival{Facts: nurse(lands), Personal: core.Personal{Given: "Anju", Family: "Kurian", Flight: "AI 161"}}).Began[0]
	return w
}

func nurse(lands core.Instant) core.ArrivalFacts {
	return core.ArrivalFacts{Org: "RA2", Group: "nurse", At: lands, Airport: "LHR", Nights: 28}
}

func landing(month time.Month, day, hour int) core.Instant {
	return core.InstantOf(time.Date(2027, month, day, hour, 0, 0, 0, core.London))
}

func (w *world) do(c command.Command) command.Receipt {
	w.t.Helper()
	receipt, err := w.store.Do(w.t.Context(), c)
	expect.NoError(w.t, err)
	return receipt
}

func (w *world) land(at core.Instant) {
	w.do(arrivals.ChangeArrival{Arrival: w.arrival, Facts: nurse(at)})
}

func (w *world) plan(step string, on core.Date) {
	w.do(arrivals.TickStep{Arrival: w.arrival, Step: step, State: core.StepPlanned, On: on})
}

func (w *world) pack() *pack.Pack {
	p, err := pack.Read(w.t.Context(), w.store, w.arrival, w.now)
	expect.NoError(w.t, err)
	return p
}

// text returns the headings and paragraphs, a line each.
func text(p *pack.Pack) string {
	var lines []string
	for _, s := range p.Document().Sections {
		lines = append(append(lines, s.Heading), s.Lines()...)
	}
	return strings.Join(lines, "\n")
}

// missing returns what a pack lacks, a line each.
func missing(p *pack.Pack) (lines string) {
	for _, item := range p.Missing() {
		lines += item.Text + "\n"
	}
	return lines
}
