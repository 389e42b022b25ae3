package app

import (
	"image"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/internal/test/expect"
)

func TestTheWindowReopensAtItsLastSize(t *testing.T) {
	o := Options{Data: t.TempDir(), Size: fyne.NewSize(1280, 800), RememberSize: true}
	a := New(test.NewTempApp(t), o)
	for _, size := range []fyne.Size{{Width: 700, Height: 500}, {}} { // then it is minimised
		a.window.Resize(size)
		a.rememberSize()
	}
	a.restoreAppearance(nil)
	expect.Equal(t, openingSize(o), fyne.NewSize(700, 500))
	o.RememberSize = false
	expect.Equal(t, openingSize(o), o.Size)
	expect.Equal(t, fitted(fyne.NewSize(2500, 600), image.Pt(1350, 690), 96), fyne.NewSize(1350, 600))
}
