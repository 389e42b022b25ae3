package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

const commandHeight float32 = 44

// commandRow is one command of the palette.
type commandRow struct {
	rowBase
	of              *CommandPalette
	background, bar *canvas.Rectangle
	icon            *canvas.Image
	title, hint     *canvas.Text
	keys            *canvas.Text
}

func newCommandRow(l *listView, of *CommandPalette) *commandRow {
	r := &commandRow{
		of: of, background: canvas.NewRectangle(noColour), bar: canvas.NewRectangle(noColour), icon: newIconImage(),
		title: newText(look.TextBody, false), hint: newText(look.TextCaption, false), keys: newText(look.TextCaption, true),
	}
	r.background.CornerRadius = look.ControlRadius
	r.list = l
	r.extend(r)
	return r
}

func (r *commandRow) fill(i int, state rowState) {
	r.index, r.state = i, state
	r.Refresh()
}

func (r *commandRow) command() (Command, bool) {
	if r.index < 0 || r.index >= len(r.of.shown) {
		return Command{}, false
	}
	return r.of.shown[r.index], true
}

// AccessibilityLabel reads out the command.
func (r *commandRow) AccessibilityLabel() string {
	c, _ := r.command()
	return c.Title
}

// AccessibilityRole says that this is a button.
func (r *commandRow) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer is called by Fyne.
func (r *commandRow) CreateRenderer() fyne.WidgetRenderer {
	return &commandRowRenderer{objects{r.background, r.bar, r.icon, r.title, r.hint, r.keys}, r}
}

type commandRowRenderer struct {
	objects
	r *commandRow
}

func (rr *commandRowRenderer) MinSize() fyne.Size { return fyne.NewSize(160, commandHeight) }

func (rr *commandRowRenderer) Layout(size fyne.Size) {
	r := rr.r
	c, ok := r.command()
	if !ok {
		return
	}
	r.background.Resize(size)
	setBounds(r.bar, 0, 0, look.ButtonEdge, size.Height)
	setBounds(r.icon, 14, (size.Height-20)/2, 20, 20)
	caption, x := font{look.TextCaption, false}, float32(46)
	keys := ceil(font{look.TextCaption, true}.advance(c.Keys))
	right := size.Width - 14 - keys
	if c.Keys != "" {
		right -= look.Space16
	}
	hint := min((right-x)/2, ceil(caption.advance(c.Hint)))
	r.title.Text = font{look.TextBody, false}.display(c.Title, right-hint-look.Space16-x)
	r.hint.Text = caption.display(c.Hint, hint)
	r.keys.Text = c.Keys
	setTextBounds(r.title, x, 0, right-hint-look.Space16-x, size.Height)
	setTextBounds(r.hint, right-hint, 0, hint, size.Height)
	setTextBounds(r.keys, size.Width-14-keys, 0, keys, size.Height)
}

func (rr *commandRowRenderer) Refresh() {
	r := rr.r
	c, ok := r.command()
	if !ok {
		return
	}
	background, bar, words, quiet := noColour, noColour, r.themeColour(look.ColorText), r.themeColour(look.ColorSecondary)
	switch {
	case r.state.current:
		words = r.themeColour(look.ColorFocusText)
		background, bar, quiet = r.themeColour(look.ColorFocus), words, words
	case r.hovered:
		background = r.themeColour(look.ColorSelected)
	}
	paint(r.background, background, nil, 0)
	paint(r.bar, bar, nil, 0)
	drawIcon(r.icon, c.Icon, quiet)
	r.title.Color, r.hint.Color, r.keys.Color = words, quiet, quiet
	rr.Layout(r.Size())
	r.title.Refresh()
	r.hint.Refresh()
	r.keys.Refresh()
}
