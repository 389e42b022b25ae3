package report

import (
	"slices"
	"sort"
	"strings"
)

// Parts of the front page's width, for two sections that are side by side.
const mainColumn, sideColumn = 0.66, 0.31

// leastPercent is how far a front page may shrink and still be easy to read.
const leastPercent = 80

// frontPage writes the title and the front sections on one page, in smaller type if they need it. If even that is not
// enough, the last sections open the next page. It measures them in trial, an empty document.
func (p *pdf) frontPage(trial *pdf) {
	trial.AddPage()
	for ; trial.report.Front > 0; trial.report.Front-- {
		if percent := trial.percentToFit(p.GetY()); percent > 0 {
			p.report.Front, p.scale = trial.report.Front, percent/100
			p.TransformBegin()
			p.TransformScaleXY(percent, pageMargin, p.GetY())
			p.opening()
			p.TransformEnd()
			p.scale = 0
			return
		}
	}
	p.opening()
}

// percentToFit returns the largest size at which the opening fits below top, or zero.
func (p *pdf) percentToFit(top float64) float64 {
	const step = 2
	_, page := p.GetPageSize()
	fitting := sort.Search((100-leastPercent)/step+1, func(i int) (tooLarge bool) {
		p.scale = float64(leastPercent+i*step) / 100
		p.SetY(pageMargin)
		p.opening()
		return top+(p.GetY()-pageMargin)*p.scale > page-footHeight
	})
	if fitting == 0 {
		return 0
	}
	return float64(leastPercent + (fitting-1)*step)
}

// frontSections only uses panels and columns while the sections fit one page, because those cannot continue on the next.
func (p *pdf) frontSections(all []Section) {
	for i := 0; i < len(all); i++ {
		switch fits := p.scale > 0; {
		case fits && all[i].Lead:
			p.leadPanel(all[i])
		case fits && i+1 < len(all) && all[i+1].Beside:
			p.sideBySide(all[i], all[i+1])
			i++
		default:
			p.frontSection(all[i])
		}
	}
}

func (p *pdf) frontSection(s Section) {
	p.SetY(p.GetY() - 1.5) // closer together than later sections
	p.heading(s.Heading, 0)
	p.section(s)
}

func (p *pdf) sideBySide(main, side Section) {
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

// leadPanel writes a list on a tint. Any label before an item's colon is bold, in a column of its own.
func (p *pdf) leadPanel(s Section) {
	const pad, edge, labelWidth, size, gap = 4.0, 1.0, 28.0, bodySize + 1, 1.4
	band := func(height float64) (top float64) {
		const overlap = 0.3 // or viewers show a seam
		top = p.GetY()
		p.fill(colourPage)
		p.Rect(pageMargin, top, p.width(), height+overlap, "F")
		p.fill(colourText)
		p.Rect(pageMargin, top, edge, height+overlap, "F")
		p.SetY(top + height)
		return top
	}
	write := func(x, top float64, lines []string) {
		for i, l := range lines {
			p.Text(pageMargin+pad+x, top+(float64(i)+0.75)*lineHeight, l)
		}
	}
	p.Ln(3)
	top := band(pad + lineHeight + gap)
	p.font("B", 13, colourText)
	write(0, top+pad-1, []string{s.Heading})
	for _, item := range s.Paragraphs {
		label, text, labelled := strings.Cut(item, ": ")
		if !labelled {
			label, text = "", item
		}
		p.font("B", size, colourText)
		labels := p.wrap(label, labelWidth-cellPad)
		p.font("", size, colourText)
		lines := p.wrap(text, p.width()-labelWidth-2*pad)
		top = band(float64(max(len(labels), len(lines)))*lineHeight + gap)
		write(labelWidth, top, lines)
		p.font("B", size, colourText)
		write(0, top, labels)
	}
	band(gap)
	p.Ln(1)
}

// uprightChart draws a few bars side by side, for a narrow column. The section's heading is its title.
func (p *pdf) uprightChart(c Chart) {
	const labelSize, labelHeight = 8.0, 3.6
	tallest := 42.0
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
