package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget      = (*StatTile)(nil)
	_ fyne.Tappable    = (*StatTile)(nil)
	_ fyne.Focusable   = (*StatTile)(nil)
	_ fyne.Disableable = (*StatTile)(nil)
	_ fyne.Accessible  = (*StatTile)(nil)
)

// StatTile is a card with one large figure. With OnTapped set it is clickable and shows a chevron.
type StatTile struct {
	pressable
	Label  string
	Figure string
	Note   string
	Tone   look.Tone
	// Compact puts the note beside the figure, for a wide and low tile.
	Compact bool
	// Aside is an extra line at the bottom, for what the figure leaves out.
	Aside string
}

// NewStatTile returns a tile; tapped may be nil.
func NewStatTile(tone look.Tone, label, figure, note string, tapped func()) *StatTile {
	s := &StatTile{Label: label, Figure: figure, Note: note, Tone: tone}
	s.OnTapped = tapped
	s.extend(s)
	return s
}

// Set replaces the figure, its note and its tone.
func (s *StatTile) Set(tone look.Tone, figure, note string) {
	s.Tone, s.Figure, s.Note = tone, figure, note
	s.Refresh()
}

// Disabled takes a tile without OnTapped out of the tab order.
func (s *StatTile) Disabled() bool { return s.disabled || s.OnTapped == nil }

// AccessibilityLabel describes the tile.
func (s *StatTile) AccessibilityLabel() string {
	label := s.Label + ": " + s.Figure
	if s.Note != "" {
		label += ", " + s.Note
	}
	if s.Aside != "" {
		label += ", " + s.Aside
	}
	return label
}

// AccessibilityRole says whether the tile is text or a button.
func (s *StatTile) AccessibilityRole() fyne.AccessibleRole {
	if s.Disabled() {
		return fyne.AccessibleRoleText
	}
	return fyne.AccessibleRoleButton
}

// CreateRenderer is called by Fyne.
func (s *StatTile) CreateRenderer() fyne.WidgetRenderer {
	r := &statRenderer{
		s: s, background: canvas.NewRectangle(noColour), bar: canvas.NewRectangle(noColour), chevron: newIconImage(),
		label: newText(look.TextBody, false), figure: newText(look.TextFigure, true), note: newText(look.TextCaption, false),
		aside: newText(look.TextCaption, false),
	}
	r.background.CornerRadius = look.CardRadius
	r.bar.BottomLeftCornerRadius, r.bar.BottomRightCornerRadius = look.CardRadius, look.CardRadius
	r.objects = objects{r.background, r.bar, r.label, r.figure, r.note, r.aside, r.chevron}
	r.Refresh()
	return r
}

type statRenderer struct {
	objects
	s                   *StatTile
	background, bar     *canvas.Rectangle
	label, figure, note *canvas.Text
	aside               *canvas.Text
	chevron             *canvas.Image
}

const (
	statSide = look.PageGap
	statLine = 20
)

func (r *statRenderer) MinSize() fyne.Size {
	w := max(90, ceil(r.figure.MinSize().Width))
	size := fyne.NewSize(w+2*statSide, 124)
	if r.s.Compact {
		size.Height = 84
	}
	if r.s.Aside != "" {
		size.Height += statLine
	}
	return size
}

func (r *statRenderer) Layout(size fyne.Size) {
	s := r.s
	inner := max(0, size.Width-2*statSide)
	setStrokedBounds(r.background, 0, 0, size.Width, size.Height)
	setBounds(r.bar, 0, size.Height-look.ButtonEdge, size.Width, look.ButtonEdge)
	label := inner
	if !s.Disabled() {
		label -= 20
	}
	r.label.Text = font{look.TextBody, false}.display(s.Label, label)
	var top, noteLeft, noteTop float32 = 16, statSide, 86
	noteWidth := inner
	if s.Compact {
		top, noteLeft, noteTop = 10, statSide+ceil(r.figure.MinSize().Width)+look.Space8, 53
		noteWidth = max(0, size.Width-noteLeft-look.Space8)
	}
	r.note.Text = font{look.TextCaption, false}.display(s.Note, noteWidth)
	setTextBounds(r.label, statSide, top, inner, 22)
	setTextBounds(r.figure, statSide, top+22, inner, 48)
	setTextBounds(r.note, noteLeft, noteTop, noteWidth, statLine)
	asideWidth := max(0, size.Width-statSide-look.Space8)
	r.aside.Text, r.aside.Hidden = font{look.TextCaption, false}.display(s.Aside, asideWidth), s.Aside == ""
	setTextBounds(r.aside, statSide, noteTop+statLine, asideWidth, statLine)
	setBounds(r.chevron, size.Width-statSide-12, top+3, 16, 16)
}

func (r *statRenderer) Refresh() {
	s := r.s
	background, border, bar := s.themeColour(look.ColorCard), s.themeColour(look.ColorBorder), noColour
	quiet, figure := s.themeColour(look.ColorSecondary), s.themeColour(s.Tone.Figure())
	switch {
	case s.marked():
		background, border, bar = s.themeColour(look.ColorFocus), s.themeColour(look.ColorFocus), s.themeColour(look.ColorFocusText)
		quiet, figure = s.themeColour(look.ColorFocusText), s.themeColour(look.ColorFocusText)
	case s.hovered && !s.Disabled():
		background, border = s.themeColour(look.ColorCardHover), s.themeColour(look.ColorInputBorder)
	}
	paint(r.background, background, border, 1)
	paint(r.bar, bar, nil, 0)
	r.label.Color, r.note.Color, r.figure.Color = quiet, quiet, figure
	r.aside.Color = quiet
	r.figure.Text = s.Figure
	icon := look.IconChevronRight
	if s.Disabled() {
		icon = look.Icon{}
	}
	drawIcon(r.chevron, icon, quiet)
	r.Layout(s.Size())
	r.label.Refresh()
	r.note.Refresh()
	r.aside.Refresh()
	r.figure.Refresh()
	canvas.Refresh(s)
}
