package bookings_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookings"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/smallscheme"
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
	uitest.Shot(t, d, name, beside{bookings.New(d, s.Founder.Store, r)})
}
