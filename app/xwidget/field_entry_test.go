package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestBlankSpaceBesideATickBoxDoesNotTickIt(t *testing.T) {
	box := xwidget.NewCheckBox("Already in the UK", nil)
	show(t, xwidget.VBox(0, box), 600, 400)
	test.TapAt(box, fyne.NewPos(500, 10))
	expect.Equal(t, box.Checked, false)
	test.TapAt(box, fyne.NewPos(100, 10))
	expect.Equal(t, box.Checked, true)
}

func TestTabOrALabelSelectsALine(t *testing.T) {
	nights, notes, name := xwidget.NewTextField(""), xwidget.NewTextArea(3, 100), xwidget.NewTextField("")
	labelled := xwidget.NewField("Name", "", name)
	w := show(t, xwidget.VBox(0, nights, notes, labelled), 600, 400)
	defer xwidget.FollowKeyboard(w.Canvas())()
	for _, field := range []*xwidget.TextField{nights, notes} {
		field.SetText("28")
		tabOnto(w, field.FocusTarget().(desktop.Keyable))
		w.Canvas().Focused().TypedRune('7')
	}
	expect.Equal(t, nights.Text(), "7")
	expect.Contains(t, notes.Text(), "28")
	name.SetText("Ann")
	test.TapCanvas(w.Canvas(), position(labelled).AddXY(5, 5))
	w.Canvas().Focused().TypedRune('a')
	expect.Equal(t, name.Text(), "a")
}
