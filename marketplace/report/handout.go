package report

import (
	_ "embed"
	"fmt"
	"html/template"
	"regexp"

	"golang.org/x/text/language"

	"settle.example/settle/internal/written"
)

//go:embed handout.html.tmpl
var handoutSource string

var handoutTemplate = template.Must(template.New("handout").Funcs(template.FuncMap{
	"inOrder": written.InOrder, "byline": Report.byline, "direction": direction, "numbersInOrder": numbersInOrder,
	"runs": runs, "source": pictureSource, "href": href, "parts": partsOf, "bands": bandsOf, "dial": Call.link,
	"street": streetSVG, "practice": func() string { return PracticeMark },
}).Parse(handoutSource))

// direction returns the dir attribute of a paragraph. "auto" goes by the first letter, which is wrong for Arabic that
// begins with "NHS".
func direction(code string) string {
	switch script, _ := language.Make(code).Script(); script.String() {
	case "Arab", "Hebr":
		return "rtl"
	}
	return "auto"
}

var groupedNumber = regexp.MustCompile(`\+?\(?\d+(?:[ ()-]+\d+)+|\+\d+`)

// numbersInOrder isolates telephone numbers. A right-to-left paragraph would show their groups in reverse.
func numbersInOrder(s string) string { return groupedNumber.ReplaceAllString(s, "\u2066${0}\u2069") }

const (
	colourBlack = "000000"
	colourWhite = "FFFFFF"
	colourNavy  = "003087"
	colourEdge  = "768692"
	leading     = 0.47 // millimetres of line for each point of type
)

// handout writes the report's headings and paragraphs in one column. No type is smaller than Report.Handout.
func (p *pdf) handout() {
	r, size := p.report, p.report.Handout
	line := size * leading
	p.SetHeaderFunc(p.marks)
	p.SetFooterFunc(func() {
		p.SetXY(pageMargin, -pageMargin)
		p.font("", size, colourBlack)
		p.CellFormat(0, line, fmt.Sprintf("Created on %s · page %d of %s", longDate(r.Made), p.PageNo(), allPages), "", 0, "L", false, 0, "")
	})
	p.AddPage()
	if r.From != "" {
		p.banner()
	} else {
		p.prose(r.Title, "B", size+12, (size+12)*leading, colourBlack)
		p.prose(r.Subtitle, "", size, line, colourBlack)
		p.Ln(line / 2)
	}
	for i, part := range partsOf(r.Sections) {
		switch part[0].Layout {
		case Glance:
			p.glance(part)
		case Card:
			p.card(part)
		default:
			for _, s := range part {
				p.handoutHeading(s, i == 0)
				p.plain(s)
			}
		}
	}
	p.plain(Section{Paragraphs: r.Notes})
}

// plain writes what follows the heading of a section that is not in a card.
func (p *pdf) plain(s Section) {
	line := p.report.Handout * leading
	picture, _ := p.picture(s.Picture, p.width())
	p.flow([]strip{picture})
	if s.Strong {
		p.room(3.5 * line) // a name stays with the lines under it
	}
	for _, paragraph := range p.paragraphs(s, p.width()) {
		p.room(heightOf(paragraph[:min(3, len(paragraph))])) // an address stays on one page
		p.flow(paragraph)
		p.Ln(line / 4)
	}
}

// partNeeds is the space, in millimetres, below which a part of a handout starts on the next page.
const partNeeds = 90

func (p *pdf) handoutHeading(s Section, first bool) {
	size := p.report.Handout
	line := size * leading
	colour := colourBlack
	if p.report.From != "" {
		colour = colourNavy
	}
	switch {
	case !s.Minor:
		if !first && p.PageNo() == 1 {
			p.AddPage() // the first page can be carried on its own
		} else if !first && !p.room(partNeeds) {
			p.Ln(line)
		}
		p.prose(s.Heading, "B", size+7, (size+7)*leading, colour)
		p.draw(colour)
		p.SetLineWidth(0.6)
		p.Line(pageMargin, p.GetY()+1, pageMargin+p.width(), p.GetY()+1)
		p.Ln(3)
	case s.Heading != "":
		_, picture := s.Picture.size()
		p.Ln(line / 2)
		p.room(4.5*line + picture)
		p.prose(s.Heading, "B", size+2, (size+2)*leading, colour)
	}
}
