package xwidget_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestLongChoicesWrap(t *testing.T) {
	const label, hint = "The guardian can give my name to other people", "Otherwise they will be asked not to give your name to anyone"
	box := xwidget.NewCheckBox(label, nil)
	box.Hint = hint
	radio := xwidget.NewRadioGroup([]xwidget.Option{{Label: label, Note: hint}}, nil)
	for _, choice := range []fyne.Widget{box, radio} {
		show(t, choice, 220, 300)
		size := fyne.NewSize(220, xwidget.HeightFor(choice, 220))
		choice.Resize(size)
		var drawn []string
		for _, o := range test.WidgetRenderer(choice).Objects() {
			if line, ok := o.(*canvas.Text); ok {
				drawn = append(drawn, line.Text)
				if end := line.Position().Add(line.MinSize()); end.X > size.Width || end.Y > size.Height+4 {
					t.Errorf("%T: %q ends at %v, outside %v", choice, line.Text, end, size)
				}
			}
		}
		expect.Equal(t, strings.Join(drawn, " "), label+" "+hint)
	}
}
