package find_test

import (
	"os"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/find"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

func TestPictures(t *testing.T) {
	k := newMarket(t)
	for n, room := range []core.ID{k.quiet, k.garden, k.college} {
		k.Photo(room, byte(n), "")
	}
	ngozi, store, d := addNgozi(k.Scheme), k.Founder.Store, k.Desk(k.Founder)
	shots(t, d, "find-start", find.New(d, store, ui.To(ui.PageFind)))
	shots(t, d, "find", find.New(d, store, stay.Set("rooms", k.quiet.String()+","+k.college.String())))
	shots(t, d, "find-none", find.New(d, store, searchFor(ngozi)))
	shots(t, d, "compare", find.NewCompare(d, store, withRooms(stay, k.quiet, k.garden, k.college)))
}

// beside is a screen with the navigation's width taken off at its left, as it stands in the window.
type beside struct{ ui.Screen }

func (b beside) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Inset(0, 0, 0, look.NavWidth, b.Screen.Content()))
}

// shots draws a screen where pictures are asked for; otherwise it lays it out, which must fit every window.
func shots(t *testing.T, d *uitest.Desk, name string, s ui.Screen) {
	t.Helper()
	if os.Getenv("SETTLE_SHOTS") != "" {
		uitest.Shot(t, d, name, beside{s})
		return
	}
	d.Put(s)
	for _, size := range []fyne.Size{fyne.NewSize(1060, 800), fyne.NewSize(804, 768), fyne.NewSize(683-look.NavNarrow, 320), fyne.NewSize(3620, 2160)} {
		d.Window().Resize(size)
		if least := d.Window().Content().MinSize().Width; least > size.Width {
			t.Errorf("%s asks for a width of %v in a window of %v", name, least, size.Width)
		}
	}
}
