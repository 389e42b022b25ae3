package xwidget_test

import (
	"image/color"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

// A large ground is drawn in parts, and looks like a small one.
func TestGroundsOfAnySizeLookAlike(t *testing.T) {
	th := look.New(look.Light)
	page, card, border := look.Colour(th, look.ColorPage), look.Colour(th, look.ColorCard), look.Colour(th, look.ColorBorder)
	for _, tc := range []struct {
		name          string
		width, height float32
		radius        float32
		corner, edge  color.Color
	}{
		{"small", 100, 60, 12, page, border},
		{"large", 400, 300, 12, page, border},
		{"large and square", 400, 300, 0, border, border},
	} {
		t.Run(tc.name, func(t *testing.T) {
			newApp(t, look.Light)
			s := xwidget.NewSurface(look.ColorCard)
			s.Stroke, s.StrokeWidth, s.Radius = look.ColorBorder, 2, tc.radius
			s.Resize(fyne.NewSize(tc.width, tc.height))
			s.Move(fyne.NewPos(10, 10))
			w := showIn(t, look.Light, container.NewWithoutLayout(s), tc.width+20, tc.height+20)
			picture := w.Canvas().Capture()
			right, bottom := 10+int(tc.width), 10+int(tc.height)
			for _, at := range []struct {
				part string
				x, y int
				want color.Color
			}{
				{"outside", 5, 5, page},
				{"top left corner", 11, 11, tc.corner},
				{"bottom right corner", right - 2, bottom - 2, tc.corner},
				{"top", right / 2, 11, tc.edge},
				{"bottom", right / 2, bottom - 1, tc.edge},
				{"left", 11, bottom / 2, tc.edge},
				{"right", right - 1, bottom / 2, tc.edge},
				{"middle", right / 2, bottom / 2, card},
				{"near the top", right / 2, 15, card},
				{"near the left", 15, bottom / 2, card},
			} {
				if got := picture.At(at.x, at.y); !same(got, at.want) {
					t.Errorf("%s is %v, not %v", at.part, got, at.want)
				}
			}
		})
	}
}

func same(a, b color.Color) bool {
	r1, g1, b1, _ := a.RGBA()
	r2, g2, b2, _ := b.RGBA()
	return r1>>8 == r2>>8 && g1>>8 == g2>>8 && b1>>8 == b2>>8
}
