package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

const rowButtonWidth float32 = 88

// rowButton is drawn at the end of an itemRow. It is not a [Button], so that the list stays one stop for Tab.
type rowButton struct {
	face    *rounded
	text    *canvas.Text
	current bool // Enter presses it
}

func newRowButton() rowButton {
	b := rowButton{face: newRounded(look.ControlRadius), text: newText(look.TextBody, true)}
	b.text.Alignment = fyne.TextAlignCenter
	return b
}

// arrange places the button in a row, and returns the width that is left.
func (b rowButton) arrange(row fyne.Size) float32 {
	if b.face.Hidden {
		return row.Width
	}
	x, y := row.Width-gridSide-rowButtonWidth, (row.Height-look.InputHeight)/2
	setBounds(b.face, x, y, rowButtonWidth, look.InputHeight)
	setTextBounds(b.text, x, y, rowButtonWidth, look.InputHeight)
	return x
}

func (b rowButton) covers(p fyne.Position) bool { return !b.face.Hidden && p.X >= b.face.Position().X }

func (r *itemRow) drawButton() {
	b := r.button
	face, edge, ink := look.ColorSecondaryFace, look.ColorSecondaryEdge, look.ColorSecondaryText
	if b.current && r.state.focused {
		face, edge, ink = look.ColorFocus, look.ColorFocusText, look.ColorFocusText
	}
	b.face.paint(r.themeColour(face), r.themeColour(edge), look.InputBorder)
	write(b.text, r.shows.Action, r.themeColour(ink))
	hidden := r.of.OnAction == nil || r.shows.Action == ""
	b.face.Hidden, b.text.Hidden = hidden, hidden
}

// buttonHint tells a screen reader how to reach the button.
func (r *itemRow) buttonHint() string {
	if r.button.face.Hidden || r.button.current || !r.state.current {
		return ""
	}
	return "Press the right arrow key for the " + r.shows.Action + " button"
}

// isOnButton reports whether activating a row presses its button.
func (l *RowList) isOnButton(row int) bool {
	if !l.onButton || l.OnAction == nil {
		return false
	}
	var item Item
	return l.Source.Item(row, &item) && item.Action != ""
}
