package ui_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

func TestSavingACopyListsIncidentsToReview(t *testing.T) {
	d := uitest.New(t)
	founding := setup.Founding{
		System: "Trial", Person: "Ada Price", Org: "RA2", Rehearsal: true,
		Roles: core.RoleLead | core.RoleCoordinator | core.RoleRegistrar,
	}
	store, err := setup.Found(t.Context(), t.TempDir(), d.Reference(), founding, sqlite.Options{Now: func() time.Time { return d.Time }})
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, store.Close()) })
	do := func(c command.Command) core.ID {
		receipt, err := store.Do(t.Context(), c)
		expect.NoError(t, err)
		return receipt.Began[0]
	}
	guest := do(arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Group: "nurse", At: core.InstantOf(d.Time)},
		Personal: core.Personal{Given: "Anju", Family: "Kurian"},
	})
	incident := do(safety.Report{Person: guest, Kind: safety.KindMoney, Text: "A colleague says that she borrowed money."})

	d.Pick = filepath.Join(t.TempDir(), "copy.html")
	ui.SaveHeld(d, store, guest)
	file, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	expect.Lacks(t, string(file), "borrowed")
	content := d.Dialogs[0].Content
	uitest.Wants(t, content, "involved in 1 incident", "Money incident involving Anju Kurian")
	uitest.All[*xwidget.Link](content)[0].Tapped(nil)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageIncident, incident)})
	expect.Equal(t, d.Dialogs[0].Closed, true)
}
