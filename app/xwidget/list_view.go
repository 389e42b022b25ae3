package xwidget

import (
	"maps"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/internal/plural"
)

// listRow is a row of a listView. Scrolling refills it often, so it should update only what changed.
type listRow interface {
	fyne.Widget
	fill(i int, state rowState)
}

// rowState is a row's selection and position.
type rowState struct {
	// current is the row that the keyboard acts on.
	current bool
	// focused means that the list has the focus, and the keyboard is in use.
	focused bool
	// last is the last row of all.
	last bool
}

// listView extends Fyne's virtualised list with custom keys and highlight, and removes the gap between rows.
type listView struct {
	widget.List
	length func() int
	// activate is called on Enter, Space and a click.
	activate func(i int)
	// space, if set, gets Space first and reports whether it handled it.
	space func(i int) bool
	// sideways, if set, is called with -1 for Left and 1 for Right.
	sideways func(by int)
	// tab, if set, is called on Tab, which then does not move the focus.
	tab func()
	// moved is called when the current row changes.
	moved   func(i int)
	current int
	focused bool
	// typed is called with text that is typed while the list has the focus.
	typed func(rune)
	// ring is refreshed when the focus changes.
	ring func()
	// filled holds the visible rows by index.
	filled map[int]listRow
	// pinned means that the current row was set before the list had a size, and
	// is kept in view until the list is used.
	pinned bool
	full   *fullText
}

// AccessibilityLabel reads out the row that the keyboard acts on, or else the number of rows.
func (l *listView) AccessibilityLabel() string {
	if row, ok := l.filled[l.current].(fyne.Accessible); ok {
		return row.AccessibilityLabel()
	}
	return "List of " + plural.Count(l.length(), "row", "rows")
}

// AccessibilityRole says that this is a container.
func (l *listView) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleContainer }

func newListView(length func() int, newRow func(*listView) listRow) *listView {
	l := &listView{length: length, current: -1, filled: map[int]listRow{}}
	l.HideSeparators, l.full = true, newFullText(l)
	l.Length = length
	l.CreateItem = func() fyne.CanvasObject { return newRow(l) }
	l.UpdateItem = func(i widget.ListItemID, o fyne.CanvasObject) { l.fill(i, o.(listRow)) }
	l.ExtendBaseWidget(l)
	return l
}

func (l *listView) fill(i int, row listRow) {
	l.forget()
	l.filled[i] = row
	row.fill(i, l.state(i))
	l.full.filled(i)
}

// forget drops the rows that are no longer visible.
func (l *listView) forget() {
	height := l.MinSize().Height
	first := int(l.GetScrollOffset() / height)
	last := first + int(l.Size().Height/height) + 1
	maps.DeleteFunc(l.filled, func(i int, _ listRow) bool { return i < first || i > last })
}

// refill updates the visible rows. Refresh would too, but each call makes Fyne create a template row and cache it for a
// minute.
func (l *listView) refill() {
	l.forget()
	for i, row := range l.filled {
		if i < l.length() {
			row.fill(i, l.state(i))
		}
	}
}

// flush returns the list without Fyne's gap between rows.
func (l *listView) flush() fyne.CanvasObject {
	turns := newWheel()
	turns.rows = l
	return Stack(container.NewThemeOverride(l, flushTheme{}), l.full.layer, turns)
}

func (l *listView) state(i int) rowState {
	return rowState{current: i == l.current, focused: l.focused && !keyboard.unused, last: i == l.length()-1}
}

// setCurrent moves the highlight and scrolls to it.
func (l *listView) setCurrent(i int) {
	n := l.length()
	if n == 0 {
		l.current = -1
		l.Refresh()
		return
	}
	i = max(0, min(n-1, i))
	changed := i != l.current
	l.full.hide()
	l.current = i
	l.pinned = l.Size().Height <= 0
	if !l.pinned {
		l.ScrollTo(i)
	}
	l.Refresh()
	if changed && l.moved != nil {
		l.moved(i)
	}
}

// Resize keeps a pinned row in view. A new window resizes its list several times, at first too small for the row.
func (l *listView) Resize(size fyne.Size) {
	if size != l.Size() {
		l.full.hide()
	}
	l.List.Resize(size)
	if l.pinned && size.Height > 0 {
		l.ScrollToOffset(0)
		l.ScrollTo(l.current)
	}
}

func (l *listView) tapped(i int) {
	if c := canvasOf(l); c != nil && c.Focused() != fyne.Focusable(l) {
		focusInPlace(c, l)
	}
	l.setCurrent(i)
	if l.activate != nil {
		l.activate(i)
	}
}

// page returns the number of visible rows.
func (l *listView) page() int {
	row := l.MinSize().Height
	if row <= 0 {
		return 1
	}
	return max(1, int(l.Size().Height/row)-1)
}

// FocusGained highlights the current row.
func (l *listView) FocusGained() {
	l.focused = true
	if l.current < 0 && l.length() > 0 {
		l.current = 0
	}
	l.refreshFocus()
	focusArrived(l)
}

// FocusLost removes the mark.
func (l *listView) FocusLost() {
	l.focused = false
	l.full.hide()
	l.refreshFocus()
}

func (l *listView) cursorBand() band {
	row := l.MinSize().Height
	return band{max(0, min(l.Size().Height-row, float32(l.current)*row-l.GetScrollOffset())), row}
}

func (l *listView) refreshFocus() {
	l.Refresh()
	if l.ring != nil {
		l.ring()
	}
}

// AcceptsTab reports whether the owner handles Tab.
func (l *listView) AcceptsTab() bool { return l.tab != nil }

// TypedRune hands typed text to the owner.
func (l *listView) TypedRune(r rune) {
	defer fault.Recover()
	if l.typed != nil && r != ' ' {
		l.typed(r)
	}
}

// TypedKey moves with the arrows, Page Up and Down, Home and End, and
// activates with Enter and Space. Escape hides the row's full text.
func (l *listView) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	l.full.hide()
	if !l.move(ev) {
		forwardKey(l, ev)
	}
}

// move reports whether it handled a navigation key.
func (l *listView) move(ev *fyne.KeyEvent) bool {
	switch ev.Name {
	case fyne.KeyDown:
		l.setCurrent(l.current + 1)
	case fyne.KeyUp:
		l.setCurrent(l.current - 1)
	case fyne.KeyLeft, fyne.KeyRight:
		if l.sideways == nil {
			return false
		}
		l.sideways(map[fyne.KeyName]int{fyne.KeyLeft: -1, fyne.KeyRight: 1}[ev.Name])
	case fyne.KeyTab:
		if l.tab != nil {
			l.tab()
		}
		return l.tab != nil
	case fyne.KeyPageDown:
		l.setCurrent(l.current + l.page())
	case fyne.KeyPageUp:
		l.setCurrent(l.current - l.page())
	case fyne.KeyHome:
		l.setCurrent(0)
	case fyne.KeyEnd:
		l.setCurrent(l.length() - 1)
	case fyne.KeyReturn, fyne.KeyEnter, fyne.KeySpace:
		if ev.Name == fyne.KeySpace && l.space != nil && l.current >= 0 && l.current < l.length() && l.space(l.current) {
			return true
		}
		if l.current >= 0 && l.current < l.length() && l.activate != nil {
			l.activate(l.current)
		}
		return true
	default:
		return false
	}
	reveal(l)
	l.full.show(l.filled[l.current], l.current, wholeRow)
	return true
}

// rowBase is what the rows of a listView share: hover and click.
type rowBase struct {
	control
	unthemed
	list  *listView
	index int
	state rowState
}

// Tapped makes the row current and activates it.
func (r *rowBase) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) {
		return
	}
	r.list.tapped(r.index)
}

// Disabled keeps Tab on the list as a whole.
func (r *rowBase) Disabled() bool { return true }

// Cursor returns a hand where a click does something.
func (r *rowBase) Cursor() desktop.Cursor {
	if r.list.activate == nil {
		return desktop.DefaultCursor
	}
	return desktop.PointerCursor
}

// flushTheme is the app's theme without padding, which Fyne's list puts
// between rows.
type flushTheme struct{ appTheme }

func (t flushTheme) Size(n fyne.ThemeSizeName) float32 {
	if n == theme.SizeNamePadding {
		return 0
	}
	return t.appTheme.Size(n)
}
