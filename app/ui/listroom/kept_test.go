package listroom_test

import (
	"maps"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestAKeptListingDoesNotPutAnOldCheckBack(t *testing.T) {
	d, f := host(t), withRoom()
	s := start(t, d, f, ui.ToID(ui.PageListRoom, f.room.ID))
	unfold(d)
	fill(t, d, "Last smoke alarm test", "1 11 2026")
	features := uitest.Find(d.Page(), func(g *xwidget.CheckGroup) bool { return len(g.Values()) == 1 && g.Values()[0] == "wifi" })
	features.SetValues()
	uitest.Return(s)
	expect.Len(t, d.Toasts, 0)

	f.room.Safety = maps.Clone(f.room.Safety)
	f.room.Safety[marketplace.FieldGasSafety] = "2026-11-02"
	f.room.Title, f.room.Facts.Features = "Garden room", marketplace.Wifi|marketplace.Parking
	uitest.Return(s)
	expect.Len(t, d.Toasts, 1)
	uitest.Press(t, d, "Save changes")
	expect.Len(t, d.Done, 1)
	change := d.Done[0].(marketplace.ChangeRoom)
	expect.Equal(t, change.Safety.Gas, marketplace.NewDate(2026, 11, 2))
	expect.Equal(t, change.Safety.SmokeAlarm, marketplace.NewDate(2026, 11, 1))
	expect.Equal(t, change.Facts.Features, marketplace.Parking)
	expect.Equal(t, change.Words.Title, "Garden room")
}
