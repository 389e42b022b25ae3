package leaver_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// world is a new system: Ann founded it at RA2, Bob is a lead at RTP, and Reg is a registrar at RXX.
type world struct {
	storetest.World
	ann, bob, reg *computer
}

type computer = storetest.Computer

func newWorld(t *testing.T) *world {
	w := foundWorld(t, "RA2", time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC))
	w.bob, w.reg = w.join("Bob Okafor", "RTP", core.RoleLead), w.join("Reg Shaw", "RXX", core.RoleRegistrar)
	return w
}

func foundWorld(t *testing.T, org string, now time.Time) *world {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	w := &world{World: storetest.World{T: t, Now: now, Tick: time.Minute}}
	founding := setup.Founding{System: "Trial", Person: "Ann Price", Org: org, Roles: core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true}
	w.ann = w.Add(setup.Found(t.Context(), t.TempDir(), ref, founding, w.Options()))
	return w
}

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

func contains(t *testing.T, text string, words ...string) {
	t.Helper()
	for _, want := range words {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from:\n%s", want, text)
		}
	}
}
