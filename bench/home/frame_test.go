package home_test

import (
	"image"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/screen/bookinglist"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/painter"
)

// BenchmarkFrame scrolls the real list and chart of bookings on a laptop's screen, with the painter that Windows uses.
// One operation is a notch of the wheel, the layout that follows and one frame.
func BenchmarkFrame(b *testing.B) {
	const width, height, notchesEachWay = 1366, 768, 100
	s := newChartSystem(b, b.TempDir())
	for name, route := range map[string]ui.Route{
		"list":  ui.To(ui.PageBookings).Set("view", "list").Set("state", "any"),
		"chart": ui.To(ui.PageBookings),
	} {
		b.Run(name, func(b *testing.B) {
			desk := uitest.NewFor(b)
			desk.Person, desk.Time = must(s.Me(b.Context())), now
			desk.Put(bookinglist.New(desk, s.Store, route))
			desk.Window().Resize(fyne.NewSize(width, height))
			window := desk.Window().Canvas()
			p := painter.New(window, func(c fyne.Canvas) image.Image { return c.Capture() })
			p.SetOutputSize(width, height)
			still := 0
			for notch := 0; b.Loop(); notch++ {
				distance := float32(-25)
				if notch/notchesEachWay%2 == 1 {
					distance = -distance
				}
				test.Scroll(window, fyne.NewPos(width/2, height*3/4), 0, distance)
				p.Clear()
				paint(p, window.Content(), fyne.Position{})
				if p.Finish().Empty() {
					still++
				}
			}
			if still > b.N/10 {
				b.Fatalf("nothing moved in %d of %d frames", still, b.N)
			}
		})
	}
}

// paint walks the objects as Fyne's desktop driver does.
func paint(p *painter.Painter, o fyne.CanvasObject, at fyne.Position) {
	if !o.Visible() {
		return
	}
	at = at.Add(o.Position())
	if _, clips := o.(fyne.Scrollable); clips {
		p.StartClipping(at, o.Size())
		defer p.StopClipping()
	}
	p.Paint(o, at)
	var children []fyne.CanvasObject
	switch o := o.(type) {
	case *fyne.Container:
		children = o.Objects
	case fyne.Widget:
		children = test.WidgetRenderer(o).Objects()
	}
	for _, child := range children {
		paint(p, child, at)
	}
}
