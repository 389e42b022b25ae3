package report

import (
	"slices"
	"strconv"
)

// Parts of the front page's width, for two sections that are side by side.
const mainColumn, sideColumn = 0.66, 0.31

// frontSections continues on the next page instead of shrinking the type. Columns cannot, so they must be short.
func (p *pdf) frontSections(all []Section) {
	for i := 0; i < len(all); i++ {
		switch {
		case all[i].Layout == Glance:
			p.tiles(all[i])
		case all[i].Lead:
			p.leadPanel(all[i])
		case i+1 < len(all) && all[i+1].Beside && p.columnsHeight(all[i], all[i+1]) < mostTogether:
			p.sideBySide(all[i], all[i+1])
			i++
		default:
			p.frontSection(all[i])
		}
	}
}

func (p *pdf) frontSection(s Section) {
	p.SetY(p.GetY() - 1.5) // closer together than later sections
	p.heading(s.Heading, lineHeight)
	p.section(s)
	const labelWidth = 32.0
	columns := []Column{{}, {}}
	for _, r := range s.Rows {
		p.row(columns, []Cell{Text(r.Label), Text(r.Value)}, []float64{labelWidth, p.width() - labelWidth}, bodySize, rowLabelled)
	}
}

// tiles writes large figures side by side.
func (p *pdf) tiles(s Section) {
	const gap, size, height = 4.0, 18.0, 9.0
	top, step := p.GetY()+gap, (p.width()+gap)/float64(max(1, len(s.Rows)))
	bottom := top
	for i, r := range s.Rows {
		x := pageMargin + float64(i)*step
		p.fill(colourBlue)
		p.Rect(x, top, step-gap, 1, "F")
		p.SetXY(x, top+2)
		write := func(text string, height float64) {
			for _, l := range p.wrap(text, step-gap) {
				p.CellFormat(step-gap, height, l, "", 2, "L", false, 0, "")
			}
		}
		p.font("B", size, colourText)
		write(r.Value, height)
		p.font("", bodySize, colourText)
		write(r.Label, lineHeight)
		bottom = max(bottom, p.GetY())
	}
	p.SetY(bottom + 1)
	p.section(s)
}

func (p *pdf) columnsHeight(main, side Section) float64 {
	const heading, chart = 10.0, 50.0
	p.column = mainColumn
	height := p.sectionHeight(main)
	p.column = sideColumn
	height = max(height, p.sectionHeight(side), chart)
	p.column = 0
	return heading + height
}

func (p *pdf) sideBySide(main, side Section) {
	p.room(p.columnsHeight(main, side))
	top, offset := p.GetY(), p.width()*(1-sideColumn)
	p.column = mainColumn
	p.frontSection(main)
	bottom := p.GetY()

	p.column = sideColumn
	p.SetY(top)
	p.TransformBegin()
	p.TransformTranslateX(offset)
	p.frontSection(side)
	p.TransformEnd()
	p.column = 0
	p.SetY(max(bottom, p.GetY()))
}

// leadPanel writes a numbered list on a tint.
func (p *pdf) leadPanel(s Section) {
	const pad, edge, indent, gap = 5.0, 1.4, 5.0, 2.5
	band := func(height float64) (baseline float64) {
		const overlap = 0.3 // or viewers show a seam
		p.room(height)
		top := p.GetY()
		p.fill(colourPage)
		p.Rect(pageMargin, top, p.width(), height+overlap, "F")
		p.fill(colourBlue)
		p.Rect(pageMargin, top, edge, height+overlap, "F")
		p.SetY(top + height)
		return top + 0.75*height
	}
	p.Ln(gap)
	p.font("B", 13, colourText)
	p.Text(pageMargin+pad, band(2*lineHeight), s.Heading)
	p.font("", bodySize, colourText)
	for i, item := range s.Paragraphs {
		for j, l := range p.wrap(item, p.width()-indent-2*pad) {
			baseline := band(lineHeight)
			if j == 0 {
				p.Text(pageMargin+pad, baseline, strconv.Itoa(i+1)+".")
			}
			p.Text(pageMargin+pad+indent, baseline, l)
		}
	}
	band(gap)
	p.Ln(1)
}

// uprightChart draws a few bars side by side, for a narrow column. The section's heading is its title.
func (p *pdf) uprightChart(c Chart) {
	const labelSize, labelHeight = 8.0, 3.6
	tallest := 30.0
	if slices.ContainsFunc(c.Bars, func(b Bar) bool { return b.Unrecorded > 0 }) { // the key and second figures take 2 lines
		p.font("", labelSize, colourQuiet)
		p.CellFormat(p.width(), labelHeight, "Lighter bars are not recorded yet.", "", 1, "L", false, 0, "")
		p.Ln(labelHeight)
		tallest -= 2 * labelHeight
	}
	step, base := p.width()/float64(max(1, len(c.Bars))), p.GetY()+lineHeight+tallest
	bottom := base
	for i, b := range c.Bars {
		x, height := pageMargin+float64(i)*step, tallest*float64(b.length())/float64(c.longest())
		top := base - height
		if b.Unrecorded > 0 {
			top = base - tallest*float64(b.fullLength())/float64(c.longest())
			p.fill(colourPale)
			p.Rect(x+step/6, top, step*2/3, base-top, "F")
			top -= labelHeight
			p.font("", labelSize, colourQuiet)
			p.SetXY(x, top)
			p.CellFormat(step, labelHeight, "and "+Int(int64(b.Unrecorded)).String(), "", 0, "C", false, 0, "")
		}
		p.fill(colourBlue)
		p.Rect(x+step/6, base-height, step*2/3, height, "F")
		p.font("B", bodySize, colourText)
		p.SetXY(x, top-lineHeight)
		p.CellFormat(step, lineHeight, b.Value.String(), "", 0, "C", false, 0, "")
		p.font("", labelSize, colourQuiet)
		p.SetXY(x, base+1)
		for _, l := range p.wrap(b.Label, step-1) {
			p.CellFormat(step, labelHeight, l, "", 2, "C", false, 0, "")
		}
		bottom = max(bottom, p.GetY())
	}
	p.SetY(bottom)
}
