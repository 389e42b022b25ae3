package listing_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestWhatARoomAcceptsByItselfIsWrittenAndRead(t *testing.T) {
	d := uitest.New(t)
	grew := 0
	v := listing.NewInstant(func() { grew++ })
	d.Window().SetContent(v.Content())
	expect.Equal(t, v.Read(), core.RoomRules{})
	expect.Equal(t, v.Check(), true)
	for name, rules := range map[string]core.RoomRules{
		"off":        {},
		"on":         {On: true},
		"everything": {On: true, For: core.InstantAny, MinNights: 7, MaxNights: 28, NoticeDays: 14, GapDays: 1},
	} {
		v.Write(rules)
		expect.Equal(t, v.Read(), rules, name)
		expect.Equal(t, v.Check(), true, name)
	}
	v.Write(core.RoomRules{On: true, MinNights: 28, MaxNights: 7})
	if v.Check() {
		t.Error("more nights at least than at most pass")
	}
	least := uitest.Find(fyne.CanvasObject(v.Content()), func(f *xwidget.Field) bool { return f.Label == "Shortest stay in nights (optional)" })
	least.Control.(*xwidget.NumberField).SetText("many")
	if v.Check() {
		t.Error("a word passes as a number")
	}
	if v.Named("nights") == nil || v.Named("gap") == nil || v.Named("title") != nil {
		t.Error("a refusal does not come to its field")
	}
	before := grew
	uitest.Find(fyne.CanvasObject(v.Content()), func(*xwidget.CheckBox) bool { return true }).Tapped(nil)
	if grew == before || v.Read().On {
		t.Error("taking the tick away says nothing")
	}
}
