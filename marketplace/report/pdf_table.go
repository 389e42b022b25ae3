package report

import "strings"

// Bounds of a table on paper, in millimetres and lines.
const (
	maxCellWidth = 75.0 // wider texts are wrapped
	minCellWidth = 12.0
	tintGap      = 0.4 // around a coloured cell
	maxCellLines = 20  // per row; longer text is truncated
	minTableSize = 6.5 // points
)

// widest returns the natural width of the widest table.
func (p *pdf) widest() float64 {
	widest := 0.0
	for _, s := range p.report.Sections {
		if s.Table == nil || s.Table.Shares != nil {
			continue
		}
		widest = max(widest, sumOf(p.naturalWidths(s.Table)))
	}
	return widest
}

func sumOf(widths []float64) (sum float64) {
	for _, w := range widths {
		sum += w
	}
	return sum
}

// naturalWidths returns how wide each column would be if no text but very long ones were wrapped.
func (p *pdf) naturalWidths(t *Table) []float64 { return p.measure(t, bodySize, p.GetStringWidth) }

func (p *pdf) widestWord(text string) (widest float64) {
	for word := range strings.FieldsSeq(text) {
		widest = max(widest, p.GetStringWidth(word))
	}
	return widest
}

// measure returns the width that each column needs at a type size.
func (p *pdf) measure(t *Table, size float64, widthOf func(string) float64) []float64 {
	widths := make([]float64, len(t.Columns))
	include := func(row []Cell) {
		for i, c := range row {
			widths[i] = max(widths[i], widthOf(c.String()))
		}
	}
	p.font("B", size, colourText)
	for i, c := range t.Columns {
		widths[i] = widthOf(c.heading())
	}
	include(t.Total)
	p.font("", size, colourText)
	for _, row := range t.Rows {
		include(row)
	}
	for i, w := range widths {
		// Slightly more, so that rounding does not wrap the widest text.
		widths[i] = max(minCellWidth, min(w, maxCellWidth)+2*cellPad+0.2)
	}
	return widths
}

// layout fits a table to the page. Each column first gets room for its longest word, in smaller type if necessary. The
// rest is shared among the columns that want more.
func (p *pdf) layout(t *Table) (widths []float64, size float64) {
	size = bodySize
	if t.Shares == nil && sumOf(p.naturalWidths(t)) > 1.4*p.width() {
		size -= 2 // or its rows would have about one word on each line
	}
	widths = p.measure(t, size, p.widestWord)
	for sumOf(widths) > p.width() && size > minTableSize {
		size--
		widths = p.measure(t, size, p.widestWord)
	}
	spare := p.width() - sumOf(widths)
	if spare <= 0 {
		return p.sharedWidths(widths), size
	}
	wanted := p.sharedWidths(t.Shares)
	if t.Shares == nil {
		wanted = p.measure(t, size, p.GetStringWidth)
	}
	for i := range wanted {
		wanted[i] = max(wanted[i], widths[i])
	}
	extra := sumOf(wanted) - sumOf(widths)
	if extra <= spare {
		wanted[0] += min(spare-extra, 20)
		return wanted, size
	}
	for i := range widths {
		widths[i] += (wanted[i] - widths[i]) * spare / extra
	}
	return widths, size
}

func (p *pdf) sharedWidths(shares []float64) (widths []float64) {
	for _, share := range shares {
		widths = append(widths, p.width()*share/sumOf(shares))
	}
	return widths
}

// mostTogether is the height of the tallest section that is kept on one page.
const mostTogether = 170.0

// keptTogether returns how much of a section must follow its heading on the same page.
func (p *pdf) keptTogether(s Section) float64 {
	const least = 30.0
	if s.Table != nil && s.Table.Shares != nil {
		switch height := p.sectionHeight(s); {
		case p.crowded:
			return min(height, p.sectionHeight(Section{Paragraphs: s.Paragraphs})+1.5*least)
		case height <= mostTogether:
			return max(least, height)
		}
	}
	return least
}

// sectionHeight measures a section's paragraphs and table.
func (p *pdf) sectionHeight(s Section) (height float64) {
	p.font("", bodySize, colourText)
	for _, text := range s.Paragraphs {
		height += float64(len(p.wrap(text, p.width())))*lineHeight + 1.5
	}
	if s.Table == nil {
		return height
	}
	widths, size := p.layout(s.Table)
	p.font("B", size, colourText)
	for _, row := range append([][]Cell{s.Table.headings()}, s.Table.all()...) {
		lines := 1
		for i, c := range row {
			lines = max(lines, len(p.wrap(c.String(), widths[i]-2*cellPad)))
		}
		height += float64(lines)*lineHeight + 2*p.rowPad()
		p.font("", size, colourText)
	}
	return height
}

func (t *Table) headings() (row []Cell) {
	for _, c := range t.Columns {
		row = append(row, Text(c.heading()))
	}
	return row
}

// table writes a table over as many pages as it needs.
func (p *pdf) table(t *Table) {
	widths, size := p.layout(t)
	head := func() { p.row(t.Columns, t.headings(), widths, size, rowHead) }
	if t.Caption != "" {
		p.room(25)
		p.prose(t.Caption, "B", bodySize, lineHeight+0.6, colourText)
	}
	p.room(20)
	head()
	p.again = head
	for _, row := range t.Rows {
		p.row(t.Columns, row, widths, size, rowBody)
	}
	if len(t.Total) > 0 {
		p.row(t.Columns, t.Total, widths, size, rowTotal)
	}
	p.again = nil
	p.Ln(3)
}

// rowPad returns the space above and below a cell. A report with a front page has many tables, so its rows are closer.
func (p *pdf) rowPad() float64 {
	if p.crowded {
		return cellPad / 4
	}
	if p.report.Front > 0 {
		return cellPad / 2
	}
	return cellPad
}

// rowLook is how a row of a table looks.
type rowLook int

const (
	rowBody rowLook = iota
	rowHead
	rowTotal
	rowLabelled // only its first cell is bold
)

// row writes one row, its cells wrapped, on one page.
func (p *pdf) row(cols []Column, row []Cell, widths []float64, size float64, look rowLook) {
	fontOf := func(column int) {
		switch {
		case column == 0 && look != rowBody:
			p.font("B", size, colourText)
		case column == 0, column == 1 && look == rowLabelled:
			p.font("", size, colourText)
		}
	}
	cells, most := make([][]string, len(row)), 1
	for i, c := range row {
		fontOf(i)
		cells[i] = p.wrap(c.String(), widths[i]-2*cellPad)
		if len(cells[i]) > maxCellLines {
			cells[i] = append(cells[i][:maxCellLines-1], "…")
		}
		most = max(most, len(cells[i]))
	}
	height := float64(most)*lineHeight + 2*p.rowPad()
	if look != rowHead {
		p.room(height)
	}
	x, y, total := pageMargin, p.GetY(), sumOf(widths)
	if look == rowHead {
		p.fill(colourPage)
		p.Rect(x, y, total, height, "F")
	}
	for i, w := range widths {
		if tint := tints[row[i].tone]; tint != "" {
			p.fill(tint)
			p.Rect(x+tintGap, y+tintGap, w-2*tintGap, height-2*tintGap, "F")
		}
		fontOf(i)
		side := "L"
		if cols[i].Align == AlignRight {
			side = "R"
		}
		for j, l := range cells[i] {
			p.SetXY(x+cellPad, y+p.rowPad()+float64(j)*lineHeight)
			p.CellFormat(w-2*cellPad, lineHeight, l, "", 0, side, false, 0, "")
		}
		x += w
	}
	p.SetLineWidth(0.2)
	p.draw(colourLine)
	if look == rowHead || look == rowTotal {
		p.SetLineWidth(0.4)
		p.draw(colourText)
	}
	edge := y + height
	if look == rowTotal {
		edge = y
	}
	p.Line(pageMargin, edge, pageMargin+total, edge)
	p.SetXY(pageMargin, y+height)
}

// Measures of a chart, in millimetres.
const (
	barHeight = 5.0
	barGap    = 2.0
)

// chart writes a bar a line: label, figure, bar.
func (p *pdf) chart(c Chart) {
	p.room(30)
	p.prose(Column{Title: c.Title, Unit: c.Unit}.heading(), "B", bodySize, lineHeight+0.6, colourText)
	p.Ln(1)
	p.font("", bodySize, colourText)
	label, value, aside := 0.0, 0.0, 0.0
	for _, b := range c.Bars {
		label = max(label, p.GetStringWidth(b.Label))
		value = max(value, p.GetStringWidth(b.Value.String()))
		if b.Unrecorded > 0 {
			aside = max(aside, p.GetStringWidth(NotRecordedYet(b.Unrecorded))+3)
		}
	}
	label, value = min(label, p.width()/3), min(value, p.width()/6)
	left := pageMargin + label + value + aside + 6
	longest := float64(c.longest())
	for _, b := range c.Bars {
		if p.room(barHeight + barGap) {
			p.font("", bodySize, colourText)
		}
		y := p.GetY()
		p.SetXY(pageMargin, y)
		p.CellFormat(label, barHeight, p.truncate(b.Label, label), "", 0, "L", false, 0, "")
		p.SetX(pageMargin + label + 3)
		p.CellFormat(value, barHeight, p.truncate(b.Value.String(), value), "", 0, "R", false, 0, "")
		if b.Unrecorded > 0 {
			p.CellFormat(aside, barHeight, " "+NotRecordedYet(b.Unrecorded), "", 0, "L", false, 0, "")
			p.fill(colourPale)
			p.Rect(left, y, float64(b.fullLength())/longest*(pageMargin+p.width()-left), barHeight, "F")
		}
		if n := float64(b.length()); n > 0 {
			p.fill(colourBlue)
			p.Rect(left, y, max(0.3, n/longest*(pageMargin+p.width()-left)), barHeight, "F")
		}
		p.SetXY(pageMargin, y+barHeight+barGap)
	}
	p.Ln(2)
}
