package uitest

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/xwidget"
)

// Painted returns the text that o paints, in order and joined by spaces. Text that does not fit is shortened.
func Painted(o fyne.CanvasObject) string {
	var all []string
	for _, t := range All[*canvas.Text](o) {
		if t.Text != "" {
			all = append(all, t.Text)
		}
	}
	return strings.Join(all, " ")
}

// Said returns the full text of each widget shown in o, one a line, and then what is [Painted].
func Said(o fyne.CanvasObject) string {
	var all []string
	Walk(o, func(o fyne.CanvasObject) {
		switch v := o.(type) {
		case *xwidget.Text:
			all = append(all, v.Content)
		case *xwidget.Button:
			all = append(all, v.Text)
			for _, item := range v.Menu() {
				all = append(all, item.Text)
			}
		case *xwidget.Link:
			all = append(all, v.Text)
		case *xwidget.Tag:
			all = append(all, v.Text)
		case *xwidget.Chip:
			all = append(all, v.Text)
		case *xwidget.Banner:
			all = append(all, v.Message)
		case *xwidget.StatTile:
			all = append(all, v.Label+" "+v.Figure)
		case *xwidget.PageHeader:
			all = append(all, v.Title, v.Subtitle)
		}
	})
	return strings.Join(append(all, Painted(o)), "\n")
}

// Wants fails the test for each text that o does not show.
func Wants(t testing.TB, o fyne.CanvasObject, texts ...string) {
	t.Helper()
	got := Said(o)
	for _, want := range texts {
		if !strings.Contains(got, want) {
			t.Errorf("want %q, got:\n%s", want, got)
		}
	}
}

// Lacks fails the test for each text that o shows.
func Lacks(t testing.TB, o fyne.CanvasObject, texts ...string) {
	t.Helper()
	got := Said(o)
	for _, unwanted := range texts {
		if strings.Contains(got, unwanted) {
			t.Errorf("want no %q, got:\n%s", unwanted, got)
		}
	}
}
