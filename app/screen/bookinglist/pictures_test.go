package bookinglist_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/bookinglist"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
)

// beside is a screen with the navigation's width taken off at its left, as it stands in the window.
type beside struct{ ui.Screen }

func (b beside) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Inset(0, 0, 0, look.NavWidth, b.Screen.Content()))
}

// picture lays out the founder's page in each size and theme.
func picture(t *testing.T, s *smallscheme.Scheme, name string, r ui.Route) {
	t.Helper()
	d := s.Desk(s.Founder)
	uitest.Shot(t, d, name, beside{bookinglist.New(d, s.Founder.Store, r)})
}
