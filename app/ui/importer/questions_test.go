package importer_test

import (
	"testing"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/importer"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

func TestThePreviewAsksBeforeItGuesses(t *testing.T) {
	desk, store := newSystem(t)
	paste := func(rent, question, answer string) {
		screen := importer.New(desk, store, ui.To(ui.PageImport).Set("what", "rooms").Set("org", "RA2"))
		desk.Put(screen)
		screen.(ui.Paster).Pasted("Title\tPostcode\tWeekly rent\nAttic\tGU1 1XX\t" + rent + "\n")
		if question != "" {
			uitest.Lacks(t, desk.Page(), "Import 1 room")
			fieldLabelled(t, desk, question).Control.(*xwidget.RadioGroup).OnChanged(xwidget.Option{Value: answer})
		}
		uitest.Press(t, desk, "Import 1 room")
	}
	paste("90", "What type of rooms are these?", "trust")
	paste("95", "", "")
	paste("90", "Go back to the earlier rent for “Attic” (line 2)?", "yes")
	rooms, err := store.Rooms(t.Context(), m.RoomFilter{})
	expect.NoError(t, err)
	expect.Len(t, rooms, 1)
	expect.Equal(t, []any{rooms[0].Supply, rooms[0].Week}, []any{m.SupplyTrust, m.Pence(9000)})
}

// newSystem returns a real store whose founder is a lead.
func newSystem(t *testing.T) (*uitest.Desk, *sqlite.Store) {
	t.Helper()
	t.Setenv("SETTLE_KEYRING", "off")
	desk := uitest.New(t)
	founding := setup.Founding{System: "Trial", Person: "Ann Example", Org: "RA2", Roles: m.RoleCoordinator | m.RoleRegistrar | m.RoleLead}
	store, err := setup.Found(t.Context(), t.TempDir()+"/data", desk.Reference(), founding, sqlite.Options{Now: desk.Now})
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, store.Close()) })
	return desk, store
}
