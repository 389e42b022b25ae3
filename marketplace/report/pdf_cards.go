package report

import (
	"cmp"
	"slices"
)

// Measures of a card, in millimetres.
const (
	cardPadX, cardPadY = 5.0, 2.2
	cardGap            = 3.0
	cardRadius         = 3.0
)

// cardTints are pale, so that text stays clear when it is printed in black and white.
var cardTints = map[Tone]string{Amber: "FFF1CC", Red: "FDECEB"}

// strip is something that cannot be split between pages, such as a line of text. It is measured before it is drawn,
// because its card has to be painted first.
type strip struct {
	height float64
	draw   func(x, y float64) // nil for a gap
}

func heightOf(strips []strip) (height float64) {
	for _, s := range strips {
		height += s.height
	}
	return height
}

func drawAt(strips []strip, x, y float64) {
	for _, s := range strips {
		if s.draw != nil {
			s.draw(x, y)
		}
		y += s.height
	}
}

// flow draws strips down the page, and continues on the next.
func (p *pdf) flow(strips []strip) {
	for _, s := range strips {
		if s.draw == nil {
			p.Ln(s.height)
			continue
		}
		p.room(s.height)
		top := p.GetY()
		s.draw(pageMargin, top)
		p.SetY(top + s.height)
	}
}

// banner writes the sender, title and subtitle on blue.
func (p *pdf) banner() {
	const drawing = 48.0
	r, top := p.report, p.GetY()
	width := p.width() - drawing - 2*cardPadX
	text := slices.Concat(
		p.lines(r.From, face{"B", r.Handout, "FFE9B0"}, width),
		p.lines(r.Title, face{"B", r.Handout + 12, colourWhite}, width),
		p.lines(r.Subtitle, face{"", r.Handout, colourWhite}, width))
	height := heightOf(text) + 2*cardPadX
	p.fill(colourBlue)
	p.RoundedRect(pageMargin, top, p.width(), height, cardRadius, "1234", "F")
	p.street(pageMargin+cardPadX+width, top+height, drawing)
	drawAt(text, pageMargin+cardPadX, top+cardPadX)
	p.SetY(top + height + cardGap)
}

func (p *pdf) card(part []Section) {
	heading := face{"B", p.report.Handout + 3, inkFor(part[0].Tone)}
	p.band([]panel{part}, heading, "1234")
	p.Ln(cardGap)
}

func (p *pdf) glance(part []Section) {
	p.plain(part[0])
	bands := bandsOf(part)
	for i, panels := range bands {
		corners := ""
		if i == 0 {
			corners = "12"
		}
		if i == len(bands)-1 {
			corners += "34"
		}
		p.band(panels, face{"", p.report.Handout, colourText}, corners)
	}
	p.Ln(cardGap)
}

// band draws panels side by side in a box, with round corners numbered clockwise from the top left. Text that is longer
// than a page gets no box.
func (p *pdf) band(panels []panel, heading face, corners string) {
	width, height := p.width()/float64(len(panels)), 0.0
	columns := make([][]strip, len(panels))
	for i, sections := range panels {
		columns[i] = p.panel(sections, heading, width-2*cardPadX)
		height = max(height, heightOf(columns[i])+2*cardPadY)
	}
	if _, page := p.GetPageSize(); height > page-pageMargin-footHeight {
		p.flow(slices.Concat(columns...))
		return
	}
	p.room(height)
	top := p.GetY()
	p.fill(cmp.Or(cardTints[panels[0][0].Tone], colourWhite))
	p.draw(colourEdge)
	p.SetLineWidth(0.3)
	p.RoundedRect(pageMargin, top, p.width(), height, cardRadius, corners, "FD")
	for i, column := range columns {
		drawAt(column, pageMargin+float64(i)*width+cardPadX, top+cardPadY)
	}
	p.SetY(top + height)
}

// panel lays out sections, with the picture of the first at their right.
func (p *pdf) panel(sections panel, heading face, width float64) (all []strip) {
	photo, photoWidth := p.picture(sections[0].Picture, width/3)
	if photoWidth > 0 {
		left := width - photoWidth
		all = append(all, strip{draw: func(x, y float64) { photo.draw(x+left, y) }})
		width = left - cardGap
	}
	for i, s := range sections {
		all = append(all, p.lines(s.Heading, heading, width)...)
		heading = face{"B", p.report.Handout, colourNavy}
		if i > 0 {
			below, _ := p.picture(s.Picture, width)
			all = append(all, below)
		}
		for _, paragraph := range p.paragraphs(s, width) {
			all = append(append(all, paragraph...), strip{height: 0.6})
		}
	}
	return append(all, strip{height: max(0, photo.height-heightOf(all))})
}

// paragraphs lays out each paragraph, row and call of a section.
func (p *pdf) paragraphs(s Section, width float64) (all [][]strip) {
	size := p.report.Handout
	for i, text := range s.Paragraphs {
		f := face{"", size, colourBlack}
		if s.Lead && i == 0 {
			f = face{"B", size + 3, inkFor(s.Tone)}
		} else if s.Strong {
			f.style = "B"
		}
		all = append(all, p.lines(text, f, width))
	}
	for _, r := range s.Rows {
		all = append(all, []strip{p.labelledRow(r, width)})
	}
	for _, c := range s.Calls {
		all = append(all, p.lines(c.text(), face{"B", size, colourBlack}, width))
	}
	return all
}

func (p *pdf) labelledRow(r Row, width float64) strip {
	size, split := p.report.Handout, width*0.75
	label := p.lines(r.Label, face{"B", size, colourBlack}, split-cardGap)
	label = append(label, p.lines(r.Detail, face{"", size, colourBlack}, split-cardGap)...)
	value := p.lines(r.Value, face{"B", size + 3, colourNavy}, width-split)
	return strip{max(heightOf(label), heightOf(value)) + cardPadY, func(x, y float64) {
		p.draw(colourEdge)
		p.SetLineWidth(0.15)
		p.Line(x, y, x+width, y)
		drawAt(label, x, y+cardPadY/2)
		drawAt(value, x+split, y+cardPadY/2)
	}}
}

func inkFor(tone Tone) string {
	if tone == Red {
		return "A3170D"
	}
	return colourNavy
}
