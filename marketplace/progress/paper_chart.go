package progress

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/report"
)

const monthsInQuarter = 3

// quarterChart shows the nights of each quarter of both periods, and of at least a year if a period is one quarter.
func (p *Progress) quarterChart(ctx context.Context, c periods) (*report.Chart, error) {
	all := []period{c.previous, c.now}
	for c.months == monthsInQuarter && len(all) < 4 {
		quarter := monthsBefore(all[0].From, monthsInQuarter)
		if c.blockEnds != nil && !slices.Contains(c.blockEnds, quarter.From) { // it would reveal the rest of its block
			break
		}
		earlier, err := p.readNights(ctx, quarter, false)
		if err != nil {
			return nil, err
		}
		all = slices.Insert(all, 0, earlier)
	}
	chart := &report.Chart{Title: "Total by quarter", Unit: "nights"}
	for _, whole := range all {
		parts, err := p.quartersOf(ctx, whole)
		if err != nil {
			return nil, err
		}
		if len(parts)*monthsInQuarter != whole.months() {
			chart.Title = "Total by period"
		}
		chart.Bars = append(chart.Bars, barsOf(parts)...)
	}
	return chart, nil
}

// quartersOf leaves a period whole if its total or any quarter is hidden, because the others would give that figure away.
func (p *Progress) quartersOf(ctx context.Context, whole period) (quarters []period, _ error) {
	months := whole.months()
	if _, shown := whole.total.Nights.Number(); !shown || months == monthsInQuarter || months%monthsInQuarter != 0 {
		return []period{whole}, nil
	}
	for end := whole.To; end > whole.From; end = quarters[0].From {
		quarter, err := p.readNights(ctx, monthsBefore(end, monthsInQuarter), false)
		if _, shown := quarter.total.Nights.Number(); err != nil || !shown {
			return []period{whole}, err
		}
		quarters = slices.Insert(quarters, 0, quarter)
	}
	return quarters, nil
}

// barsOf draws no unrecorded nights if those of any part are hidden, because the others would give that figure away.
func barsOf(parts []period) (bars []report.Bar) {
	hidden := slices.ContainsFunc(parts, func(p period) bool { return p.unrecorded() == report.Suppressed() })
	for _, part := range parts {
		bar := part.bar()
		if hidden {
			bar.Unrecorded = 0
		}
		bars = append(bars, bar)
	}
	return bars
}

func (p period) bar() report.Bar {
	label := p.From.Time().Format("Jan 2006") + " to " + (p.To - 1).Time().Format("Jan 2006")
	unrecorded, _ := p.unrecorded().Number()
	return report.Bar{Label: label, Value: p.total.Nights, Unrecorded: int(unrecorded)}
}

// trendSections repeats the last year of the chart on the front page. Its bars must cover equal times to show a trend.
func (b *paper) trendSections(chart *report.Chart) []report.Section {
	const quarters = 4
	c := b.periods
	if _, shown := omissionOf(c.now.total.Nights, c.now.unrecorded()); !shown || !c.areEquallyLong() {
		return nil
	}
	heading, bars := "Nights by period", []report.Bar{c.previous.bar(), c.now.bar()}
	if len(chart.Bars) >= quarters && len(chart.Bars)*monthsInQuarter >= 2*c.months {
		heading, bars = "Nights by quarter", chart.Bars[len(chart.Bars)-quarters:]
	}
	for b.printed && len(bars) > 0 && bars[0].Value == report.Int(0) && bars[0].Unrecorded == 0 {
		bars = bars[1:]
	}
	if len(bars) < 2 { // a new scheme has no trend yet
		return nil
	}
	return []report.Section{{Heading: heading, Chart: &report.Chart{Title: "Nights that guests stayed", Bars: bars}, Beside: true}}
}
