package accesslog_test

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
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// world is a new system: Ann founded it at RA2, Bob is a lead at RTP, and Reg is a registrar at RXX.
type world struct {
	storetest.World
	ann, bob, reg *computer
}

type computer = storetest.Computer

func newWorld(t *testing.T) *world {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	w := &world{World: storetest.World{T: t, Now: time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC), Tick: time.Minute}}
	founding := setup.Founding{System: "Trial", Person: "Ann Price", Org: "RA2", Roles: core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true}
	w.ann = w.Add(setup.Found(t.Context(), t.TempDir(), ref, founding, w.Options()))
	w.bob, w.reg = w.join("Bob Okafor", "RTP", core.RoleLead), w.join("Reg Shaw", "RXX", core.RoleRegistrar)
	return w
}

func (w *world) wait(days int) { w.Now = w.Now.AddDate(0, 0, days) }

func (w *world) join(name, org string, roles core.Roles) *computer {
	w.T.Helper()
	return w.Invite(w.ann, members.InvitePerson{Name: name, Org: org, Roles: roles})
}

func (w *world) arrival(given string) core.ID {
	w.T.Helper()
	return w.Do(w.bob, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RTP", Group: "nurse", At: core.InstantOf(w.Now.AddDate(0, 2, 0)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: given, Family: "Kurian"},
	}).Began[0]
}

// alerts returns the tasks about access on a computer's Home page.
func (w *world) alerts(on *computer) (tasks []command.Task) {
	w.T.Helper()
	agenda, err := on.Agenda(w.T.Context(), today.Query{Limit: 100})
	expect.NoError(w.T, err)
	for _, t := range agenda.Tasks {
		if topic := today.KindOf(t.Kind).Topic; topic == today.TopicAccess || topic == today.TopicContact {
			tasks = append(tasks, t)
		}
	}
	return tasks
}

// isTold checks that a computer has one task of a kind, and that it contains some words.
func (w *world) isTold(on *computer, kind core.TaskKind, words ...string) (found command.Task) {
	w.T.Helper()
	all, n := w.alerts(on), 0
	for _, t := range all {
		if t.Kind == kind {
			found, n = t, n+1
		}
	}
	if n != 1 {
		w.T.Fatalf("got %d tasks of kind %s among %+v", n, kind, all)
	}
	w.T.Log(found.Title, "|", found.Detail)
	contains(w.T, found.Title+" "+found.Detail, words...)
	return found
}

func (w *world) notTold(computers ...*computer) {
	w.T.Helper()
	for _, c := range computers {
		if all := w.alerts(c); len(all) > 0 {
			w.T.Errorf("%s at %s has tasks: %+v", c.Roles, c.Org, all)
		}
	}
}

// log returns a computer's access log, an event a line.
func (w *world) log(on *computer, f accesslog.Filter) string {
	w.T.Helper()
	log, err := accesslog.Read(w.T.Context(), on)
	expect.NoError(w.T, err)
	var lines strings.Builder
	for _, e := range log.Where(f) {
		lines.WriteString(e.By + "|" + e.About + "|" + e.What + "\n")
	}
	return lines.String()
}

func contains(t *testing.T, text string, words ...string) {
	t.Helper()
	for _, want := range words {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from:\n%s", want, text)
		}
	}
}
