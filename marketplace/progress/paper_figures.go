package progress

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
)

// keyFigures leaves out of a printed paper what its results and risks have just given.
func (b *paper) keyFigures() []report.Section {
	t := tableOf(report.AlignRight, "Figure", "This period", "Previous period", "Change")
	t.Shares = []float64{2.5, 1, 1.2, 1.05}
	if b.printed {
		t = tableOf(report.AlignRight, "Figure", "This period", "Previous period")
		t.Shares[0] = 1.8
	}
	now, previous := b.periods.now, b.periods.previous
	row := func(label string, now, previous report.Cell, unit func(int64) report.Cell) {
		var change report.Cell
		if b.periods.areEquallyLong() {
			change = changeWords(now, previous, unit)
		}
		t.Rows = append(t.Rows, []report.Cell{report.Text(label), now, previous, change}[:len(t.Columns)])
	}
	detail := func(label string, now, previous report.Cell, unit func(int64) report.Cell) {
		if !b.printed {
			row(label, now, previous, unit)
		}
	}
	money, toNearest5 := report.Estimate, b.unlessExact(" (to the nearest 5)")
	if b.exact {
		money = report.Pence
	}
	_, hasUnrecorded := omissionOf(now.unrecorded(), previous.unrecorded())
	nightRows := func() {
		detail("Nights that guests stayed", now.total.Nights, previous.total.Nights, report.Int)
		if hasUnrecorded {
			row("Nights not recorded yet", now.unrecorded(), previous.unrecorded(), report.Int)
		}
	}
	if _, shown := omissionOf(now.total.Nights, previous.total.Nights); shown {
		detail("Guests who stayed"+toNearest5, b.guests(), previous.guests, report.Int)
		nightRows()
		row("Total rent, whoever pays it", now.total.Rent, previous.total.Rent, money)
		if c := b.cost; c != nil {
			row("Cost to trusts"+b.only(c.org), c.now.whole(), c.previous.whole(), money)
			detail("Cost to trusts for each night"+b.only(c.org), c.now.aNight(), c.previous.aNight(), report.Pence)
		}
		detail("Estimated savings on rent", now.total.Saving, previous.total.Saving, report.Estimate)
	} else if hasUnrecorded {
		nightRows()
	}
	if b.exact && b.safety.now.HostsWithGuests > 0 {
		row(approvedLabel, approvals(b.safety.now).Cell(), approvals(b.safety.previous).Cell(), report.Int)
	}
	if (b.printed || b.exact) && now.calls.due > 0 {
		row(phonedLabel, b.phoned(now), b.phoned(previous), report.Int)
	}
	if s := b.safety; s.now.Guests+s.previous.Guests > 0 {
		row("Guests who felt safe"+b.only(s.org), b.feltSafeOf(s.now), b.feltSafeOf(s.previous), report.Int)
	}
	if s := b.safety; s.now.Opened+s.previous.Opened > 0 {
		detail("Incidents opened"+b.only(s.org), report.PublishPeople(s.now.Opened), report.PublishPeople(s.previous.Opened), report.Int)
	}
	for _, kind := range []nights.HelpKind{nights.HelpPickups, nights.HelpBuddies} {
		if _, shown := omissionOf(now.help[kind], previous.help[kind]); shown {
			row(kind.Label()+toNearest5, now.help[kind], previous.help[kind], report.Int)
		}
	}
	if now.hotels.Nights+previous.hotels.Nights > 0 { // last, because programs may find the others by position
		detail("Nights in hotels", report.Int(int64(now.hotels.Nights)), report.Int(int64(previous.hotels.Nights)), report.Int)
		detail("Cost of hotels, whoever paid", report.Pence(int64(now.hotels.Cost)), report.Pence(int64(previous.hotels.Cost)), report.Pence)
	}
	section := report.Section{Heading: "Key figures"}
	if len(t.Rows) > 0 {
		b.dropEmptyPrevious(t, 2)
		var intro string
		if b.hasPrevious() {
			intro = "The previous period is " + nights.PeriodWords(previous.Range) + "."
		}
		if slices.Contains(slices.Concat(t.Rows...), report.Suppressed()) {
			intro += " A star (*) protects someone’s privacy."
		}
		section.Paragraphs, section.Table = []string{strings.TrimSpace(intro + " " + b.periods.withoutSaving())}, t
	}
	if len(b.recent) > len(b.recentStaff()) { // or the results have the exact number
		section.Paragraphs = append(section.Paragraphs, b.leaversSentence())
	}
	if section.Paragraphs == nil {
		return nil
	}
	if b.printed { // to keep the table on the first page
		section.Paragraphs = []string{strings.TrimSpace(strings.Join(section.Paragraphs, " "))}
	}
	return []report.Section{section}
}

// guests returns how many stayed in the period.
func (b *paper) guests() report.Cell {
	if b.exact {
		return b.periods.now.guests
	}
	return b.besideArrivals(b.periods.now.guests)
}

func (b *paper) feltSafeOf(f safety.Figures) report.Cell {
	if b.printed && isPositive(b.answered(f)) {
		return report.Text(feltSafe(f).String() + " of about " + b.answered(f).String())
	}
	return feltSafe(f)
}

// changeWords is empty unless both figures are plain numbers or amounts.
func changeWords(now, previous report.Cell, unit func(int64) report.Cell) report.Cell {
	a, shown := now.Number()
	b, shownBefore := previous.Number()
	switch {
	case !shown || !shownBefore:
		return report.Cell{}
	case a > b:
		return report.Text("Up " + unit(a-b).String())
	case a < b:
		return report.Text("Down " + unit(b-a).String())
	}
	return report.Text("Same")
}

// only marks a figure that covers only the author's trust.
func (b *paper) only(org string) string {
	if org == "" {
		return ""
	}
	return " (" + b.Name(org) + " only)"
}

// besideArrivals hides a total of people if taking away the paper's numbers of arrivals would reveal a star: if 10, 10
// and a star add up to 15, they must be 8, 8 and 1.
func (b *paper) besideArrivals(total report.Cell) report.Cell {
	var sum span
	hasStar := false
	for _, n := range b.cover.arrivals {
		part := spanOf(publishCount(n))
		sum.low, sum.high = sum.low+part.low, sum.high+part.high
		hasStar = hasStar || isSmall(n)
	}
	n, _ := total.Number()
	if whole := spanOf(int(n)); hasStar && (whole.high == sum.low || whole.low == sum.high) {
		return report.Suppressed()
	}
	return total
}
