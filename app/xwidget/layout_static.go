package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
)

// Static remembers the size of a full-width row, which the layouts around it ask for hundreds of times. Its content must
// never change, so it cannot hold a fold or a field.
func Static(o fyne.CanvasObject) *fyne.Container {
	return container.New(&static{heights: map[float32]float32{}}, o)
}

type static struct {
	grow
	least   float32
	heights map[float32]float32 // by width
}

func (s *static) MinSize(objs []fyne.CanvasObject) fyne.Size {
	if s.least == 0 {
		s.least = minWidth(objs)
	}
	return fyne.NewSize(s.least, s.heightFor(objs, max(s.least, objs[0].Size().Width)))
}

func (s *static) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	height, known := s.heights[width]
	if !known {
		height = s.grow.heightFor(objs, width)
		s.heights[width] = height
	}
	return height
}
