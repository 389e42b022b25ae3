package intake

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

// planGuests makes a dry run of each sheet's guests, as a list of arrivals with one row for each.
func (t *Tracker) planGuests(ctx context.Context, store Store) error {
	for _, sheet := range t.sheets {
		table, m := t.guestsTable(sheet)
		if len(table.Rows) == 0 {
			continue
		}
		o := ArrivalsBy(t.answers.Reference)
		o.Mapping, o.Answers, o.tracker = m, t.cellAnswers(), t
		o.Columns = nil
		p, err := PlanArrivals(ctx, store, table, o)
		if err != nil {
			return err
		}
		t.guestPlans = append(t.guestPlans, p)
		t.takeGuests(sheet, p)
	}
	return nil
}

// guestsTable returns the guests who are first on a sheet. Their other rows fill in its empty cells.
func (t *Tracker) guestsTable(sheet *trackerSheet) (*Table, Mapping) {
	m := maps.Clone(sheet.reading.Mapping)
	maps.DeleteFunc(m, func(key string, _ int) bool { return isStayField(fieldOf(key)) })
	source := *sheet.table
	source.Rows, source.LeftOut, source.warnings = nil, nil, nil
	for _, g := range slices.Concat(t.guests, t.withdrawn) {
		if g.rows[0].sheet == sheet && !g.isHistory(t.today) {
			row := *g.rows[0].row
			row.tracked = g
			source.Rows = append(source.Rows, row)
		}
	}
	table := source.without(func(column int) bool { return !m.uses(column) })

	keys := []string{landingDate, "name"}
	for _, other := range t.sheets {
		keys = append(keys, slices.Sorted(maps.Keys(other.reading.Mapping))...)
	}
	for _, key := range keys {
		if !m.has(key) && !isStayField(fieldOf(key)) && !strings.Contains(key, ":") {
			m[key] = table.addColumn(storedLabel(ArrivalColumns, key))
		}
	}
	status := table.addColumn("Status")

	for i := range table.Rows {
		row := &table.Rows[i]
		t.fillGuestRow(row, m)
		if row.tracked.isWithdrawn {
			row.Cells[status] = "Withdrawn"
		}
	}
	return table, m
}

func (t *Tracker) fillGuestRow(row *Row, m Mapping) {
	g := row.tracked
	set := func(key, text string) {
		if i, ok := m[key]; ok {
			row.Cells[i] = text
		}
	}
	for _, other := range g.rows[1:] {
		for key, i := range m {
			text := other.sheet.reading.Mapping.cell(other.row, key)
			switch {
			case kindOfKey[key] == isPerson:
			case key == "note":
				row.Cells[i] = written.AddLines(row.Cells[i], text)
			default:
				row.Cells[i] = cmp.Or(row.Cells[i], text)
			}
		}
	}
	if m.cell(row, "trust_ods") == "" {
		set("trust_ods", t.answers.Org)
	}

	if g.sharesRow {
		set("name", g.name)
		set("given_name", "")
		set("family_name", "")
	}
	if g.isSecond {
		for _, key := range []string{"ref", "email", "phone"} {
			set(key, "")
		}
	}

	r := g.rows[0].reader()
	landing, isDated := r.moment(landingDate, r.read.today.AddDate(0, -monthsBack, 0))
	switch day := g.firstDay(); {
	case isDated && landing.yearless && landing.timed:
		set(landingDate, landing.at.Format("2006-01-02 15:04"))
	case isDated && !landing.yearless, day.IsZero():
	case isDated || !strings.ContainsAny(r.text(landingDate), "0123456789"):
		set(landingDate, day.Time().Format(time.DateOnly))
	}
}

// completeArrival adds what only a tracker knows to a row's command.
func (t *Tracker) completeArrival(g *trackedGuest, c *imports.ImportArrival) {
	c.Facts.Nights = g.nightsNeeded(t.today)
	c.HasLeft = g.needsNoSupport(t.today)
	c.Journey = cmp.Or(c.Journey, &arrivals.ImportedJourney{})
	c.Journey.Own = g.own
	hasHome := g.hasOwnHome || g.saysLeft && g.hasLeft(t.today)
	c.Journey.OwnHome = hasHome && len(g.stays) == 0 && !c.HasLeft
	if last := g.lastStay(); last != nil && hasHome && g.hasLeft(t.today) && !c.HasLeft {
		c.Journey.MovedOn = last.nights.To
	}
	c.Journey.BeforeSettle = true

	// Her name will not be kept, so only a key can recognise her in the next import.
	if c.Facts.Import == [16]byte{} && c.Facts.ExpiredBy(t.system, t.today) {
		facts := fmt.Sprint("tracker ", c.Facts.At.Date(), " ", c.Facts.Nights)
		if g.imported.Facts.Import == [16]byte{} {
			t.numbered[facts]++
		}
		c.Facts.Import = cmp.Or(g.imported.Facts.Import, importKey(core.AggregateArrival, "", c.Facts.Org, fmt.Sprint(facts, " ", t.numbered[facts])))
	}
	g.imported = *c
}

// keepRecorded stops what was only assumed about a guest from replacing what her record says.
func (g *trackedGuest) keepRecorded(c *imports.ImportArrival, recorded *core.ArrivalFacts) {
	if g.landing.IsZero() {
		c.Facts.At, c.Alias = recorded.At, ""
		if c.Facts.Nights > 0 {
			c.Facts.Nights = max(0, c.Facts.Nights+int(g.firstDay()-recorded.At.Date()))
		}
	}
	if last := g.lastStay(); last != nil && last.isOpenEnded {
		c.Facts.Nights = 0
	}
}

// trivialRemarks start the remarks about arrivals that would be true of most rows of a tracker.
var trivialRemarks = []string{"There is no landing time", "The list gives the profession as"}

// takeGuests copies what a dry run found.
func (t *Tracker) takeGuests(sheet *trackerSheet, p *Plan) {
	onLine := map[int][]*trackedGuest{}
	for _, row := range p.table.Rows {
		onLine[row.Line] = append(onLine[row.Line], row.tracked)
	}
	for _, row := range p.rows {
		row.tracked.isNew = row.tracked.id.IsZero()
	}
	refuse := func(line int, why string) {
		for _, g := range onLine[line] {
			if !g.isNew && !g.isWithdrawn {
				g.refusal = why
			}
		}
	}
	for _, r := range p.Rejected {
		refuse(r.Line, r.Reason)
	}
	for _, l := range p.LeftOut {
		refuse(l.Line, "This row was left out: "+l.Why+".")
	}

	for _, r := range p.Remarks {
		isTrivial := slices.ContainsFunc(trivialRemarks, func(start string) bool { return strings.HasPrefix(r.Text, start) })
		if r.Line != 0 && !isTrivial {
			t.remark(origin{sheet, &Row{Line: r.Line}}, r.Text)
		}
	}
	for _, alike := range p.Alike {
		t.remark(origin{sheet, &Row{Line: alike.Line}}, alike.String())
	}
	for _, text := range p.Cautions {
		if !strings.Contains(text, "column") {
			t.note("%s", text)
		}
	}
	t.Changes = append(t.Changes, p.Changes...)
	t.askAsPlanned(p)
}
