package xwidget

import "fyne.io/fyne/v2"

// narrowGrid is the width below which a grid offers the columns that it drops. Wider grids only drop extras.
const narrowGrid float32 = 760

// dropped returns the columns that a narrow grid has no room for.
func (g *Grid) dropped(width float32) (columns []int) {
	if width <= 0 || width >= narrowGrid || g.Len() == 0 {
		return nil
	}
	room := width
	if g.ticks != nil {
		room -= tickWidth
	}
	for i, c := range g.columns {
		if c.hideBelow > max(0, room) && c.title != "" {
			columns = append(columns, i)
		}
	}
	return columns
}

// droppedNote lays out the line that says how to see dropped columns. Without a text, it only keeps room for the line.
type droppedNote struct{ g *Grid }

func (droppedNote) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

func (n droppedNote) heightFor(_ []fyne.CanvasObject, width float32) float32 {
	if len(n.g.dropped(width)) == 0 {
		return 0
	}
	return cellLine
}

func (n droppedNote) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objs {
		note, count := o.(*Text), len(n.g.dropped(size.Width))
		if note.Hidden = count == 0; count > 0 {
			note.SetContent("To see " + CountOf(count, "more column", "more columns") + ", point at a row or press the down arrow key.")
			setBounds(note, gridSide, 0, size.Width-2*gridSide, cellLine)
		}
	}
}
