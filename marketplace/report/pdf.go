package report

import (
	"cmp"
	"fmt"
	"io"

	"codeberg.org/go-pdf/fpdf"
)

// Measures of a page, in millimetres, and of type, in points.
const (
	pageMargin = 15.0
	headHeight = 14.0 // of the running head from the second page on
	footHeight = 18.0
	bodySize   = 9.5
	lineHeight = 4.8
	cellPad    = 1.6 // left and right of a cell
)

// allPages is the placeholder for the page count. fit removes it from the report's texts.
const allPages = "{nb}"

// WritePDF writes the report as A4 pages, portrait or landscape as its widest table needs. It has title, prose, tables
// with headings on every page, charts, notes and page numbers. An internal report is marked on every page. The same
// report gives the same bytes. Use WriteHTML for screen readers.
func WritePDF(w io.Writer, r Report) error {
	r, err := r.ready()
	if err != nil {
		return err
	}
	font, err := fontFor(r)
	if err != nil {
		return err
	}
	if r.Handout > 0 {
		r = r.withTexts(font.simplify)
	}
	r = font.fit(r)
	p := layOut(r, font, false)
	if r.Pages > 0 && p.PageNo() > r.Pages {
		p = layOut(r, font, true)
	}
	if err := p.Error(); err != nil {
		return fmt.Errorf("could not create the PDF: %w", err)
	}
	return p.Output(w)
}

func layOut(r Report, font *fonts, crowded bool) *pdf {
	p := newPDF(r, font, "P")
	if p.widest() > p.width() {
		p = newPDF(r, font, "L")
	}
	p.crowded = crowded
	if r.Handout > 0 {
		p.handout()
		return p
	}
	p.AddPage()
	p.opening()
	if r.Front > 0 && len(r.rest()) > 0 && p.PageNo() == 1 {
		p.AddPage()
	}
	p.remainder()
	return p
}

// pdf writes one report. It embeds the document, which keeps the first error
// and ignores what follows.
type pdf struct {
	*fpdf.Fpdf
	report Report
	again  func()  // repeats the table's headings after a page break
	column float64 // above 0 while only this part of the width is used

	pictures int  // so far
	crowded  bool // see Report.Pages
}

// newPDF returns an empty document, portrait (P) or landscape (L).
func newPDF(r Report, font *fonts, orientation string) *pdf {
	p := &pdf{Fpdf: fpdf.New(orientation, "mm", "A4", ""), report: r}
	p.AddUTF8FontFromBytes("go", "", font.ttf[0])
	p.AddUTF8FontFromBytes("go", "B", font.ttf[1])
	p.SetMargins(pageMargin, pageMargin, pageMargin)
	p.SetAutoPageBreak(false, footHeight)
	p.SetCellMargin(0)
	p.SetCatalogSort(true)
	p.SetCreationDate(r.Made.UTC())
	p.SetModificationDate(r.Made.UTC())
	p.SetTitle(r.Title, true)
	p.SetSubject(r.Subtitle, true)
	p.SetAuthor(r.System, true)
	p.SetLang("en-GB")
	p.AliasNbPages(allPages)
	p.SetHeaderFunc(p.head)
	p.SetFooterFunc(p.foot)
	p.font("", bodySize, colourText)
	return p
}

// opening writes the title and any front sections.
func (p *pdf) opening() {
	p.prose(p.report.Title, "B", 20, 9, colourText)
	p.prose(p.report.Subtitle, "", 12, 6, colourText)
	p.prose(p.report.byline(), "", bodySize, lineHeight, colourQuiet)
	p.frontSections(p.report.front())
}

// section writes what follows a section's heading.
func (p *pdf) section(s Section) {
	if s.Bullets {
		p.bullets(s.Paragraphs)
	} else {
		for _, text := range s.Paragraphs {
			p.prose(text, "", bodySize, lineHeight, colourText)
			p.Ln(1.5)
		}
	}
	if s.Table != nil {
		p.table(s.Table)
	}
	if s.Chart != nil && p.column > 0 {
		p.uprightChart(*s.Chart)
	} else if s.Chart != nil {
		p.chart(*s.Chart)
	}
}

// remainder writes the other sections and the notes.
func (p *pdf) remainder() {
	for _, s := range p.report.rest() {
		p.heading(s.Heading, p.keptTogether(s))
		p.section(s)
	}
	if len(p.report.Notes) > 0 {
		p.heading("Notes", 15)
	}
	for _, n := range p.report.Notes {
		p.prose(n, "", 8.5, 4.2, colourQuiet)
		p.Ln(1.5)
	}
}

// marks says in the top margin whether the report is made up, and whether it is internal or private.
func (p *pdf) marks() {
	const top, height = 6.0, 6.0
	p.SetXY(pageMargin, top)
	if p.report.Practice {
		p.font("B", max(bodySize, p.report.Handout), colourText)
		p.fill(tints[Amber])
		p.CellFormat(p.GetStringWidth(PracticeMark)+2*cellPad, height, PracticeMark, "", 0, "C", true, 0, "")
		p.SetX(p.GetX() + 2*cellPad)
	}
	if p.report.Internal {
		size := 10.0
		if p.report.Practice { // both marks share the line
			size = 8
		}
		p.font("B", size, colourRed)
		p.draw(colourRed)
		p.SetLineWidth(0.4)
		p.CellFormat(0, height, InternalMark, "1", 0, "C", false, 0, "")
	} else if p.report.Private {
		p.font("B", bodySize, colourQuiet)
		p.CellFormat(0, height, privateMark, "", 0, "L", false, 0, "")
	}
	p.SetXY(pageMargin, pageMargin)
}

// head writes the marks, and the title from the second page on.
func (p *pdf) head() {
	y := pageMargin
	p.marks()
	if p.PageNo() > 1 {
		p.SetXY(pageMargin, y)
		p.font("", 8.5, colourQuiet)
		title := p.report.Title
		if p.report.System != "" {
			title += ", " + p.report.System
		}
		p.CellFormat(p.width(), 5, p.truncate(title, p.width()), "", 0, "L", false, 0, "")
		y += headHeight - 5
	}
	p.SetXY(pageMargin, y)
	p.font("", bodySize, colourText)
}

// foot writes when the report was made and the number of the page.
func (p *pdf) foot() {
	_, height := p.GetPageSize()
	p.SetXY(pageMargin, height-12)
	p.font("", 8.5, colourQuiet)
	p.CellFormat(p.width()*0.75, 5, p.truncate(p.report.byline(), p.width()*0.75), "", 0, "L", false, 0, "")
	// Set from its left, since the number of pages is not known yet.
	p.SetX(pageMargin + p.width() - p.GetStringWidth(fmt.Sprintf("Page %d of 9", p.PageNo())))
	p.CellFormat(0, 5, fmt.Sprintf("Page %d of %s", p.PageNo(), allPages), "", 0, "L", false, 0, "")
}

// heading writes a section's heading where at least that much of the section
// follows it on the page.
func (p *pdf) heading(s string, follows float64) {
	p.Ln(4)
	if s == "" {
		return
	}
	p.room(9 + follows)
	p.prose(s, "B", 13, 6.5, colourText)
	p.Ln(1)
}

// prose writes a paragraph, wrapped, over pages if need be.
func (p *pdf) prose(s, style string, size, height float64, colour string) {
	if s == "" {
		return
	}
	p.font(style, size, colour)
	for _, l := range p.wrap(s, p.width()) {
		if p.room(height) {
			p.font(style, size, colour)
		}
		p.SetX(pageMargin)
		p.CellFormat(p.width(), height, l, "", 1, "L", false, 0, "")
	}
}

// room starts a new page unless so much is left of this one, and reports
// whether it did.
func (p *pdf) room(height float64) bool {
	_, page := p.GetPageSize()
	if p.column > 0 || p.GetY()+height <= page-footHeight {
		return false
	}
	p.AddPage()
	if p.again != nil {
		p.again()
	}
	return true
}

// width returns the page width between the margins.
func (p *pdf) width() float64 {
	w, _ := p.GetPageSize()
	return (w - 2*pageMargin) * cmp.Or(p.column, 1)
}
