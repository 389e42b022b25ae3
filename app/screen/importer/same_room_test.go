package importer_test

import (
	"fmt"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestThePreviewAsksWhetherARowCorrectsARoom(t *testing.T) {
	desk, scheme, screen := put(t, "rooms")
	paste := func(street string) {
		screen.(ui.Paster).Pasted(fmt.Sprintf("Host\tEmail\tTitle\tPostcode\tWeekly rent\nLou Marsh\tlou@example.org\t%s room\tGU1 1XX\t90\n", street))
	}
	paste("Gardn")
	uitest.Press(t, desk, "Import 1 room")
	paste("Garden")
	uitest.Lacks(t, desk.Page(), "Import 1 room")
	question := fieldLabelled(t, desk, "Is “Garden room” (line 2) the same room as “Gardn room”?").Control.(*xwidget.RadioGroup)
	question.OnChanged(xwidget.Option{Value: "yes"})
	uitest.Press(t, desk, "Import 1 room")
	listed := listedRooms(t, scheme)
	expect.Len(t, listed, 1)
	expect.Equal(t, listed[0].Title, "Garden room")
}
