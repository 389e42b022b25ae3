package xwidget

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/written"
)

// sketch is the base of a renderer that draws a varying number of shapes. It reuses them between drawings, because Fyne
// keeps a texture for each.
type sketch struct {
	objects
	rects, usedRects []*canvas.Rectangle
	texts, usedTexts []*canvas.Text
}

// clear begins a new drawing.
func (s *sketch) clear() {
	s.objects, s.usedRects, s.usedTexts = nil, s.usedRects[:0], s.usedTexts[:0]
}

// rect adds a filled rectangle, which the caller may round or outline.
func (s *sketch) rect(x, y, w, h float32, fill color.Color) *canvas.Rectangle {
	if len(s.usedRects) == len(s.rects) {
		s.rects = append(s.rects, canvas.NewRectangle(noColour))
	}
	r := s.rects[len(s.usedRects)]
	r.CornerRadius = 0
	paint(r, fill, nil, 0)
	setBounds(r, x, y, w, h)
	s.usedRects, s.objects = append(s.usedRects, r), append(s.objects, r)
	return r
}

// disc adds a circle around a point.
func (s *sketch) disc(at fyne.Position, radius float32, fill, stroke color.Color, width float32) {
	r := s.rect(at.X-radius, at.Y-radius, 2*radius, 2*radius, fill)
	r.CornerRadius, r.StrokeColor, r.StrokeWidth = radius, stroke, width
}

// text adds a line of text at x, centred in a band of height h at y.
func (s *sketch) text(words string, f font, ink color.Color, x, y, h float32) {
	if len(s.usedTexts) == len(s.texts) {
		s.texts = append(s.texts, newText(look.TextCaption, false))
	}
	t := s.texts[len(s.usedTexts)]
	if words = written.AsDrawn(words); t.Text != words || t.Color != ink || t.TextSize != f.size || t.TextStyle.Bold != f.bold {
		t.Text, t.Color, t.TextSize, t.TextStyle.Bold = words, ink, f.size, f.bold
		t.Refresh()
	}
	setTextBounds(t, x, y, ceil(f.advance(words)), h)
	s.usedTexts, s.objects = append(s.usedTexts, t), append(s.objects, t)
}
