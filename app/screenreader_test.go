package app

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

// wantLabels checks the page and whatever is open over it.
func (d *testDesktop) wantLabels(screen string) {
	d.t.Helper()
	d.until(screen+" has loaded", func() bool { return !d.work.Busy() })
	for _, layer := range append([]fyne.CanvasObject{d.window.Content()}, d.window.Canvas().Overlays().List()...) {
		for _, control := range uitest.Unlabelled(layer) {
			d.t.Errorf("%s: no label or role for %s", screen, control)
		}
	}
	d.wantDescribed(screen)
}

// wantDescribed checks that screen readers get all the page's text, and a name for each control.
func (d *testDesktop) wantDescribed(screen string) {
	d.t.Helper()
	var all strings.Builder
	for n := range d.describe().All() {
		all.WriteString(n.Name + n.Hint)
		if n.Name == "" && n.Focus != nil && len(n.Children) == 0 {
			d.t.Errorf("%s: screen readers get no name for a %T", screen, n.Key)
		}
	}
	for _, text := range uitest.All[*xwidget.Text](d.window.Content()) {
		if !strings.Contains(all.String(), strings.TrimSpace(text.Content)) {
			d.t.Errorf("%s: screen readers do not get %q", screen, text.Content)
		}
	}
}

func TestAControlWithoutALabelIsFound(t *testing.T) {
	uitest.New(t)
	named := xwidget.NewField("Name", "", xwidget.NewTextField(""))
	expect.Len(t, uitest.Unlabelled(xwidget.VBox(0, named, xwidget.NewButton(xwidget.Primary, "Save", nil))), 0)
	expect.Len(t, uitest.Unlabelled(xwidget.VBox(0, xwidget.NewTextField(""), xwidget.NewButton(xwidget.Primary, "", nil))), 2)
}
