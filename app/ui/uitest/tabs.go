package uitest

import (
	"testing"

	"settle.example/settle/app/xwidget"
)

// OpenTab chooses the shown tab with a label, and returns its row.
func OpenTab(t *testing.T, d *Desk, label string) *xwidget.Tabs {
	t.Helper()
	for _, tabs := range All[*xwidget.Tabs](d.Page()) {
		for _, o := range tabs.Options {
			if o.Label == label {
				tabs.OnChosen(o.Value)
				return tabs
			}
		}
	}
	t.Fatalf("there is no tab %q", label)
	return nil
}
