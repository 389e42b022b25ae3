package xwidget

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

var (
	_ listRow         = (*itemRow)(nil)
	_ fyne.Accessible = (*itemRow)(nil)
)

// itemRow draws one row of a row list. Like a grid's row, it touches only what
// differs.
type itemRow struct {
	rowBase
	of                      *RowList
	background              *plain
	bar, line               *canvas.Rectangle
	thumb                   *rowThumb
	title, subtitle, detail *canvas.Text
	figure, note            *canvas.Text
	tags                    [3]itemTagMarks
	skeleton                [2]*canvas.Rectangle
	box                     *canvas.Rectangle
	tick                    *canvas.Image
	button                  rowButton
	shows                   Item
	loaded, drawn           bool
}

type itemTagMarks struct {
	background *canvas.Rectangle
	text       *canvas.Text
}

const (
	itemHeight   float32 = 88 // a laptop shows 6 rows under two lines of filters
	itemThumb    float32 = 104
	itemThumbTop float32 = 8
	itemTitleTop float32 = 8
	itemFigure   float32 = 190
)

var (
	itemTitlePen  = font{16, true}
	itemFigurePen = font{16, true}
)

func newItemRow(of *RowList, l *listView) *itemRow {
	r := &itemRow{
		of: of, background: newPlain(), bar: canvas.NewRectangle(noColour), line: canvas.NewRectangle(noColour),
		title: newText(itemTitlePen.size, true), subtitle: newText(look.TextBody, false), detail: newText(look.TextCaption, false),
		figure: newText(itemFigurePen.size, true), note: newText(look.TextCaption, false), box: canvas.NewRectangle(noColour), tick: newIconImage(),
	}
	r.button = newRowButton()
	r.box.CornerRadius = look.ControlRadius
	r.figure.Alignment, r.note.Alignment = fyne.TextAlignTrailing, fyne.TextAlignTrailing
	if of.photos != nil {
		r.thumb = newRowThumb(itemThumb, itemHeight-2*itemThumbTop)
	}
	for i := range r.tags {
		r.tags[i] = itemTagMarks{canvas.NewRectangle(noColour), newText(look.TextCaption, true)}
		r.tags[i].background.CornerRadius = look.ControlRadius
		r.tags[i].text.Alignment = fyne.TextAlignCenter
	}
	for i := range r.skeleton {
		r.skeleton[i] = canvas.NewRectangle(noColour)
		r.skeleton[i].CornerRadius = look.ControlRadius
	}
	r.list = l
	r.extend(r)
	return r
}

// fill shows the row with an index.
func (r *itemRow) fill(i int, state rowState) {
	item := &r.of.item
	*item = Item{}
	loaded := r.of.Source.Item(i, item)
	onButton := state.current && r.of.isOnButton(i)
	same := r.drawn && r.button.current == onButton && r.state == state && r.loaded == loaded && r.shows == *item && (r.thumb == nil || r.thumb.hidden == r.of.NoPhotos)
	r.button.current = onButton
	r.index, r.state, r.loaded, r.shows = i, state, loaded, *item
	if r.thumb != nil {
		r.thumb.omit(r.Theme(), loaded && item.Photo == "", r.of.NoPhotos)
		r.thumb.show(r.Theme(), r.of.photos, item.Photo, int(itemThumb)*2)
	}
	if !same {
		r.draw()
	}
}

// draw colours and lays out the row from what it shows.
func (r *itemRow) draw() {
	r.drawn = true
	background, bar, words, quiet := noColour, noColour, r.themeColour(look.ColorText), r.themeColour(look.ColorSecondary)
	note, line := r.themeColour(r.shows.FigureTone.Figure()), r.themeColour(look.ColorBorder)
	switch {
	case r.state.current && r.state.focused && !r.button.current:
		words = r.themeColour(look.ColorFocusText)
		background, bar, quiet, note = r.themeColour(look.ColorFocus), words, words, words
	case r.state.current:
		background = r.themeColour(look.ColorSelected)
	case r.hovered && r.list.activate != nil:
		background = r.themeColour(look.ColorCardHover)
	}
	if r.state.last {
		line = noColour
	}
	r.background.paint(background)
	paint(r.bar, bar, nil, 0)
	paint(r.line, line, nil, 0)
	r.title.Color, r.subtitle.Color, r.detail.Color = words, words, quiet
	r.drawBox(words)
	r.drawButton()
	r.figure.Color, r.note.Color = words, note
	for _, s := range r.skeleton {
		s.Hidden = r.loaded
		paint(s, r.themeColour(look.ColorSkeleton), nil, 0)
	}
	for _, t := range []*canvas.Text{r.title, r.subtitle, r.detail, r.figure, r.note} {
		t.Hidden = !r.loaded
	}
	r.arrange(r.Size())
	for _, t := range []*canvas.Text{r.title, r.subtitle, r.detail, r.figure, r.note} {
		t.Refresh()
	}
}

// drawBox shows the box of a list whose rows can be ticked.
func (r *itemRow) drawBox(words color.Color) {
	r.box.Hidden = r.of.OnTick == nil || !r.loaded
	background, border := r.themeColour(look.ColorInput), r.themeColour(look.ColorInputBorder)
	if r.shows.Ticked {
		border = r.themeColour(look.ColorMark)
	}
	if r.state.current && r.state.focused {
		background, border = noColour, words // a dark fill would look ticked
	}
	paint(r.box, background, border, look.InputBorder)
	icon := look.Icon{}
	if !r.box.Hidden && r.shows.Ticked {
		icon = look.IconCheck
	}
	drawIcon(r.tick, icon, words)
}

// Tapped ticks the box or presses the button under the pointer, or else opens the row.
func (r *itemRow) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) {
		return
	}
	if r.of.OnTick != nil && ev != nil && ev.Position.X < 1.5*gridSide+choiceMark {
		focusClicked(r.list)
		r.list.setCurrent(r.index)
		r.of.OnTick(r.index)
		return
	}
	row, onButton := r.index, ev != nil && r.button.covers(ev.Position)
	r.list.setCurrent(row)
	r.of.onButton = onButton
	r.list.tapped(row)
}

// arrange lays the row out.
func (r *itemRow) arrange(size fyne.Size) {
	v := &r.shows
	r.background.Resize(size)
	setBounds(r.bar, 0, 0, look.ButtonEdge, size.Height)
	setBounds(r.line, gridSide, size.Height-1, size.Width-2*gridSide, 1)
	x := gridSide
	if r.of.OnTick != nil {
		setStrokedBounds(r.box, x, (size.Height-choiceMark)/2, choiceMark, choiceMark)
		setBounds(r.tick, x+4, (size.Height-choiceMark)/2+4, 20, 20)
		x += choiceMark + gridSide
	}
	if r.thumb != nil && !r.of.NoPhotos {
		r.thumb.layout(x, itemThumbTop)
		x += itemThumb + gridSide
	}
	room := r.button.arrange(size) - x - gridSide
	// atRight draws a text at the end of a line, and returns the width that is left.
	atRight := func(t *canvas.Text, p font, text string, y, h float32) float32 {
		w := min(itemFigure, size.Width/3, ceil(p.advance(text)))
		t.Text = p.display(text, w)
		setTextBounds(t, x+room-w, y, w, h)
		return room - w - min(w, gridSide)
	}
	first := atRight(r.figure, itemFigurePen, v.Figure, itemTitleTop, 24)
	second := atRight(r.note, cellMutedFont, v.FigureNote, itemTitleTop+27, 20)

	r.title.Text = itemTitlePen.display(v.Title, first)
	title, tags, indent := ceil(itemTitlePen.advance(v.Title))+12, r.arrangeTags(room), float32(0)
	if title+tags <= first {
		r.moveTags(x+title, itemTitleTop)
	} else { // the detail matters less than the title
		r.moveTags(x, itemTitleTop+49)
		indent = tags
	}
	r.subtitle.Text = cellFont.display(v.Subtitle, second)
	r.detail.Text = cellMutedFont.display(v.Detail, room-indent)
	setTextBounds(r.title, x, itemTitleTop, first, 24)
	setTextBounds(r.subtitle, x, itemTitleTop+26, second, 22)
	setTextBounds(r.detail, x+indent, itemTitleTop+51, room-indent, 20)
	setBounds(r.skeleton[0], x, 22, room*0.5, 14)
	setBounds(r.skeleton[1], x, 50, room*0.8, 12)
}

// arrangeTags sizes the tags and returns the space they take.
func (r *itemRow) arrangeTags(room float32) float32 {
	var all float32
	for i := range r.tags {
		m, v := r.tags[i], r.shows.Tags[i]
		w := ceil(cellTagFont.advance(v.Text)) + 2*tagSide
		hidden := v.Text == "" || !r.loaded || all+w+8 > room
		m.background.Hidden, m.text.Hidden = hidden, hidden
		if hidden {
			continue
		}
		m.background.Resize(fyne.NewSize(w, tagHeight))
		paint(m.background, r.themeColour(v.Tone.Ground()), nil, 0)
		write(m.text, v.Text, r.themeColour(v.Tone.Text()))
		all += w + 8
	}
	return all
}

// moveTags puts the shown tags side by side from x on.
func (r *itemRow) moveTags(x, y float32) {
	for i := range r.tags {
		m := r.tags[i]
		if m.background.Hidden {
			continue
		}
		w := m.background.Size().Width
		setBounds(m.background, x, y, w, tagHeight)
		setTextBounds(m.text, x, y, w, tagHeight)
		x += w + 8
	}
}

// AccessibilityLabel describes the row.
func (r *itemRow) AccessibilityLabel() string {
	if !r.loaded {
		return "Loading"
	}
	v := r.shows
	s := v.Title
	if r.button.current {
		s = v.Action + " " + s
	}
	if v.Ticked {
		s += ", ticked"
	}
	for _, t := range v.Tags {
		if t.Text != "" {
			s += ", " + t.Text
		}
	}
	for _, more := range []string{v.Subtitle, v.Detail, v.Figure, v.FigureNote} {
		if more != "" {
			s += ", " + more
		}
	}
	return s
}

// AccessibilityRole says that a row is a button.
func (r *itemRow) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer is called by Fyne.
func (r *itemRow) CreateRenderer() fyne.WidgetRenderer {
	all := objects{r.background.Raster, r.bar, r.line, r.box, r.tick, r.button.face.Raster, r.button.text}
	if r.thumb != nil {
		all = append(all, r.thumb.objects()...)
	}
	all = append(all, r.skeleton[0], r.skeleton[1], r.title, r.subtitle, r.detail, r.figure, r.note)
	for _, t := range r.tags {
		all = append(all, t.background, t.text)
	}
	return &itemRowRenderer{all, r}
}

type itemRowRenderer struct {
	objects
	r *itemRow
}

func (rr *itemRowRenderer) MinSize() fyne.Size { return fyne.NewSize(200, itemHeight) }

func (rr *itemRowRenderer) Layout(size fyne.Size) { rr.r.arrange(size) }

func (rr *itemRowRenderer) Refresh() {
	if rr.r.thumb != nil {
		rr.r.thumb.paint(rr.r.Theme())
	}
	rr.r.draw()
	canvas.Refresh(rr.r)
}
