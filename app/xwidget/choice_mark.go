package xwidget

import (
	"image/color"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

// A choice is a row of a check or radio group: 40 px high, with a mark of 28
// that is a square or a circle, a label, and perhaps a hint under the label.
// Both wrap where the row is too narrow, and each further line adds to its height.
const (
	choiceHeight float32 = 40
	choiceMark   float32 = 28
	choiceHint   float32 = 20
	choiceIndent         = choiceMark + 3 + 12
	labelLine    float32 = 22
	hintLine             = choiceHint - 4
)

// choiceMarks draws the mark and the words of one choice.
type choiceMarks struct {
	ring, bar   *canvas.Rectangle // the focus, around the mark and the words
	box, dot    *canvas.Rectangle
	tick        *canvas.Image
	label, hint choiceWords
}

// choiceWords is a label or hint, with a canvas text for each of its lines.
type choiceWords struct {
	font
	text   string
	colour color.Color
	lines  []*canvas.Text
}

// wrapped returns the lines of a text in a row of a width. A row without a width yet has room for all of it.
func wrapped(f font, text string, width float32) []string {
	switch {
	case text == "":
		return nil
	case width <= choiceIndent || f.advance(text) <= width-choiceIndent:
		return []string{text}
	}
	return f.wrap(text, width-choiceIndent)
}

// layout puts the lines a step apart, the first in a band of a height at y.
func (w *choiceWords) layout(y, width, height, step float32) {
	texts := wrapped(w.font, w.text, width)
	for len(w.lines) < len(texts) {
		w.lines = append(w.lines, newText(w.size, false))
	}
	w.lines = w.lines[:len(texts)]
	for i, line := range w.lines {
		write(line, texts[i], w.colour)
		setTextBounds(line, choiceIndent, y+float32(i)*step, width-choiceIndent, height)
	}
}

var labelFont, hintFont = font{look.TextBody, false}, font{look.TextCaption, false}

func newChoiceMarks(round bool) *choiceMarks {
	m := &choiceMarks{
		canvas.NewRectangle(noColour), canvas.NewRectangle(noColour), canvas.NewRectangle(noColour), canvas.NewRectangle(noColour),
		newIconImage(),
		choiceWords{font: labelFont},
		choiceWords{font: hintFont},
	}
	m.box.CornerRadius, m.ring.CornerRadius = look.ControlRadius, look.ControlRadius
	if round {
		m.box.CornerRadius, m.dot.CornerRadius = choiceMark/2, 7
	}
	return m
}

func (m *choiceMarks) objects() []fyne.CanvasObject {
	all := []fyne.CanvasObject{m.ring, m.bar, m.box, m.dot, m.tick}
	for _, line := range slices.Concat(m.label.lines, m.hint.lines) {
		all = append(all, line)
	}
	return all
}

// layout puts the choice at y, in a row of a width. It can change the objects.
func (m *choiceMarks) layout(y, width float32) {
	top := y + (choiceHeight-choiceMark)/2
	w := min(choiceWidth(m.label.text, m.hint.text)+look.Space8, width+ringWidth) + ringWidth
	h := choiceHeightFor(m.label.text, m.hint.text, width)
	setStrokedBounds(m.ring, -ringWidth, y, w, h)
	setBounds(m.bar, -ringWidth, y+h-look.ButtonEdge, w, look.ButtonEdge)
	setStrokedBounds(m.box, 3, top, choiceMark, choiceMark)
	setBounds(m.dot, 3+7, top+7, 14, 14)
	setBounds(m.tick, 3+4, top+4, 20, 20)
	m.label.layout(y, width, choiceHeight, labelLine)
	m.hint.layout(y+choiceHeightFor(m.label.text, "", width)-8, width, choiceHint, hintLine)
}

type choiceState struct {
	focused, hovered, on, invalid, disabled bool
	round                                   bool
}

func (m *choiceMarks) paint(th fyne.Theme, label, hint string, s choiceState) {
	ring, bar := noColour, noColour
	if s.focused { // never on the mark itself, where a thick border looks like a selection
		ring, bar = look.Colour(th, look.ColorFocus), look.Colour(th, look.ColorInputFocus)
	}
	background, border := look.Colour(th, look.ColorInput), look.Colour(th, look.ColorInputBorder)
	words, mark := look.Colour(th, look.ColorText), look.Colour(th, look.ColorText)
	switch {
	case s.disabled:
		background, border = look.Colour(th, look.ColorDisabledFace), look.Colour(th, look.ColorBorder)
		words = look.Colour(th, look.ColorDisabledText)
		mark = words
	case s.invalid:
		border = look.Colour(th, look.Danger.Line())
	case s.hovered:
		border = look.Colour(th, look.ColorMark)
	}
	paint(m.ring, noColour, ring, ringWidth)
	paint(m.bar, bar, nil, 0)
	paint(m.box, background, border, look.InputBorder)
	m.dot.Hidden = !s.on || !s.round
	paint(m.dot, mark, nil, 0)
	tick := look.Icon{}
	if s.on && !s.round {
		tick = look.IconCheck
	}
	drawIcon(m.tick, tick, mark)
	m.label.text, m.label.colour = label, words
	m.hint.text, m.hint.colour = hint, look.Colour(th, look.ColorSecondary)
}

// choiceWidth returns the width at which a choice does not wrap.
func choiceWidth(label, hint string) float32 {
	return choiceIndent + ceil(max(labelFont.advance(label), hintFont.advance(hint)))
}

// choiceLeast is the most width that a choice insists on. A longer label wraps.
const choiceLeast = 240

// choiceHeightFor returns the height of a choice at a width.
func choiceHeightFor(label, hint string, width float32) float32 {
	more := max(0, len(wrapped(labelFont, label, width))-1)
	return choiceHeight + float32(more)*labelLine + float32(len(wrapped(hintFont, hint, width)))*hintLine
}
