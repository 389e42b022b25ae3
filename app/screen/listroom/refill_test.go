package listroom_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestAKeptListingDoesNotPutAnOldCheckBack(t *testing.T) {
	host := newHost(t)
	room := host.quietRoom(core.Wifi)
	d, s := host.open(ui.ToID(ui.PageListRoom, room))
	unfold(d)
	fill(t, d, "Last smoke alarm test", "1 11 2026")
	features := uitest.Find(d.Page(), func(g *xwidget.CheckGroup) bool { return len(g.Values()) == 1 && g.Values()[0] == "wifi" })
	features.SetValues()
	uitest.Return(s)
	expect.Len(t, d.Toasts, 0)

	was := host.saved(room)
	meanwhile := rooms.ChangeRoom{Room: room, Facts: was.Facts, Words: &rooms.RoomWords{Title: "Garden room"}, Safety: new(was.SafetyAnswers())}
	meanwhile.Facts.Features, meanwhile.Safety.Gas = core.Wifi|core.Parking, core.NewDate(2026, 11, 2)
	host.Do(host.at, meanwhile)
	uitest.Return(s)
	expect.Len(t, d.Toasts, 1)
	uitest.Press(t, d, "Save changes")
	expect.Len(t, d.Done, 1)
	saved := host.saved(room)
	expect.Equal(t, saved.SafetyAnswers().Gas, core.NewDate(2026, 11, 2))
	expect.Equal(t, saved.SafetyAnswers().SmokeAlarm, core.NewDate(2026, 11, 1))
	expect.Equal(t, saved.Facts.Features, core.Parking)
	expect.Equal(t, saved.Title, "Garden room")
}
