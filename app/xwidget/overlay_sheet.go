package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget     = (*Sheet)(nil)
	_ fyne.Tappable   = (*Sheet)(nil)
	_ fyne.Accessible = (*Sheet)(nil)
	_ keyHandler      = (*Sheet)(nil)
)

// Sheet is a panel over the right edge of the page. Escape, its close button or a click outside closes it,
// but asks first if the user has typed in a field.
type Sheet struct {
	modal
	Title   string
	Content fyne.CanvasObject
	// MaxWidth is how wide the sheet may be.
	MaxWidth float32

	background *Surface
	title      *Text
	heading    *heading
	cross      *Button
	rule       *Surface
	scroll     *Scroll
}

// NewSheet returns a sheet that is not shown yet.
func NewSheet(title string, content fyne.CanvasObject) *Sheet {
	s := &Sheet{Title: title, Content: content, MaxWidth: 440}
	if c, ok := content.(*fyne.Container); ok {
		if _, ok := c.Layout.(wide); ok {
			s.MaxWidth = 1100
		}
	}
	s.background = newPanel(0)
	s.title = NewText(Heading, title)
	s.heading = newHeading(s.title)
	s.cross = NewGlyphButton(look.IconClose, "Close", s.cancel)
	s.rule = NewRule()
	s.scroll = NewScroll(Inset(look.Space24, look.Space24, look.Space24, look.Space24, content))
	s.extend(s)
	return s
}

type (
	anyLayout = fyne.Layout
	wide      struct{ anyLayout }
)

// Wide marks the content of a sheet that needs the width of a table.
func Wide(content fyne.CanvasObject) fyne.CanvasObject {
	c := Stack(content)
	c.Layout = wide{c.Layout}
	return c
}

// ShowIn shows the sheet and focuses its first input, or else its close button.
func (s *Sheet) ShowIn(c fyne.Canvas) {
	s.put(c)
	c.FocusNext()
	s.heading.openAtTop(c, s.scroll)
}

// Tapped closes the sheet when the click was outside it.
func (s *Sheet) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) {
		return
	}
	if ev.Position.X < s.background.Position().X {
		s.cancel()
	}
}

func (s *Sheet) cancel() { s.closeUnlessTyped(s.Content) }

func (s *Sheet) handleKey(ev *fyne.KeyEvent) {
	if ev.Name == fyne.KeyEscape {
		s.cancel()
		return
	}
	ScrollByKey(s, ev)
}

// AccessibilityLabel returns the title.
func (s *Sheet) AccessibilityLabel() string { return s.Title }

// AccessibilityRole says that this holds other things.
func (s *Sheet) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleContainer }

// CreateRenderer is called by Fyne.
func (s *Sheet) CreateRenderer() fyne.WidgetRenderer {
	r := &sheetRenderer{s: s, scrim: newScrim()}
	r.objects = objects{r.scrim, s.background, s.heading, s.rule, s.scroll, s.cross}
	r.Refresh()
	return r
}

type sheetRenderer struct {
	objects
	s     *Sheet
	scrim *canvas.Rectangle
}

func (r *sheetRenderer) MinSize() fyne.Size { return fyne.Size{} }

func (r *sheetRenderer) Layout(size fyne.Size) {
	s := r.s
	const side = look.Space24
	r.scrim.Resize(size)
	w := min(s.MaxWidth, size.Width)
	x := size.Width - w
	setBounds(s.background, x, 0, w, size.Height)
	cross := s.cross.MinSize()
	words := w - 2*side - cross.Width - look.Space8
	head := max(cross.Height, HeightFor(s.title, words))
	setBounds(s.heading, x+side, side, words, head)
	setBounds(s.cross, x+w-side-cross.Width+look.Space8, side-2, cross.Width, cross.Height)
	y := side + head + look.Space16
	setBounds(s.rule, x+1, y, w-1, 1)
	setBounds(s.scroll, x+1, y+1, w-1, max(0, size.Height-y-1))
}

func (r *sheetRenderer) Refresh() {
	s := r.s
	s.title.SetContent(s.Title)
	paint(r.scrim, look.Colour(s.Theme(), look.ColorScrim), nil, 0)
	r.Layout(s.Size())
	for _, o := range r.objects[1:] {
		o.Refresh()
	}
}
