package progress

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// period is the nights and help of some months, as they may be published.
type period struct {
	core.Range
	byOrg   map[string]report.Published // of the guest
	none    report.Published            // of an organisation without guests
	total   report.Published
	guests  report.Cell
	caveats report.Caveats
	help    report.HelpCells

	lacksAverage bool // for some nights, and the saving is not hidden
	savingNotes  []string

	ledger report.Ledger // exact
	calls  Share         // first calls that were made in time, to the guests who landed

	lateCalls int

	hotels nights.Hotels // only in an internal paper
}

// periods is a period with the one before it.
type periods struct {
	months        int
	sinceStart    bool
	now, previous period

	blockEnds    []core.Date // if the periods are blocks
	hidesAnswers bool        // because next month's paper could differ by one guest's
}

// choosePeriods returns the shortest periods without stars or, failing that, those that show the most figures. If
// none shows any, it tries all dates since the start.
func (p *Progress) choosePeriods(ctx context.Context, wanted PaperPeriod) (best periods, err error) {
	if !wanted.Year.IsZero() {
		year := wanted.Year.FinancialYear()
		wanted.Before = min(year.To, p.Today)
		if wanted.Months = monthsBetween(year.From, wanted.Before); wanted.Months < 1 {
			return best, invalid("year", "No month of that financial year has ended yet. Choose an earlier year.")
		}
	}
	lengths := []int{3, 6, 12, 24}
	if wanted.Months != 0 {
		lengths = []int{wanted.Months}
	}
	if err := checkMonths(lengths[0]); err != nil {
		return best, err
	}
	year, month, _ := cmp.Or(wanted.Before, p.Today).Time().Date()
	end, mostShown := core.NewDate(year, month, 1), -1
	if end > p.Today {
		return best, invalid("to", "A board paper can only cover months that have ended. Choose an earlier date.")
	}
	age, err := p.monthsSinceStart(ctx, end)
	if err != nil {
		return best, err
	}
	if wanted.SinceStart {
		landed, err := p.monthsSinceFirstLanding(ctx, end)
		if err != nil {
			return best, err
		}
		lengths = []int{max(age, landed)}
	}
	longestUsual := slices.Max(lengths)
	if wanted.Months == 0 && age > longestUsual {
		lengths = append(lengths, age)
	}
	for _, months := range lengths {
		if months > longestUsual && mostShown > 0 {
			break
		}
		next := periods{months: months, sinceStart: wanted.SinceStart}
		if next.now, err = p.readPeriod(ctx, monthsBefore(end, months), months >= age); err != nil {
			return best, err
		}
		if next.previous, err = p.readPeriod(ctx, monthsBefore(next.now.From, months), false); err != nil {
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

func (p period) months() int { return monthsBetween(p.From, p.To) }

// areEquallyLong reports whether a change between the periods means anything.
func (c periods) areEquallyLong() bool { return c.now.months() == c.previous.months() }

func monthsBetween(first, last core.Date) int {
	from, to := first.Time(), last.Time()
	return 12*(to.Year()-from.Year()) + int(to.Month()-from.Month())
}

// monthsSinceStart returns how many months before end it takes to cover every night, and at least 1.
func (p *Progress) monthsSinceStart(ctx context.Context, end core.Date) (int, error) {
	rows, err := p.src.Nights(ctx, nights.Filter{To: end, By: nights.ByMonth})
	months := 1
	for _, row := range rows {
		months = max(months, monthsBetween(row.Month, end))
	}
	return months, err
}

// monthsSinceFirstLanding returns how many months before end it takes to cover everyone who came.
func (p *Progress) monthsSinceFirstLanding(ctx context.Context, end core.Date) (months int, _ error) {
	people, err := p.src.Arrived(ctx, support.Filter{Landed: core.Range{From: core.MinDate, To: end}})
	if err != nil {
		return 0, err
	}
	for _, person := range people {
		if person.Landed > core.MinDate { // otherwise it is not known
			months = max(months, monthsBetween(person.Landed, end))
		}
	}
	return months, nil
}

func (p *Progress) readPeriod(ctx context.Context, days core.Range, sinceStart bool) (period, error) {
	out, err := p.readNights(ctx, days, sinceStart)
	if err != nil {
		return out, err
	}
	help, err := nights.CountHelp(ctx, p.src, nights.Filter{From: days.From, To: days.To, Follow: true})
	_, out.help, _ = report.Help{Scope: out.ledger, HelpCounts: help}.Published()
	return out, err
}

func (p *Progress) readNights(ctx context.Context, days core.Range, sinceStart bool) (out period, err error) {
	filter := nights.Filter{From: days.From, To: days.To, Follow: true}
	ledger := report.Ledger{By: nights.ByGuestOrg, From: days.From, To: days.To, Made: p.Today.Time(), Internal: p.exact}
	if sinceStart {
		ledger.From = 0
	}
	whole, err := p.src.Nights(ctx, filter)
	if err != nil {
		return out, err
	}
	if len(whole) > 0 {
		ledger.Whole = whole[0]
	}
	filter.By = nights.ByGuestOrg
	if ledger.Rows, err = p.src.Nights(ctx, filter); err != nil {
		return out, err
	}
	rows, total, _ := ledger.Published()
	out = period{Range: days, byOrg: map[string]report.Published{}, total: p.round(total), ledger: ledger}
	out.none = p.round(report.Exact(report.Count{}))
	out.lacksAverage = ledger.Whole.NoAverage > 0 && total.Saving != report.Suppressed()
	out.savingNotes = ledger.SavingNotes()
	for _, row := range rows {
		out.byOrg[row.GuestOrg] = p.round(row.Published)
	}
	out.guests = peopleCell(ledger.Whole.People, p.exact)
	if total.Nights == report.Suppressed() || out.isTotalAlone() {
		out.guests = report.Suppressed()
	}
	out.caveats, err = p.src.Caveats(ctx, filter)
	out.caveats.Unrecorded.Nights = p.roundNights(out.caveats.Unrecorded.Nights)
	return out, err
}

// unrecorded returns the nights that are not recorded yet, as they may be published.
func (p period) unrecorded() report.Cell { return p.caveats.UnrecordedNights(p.ledger.Internal) }

// caveat says what the nights leave out or assume. It may be empty.
func (p period) caveat() string {
	return strings.TrimSpace(p.caveats.Uncounted(p.ledger.Internal) + " " + p.caveats.Assumed(p.ledger.Internal))
}

// round always rounds the saving, which is an estimate.
func (p *Progress) round(f report.Published) report.Published {
	if nights, shown := f.Nights.Number(); shown {
		f.Nights = report.Int(int64(p.roundNights(int(nights))))
	}
	if pence, shown := f.Saving.Number(); shown {
		f.Saving = p.roundAmount(report.Estimate(pence))
	}
	if pence, shown := f.Rent.Number(); shown && !p.exact {
		f.Rent = p.roundAmount(report.Estimate(pence))
	}
	return f
}

// isTotalAlone reports whether there were too few guests to show anything but their nights.
func (p period) isTotalAlone() bool {
	nights, _ := p.total.Nights.Number()
	return nights > 0 && len(p.byOrg) == 0
}

// of returns the figures of an organisation's guests.
func (p period) of(org string) report.Published {
	if p.isTotalAlone() {
		return report.Published{Nights: report.Suppressed(), Saving: report.Suppressed(), Rent: report.Suppressed()}
	}
	return cmp.Or(p.byOrg[org], p.none)
}

func (p period) countCells() (shown, stars int) {
	cells := append(p.help[:], p.total.Nights)
	if p.isTotalAlone() {
		stars++
	}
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
func (c periods) withChange(now, previous report.Cell, cell func(int64) report.Cell) []report.Cell {
	if !c.areEquallyLong() {
		return []report.Cell{now, previous, {}}
	}
	a, shown := now.Number()
	b, shownBefore := previous.Number()
	if !shown || !shownBefore {
		if now.Kind() != report.KindSuppressed && previous.Kind() != report.KindSuppressed {
			return []report.Cell{now, previous, report.Text(report.NotKnown)}
		}
		return []report.Cell{now, previous, report.Suppressed()}
	}
	return []report.Cell{now, previous, cell(a - b)}
}

func (b *paper) nightsSentence() string {
	c := b.periods
	total := c.now.total
	nights, shown := total.Nights.Number()
	saving, _ := total.Saving.Number()
	switch {
	case !shown:
		return "The number of nights in this period is not shown, because there were too few guests or rooms. " +
			"A paper that covers all dates since the start shows the total for 3 or more guests."
	case nights == 0:
		return "No nights were recorded in this period."
	}
	text := fmt.Sprintf("In %s, guests stayed for %s nights across the whole scheme.", plural.Of(c.months, "month"), b.about(total.Nights))
	if saving > 0 {
		text += fmt.Sprintf(" The rent was an estimated %s below the local average.", total.Saving)
	}
	return text
}

// withoutSaving says which nights have no saving. It gives no number, which could be that of one guest.
func (c periods) withoutSaving() string {
	var when string
	switch {
	case c.now.lacksAverage && c.previous.lacksAverage:
		when = "both periods"
	case c.now.lacksAverage:
		when = "this period"
	case c.previous.lacksAverage:
		when = "the previous period"
	default:
		return ""
	}
	return "Savings for " + when + " leave out imported stays that began before the first rent cap, " +
		"or have no local average rent. Their nights are counted."
}

const nightsNote = "“Nights” means the number of nights that guests stayed. Savings are estimated by subtracting all the " +
	"agreed rent from the area’s average rent for those nights."

const starNote = "In the figures for guests, nights, money and help from volunteers, a star (*) replaces a figure that covers " +
	"fewer than 8 people, or only one room or volunteer. " +
	"The total of nights since the start, or for 12 months or more, only needs 3 guests. " +
	"Some other figures are also hidden, to make it harder to work out the small numbers."

// omissionOf says whether some cells show a figure above zero and, if not, why.
func omissionOf(cells ...report.Cell) (why omission, shown bool) {
	for _, cell := range cells {
		if n, _ := cell.Number(); n > 0 {
			return why, true
		}
		if cell == report.Suppressed() {
			why = tooFewPeople
		}
	}
	return why, false
}

func (b *paper) nightsTopic(chart *report.Chart) topic {
	c, nights := b.periods, topic{name: "nights"}
	var shown bool
	if nights.why, shown = omissionOf(c.now.total.Nights, c.previous.total.Nights); !shown {
		return nights
	}
	row := func(label string, now, previous report.Published) []report.Cell {
		cells := append(textCells(label), c.withChange(now.Nights, previous.Nights, report.Int)...)
		return append(cells, c.withChange(now.Saving, previous.Saving, report.Estimate)...)
	}
	t := tableOf(report.AlignRight, "Guest’s organisation", "Nights", "Nights in previous period", "Change in nights",
		"Savings", "Savings in previous period", "Change in savings")
	t.Shares = []float64{6, 2, 2.4, 2.2, 3, 3, 3}
	orgs := maps.Clone(c.previous.byOrg)
	maps.Copy(orgs, c.now.byOrg)
	for _, org := range orgsByName(b.Progress, orgs) {
		t.Rows = append(t.Rows, row(b.Name(org), c.now.of(org), c.previous.of(org)))
	}
	t.Total = row("Total", c.now.total, c.previous.total)
	basis := slices.Clone(c.now.savingNotes)
	if earlier := c.earlierSavingNotes(); len(earlier) > 0 {
		basis = append(basis, "Previous period: "+strings.Join(earlier, " "))
	}
	b.dropEmptyPrevious(t, 2, 3, 5, 6)
	nights.sections = []report.Section{{Heading: "Nights and savings", Paragraphs: basis, Table: t, Chart: chart}}
	rounded := " Amounts are rounded to the nearest £10."
	if b.exact {
		rounded = " Savings are rounded to the nearest £10."
	} else if b.coarse { // see usualNote
		rounded = ""
	}
	nights.notes = []string{nightsNote + rounded, b.unlessExact(starNote)}
	if note := costNote + b.unlessExact(hiddenCostNote); b.cost != nil && b.printed {
		nights.notes = append(nights.notes, note)
	} else if b.cost != nil {
		nights.notes = append(nights.notes, note+" "+nightlyCostNote)
	}
	return nights
}

// earlierSavingNotes does not explain the average again if both periods use the same source.
func (c periods) earlierSavingNotes() []string {
	whole := c.previous.ledger.Whole
	if c.previous.savingNotes == nil || c.now.savingNotes == nil || whole.AveragesFrom != c.now.ledger.Whole.AveragesFrom {
		return c.previous.savingNotes
	}
	whole.AveragesFrom = ""
	return report.SavingNotes(whole, c.previous.ledger.Internal)
}

func (b *paper) helpTopic() topic {
	c, help := b.periods, topic{name: "help given by volunteers"}
	var shown bool
	if help.why, shown = omissionOf(slices.Concat(c.now.help[:], c.previous.help[:])...); !shown {
		return help
	}
	t := tableOf(report.AlignRight, "Help from volunteers", "This period", "Previous period", "Change")
	for kind := range nights.HelpKinds {
		t.Rows = append(t.Rows, append(textCells(kind.Label()), c.withChange(c.now.help[kind], c.previous.help[kind], report.Int)...))
	}
	help.sections = withoutRowsOf(report.Int(0), []report.Section{{Heading: "Help given by volunteers", Table: t}})
	b.dropEmptyPrevious(t, 2, 3)
	help.notes = []string{b.unlessExact(starNote), b.unlessExact("Figures for help from volunteers are rounded to the nearest 5. ") + report.HelpCounted}
	return help
}

// hasPrevious is false if there is nothing to compare with, as in a scheme's first paper. Other formats keep their columns
// for the programs that read them.
func (b *paper) hasPrevious() bool {
	previous := b.periods.previous
	why, shown := omissionOf(append(previous.help[:], previous.total.Nights, previous.unrecorded())...)
	if !b.printed || shown || why == tooFewPeople || previous.calls.due > 0 {
		return true
	}
	return b.safety.previous.Opened+b.safety.previous.Closed+b.safety.previous.Guests > 0
}

// dropEmptyPrevious removes some columns, given in order, unless the paper has a previous period.
func (b *paper) dropEmptyPrevious(t *report.Table, columns ...int) {
	if b.hasPrevious() {
		return
	}
	for _, i := range slices.Backward(columns) {
		t.Columns, t.Shares = slices.Delete(t.Columns, i, i+1), slices.Delete(t.Shares, i, i+1)
		for n, row := range t.Rows {
			t.Rows[n] = slices.Delete(row, i, i+1)
		}
		if t.Total != nil {
			t.Total = slices.Delete(t.Total, i, i+1)
		}
	}
}
