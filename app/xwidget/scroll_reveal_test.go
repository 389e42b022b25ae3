package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestAClickDoesNotScrollTheForm(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(look.New(look.Light))
	for _, control := range []fyne.CanvasObject{
		xwidget.NewCheckBox("Host", nil), xwidget.NewRadioGroup([]xwidget.Option{{Value: "a", Label: "A"}, {Value: "b", Label: "B"}}, nil),
	} {
		scroll := xwidget.NewScroll(xwidget.Inset(280, 0, 300, 0, control))
		test.NewTempWindow(t, scroll).Resize(fyne.NewSize(400, 300))
		test.TapAt(control.(fyne.Tappable), fyne.NewPos(5, 5))
		expect.Equal(t, scroll.Offset(), 0)
	}
}
