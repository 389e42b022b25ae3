package xwidget

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
)

// Item is what one row of a [RowList] shows.
type Item struct {
	Title string
	// Subtitle is shown under the title; Detail under that.
	Subtitle, Detail string
	// Tags are shown after the title, or before Detail if they would cut the title short.
	Tags [3]ItemTag
	// Figure is shown at the right, such as "£95 a week", and FigureNote under it, in the colour of FigureTone.
	Figure, FigureNote string
	FigureTone         look.Tone
	// Photo is the key of the row's photo, or "".
	Photo string
	// Ticked is whether the row's box is ticked, in a list that has OnTick.
	Ticked bool
	// Action is the text of the row's button, in a list that has OnAction. If it is empty, there is no button.
	Action string
}

// ItemTag is a tag of a row; without words it is not shown.
type ItemTag struct {
	Text string
	Tone look.Tone
}

// ItemSource supplies a row list's rows. The list asks while it draws, so it must answer from memory.
type ItemSource interface {
	// Len returns how many rows there are.
	Len() int
	// Item fills the row, and returns false while it is not loaded yet; the
	// source then fetches it and has the list call Reload.
	Item(i int, item *Item) (loaded bool)
}

var _ fyne.Widget = (*RowList)(nil)

// RowList is a list of rich rows: a photo, a title with tags, two more lines and a figure at the right. It scrolls like
// a [Grid].
type RowList struct {
	composite
	// Source gives the rows.
	Source ItemSource
	// OnActivated is called when a row is clicked, or Enter pressed on it.
	OnActivated func(row int)
	// OnMoved is called when another row becomes the current one.
	OnMoved func(row int)
	// OnTick, when set before the list is shown, gives every row a box, and is
	// called when a row's box is clicked, or Space pressed on the row. The owner
	// keeps what is ticked and calls Reload.
	OnTick func(row int)
	// OnAction is called when a row's button is clicked, or reached with the Right arrow key and pressed.
	OnAction func(row int)
	// NoPhotos says that no row has a photo, so the text takes their place.
	NoPhotos bool

	photos *Photos
	list   *listView
	item   Item

	onButton bool // the keyboard is on the current row's button
}

// NewRowList returns a list. If photos is nil, rows have no thumbnail.
func NewRowList(source ItemSource, photos *Photos) *RowList {
	l := &RowList{Source: source, photos: photos}
	l.list = newListView(l.Len, func(v *listView) listRow { return newItemRow(l, v) })
	l.list.activate = func(i int) {
		switch {
		case l.isOnButton(i):
			l.OnAction(i)
		case l.OnActivated != nil:
			l.OnActivated(i)
		}
	}
	l.list.sideways = func(by int) {
		l.onButton = by > 0
		l.list.refill()
	}
	l.list.moved = func(i int) {
		l.list.sideways(-1)
		if l.OnMoved != nil {
			l.OnMoved(i)
		}
	}
	l.list.space = func(i int) bool {
		ticks := l.OnTick != nil && !l.isOnButton(i)
		if ticks {
			l.OnTick(i)
		}
		return ticks
	}
	photos.reload(l.list)
	l.compose(l, Stack(l.list.flush()))
	return l
}

// Len returns how many rows there are.
func (l *RowList) Len() int {
	if l.Source == nil {
		return 0
	}
	return l.Source.Len()
}

// Reload redraws the rows after they have changed.
func (l *RowList) Reload() {
	if l.list.current >= l.Len() {
		l.list.current = l.Len() - 1
	}
	l.Refresh()
}

// Current returns the index of the current row, -1 for none.
func (l *RowList) Current() int { return l.list.current }

// Select makes a row current and scrolls to it; -1 clears the selection.
func (l *RowList) Select(row int) {
	if row < 0 {
		l.list.current = -1
		l.list.Refresh()
		return
	}
	l.list.setCurrent(row)
}

// Keep sets the current row, -1 for none, without scrolling to it. It scrolls by the number of rows inserted above, so
// the visible rows do not move.
func (l *RowList) Keep(current, above int) {
	l.list.current = current
	if at := l.list.GetScrollOffset(); above != 0 && at > 0 {
		l.list.ScrollToOffset(max(0, at+float32(above)*l.list.MinSize().Height))
	}
	l.list.Refresh()
}

// First returns the index of the first row in view.
func (l *RowList) First() int { return int(l.list.GetScrollOffset() / max(1, l.list.MinSize().Height)) }

// ScrollToTop shows the first row.
func (l *RowList) ScrollToTop() { l.list.ScrollToOffset(0) }

// FocusTarget returns the child that takes the focus.
func (l *RowList) FocusTarget() fyne.Focusable { return l.list }
