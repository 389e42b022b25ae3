package importer_test

import (
	"fmt"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/importer"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestThePreviewAsksWhetherARowCorrectsARoom(t *testing.T) {
	desk, store := newSystem(t)
	paste := func(street string) {
		screen := importer.New(desk, store, ui.To(ui.PageImport).Set("what", "rooms").Set("org", "RA2"))
		desk.Put(screen)
		screen.(ui.Paster).Pasted(fmt.Sprintf("Host\tEmail\tTitle\tPostcode\tWeekly rent\nLou Marsh\tlou@example.org\t%s room\tGU1 1XX\t90\n", street))
	}
	paste("Gardn")
	uitest.Press(t, desk, "Import 1 room")
	paste("Garden")
	uitest.Lacks(t, desk.Page(), "Import 1 room")
	question := fieldLabelled(t, desk, "Is “Garden room” (line 2) the same room as “Gardn room”?").Control.(*xwidget.RadioGroup)
	question.OnChanged(xwidget.Option{Value: "yes"})
	uitest.Press(t, desk, "Import 1 room")
	rooms, err := store.Rooms(t.Context(), m.RoomFilter{})
	expect.NoError(t, err)
	expect.Len(t, rooms, 1)
	expect.Equal(t, rooms[0].Title, "Garden room")
}
