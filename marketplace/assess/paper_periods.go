package assess

import (
	"cmp"
	"context"
	"fmt"
	"maps"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/helpcount"
	"settle.example/settle/marketplace/report"
)

// period is the nights and help of some months, as they may be published.
type period struct {
	marketplace.Range
	byOrg map[string]report.Published // of the guest
	total report.Published
	help  report.HelpCells
}

// periods is a period with the equally long one before it.
type periods struct {
	months        int
	now, previous period
}

// choosePeriods returns the shortest periods without stars or, failing that, those that show the most figures.
func (p *Progress) choosePeriods(ctx context.Context, wanted PaperPeriod) (best periods, err error) {
	lengths := []int{3, 6, 12, 24}
	if wanted.Months != 0 {
		lengths = []int{wanted.Months}
	}
	if err := checkMonths(lengths[0]); err != nil {
		return best, err
	}
	year, month, _ := cmp.Or(wanted.Before, p.Today).Time().Date()
	end, mostShown := marketplace.NewDate(year, month, 1), -1
	if end > p.Today {
		return best, invalid("to", "A board paper can only cover months that have ended. Choose an earlier date.")
	}
	for _, months := range lengths {
		next := periods{months: months}
		if next.now, err = p.readPeriod(ctx, monthsBefore(end, months)); err != nil {
			return best, err
		}
		if next.previous, err = p.readPeriod(ctx, monthsBefore(next.now.From, months)); err != nil {
			return best, err
		}
		shown, stars := next.now.countCells()
		shownBefore, starsBefore := next.previous.countCells()
		if shown > 0 && stars+starsBefore == 0 {
			return next, nil
		}
		if shown > 0 { // earlier figures are only of use beside current ones
			shown += shownBefore
		}
		if shown > mostShown {
			best, mostShown = next, shown
		}
	}
	return best, nil
}

func (p *Progress) readPeriod(ctx context.Context, days marketplace.Range) (out period, err error) {
	filter := marketplace.NightsFilter{From: days.From, To: days.To, Follow: true}
	var ledger report.Ledger
	whole, err := p.src.Nights(ctx, filter)
	if err != nil {
		return out, err
	}
	if len(whole) > 0 {
		ledger.Whole = whole[0]
	}
	help, err := helpcount.Read(ctx, p.src, filter)
	if err != nil {
		return out, err
	}
	filter.By = marketplace.ByGuestOrg
	if ledger.Rows, err = p.src.Nights(ctx, filter); err != nil {
		return out, err
	}
	rows, total, _ := ledger.Published()
	out = period{Range: days, byOrg: map[string]report.Published{}, total: total}
	for _, row := range rows {
		out.byOrg[row.GuestOrg] = row.Published
	}
	_, out.help, _ = report.Help{Counts: help}.Published()
	return out, nil
}

func (p period) countCells() (shown, stars int) {
	cells := append(p.help[:], p.total.Nights)
	for _, row := range p.byOrg {
		cells = append(cells, row.Nights)
	}
	for _, cell := range cells {
		if n, ok := cell.Number(); !ok {
			stars++
		} else if n > 0 {
			shown++
		}
	}
	return shown, stars
}

// withChange returns two figures and their difference, which is withheld if either is.
func withChange(now, previous report.Cell, cell func(int64) report.Cell) []report.Cell {
	a, shown := now.Number()
	b, shownBefore := previous.Number()
	if !shown || !shownBefore {
		return []report.Cell{now, previous, report.Suppressed()}
	}
	return []report.Cell{now, previous, cell(a - b)}
}

func (c periods) summary() []string {
	covers := fmt.Sprintf("This paper covers %s. The previous period is %s.", plural.Of(c.months, "month"), periodWords(c.previous.Range))
	return []string{covers, nightsSentence("this period", c.now.total) + " " + nightsSentence("the previous period", c.previous.total)}
}

func nightsSentence(when string, total report.Published) string {
	nights, shown := total.Nights.Number()
	saving, _ := total.Saving.Number()
	switch {
	case !shown:
		return "The number of nights in " + when + " is not shown, because there were too few guests or rooms."
	case nights == 0:
		return "No nights were recorded in " + when + "."
	case saving > 0:
		return fmt.Sprintf("In %s, guests stayed for %s nights and saved an estimated %s.", when, total.Nights, total.Saving)
	}
	return fmt.Sprintf("In %s, guests stayed for %s nights.", when, total.Nights)
}

func (c periods) nightsSection(p *Progress) report.Section {
	row := func(label string, now, previous report.Published) []report.Cell {
		cells := append(textCells(label), withChange(now.Nights, previous.Nights, report.Int)...)
		return append(cells, withChange(now.Saving, previous.Saving, report.Pence)...)
	}
	t := tableOf(report.AlignRight, "Guest’s organisation", "Nights", "Nights in previous period", "Change in nights",
		"Savings", "Savings in previous period", "Change in savings")
	t.Shares = []float64{4, 2, 2, 2, 3, 3, 3}
	orgs, none := maps.Clone(c.previous.byOrg), report.Exact(report.Count{})
	maps.Copy(orgs, c.now.byOrg)
	for _, org := range orgsByName(p, orgs) {
		t.Rows = append(t.Rows, row(p.Name(org), cmp.Or(c.now.byOrg[org], none), cmp.Or(c.previous.byOrg[org], none)))
	}
	t.Total = row("Total", c.now.total, c.previous.total)
	return report.Section{Heading: "Nights and savings", Table: t}
}

func (c periods) helpSection() report.Section {
	t := tableOf(report.AlignRight, "Help from volunteers", "This period", "Previous period", "Change")
	for kind := range helpcount.Kinds {
		t.Rows = append(t.Rows, append(textCells(kind.Label()), withChange(c.now.help[kind], c.previous.help[kind], report.Int)...))
	}
	return report.Section{Heading: "Help given by volunteers", Table: t}
}
