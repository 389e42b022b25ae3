package booking

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestARoomsPageHasTheGuestsOwnFileNameAndLeadsToTheDescription(t *testing.T) {
	d := uitest.New(t)
	s := &screen{desk: d}
	s.b.room.Facts.Import[0], s.b.room.Description, s.b.room.Mine = 1, "Bright room", true
	s.offerPage(nil, marketplace.ID{2})
	save, edit := d.Dialogs[0].Verbs[0], d.Dialogs[0].Verbs[1]

	save.Do()
	expect.Contains(t, d.Offered[0], "-020000.html")
	edit.Do()
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageListRoom, s.b.Room).Set("step", "room")})
}
