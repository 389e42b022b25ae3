package signup

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"codeberg.org/go-fonts/liberation/liberationsansbold"
	"codeberg.org/go-fonts/liberation/liberationsansregular"
	"codeberg.org/go-pdf/fpdf"

	"settle.example/settle/marketplace/core"
)

// Measures of an A4 page, in millimetres.
const (
	textLeft, textWidth = 17.0, 176.0
	cardLeft, cardWidth = 13.0, 184.0
	cardTop, cardHeight = 69.0, 58.0
	codeSide            = 52.0
	corner              = 4.0
	pageBottom          = 288.0
	linePerPoint        = 0.45
)

// poster embeds the document, which keeps the first error and ignores what follows.
type poster struct {
	*fpdf.Fpdf
	says        *appealContent
	body        float64 // the size of ordinary text, in points
	left, right float64 // of the column that is being written
}

// writePoster uses the largest text that fits on one page.
func writePoster(c *appealContent, w io.Writer) error {
	for size := 10.25; size >= 7; size -= 0.25 {
		p := newPoster(c, size)
		p.banner()
		p.earnings()
		p.invitation()
		y := p.steps(cardTop + cardHeight + 7)
		y = p.needsAndTax(y + 4)
		if p.ending(y+4) <= pageBottom {
			return p.Output(w)
		}
	}
	return core.Errorf(core.Refused, "The appeal does not fit on one page. Save it as a web page instead.")
}

func newPoster(c *appealContent, size float64) *poster {
	p := &poster{Fpdf: fpdf.New("P", "mm", "A4", ""), says: c, body: size}
	p.AddUTF8FontFromBytes("sans", "", liberationsansregular.TTF)
	p.AddUTF8FontFromBytes("sans", "B", liberationsansbold.TTF)
	p.SetAutoPageBreak(false, 0)
	p.SetCellMargin(0)
	p.SetCatalogSort(true)
	p.SetCreationDate(c.made)
	p.SetModificationDate(c.made)
	p.SetTitle(c.subject, true)
	p.SetLang("en-GB")
	p.AddPage()
	return p
}

func (p *poster) banner() {
	p.panel(blue, 10, 10, 190, cardTop-3, "1234")
	const scale = 0.42
	p.draw(street(), 118, cardTop-100*scale, scale)
	p.column(textLeft, 15, textWidth)
	p.SetFont("sans", "B", 1)
	p.write(min(12, (textWidth-1)/p.GetStringWidth(printable(p.says.From))), paleYellow, bold(p.says.From))
	p.column(textLeft, 23, 98)
	p.write(36, white, bold(strings.Replace(p.says.Title, " a ", " a\u00a0", 1)))
	p.write(13, white, regular(p.says.Why))
}

func (p *poster) earnings() {
	p.panel(rule, cardLeft-0.3, cardTop-0.3, cardWidth+0.6, cardHeight+0.6, "1234")
	p.panel(white, cardLeft, cardTop, cardWidth, cardHeight, "1234")
	p.column(textLeft, cardTop+7, 75)
	p.write(12, ink, bold(p.says.Earn))
	baseline := p.GetY() + 12
	p.SetTextColor(rgb(darkBlue))
	p.SetFont("sans", "B", 38)
	p.Text(textLeft, baseline, p.says.Sum)
	afterSum := textLeft + p.GetStringWidth(p.says.Sum)
	p.SetFont("sans", "", 14)
	p.Text(afterSum, baseline, " a week")
	p.SetY(baseline + 3.5)
	p.write(11, ink, p.says.Example...)
	p.write(10.5, grey, regular(p.says.Basis))
}

func (p *poster) invitation() {
	const left, codeLeft, codeTop = 95.0, 98.0, cardTop + 3
	p.panel(paleYellow, left, cardTop, cardLeft+cardWidth-left, cardHeight, "23")
	p.panel(white, codeLeft, codeTop, codeSide, codeSide, "")
	side := codeSide / float64(len(p.says.Code))
	p.SetFillColor(rgb(black))
	for _, square := range p.says.Squares() { // as one path, so that no lines show between the squares
		x, y := codeLeft+square.X*side, codeTop+square.Y*side
		p.MoveTo(x, y)
		p.LineTo(x+side, y)
		p.LineTo(x+side, y+side)
		p.LineTo(x, y+side)
		p.ClosePath()
	}
	p.DrawPath("F")
	p.column(codeLeft+codeSide+4, cardTop+6, 39)
	p.write(15, darkBlue, bold("Scan to "), span{"offer\u00a0a\u00a0room", p.says.Link, true})
	p.write(11, ink, regular(p.says.How))
	p.write(11, ink, bold(p.says.Assurance))
}

func (p *poster) steps(top float64) (bottom float64) {
	p.column(textLeft, top, textWidth)
	p.heading(p.says.Next)
	x, y := textLeft, p.GetY()
	for i, width := range []float64{54, 50, 74} {
		p.draw([]shape{disc(blue, 4, 4, 4)}, x, y, 1)
		p.column(x+2.9, y+1.6, 5)
		p.write(11, white, bold(strconv.Itoa(i+1)))
		p.column(x+10, y, width-12)
		p.write(p.body, ink, bold(p.says.Steps[i].Heading))
		p.SetY(p.GetY() - 1)
		p.write(p.body, ink, regular(p.says.Steps[i].Text))
		x, bottom = x+width, max(bottom, p.GetY())
	}
	return bottom
}

func (p *poster) needsAndTax(top float64) (bottom float64) {
	const needsWidth, gap, indent = 106.0, 5.0, 4.5
	p.column(textLeft, top, needsWidth)
	p.heading(p.says.Needs.Heading)
	p.left += indent
	for _, need := range p.says.Needs.Paragraphs {
		p.draw([]shape{disc(blue, 1, p.body*linePerPoint/2, 0.7)}, textLeft, p.GetY(), 1)
		p.write(p.body, ink, need...)
	}
	bottom = p.GetY()
	p.column(textLeft+needsWidth+gap, top, textWidth-needsWidth-gap)
	p.heading(p.says.Tax.Heading)
	for _, text := range p.says.Tax.Paragraphs {
		p.write(p.body, ink, text...)
	}
	return max(bottom, p.GetY())
}

func (p *poster) ending(top float64) (bottom float64) {
	p.column(textLeft, top+3, textWidth)
	p.write(p.body, ink, append(slices.Clip(p.says.Help), regular(" "+helpWithoutLinks()))...)
	p.write(p.body, ink, p.says.Questions...)
	bottom = p.GetY() + 2
	p.SetDrawColor(rgb(blue))
	p.SetLineWidth(0.4)
	p.RoundedRect(cardLeft, top, cardWidth, bottom-top, corner, "1234", "D")
	p.SetY(bottom + 3)
	p.write(p.body-2, grey, regular(strings.Join(p.says.SmallPrint, " ")))
	return p.GetY()
}
