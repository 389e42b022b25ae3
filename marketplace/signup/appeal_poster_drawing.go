package signup

import (
	"strings"

	"codeberg.org/go-pdf/fpdf"
)

func rgb(colour int) (r, g, b int) { return colour >> 16, colour >> 8 & 0xff, colour & 0xff }

// panel fills a box. Its rounded corners are numbered clockwise from the top left.
func (p *poster) panel(colour int, x, y, w, h float64, rounded string) {
	p.SetFillColor(rgb(colour))
	p.RoundedRect(x, y, w, h, corner, rounded, "F")
}

func (p *poster) draw(shapes []shape, x, y, scale float64) {
	for _, s := range shapes {
		var points []fpdf.PointType
		for _, at := range s.Points {
			points = append(points, fpdf.PointType{X: x + at.X*scale, Y: y + at.Y*scale})
		}
		p.SetFillColor(rgb(s.Colour))
		if s.Radius > 0 {
			p.Circle(points[0].X, points[0].Y, s.Radius*scale, "F")
		} else {
			p.Polygon(points, "F")
		}
	}
}

// column says where the next paragraphs go.
func (p *poster) column(x, y, width float64) {
	p.left, p.right = x, x+width
	p.SetY(y)
}

func (p *poster) heading(text string) { p.write(p.body+4, darkBlue, bold(text)) }

// write wraps a paragraph at its spaces, and moves below it.
func (p *poster) write(size float64, colour int, spans ...span) {
	const gapAfter, tallestLine = 1.2, 14
	line := min(size*linePerPoint, tallestLine)
	p.SetX(p.left)
	for _, s := range spans {
		p.style(s, size, colour)
		for word := range strings.SplitAfterSeq(printable(s.Text), " ") {
			overflows := p.GetX()+p.GetStringWidth(strings.TrimSpace(word)) > p.right
			if overflows && p.GetX() > p.left && strings.Trim(word, ". ") != "" {
				p.SetXY(p.left, p.GetY()+line)
			}
			if word != "" {
				p.CellFormat(p.GetStringWidth(word), line, word, "", 0, "L", false, 0, s.Link)
			}
		}
	}
	p.SetY(p.GetY() + line + gapAfter)
}

func (p *poster) style(s span, size float64, colour int) {
	style := ""
	if s.Bold {
		style = "B"
	} else if s.Link != "" {
		style, colour = "U", blue
	}
	p.SetFont("sans", style, size)
	p.SetTextColor(rgb(colour))
}

// printable drops letters beyond the basic plane, for which the PDF library has no widths.
func printable(text string) string {
	return strings.Map(func(c rune) rune {
		if c > 0xfff0 {
			return -1
		}
		return c
	}, text)
}
