package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget     = (*Tag)(nil)
	_ fyne.Accessible = (*Tag)(nil)
	_ WidthAware      = (*Tag)(nil)
)

// Tag is a state in a word or two: dark text on a tinted background of its hue. In too little space it wraps.
type Tag struct {
	widget.BaseWidget
	Text string
	Tone look.Tone
}

// NewTag returns a tag.
func NewTag(tone look.Tone, text string) *Tag {
	t := &Tag{Text: text, Tone: tone}
	t.ExtendBaseWidget(t)
	return t
}

// Set replaces the tone and the text.
func (t *Tag) Set(tone look.Tone, text string) {
	if t.Tone == tone && t.Text == text {
		return
	}
	t.Tone, t.Text = tone, text
	t.Refresh()
}

// AccessibilityLabel returns the text.
func (t *Tag) AccessibilityLabel() string { return t.Text }

// AccessibilityRole says that this is text.
func (t *Tag) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// HeightFor returns the height of the tag's lines at a width.
func (t *Tag) HeightFor(width float32) float32 {
	return tagHeight + float32(len(t.lines(width))-1)*tagLine
}

func (t *Tag) lines(width float32) []string {
	if room := width - 2*tagSide; room > 0 && tagFont.advance(t.Text) > room {
		return tagFont.wrap(t.Text, room)
	}
	return []string{t.Text}
}

// CreateRenderer is called by Fyne.
func (t *Tag) CreateRenderer() fyne.WidgetRenderer {
	t.ExtendBaseWidget(t)
	r := &tagRenderer{t: t, background: canvas.NewRectangle(noColour)}
	r.background.CornerRadius = look.ControlRadius
	r.objects = objects{r.background}
	r.Refresh()
	return r
}

const tagHeight, tagSide, tagLine float32 = 24, 8, 18

var tagFont = font{look.TextCaption, true}

type tagRenderer struct {
	objects
	t          *Tag
	background *canvas.Rectangle
}

func (r *tagRenderer) MinSize() fyne.Size {
	return fyne.NewSize(ceil(tagFont.advance(r.t.Text))+2*tagSide, tagHeight)
}

func (r *tagRenderer) Layout(size fyne.Size) {
	r.background.Resize(size)
	lines := r.t.lines(size.Width)
	for len(r.objects) <= len(lines) {
		r.objects = append(r.objects, newText(tagFont.size, tagFont.bold))
	}
	r.objects = r.objects[:1+len(lines)]
	top := (size.Height - float32(len(lines))*tagLine) / 2
	for i, line := range lines {
		text := r.objects[1+i].(*canvas.Text)
		write(text, line, look.Colour(r.t.Theme(), r.t.Tone.Text()))
		setTextBounds(text, tagSide, top+float32(i)*tagLine, size.Width-2*tagSide, tagLine)
	}
}

func (r *tagRenderer) Refresh() {
	paint(r.background, look.Colour(r.t.Theme(), r.t.Tone.Ground()), nil, 0)
	r.Layout(r.t.Size())
	canvas.Refresh(r.t)
}
