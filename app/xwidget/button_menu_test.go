package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestAMenuWorksByKeyboard(t *testing.T) {
	for last, want := range map[fyne.KeyName]string{fyne.KeyReturn: "Cancel booking", fyne.KeyEscape: "", fyne.KeyTab: ""} {
		newApp(t, look.Light)
		chosen := ""
		action := func(text string) *xwidget.Button {
			return xwidget.NewButton(xwidget.Quiet, text, func() { chosen += text })
		}
		more := xwidget.NewMoreButton(action("Change dates"), nil, action("Cancel booking"))
		c := followed(t, xwidget.VBox(0, more), 400)
		c.Focus(more)
		for _, name := range []fyne.KeyName{fyne.KeySpace, fyne.KeyDown, last} {
			c.Focused().TypedKey(key(name))
		}
		expect.Equal(t, chosen, want)
		expect.Equal(t, len(c.Overlays().List()), 0)
		expect.Equal(t, focusedLabel(c), "More")
	}
}

func TestSearchShowsAMenusActionWithoutRunningIt(t *testing.T) {
	newApp(t, look.Light)
	ran := false
	page := xwidget.VBox(0, xwidget.NewMoreButton(
		xwidget.NewButton(xwidget.Quiet, "Change dates", nil),
		xwidget.NewButton(xwidget.Quiet, "Cancel booking", func() { ran = true }),
	))
	c := followed(t, page, 400)
	command := xwidget.ButtonCommands(page)[2]
	expect.Equal(t, command.Title, "Cancel booking")
	command.Run()
	expect.Equal(t, ran, false)
	c.Focused().TypedKey(key(fyne.KeyReturn))
	expect.Equal(t, ran, true)
}

func TestAMenuWithNoActionsIsHidden(t *testing.T) {
	expect.Equal(t, xwidget.NewMoreButton(nil).Visible(), false)
}
