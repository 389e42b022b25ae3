package xwidget

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/internal/plural"
)

// dropped returns the columns that are hidden at a width. A sheet scrolls instead.
func (g *Grid) dropped(width float32) (columns []int) {
	if width <= 0 || g.Len() == 0 || g.sheet != nil {
		return nil
	}
	for i, s := range g.spans(width) {
		if !s.shown && g.columns[i].title != "" {
			columns = append(columns, i)
		}
	}
	return columns
}

// lastInView returns the last column that fits a width.
func (g *Grid) lastInView(width float32) (last int) {
	for i, s := range g.spans(width) {
		if s.shown {
			last = i
		}
	}
	return last
}

// droppedWords returns the row's dropped cells as one paragraph, which a low window has room for.
func (r *gridRow) droppedWords() string {
	var all []string
	for _, i := range r.g.dropped(r.Size().Width) {
		if words := r.cells[i].shows.words(); words != "" {
			all = append(all, r.g.columns[i].title+": "+words)
		}
	}
	return strings.Join(all, " · ")
}

// titleSpans lends the last title's place to a dropped column while the keyboard is on it.
func (h *gridHeader) titleSpans(width float32) []columnSpan {
	all := h.g.spans(width)
	if h.marked() && h.cursor >= 0 && !all[h.cursor].shown {
		last := h.g.lastInView(width)
		all = slices.Clone(all)
		all[last], all[h.cursor] = columnSpan{}, all[last]
	}
	return all
}

const howToSee = ", point at the end of a row or press the down arrow key."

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
		if note.Hidden = count == 0; !note.Hidden {
			note.SetContent("To see " + plural.Count(count, "more column", "more columns") + howToSee)
			note.described = note.Content // it is not news, as readers get every column
			setBounds(note, gridSide, 0, size.Width-2*gridSide, cellLine)
		}
	}
}
