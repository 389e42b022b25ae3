package parts

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
)

// Folds remembers which of a page's folds are open, because a change from another computer builds the page again.
// Its zero value has them all closed.
type Folds struct{ open map[string]bool }

// Set opens or closes a fold for the next time that the page is built.
func (f *Folds) Set(key string, open bool) {
	if f.open == nil {
		f.open = map[string]bool{}
	}
	f.open[key] = open
}

// New returns a fold that builds its content when it first opens. The key stays the same when the summary changes.
func (f *Folds) New(key, summary string, build func() fyne.CanvasObject) fyne.CanvasObject {
	content := xwidget.VBox(0)
	fold := xwidget.NewDetails(summary, content)
	fold.OnToggled = func(open bool) {
		f.Set(key, open)
		if open && len(content.Objects) == 0 {
			content.Add(build())
		}
	}
	if f.open[key] {
		fold.SetOpen(true)
	}
	return fold
}
