package parts_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestAFoldIsBuiltWhenOpenedAndStaysAsItWasLeft(t *testing.T) {
	uitest.New(t)
	var folds parts.Folds
	built := 0
	steps := func(summary string) *xwidget.Details {
		return folds.New("steps", summary, func() fyne.CanvasObject {
			built++
			return xwidget.NewText(xwidget.Body, "Welcome call")
		}).(*xwidget.Details)
	}
	first := steps("1 done")
	expect.Equal(t, built, 0)
	first.SetOpen(true)
	second := steps("2 done")
	uitest.Wants(t, second, "Welcome call")
	second.SetOpen(false)
	uitest.Lacks(t, steps("3 done"), "Welcome call")
	expect.Equal(t, built, 2)
}
