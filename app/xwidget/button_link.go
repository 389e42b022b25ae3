package xwidget

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/written"
)

var (
	_ fyne.Widget     = (*Link)(nil)
	_ fyne.Focusable  = (*Link)(nil)
	_ fyne.Accessible = (*Link)(nil)
	_ WidthAware      = (*Link)(nil)
)

// Link is underlined, clickable text. It wraps to its width.
type Link struct {
	pressable
	Text string
	// Hint tells screen readers what a short link is about, such as a figure in a table.
	Hint string
	// Color replaces the colour of links.
	Color fyne.ThemeColorName
}

// NewLink returns a link.
func NewLink(text string, tapped func()) *Link {
	l := &Link{Text: text}
	l.OnTapped = tapped
	l.extend(l)
	return l
}

// AccessibilityLabel returns the text.
func (l *Link) AccessibilityLabel() string { return l.Text }

// AccessibilityRole says that this is a link.
func (l *Link) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleLink }

// HeightFor returns the height of the wrapped text at a width.
func (l *Link) HeightFor(width float32) float32 { return float32(len(l.lines(width))) * linkHeight }

func (l *Link) lines(width float32) []string {
	if width <= 0 || l.preferredWidth() <= width {
		return []string{l.Text}
	}
	return linkFont.wrap(l.Text, width)
}

// preferredWidth returns the width of the text on one line.
func (l *Link) preferredWidth() float32 { return ceil(linkFont.advance(l.Text)) }

// CreateRenderer is called by Fyne.
func (l *Link) CreateRenderer() fyne.WidgetRenderer {
	r := &linkRenderer{l: l, background: canvas.NewRectangle(noColour)}
	r.Refresh()
	return r
}

type linkRenderer struct {
	objects
	l          *Link
	background *canvas.Rectangle
	parts      []linkLine
}

// linkLine is one line of text and its underline.
type linkLine struct {
	text *canvas.Text
	line *canvas.Rectangle
}

// A link's line height and minimum width.
const (
	linkHeight float32 = 24
	linkLeast  float32 = 120
)

var linkFont = font{look.TextBody, false}

func (r *linkRenderer) MinSize() fyne.Size {
	return fyne.NewSize(min(r.l.preferredWidth(), linkLeast), r.l.HeightFor(r.l.Size().Width))
}

func (r *linkRenderer) Layout(size fyne.Size) {
	lines := r.l.lines(size.Width)
	for len(r.parts) < len(lines) {
		r.parts = append(r.parts, linkLine{newText(look.TextBody, false), canvas.NewRectangle(noColour)})
	}
	r.objects = objects{r.background}
	ink, background := r.colours()
	thick := float32(1)
	switch {
	case r.l.marked():
		thick = look.ButtonEdge
	case r.l.hovered:
		thick = 2
	}
	widest := float32(0)
	for i, words := range lines {
		p, y := r.parts[i], float32(i)*linkHeight
		w := ceil(linkFont.advance(words))
		widest = max(widest, w)
		p.text.Text = written.AsDrawn(words)
		setTextBounds(p.text, 0, y, w, linkHeight-1)
		x, long := float32(0), w
		if r.l.marked() {
			x, long = -2, w+4
		}
		setBounds(p.line, x, y+linkHeight-max(2, thick), long, thick)
		r.objects = append(r.objects, p.line, p.text)
	}
	setBounds(r.background, -2, 0, widest+4, float32(len(lines))*linkHeight)
	paint(r.background, background, nil, 0)
	for _, p := range r.parts[:len(lines)] {
		paint(p.line, ink, nil, 0)
		p.text.Color = ink
		p.text.Refresh()
	}
}

func (r *linkRenderer) colours() (ink, background color.Color) {
	l := r.l
	switch {
	case l.marked():
		return l.themeColour(look.ColorFocusText), l.themeColour(look.ColorFocus)
	case l.Color != "":
		return l.themeColour(l.Color), noColour
	case l.hovered:
		return l.themeColour(look.ColorLinkHover), noColour
	}
	return l.themeColour(look.ColorLink), noColour
}

func (r *linkRenderer) Refresh() {
	r.Layout(r.l.Size())
	canvas.Refresh(r.l)
}
