package find_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestTheMapFollowsTheResults(t *testing.T) {
	d := newMarket(t).open(stay).Desk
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
