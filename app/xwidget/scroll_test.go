package xwidget_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
)

func TestScrollReachesTheEndOfWrappedText(t *testing.T) {
	end := block(10, 10)
	text := xwidget.NewText(xwidget.Body, strings.Repeat(long+" ", 30))
	s := xwidget.NewScroll(xwidget.VBox(8, text, end))
	w := show(t, s, 300, 200)
	for _, width := range []float32{300, 640, 240} {
		w.Resize(fyne.NewSize(width, 200))
		s.ScrollToBottom()
		if got := position(end).Y + 10 - position(s).Y; got != 200 {
			t.Errorf("at width %v the end of the content is at %v, want 200", width, got)
		}
	}
}

func TestScrollShowsWhatHasTheFocus(t *testing.T) {
	box := xwidget.VBox(40)
	for range 20 {
		box.Add(xwidget.NewButton(xwidget.Primary, "Go", nil))
	}
	s := xwidget.NewScroll(box)
	w := show(t, s, 300, 200)
	for i := range 20 {
		w.Canvas().FocusNext()
		b := w.Canvas().Focused().(fyne.CanvasObject)
		if y := position(b).Y; y < 0 || y+b.Size().Height > 200 {
			t.Fatalf("button %d is at %v, out of sight", i, y)
		}
	}
	w.Canvas().FocusNext()
	if s.Offset() != 0 {
		t.Errorf("back at the first button the offset is %v", s.Offset())
	}
}

func TestWhatHasTheFocusStaysWhereItIs(t *testing.T) {
	above := xwidget.NewText(xwidget.Body, long)
	field := xwidget.NewTextField("Write")
	s := xwidget.NewScroll(xwidget.VBox(8, above, block(10, 400), field, block(10, 400)))
	w := show(t, s, 300, 200)
	w.Canvas().Focus(field.FocusTarget())
	for _, c := range []struct {
		name string
		with string
	}{
		{"more stands above", strings.Repeat(long+" ", 6)},
		{"less stands above", long},
		{"as much stands above", long},
	} {
		before := position(field).Y
		above.SetContent(c.with)
		s.Refresh()
		if got := position(field).Y; got != before {
			t.Errorf("%s: the field went from %v to %v", c.name, before, got)
		}
	}
	w.Canvas().Unfocus()
	offset := s.Offset()
	above.SetContent(strings.Repeat(long+" ", 6))
	s.Refresh()
	if s.Offset() != offset {
		t.Errorf("without the focus the page was scrolled from %v to %v", offset, s.Offset())
	}
}
