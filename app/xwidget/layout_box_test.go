package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

const long = "Amara Obi lands at Heathrow on 7 December 2026 and has no room yet. Three rooms near the Royal Surrey are free for all 21 nights, and two of them have a desk."

func TestWrappedTextPushesDownWhatFollows(t *testing.T) {
	tests := []struct {
		name string
		wrap func(fyne.CanvasObject) fyne.CanvasObject
	}{
		{"in a box", func(o fyne.CanvasObject) fyne.CanvasObject { return o }},
		{"in a card", func(o fyne.CanvasObject) fyne.CanvasObject { return xwidget.NewCard(o) }},
		{"in a scroll", func(o fyne.CanvasObject) fyne.CanvasObject { return xwidget.NewScroll(o) }},
		{"in a scroll in a frame", func(o fyne.CanvasObject) fyne.CanvasObject {
			return xwidget.Frame(xwidget.Edges{Top: xwidget.NewText(xwidget.Title, long)}, xwidget.NewScroll(o))
		}},
		{"in Fyne's stack", func(o fyne.CanvasObject) fyne.CanvasObject { return container.NewStack(o) }},
	}
	for _, tc := range tests {
		t.Run(tc.name, func(t *testing.T) {
			text, after := xwidget.NewText(xwidget.Body, long), block(10, 10)
			w := show(t, tc.wrap(xwidget.VBox(8, text, after)), 360, 800)
			for _, width := range []float32{360, 700, 300} {
				w.Resize(fyne.NewSize(width, 800))
				got := position(after).Y - position(text).Y
				if want := text.HeightFor(text.Size().Width) + 8; got != want {
					t.Errorf("at width %v what follows stands %v below, want %v", width, got, want)
				}
			}
		})
	}
}

func TestRowSharesWhatIsLeft(t *testing.T) {
	newApp(t, look.Light)
	a, b, c := block(50, 10), block(10, 10), block(70, 20)
	r := xwidget.Row(10, a, xwidget.Grow(b), c)
	r.Resize(fyne.NewSize(300, 20))
	if a.Size().Width != 50 || b.Size().Width != 160 || c.Position().X != 230 {
		t.Errorf("widths %v and %v, last at %v", a.Size().Width, b.Size().Width, c.Position().X)
	}
	if a.Position().Y != 5 {
		t.Errorf("a low object is at %v, not in the middle", a.Position().Y)
	}
	top := xwidget.TopRow(10, block(50, 10), block(70, 20))
	top.Resize(fyne.NewSize(300, 20))
	if top.Objects[0].Position().Y != 0 {
		t.Error("an object of a top row is not at the top")
	}
	spaced := xwidget.Row(0, block(50, 10), layout.NewSpacer(), block(70, 20))
	spaced.Resize(fyne.NewSize(300, 20))
	if x := spaced.Objects[2].Position().X; x != 230 {
		t.Errorf("after a spacer the last is at %v, want 230", x)
	}
}

func TestRowSqueezesTextRatherThanOverflow(t *testing.T) {
	newApp(t, look.Light)
	text, b := xwidget.NewText(xwidget.Body, long), block(60, 20)
	r := xwidget.Row(10, text, b)
	r.Resize(fyne.NewSize(300, xwidget.HeightFor(r, 300)))
	if end := b.Position().X + b.Size().Width; end > 300 {
		t.Errorf("the row ends at %v, want 300", end)
	}
	if text.HeightFor(text.Size().Width) > r.Size().Height {
		t.Error("the squeezed text is higher than its row")
	}
}
