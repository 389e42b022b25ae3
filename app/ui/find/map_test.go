package find_test

import (
	"math"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/find"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestTheMapFollowsTheResults(t *testing.T) {
	d, f := uitest.New(t), market()
	for i, r := range f.rooms {
		f.rooms[i].Cell = marketplace.Cell{Lat: int32(math.Round(r.lat * 100)), Lon: int32(math.Round(r.lon * 100))}
	}
	d.Put(find.New(d, f, ui.To(ui.PageFind).Set("arrive", "2027-02-01").Set("leave", "2027-03-01").Set("near", "RA201")))
	list, area := uitest.All[*xwidget.RowList](d.Page())[0], uitest.All[*xwidget.AreaMap](d.Page())[0]
	expect.Equal(t, d.Window().Canvas().Focused() == list.FocusTarget(), true)
	uitest.Wants(t, d.Page(), "The cross marks Royal Surrey County Hospital")
	uitest.Wants(t, area, "Guildford", " mile")

	area.TypedKey(&fyne.KeyEvent{Name: fyne.KeyRight})
	area.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	var chosen xwidget.Item
	list.Source.Item(list.Current(), &chosen)
	expect.NotEqual(t, list.Current(), 0)
	expect.Equal(t, strings.Contains(area.AccessibilityLabel(), chosen.Title), true)

	uitest.Press(t, d, "Hide map")
	expect.Len(t, uitest.All[*xwidget.AreaMap](d.Page()), 0)
	uitest.Wants(t, d.Page(), "About 1 mile away in GU2")
	expect.Equal(t, d.Prefs[ui.SettingFindMap], "off")
}
