package xwidget

import (
	"image"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

// rowThumb is a row's thumbnail, or a grey placeholder. The placeholder has a notice if the photo is only on another
// computer. A row without a photo has only a small icon.
type rowThumb struct {
	background    *rounded
	glyph, image  *canvas.Image
	words         *canvas.Text
	width, height float32
	shown         image.Image
	away          bool
	none, hidden  bool // this row has no photo; no row has
}

// photoAway is the notice for a photo that is only on another computer.
const photoAway = "No photo yet"

// awayMinWidth is the minimum width at which the notice fits.
const awayMinWidth float32 = 96

func newRowThumb(width, height float32) *rowThumb {
	t := &rowThumb{background: newRounded(look.ControlRadius), glyph: newIconImage(), image: &canvas.Image{FillMode: canvas.ImageFillCover}, words: newText(look.TextCaption, false), width: width, height: height}
	t.words.Alignment = fyne.TextAlignCenter
	t.image.CornerRadius = look.ControlRadius
	t.image.Hide()
	return t
}

func (t *rowThumb) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{t.background.Raster, t.glyph, t.words, t.image}
}

func (t *rowThumb) layout(x, y float32) {
	const side = 22
	setBounds(t.background, x, y, t.width, t.height)
	up := float32(0)
	if t.words.Hidden = !t.showsNotice(); !t.words.Hidden {
		up = awayHeight / 2
	}
	setBounds(t.glyph, x+(t.width-side)/2, y+(t.height-side)/2-up, side, side)
	setTextBounds(t.words, x, y+(t.height+side)/2-up, t.width, awayHeight)
	setBounds(t.image, x, y, t.width, t.height)
}

func (t *rowThumb) paint(th fyne.Theme) {
	t.background.paint(look.Colour(th, look.ColorInset), noColour, 0)
	icon, words := look.IconPhoto, ""
	if t.away {
		icon, words = look.IconOffline, photoAway
	}
	drawIcon(t.glyph, icon, look.Colour(th, look.ColorSecondary))
	write(t.words, words, look.Colour(th, look.ColorSecondary))
	t.background.Hidden, t.glyph.Hidden, t.words.Hidden = t.shown != nil || t.none, t.shown != nil || t.hidden, !t.showsNotice()
}

// awayHeight is the notice's height.
const awayHeight float32 = 20

// showsNotice reports whether the notice is shown.
func (t *rowThumb) showsNotice() bool { return t.away && t.width >= awayMinWidth }

// omit takes the placeholder's box away, or all of the placeholder.
func (t *rowThumb) omit(th fyne.Theme, none, hidden bool) {
	if t.none != none || t.hidden != hidden {
		t.none, t.hidden = none, hidden
		t.paint(th)
	}
}

// show puts a photo into the frame when it is there.
func (t *rowThumb) show(th fyne.Theme, photos *Photos, key string, largest int) {
	img, away := photos.Get(key, largest), photos.Away(key, largest)
	if img == t.shown && away == t.away && t.glyph.Resource != nil {
		return
	}
	t.shown = img
	if away != t.away {
		t.away = away
		write(t.words, photoAway, look.Colour(th, look.ColorSecondary)) // its height is laid out
		at := t.background.Position()
		t.layout(at.X, at.Y)
	}
	// Refreshing an object that was never painted does nothing, because Fyne does not know its window. Refresh the
	// placeholder to trigger the repaint.
	canvas.Refresh(t.background.Raster)
	t.paint(th)
	if img == nil {
		t.image.Hide()
		return
	}
	t.image.Image = img
	t.image.Show()
	t.image.Refresh()
}
