package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

// Where a row's parts are, and the length of a dash with its gap.
const (
	timelineTitleTop, timelineNoteTop float32 = 3, 22
	timelineBarTop                            = (timelineRowHeight - timelineBarHeight) / 2
	timelineDash                              = 10
)

// CreateRenderer is called by Fyne.
func (r *timelineRow) CreateRenderer() fyne.WidgetRenderer {
	rr := &timelineRowRenderer{r: r, background: newPlain(), rule: newPlain(), dashed: newRounded(look.ControlRadius)}
	rr.dashed.dash = timelineDash
	return rr
}

type timelineRowRenderer struct {
	sketch
	r                *timelineRow
	background, rule *plain
	dashed           *rounded
}

func (rr *timelineRowRenderer) MinSize() fyne.Size { return fyne.NewSize(160, timelineRowHeight) }

func (rr *timelineRowRenderer) Refresh() {
	rr.Layout(rr.r.Size())
	canvas.Refresh(rr.r)
}

func (rr *timelineRowRenderer) Layout(size fyne.Size) {
	r, row := rr.r, rr.r.shows()
	hasKeyboard := r.state.current && r.state.focused
	_, onBar := r.of.Current()
	rr.clear()
	rr.drawBackground(row, size)
	rr.drawWords(row, hasKeyboard && !onBar)
	for _, b := range row.Closed {
		rr.drawBar(b, look.ColorBlocked, look.ColorBlocked)
		rr.drawLabel(b, cellMutedFont, look.ColorBlockedText)
	}
	for i, b := range row.Bars {
		fill, line, ink := b.Tone.Ground(), b.Tone.Line(), b.Tone.Text()
		if b.Dashed {
			fill, line, ink = look.ColorCard, b.Tone.Figure(), b.Tone.Figure()
		}
		if hasKeyboard && i == r.of.bar {
			fill, line, ink = look.ColorFocus, look.ColorInputFocus, look.ColorFocusText
		}
		rr.drawBar(b, fill, line)
		rr.drawLabel(b, cellTagFont, ink)
	}
}

func (rr *timelineRowRenderer) drawBackground(row TimelineRow, size fyne.Size) {
	r, fill := rr.r, noColour
	switch {
	case row.Heading:
		fill = r.themeColour(look.ColorPage)
	case row.Selected:
		fill = r.themeColour(look.ColorSelected)
	}
	rr.background.paint(fill)
	rr.rule.paint(r.themeColour(look.ColorGridLine))
	setBounds(rr.background, 1, 0, size.Width-2, size.Height) // inside the card's border
	setBounds(rr.rule, 1, size.Height-1, size.Width-2, 1)
	rr.objects = append(rr.objects, rr.background.Raster, rr.rule.Raster)
}

// drawWords draws the title, the line under it and any link.
func (rr *timelineRowRenderer) drawWords(row TimelineRow, focused bool) {
	r := rr.r
	end := r.of.xOf(0, r.Size().Width)
	band := end
	if row.Heading {
		end, band = r.linkLeft(), r.Size().Width
	}
	ink, quiet, link := r.themeColour(look.ColorText), r.themeColour(look.ColorSecondary), r.themeColour(look.ColorLink)
	if focused {
		ink = r.themeColour(look.ColorFocusText)
		quiet, link = ink, ink
		rr.rect(0, 0, band, timelineRowHeight, r.themeColour(look.ColorFocus))
		rr.rect(0, 0, look.ButtonEdge, timelineRowHeight, ink)
	}
	width, top := end-gridSide-look.Space8, timelineTitleTop
	under := row.under(width)
	if under == "" {
		top = (timelineRowHeight - cellLine) / 2
	}
	rr.text(cellBoldFont.truncate(row.Title, width), cellBoldFont, ink, gridSide, top, cellLine)
	rr.text(under, cellMutedFont, quiet, gridSide, timelineNoteTop, cellLine)
	if row.Link != "" {
		rr.text(row.Link, linkFont, link, end, 0, timelineRowHeight)
		rr.rect(end, (timelineRowHeight+cellLine)/2-1, linkFont.advance(row.Link), 1, link)
	}
}

// span returns where a bar is. One that is out of view is a sliver at the edge.
func (rr *timelineRowRenderer) span(b TimelineBar) (left, width float32) {
	t, whole := rr.r.of, rr.r.Size().Width
	left = t.xOf(b.From, whole) + 1
	return left, max(2, t.xOf(b.To, whole)-left-1)
}

func (rr *timelineRowRenderer) drawBar(b TimelineBar, fill, line fyne.ThemeColorName) {
	r := rr.r
	left, width := rr.span(b)
	if b.Dashed {
		rr.dashed.paint(r.themeColour(fill), r.themeColour(line), look.InputBorder)
		setBounds(rr.dashed, left, timelineBarTop, width, timelineBarHeight)
		rr.objects = append(rr.objects, rr.dashed.Raster)
		return
	}
	bar := rr.rect(left, timelineBarTop, width, timelineBarHeight, r.themeColour(fill))
	bar.CornerRadius, bar.StrokeColor, bar.StrokeWidth = look.ControlRadius, r.themeColour(line), 1
	if fill == look.ColorFocus {
		bar.StrokeWidth = look.InputBorder
	}
}

func (rr *timelineRowRenderer) drawLabel(b TimelineBar, f font, ink fyne.ThemeColorName) {
	left, width := rr.span(b)
	if width > 4*tagSide {
		rr.text(f.truncate(b.Text, width-2*tagSide), f, rr.r.themeColour(ink), left+tagSide, timelineBarTop, timelineBarHeight)
	}
}
