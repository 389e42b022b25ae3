package xwidget

import (
	"cmp"
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/written"
)

// ButtonKind is a button's emphasis.
type ButtonKind int

// The kinds of button. A page has one Primary at most.
const (
	Primary     ButtonKind = iota // green: the page's main action
	Secondary                     // white with a blue outline
	Destructive                   // red: deletes or cancels
	Quiet                         // like a link: blue text, no face
)

var (
	_ fyne.Widget      = (*Button)(nil)
	_ fyne.Tappable    = (*Button)(nil)
	_ fyne.Focusable   = (*Button)(nil)
	_ fyne.Disableable = (*Button)(nil)
	_ fyne.Accessible  = (*Button)(nil)
)

// Button is a push button: a face with a 4 px darker lower edge, on which it
// sinks when pressed. A Quiet button has no edge.
type Button struct {
	pressable
	Kind ButtonKind
	Text string
	Icon look.Icon
	// Hint says what the button does where it shows only an icon.
	Hint string
	// Compact makes the button lower, for rows and cards.
	Compact bool

	menu      *menu // nil unless it is from [NewMoreButton]
	shortcuts map[string]func()
}

// NewButton returns a button with a label.
func NewButton(kind ButtonKind, text string, tapped func()) *Button {
	return NewIconButton(kind, look.Icon{}, text, tapped)
}

// NewIconButton returns a button with an icon before its text.
func NewIconButton(kind ButtonKind, icon look.Icon, text string, tapped func()) *Button {
	b := &Button{Kind: kind, Text: text, Icon: icon}
	b.OnTapped = tapped
	b.extend(b)
	return b
}

// NewGlyphButton returns a quiet, square button that is only an icon; hint
// says to a screen reader what it does.
func NewGlyphButton(icon look.Icon, hint string, tapped func()) *Button {
	b := NewIconButton(Quiet, icon, "", tapped)
	b.Hint = hint
	b.Compact = true
	return b
}

// OnShortcut runs do for a shortcut while the button is on the page. See [PageHolder.Press].
func (b *Button) OnShortcut(key fyne.Shortcut, do func()) {
	if b.shortcuts == nil {
		b.shortcuts = map[string]func(){}
	}
	b.shortcuts[key.ShortcutName()] = do
}

// SetText replaces the text.
func (b *Button) SetText(s string) {
	b.Text = s
	b.Refresh()
}

// AccessibilityLabel returns the label, or the hint if there is none.
func (b *Button) AccessibilityLabel() string {
	return b.withQuestion(cmp.Or(b.Text, b.Hint))
}

// AccessibilityRole says that this is a button.
func (b *Button) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

func (b *Button) faceHeight() float32 {
	if b.Compact {
		return look.Space32
	}
	return look.InputHeight
}

// edge returns the height of the lower edge. A labelled quiet button reserves it too, so that its label aligns with its
// neighbours'.
func (b *Button) edge() float32 {
	switch {
	case b.Kind == Quiet && b.Text == "":
		return 0
	case b.Compact:
		return 3
	}
	return look.ButtonEdge
}

// CreateRenderer is called by Fyne.
func (b *Button) CreateRenderer() fyne.WidgetRenderer {
	r := &buttonRenderer{
		b:     b,
		under: canvas.NewRectangle(noColour), face: canvas.NewRectangle(noColour), inner: canvas.NewRectangle(noColour), bar: canvas.NewRectangle(noColour),
		icon: newIconImage(), text: newText(look.TextBody, true),
	}
	r.objects = objects{r.under, r.face, r.inner, r.bar, r.icon, r.text}
	r.Refresh()
	return r
}

type buttonRenderer struct {
	objects
	b *Button
	// under is seen below the face as its lower edge; inner is the white of a
	// secondary button inside its outline.
	under, face, inner, bar *canvas.Rectangle
	icon                    *canvas.Image
	text                    *canvas.Text
}

const buttonIcon float32 = 18

func (r *buttonRenderer) MinSize() fyne.Size {
	b := r.b
	h := b.faceHeight() + b.edge()
	if b.Text == "" {
		return fyne.NewSize(b.faceHeight(), h)
	}
	side := look.Space16
	if b.Compact {
		side = 12
	}
	if b.Kind == Quiet {
		side = look.Space8
	}
	w := ceil(r.text.MinSize().Width) + 2*side
	if !b.Icon.IsZero() {
		w += buttonIcon + look.Space8
	}
	return fyne.NewSize(w, h)
}

func (r *buttonRenderer) Layout(size fyne.Size) {
	b, edge := r.b, r.b.edge()
	sink := float32(0)
	if b.pressed && !b.disabled && b.Kind != Quiet {
		sink = max(0, edge-1)
	}
	face := size.Height - edge
	// The lower edge is a second rectangle behind the face.
	setBounds(r.under, 0, edge, size.Width, face)
	setBounds(r.face, 0, sink, size.Width, face)
	line := look.InputBorder
	setBounds(r.inner, line, sink+line, size.Width-2*line, face-2*line)
	setBounds(r.bar, 0, face-look.ButtonEdge, size.Width, look.ButtonEdge)

	words := ceil(r.text.MinSize().Width)
	all := words
	if !b.Icon.IsZero() {
		all += buttonIcon
		if b.Text != "" {
			all += look.Space8
		}
	}
	x := (size.Width - all) / 2
	if !b.Icon.IsZero() {
		setBounds(r.icon, x, sink+(face-buttonIcon)/2, buttonIcon, buttonIcon)
		x += buttonIcon + look.Space8
	}
	setTextBounds(r.text, x, sink, words, face)
}

func (r *buttonRenderer) Refresh() {
	b := r.b
	face, edge, words := r.colours()
	r.text.Text, r.text.Color = written.AsDrawn(b.Text), words
	r.text.Refresh()
	drawIcon(r.icon, b.Icon, words)
	r.under.CornerRadius, r.face.CornerRadius, r.inner.CornerRadius = look.ControlRadius, look.ControlRadius, look.ControlRadius-1
	paint(r.under, edge, nil, 0)
	paint(r.face, face, nil, 0)
	r.inner.Hidden = b.Kind != Secondary || b.marked() || b.disabled
	if !r.inner.Hidden {
		paint(r.face, edge, nil, 0)
		paint(r.inner, face, nil, 0)
	}
	paint(r.bar, noColour, nil, 0)
	if b.Kind == Quiet && b.marked() {
		paint(r.bar, b.themeColour(look.ColorFocusText), nil, 0)
	}
	r.Layout(b.Size())
	canvas.Refresh(b)
}

// colours returns the colours of the face, the lower edge and the label.
func (r *buttonRenderer) colours() (face, edge, words color.Color) {
	b := r.b
	switch {
	case b.disabled && b.Kind == Quiet:
		return noColour, noColour, b.themeColour(look.ColorDisabledText)
	case b.disabled:
		return b.themeColour(look.ColorDisabledFace), b.themeColour(look.ColorDisabledFace), b.themeColour(look.ColorDisabledText)
	case b.marked() && b.Kind == Quiet:
		return b.themeColour(look.ColorFocus), noColour, b.themeColour(look.ColorFocusText)
	case b.marked():
		return b.themeColour(look.ColorFocus), b.themeColour(look.ColorFocusText), b.themeColour(look.ColorFocusText)
	case b.Kind == Quiet:
		if b.hovered {
			return b.themeColour(look.ColorSecondaryHover), noColour, b.themeColour(look.ColorSecondaryText)
		}
		return noColour, noColour, b.themeColour(look.ColorLink)
	}
	names := buttonColours[b.Kind]
	face = b.themeColour(names[0])
	if b.hovered {
		face = b.themeColour(names[1])
	}
	return face, b.themeColour(names[2]), b.themeColour(names[3])
}

var buttonColours = map[ButtonKind][4]fyne.ThemeColorName{
	Primary:     {look.ColorPrimary, look.ColorPrimaryHover, look.ColorPrimaryEdge, look.ColorPrimaryText},
	Secondary:   {look.ColorSecondaryFace, look.ColorSecondaryHover, look.ColorSecondaryEdge, look.ColorSecondaryText},
	Destructive: {look.ColorDestructive, look.ColorDestructiveHover, look.ColorDestructiveEdge, look.ColorDestructiveText},
}
