package report

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// Ledger is what a report of nights provided is made of: the rows of the ledger as grouped, and the one row for all of
// them, with its own number of different people.
type Ledger struct {
	Rows     []nights.Row
	Whole    nights.Row
	By       nights.By
	From, To core.Date // half-open; zero is open
	System   string
	Made     time.Time
	Internal bool
	Org      func(code string) string // an organisation's name
	Group    func(code string) string // a staff group's label

	HostOrg, GuestOrg string // the organisations that it is restricted to, by code
	Rehearsal         bool
	Caveats           Caveats
	UnrecordedByMonth map[core.Date]int // only an internal report shows these

	SeveralTrusts bool         // so the report says that it covers them all
	Supply        []nights.Row // the same nights, grouped only by supply

	Hotels nights.Hotels // only an internal report shows these
}

// NightsRow is a row of the ledger as it may leave the computer.
type NightsRow struct {
	nights.Row
	Published Published
}

// Published returns the ledger's rows and total as they may leave the machine, and how many rows have a figure
// withheld. An internal ledger is as it is.
func (l Ledger) Published() (rows []NightsRow, total Published, suppressed int) {
	var published []Published
	if l.Internal {
		for _, r := range l.Rows {
			published = append(published, Exact(countOf(r)))
		}
		total = Exact(countOf(l.Whole))
	} else {
		counts := make([]Count, len(l.Rows))
		for i, r := range l.Rows {
			counts[i] = traceable(r)
		}
		published, total, suppressed = Publish(counts, traceable(l.Whole))
	}
	if total.Nights == Suppressed() && l.showsTotalAlone() {
		total.Nights = Int(int64(l.Whole.Nights))
		if only, ok := onlyKind(l.Rows); ok && l.By == nights.BySupply {
			row := total
			row.Planned = Suppressed()
			return []NightsRow{{only, row}}, total, suppressed
		}
		if l.By != 0 { // even a row of stars would say whose nights these are, or when
			return nil, total, len(l.Rows)
		}
		return []NightsRow{{l.Whole, total}}, total, suppressed
	}
	rows = make([]NightsRow, len(l.Rows))
	for i, r := range l.Rows {
		rows[i] = NightsRow{r, published[i]}
	}
	return rows, total, suppressed
}

// showsTotalAlone reports whether the total of nights is wide enough to publish, although little else is. It must
// cover the whole scheme, since the start or for 12 months that have all begun.
func (l Ledger) showsTotalAlone() bool {
	const fewestGuests = 3
	year, month, _ := l.Made.In(core.London).Date()
	end := min(cmp.Or(l.To, core.MaxDate), core.NewDate(year, month+1, 1))
	long := l.From.IsZero() || core.DateOf(l.From.Time().AddDate(1, 0, 0)) <= end
	return long && l.HostOrg == "" && l.GuestOrg == "" && l.Whole.People >= fewestGuests
}

// countOf converts a row to a Count. Successive guests of one room count as different people.
func countOf(r nights.Row) Count {
	return Count{
		People: r.People, Nights: r.Nights, SavingPence: int64(r.Saving), RentPence: int64(r.Rent), PlannedPeople: r.PlannedPeople, Planned: r.Planned,
		savingUnknown: r.SavingUnknown(),
	}
}

// traceable is countOf for publication. Nights in a single room identify its host, so they count as one person's,
// however many guests there were.
func traceable(r nights.Row) Count {
	c := countOf(r)
	if r.Rooms < 2 {
		c.People = min(c.People, 1)
	}
	if r.Rent != 0 { // a room that waited for a late guest has rent before it has nights
		c.People = max(c.People, 1)
	}
	return c
}

// WhyWithheld is what to say of a ledger that is Withheld.
func (l Ledger) WhyWithheld() string {
	return "All the figures are hidden because each one covers fewer than 8 people or only one room. " + l.howToWiden() + totalNote
}

// howToWiden is empty if the report already covers all dates.
func (l Ledger) howToWiden() string {
	if l.From.IsZero() && l.To.IsZero() {
		return ""
	}
	return "A longer period may show more. "
}

const totalNote = "With 3 or more guests, the whole scheme’s total of nights is shown for all dates, or for 12 months or more."

// Withheld reports whether nothing but stars is left of the nights when the
// report leaves the machine.
func (l Ledger) Withheld() bool {
	rows, total, suppressed := l.Published()
	if suppressed == 0 && !total.Suppressed() {
		return false
	}
	tells := func(p Published) bool {
		nights, slept := p.Nights.Number()
		planned, agreed := p.Planned.Number()
		return slept && nights > 0 || agreed && planned > 0
	}
	return !tells(total) && !slices.ContainsFunc(rows, func(r NightsRow) bool { return tells(r.Published) })
}

// Late says that nights were noted after the period; empty where none was. They
// are often one person's, so only an internal report has their number.
func (l Ledger) Late() string {
	n := l.Whole.NotedLater
	if n > 0 && !l.Internal {
		n = -1
	}
	return nights.NotedLaterWords(n, l.To)
}

// FileName returns the report's file name, with its period and without an extension.
func (l Ledger) FileName() string { return l.fileName("nights", "hosts") }

func (l Ledger) fileName(name, providers string) string {
	if l.Internal {
		name = "internal-" + name
	}
	if l.HostOrg != "" {
		name += "-" + providers + "-" + l.HostOrg
	}
	if l.GuestOrg != "" {
		name += "-guests-" + l.GuestOrg
	}
	last := l.To - 1
	if l.To.IsZero() {
		last = core.NewDate(l.Made.In(core.London).Date())
	}
	if l.From.IsZero() {
		return name + "-up-to-" + last.String()
	}
	return name + "-" + l.From.String() + "-to-" + last.String()
}

// Nights returns the report of nights provided: one table, grouped as the ledger is, and a bar a month where it is by
// month alone.
func Nights(l Ledger) Report {
	rows, total, _ := l.Published()
	columns := l.columns("Host organisation")
	t := &Table{Caption: "Nights provided", Columns: append(columns,
		Column{Title: "Nights slept", Align: AlignRight}, Column{Title: "Nights planned", Align: AlignRight}, Column{Title: "People", Align: AlignRight},
		Column{Title: "Rent agreed", Align: AlignRight}, Column{Title: "Saved against the area average", Align: AlignRight})}
	for _, r := range rows {
		t.Rows = append(t.Rows, append(l.keys(r.Row), figures(r.Published)...))
	}
	if len(columns) > 0 {
		last := make([]Cell, len(columns))
		last[0] = Text("Total")
		t.Total = append(last, figures(total)...)
	} else {
		t.Rows = [][]Cell{figures(total)}
	}
	r := l.titled("Nights provided", l.period("All dates")+l.scope("hosts"))
	r.Notes = []string{
		"“Nights slept” are nights that guests have stayed, up to the date of this report. " +
			"“Nights planned” are future nights that have been agreed. " +
			"If several people share a room, each night is counted once.",
		"The saving is the area’s average rent for the nights that guests have stayed, minus all the agreed rent. " +
			"The average comes from the rent cap that applied when the rent was set. " +
			"If the rent includes bills or meals, the rent cap’s extra amounts for these are added to the average. " +
			"No saving is counted for an imported stay if Settle has no average for its place and time.",
	}
	r.Notes = append(r.Notes, l.SavingNotes()...)
	r.Sections = []Section{{Table: t}}
	for _, words := range []string{l.hotelWords(), l.staffHomesSentence(), l.Caveats.Uncounted(l.Internal), l.Caveats.Assumed(l.Internal), l.Late()} {
		if words != "" {
			r.Sections[0].Paragraphs = append(r.Sections[0].Paragraphs, words)
		}
	}
	if l.Internal {
		r.Subtitle = l.headline() + " " + r.Subtitle + "."
	} else { // people are rounded also where nothing is withheld
		r.Notes = append(r.Notes, SuppressionNote, totalNote, InternalHasAll+" "+AskForInternal, CompareNote)
	}
	if l.By == nights.ByMonth {
		r.Sections[0].Chart = l.monthChart(rows)
	}
	return r
}

// hotelWords is empty for a report about one organisation's hosts, because a hotel has none.
func (l Ledger) hotelWords() string {
	if !l.Internal || l.HostOrg != "" {
		return ""
	}
	return l.Hotels.Words()
}

// headline gives the exact total, so it is only for an internal report.
func (l Ledger) headline() string {
	words := "Total: " + plural.Of(l.Whole.Nights, "night") + " for " + plural.Count(l.Whole.People, "person", "people")
	if l.Whole.Planned > 0 {
		words += ", with " + Int(int64(l.Whole.Planned)).String() + " more planned"
	}
	return words + "."
}

// ChartMonths returns the first day of every month that a chart shows, given those that have nights. It covers the
// period, or up to now if that has no end, but has under a year of empty months at either side.
func (l Ledger) ChartMonths(withNights iter.Seq[core.Date]) (months []core.Date) {
	known := slices.Sorted(withNights)
	if len(known) == 0 {
		return nil
	}
	const mostEmpty = 11
	first, last := known[0], known[len(known)-1]
	start := cmp.Or(l.From, first)
	end := max(last+1, cmp.Or(l.To, core.NewDate(l.Made.In(core.London).Date())+1))
	for month := addMonths(first, -mostEmpty); month < end && month <= addMonths(last, mostEmpty); month = addMonths(month, 1) {
		if addMonths(month, 1) > start {
			months = append(months, month)
		}
	}
	return months
}

func addMonths(first core.Date, months int) core.Date {
	return core.DateOf(first.Time().AddDate(0, months, 0))
}

// monthChart is nil if it would only have stars and zeros. A hidden month keeps its star. An empty one
// reveals nothing new, because the table has no row for it.
func (l Ledger) monthChart(rows []NightsRow) *Chart {
	bars := map[core.Date]Bar{}
	if l.Internal {
		for month, nights := range l.UnrecordedByMonth {
			bars[month] = Bar{Value: Int(0), Unrecorded: nights}
		}
	}
	for _, row := range rows {
		bars[row.Month] = Bar{Value: row.Published.Nights, Unrecorded: bars[row.Month].Unrecorded}
	}
	chart := &Chart{Title: "Nights slept by month", Unit: "nights"}
	for _, month := range l.ChartMonths(maps.Keys(bars)) {
		bar, hasNights := bars[month]
		if !hasNights {
			bar.Value = Int(0)
		}
		bar.Label = month.Time().Format("Jan 2006")
		chart.Bars = append(chart.Bars, bar)
	}
	if !slices.ContainsFunc(chart.Bars, func(b Bar) bool { return b.fullLength() > 0 }) {
		return nil
	}
	return chart
}

// titled returns an empty report that says whose figures these are.
func (l Ledger) titled(title, subtitle string) Report {
	system := SystemOf(command.Me{System: l.System, Rehearsal: l.Rehearsal})
	return Report{Title: title, Subtitle: subtitle, System: system, Made: l.Made.In(core.London), Internal: l.Internal, Practice: l.Rehearsal}
}

func figures(p Published) []Cell { return []Cell{p.Nights, p.Planned, p.People, p.Rent, p.Saving} }

func (l Ledger) columns(hosts string) []Column {
	out := []Column{}
	for _, c := range []struct {
		by    nights.By
		title string
	}{
		{nights.ByMonth, "Month"},
		{nights.ByHostOrg, hosts},
		{nights.ByGuestOrg, "Guest organisation"},
		{nights.ByArea, "Rental area"},
		{nights.ByGroup, "Staff group"},
		{nights.BySupply, "Type of room"},
	} {
		if l.By&c.by != 0 {
			out = append(out, Column{Title: c.title})
		}
	}
	return out
}

func (l Ledger) keys(r nights.Row) []Cell {
	out := []Cell{}
	if l.By&nights.ByMonth != 0 {
		out = append(out, Text(r.Month.Time().Format("January 2006")))
	}
	if l.By&nights.ByHostOrg != 0 {
		out = append(out, Text(l.Org(r.HostOrg)))
	}
	if l.By&nights.ByGuestOrg != 0 {
		out = append(out, Text(l.Org(r.GuestOrg)))
	}
	if l.By&nights.ByArea != 0 {
		out = append(out, Text(r.Area))
	}
	if l.By&nights.ByGroup != 0 {
		out = append(out, Text(l.Group(r.Group)))
	}
	if l.By&nights.BySupply != 0 {
		out = append(out, Text(SupplyLabel(r.Supply)))
	}
	return out
}

func (l Ledger) scope(hosts string) (words string) {
	if l.HostOrg != "" {
		words += ", " + hosts + " from " + l.Org(l.HostOrg)
	}
	if l.GuestOrg != "" {
		words += ", guests from " + l.Org(l.GuestOrg)
	} else if l.SeveralTrusts {
		words += ", guests from all trusts"
	}
	return words
}

func (l Ledger) period(unbounded string) string {
	switch {
	case l.From.IsZero() && l.To.IsZero():
		return unbounded
	case l.To.IsZero():
		return "From " + l.From.Long()
	case l.From.IsZero():
		return "Up to " + (l.To - 1).Long()
	}
	return l.From.Long() + " to " + (l.To - 1).Long()
}
