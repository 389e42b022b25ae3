package report_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

func ledger(internal bool) report.Ledger {
	month := func(m time.Month, given, people int) nights.Row {
		return nights.Row{
			Month: core.NewDate(2026, m, 1), Nights: given, People: people, Rooms: people, Stays: people, Rent: core.Pence(given) * 1500,
			Average: core.Pence(given) * 1868, Saving: core.Pence(given) * 368, Planned: 10, PlannedPeople: 9,
		}
	}
	return report.Ledger{
		Rows: []nights.Row{month(time.September, 120, 12), month(time.October, 31, 3), month(time.November, 140, 11)},
		Whole: nights.Row{
			Nights: 291, People: 21, Rooms: 14, Stays: 26, Rent: 291 * 1500, Average: 291 * 1868, Saving: 291 * 368, Planned: 30, PlannedPeople: 20,
		},
		By: nights.ByMonth, From: core.NewDate(2026, time.September, 1), To: core.NewDate(2026, time.December, 1),
		System: "Surrey rehearsal", Made: time.Date(2026, 11, 21, 9, 0, 0, 0, time.UTC), Internal: internal,
		Org: func(code string) string { return code }, Group: func(code string) string { return code },
	}
}

func TestASmallMonthIsWithheldAndSoIsWhatWouldGiveItAway(t *testing.T) {
	rows, total, suppressed := ledger(false).Published()
	if got := rows[1].Published.Nights.String(); got != report.Star {
		t.Errorf("three people's nights are published as %s", got)
	}
	shown := 0
	for _, r := range rows {
		if !r.Published.Suppressed() {
			shown++
		}
	}
	if shown == 2 && !total.Suppressed() {
		t.Error("the withheld month is the total less the other two")
	}
	if suppressed < 2 {
		t.Errorf("%d rows are said to be withheld, want at least 2", suppressed)
	}
}

func TestASharedReportWarnsOnceAgainstComparing(t *testing.T) {
	for internal, want := range map[bool]int{false: 1, true: 0} {
		l := ledger(internal)
		help := report.Help{Scope: l}
		help.Rows = append(help.Rows, help.Whole)
		for _, r := range []report.Report{report.Nights(l), help.AddTo(report.Nights(l))} {
			if got := strings.Count(strings.Join(r.Notes, " "), report.CompareNote); got != want {
				t.Errorf("internal %t: the warning appears %d times, want %d", internal, got, want)
			}
		}
	}
}

func TestAnInternalReportIsExactAndMarked(t *testing.T) {
	r := report.Nights(ledger(true))
	var out strings.Builder
	if err := report.WriteTable(&out, r); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"October 2026", "31", "291", report.InternalMark, "1 September 2026 to 30 November 2026"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the report does not say %q:\n%s", want, out.String())
		}
	}
	if strings.Contains(out.String(), report.Star) {
		t.Errorf("an internal report withholds figures:\n%s", out.String())
	}
}

func TestNightsInOneRoomPointToItsHostAndAreWithheld(t *testing.T) {
	l := ledger(false)
	l.Rows[0].Rooms = 1
	rows, _, _ := l.Published()
	if !rows[0].Published.Suppressed() {
		t.Error("one host's nights are published")
	}
}

func TestAnInternalReportCountsPeopleAsPeople(t *testing.T) {
	l := ledger(true)
	l.Rows = []nights.Row{{Month: core.NewDate(2026, 3, 1), Nights: 15, People: 3, Rooms: 1, Stays: 3}}
	l.Whole = l.Rows[0]
	rows, total, _ := l.Published()
	if got := rows[0].Published.People.String() + " " + total.People.String(); got != "3 3" {
		t.Errorf("three people in one room, one after the other, are counted as %s", got)
	}
	l.Internal = false
	if rows, _, _ = l.Published(); rows[0].Published.People.Kind() != report.KindSuppressed || !l.Withheld() {
		t.Error("what leaves the machine points to one host")
	}
	if report.Nights(l).Sections[0].Chart != nil {
		t.Error("a chart shows stars alone")
	}
	if ledger(false).Withheld() || report.Nights(ledger(false)).Sections[0].Chart == nil {
		t.Error("a report with figures is taken for one of stars")
	}
}

func TestAFileIsCalledAfterItsPeriod(t *testing.T) {
	l := ledger(false)
	whole := l
	whole.From, whole.To, whole.Internal = 0, 0, true
	for want, l := range map[string]report.Ledger{"nights-2026-09-01-to-2026-11-30": l, "internal-nights-up-to-2026-11-21": whole} {
		if got := l.FileName(); got != want {
			t.Errorf("it is called %s, not %s", got, want)
		}
	}
}

func TestASmallSchemeCanShareItsTotalOfNights(t *testing.T) {
	yearAgo := core.NewDate(2025, time.November, 1)
	for name, c := range map[string]struct {
		change func(*report.Ledger)
		want   string
	}{
		"since the start":      {func(*report.Ledger) {}, "112"},
		"not grouped":          {func(l *report.Ledger) { l.By = 0 }, "112"},
		"12 months":            {func(l *report.Ledger) { l.From, l.To = yearAgo, yearAgo+365 }, "112"},
		"a day less":           {func(l *report.Ledger) { l.From, l.To = yearAgo, yearAgo+364 }, "*"},
		"months still to come": {func(l *report.Ledger) { l.From, l.To = yearAgo+300, yearAgo+900 }, "*"},
		"2 guests":             {func(l *report.Ledger) { l.Whole.People = 2 }, "*"},
		"one trust's hosts":    {func(l *report.Ledger) { l.HostOrg = "RA2" }, "*"},
		"one trust's guests":   {func(l *report.Ledger) { l.GuestOrg = "RA2" }, "*"},
	} {
		t.Run(name, func(t *testing.T) {
			l := ledger(false)
			l.From, l.To = 0, 0
			l.Whole = nights.Row{Nights: 112, People: 3, Rooms: 2, Rent: 176000, Saving: 900}
			c.change(&l)
			l.Rows = []nights.Row{l.Whole}
			rows, total, _ := l.Published()
			expect.Equal(t, total.Nights.String(), c.want)
			expect.Equal(t, total.People.String()+total.Rent.String()+total.Saving.String(), "***")
			expect.Equal(t, l.Withheld(), c.want == "*")
			if l.By != 0 && !l.Withheld() {
				expect.Len(t, rows, 0)
			}
			var file strings.Builder
			expect.NoError(t, report.WriteCSV(&file, report.Nights(l), report.CSV{}))
			expect.Contains(t, file.String(), c.want)
			expect.NoError(t, report.WritePDF(&file, report.Nights(l)))
			expect.NoError(t, report.WriteXLSX(&file, report.Nights(l)))
		})
	}
}

func TestStaysThatCrossMonthsDoNotHideTheTotalOfPeople(t *testing.T) {
	busy, quiet := report.Count{People: 30, Nights: 600}, report.Count{People: 9, Nights: 90}
	_, total, _ := report.Publish([]report.Count{busy, busy, quiet, {People: 1, Nights: 10}}, report.Count{People: 40, Nights: 1300})
	expect.Equal(t, total.People, report.Int(40))
}

func TestAChartShowsEmptyMonthsAndKeepsHiddenOnesAsStars(t *testing.T) {
	l := ledger(false)
	l.Rows[2].Month = core.NewDate(2026, time.December, 1)
	l.Rows[2].Nights, l.Whole.Nights = 240, 391
	l.From, l.To = core.NewDate(2026, time.August, 15), core.NewDate(2027, time.February, 1)
	var bars []string
	for _, bar := range report.Nights(l).Sections[0].Chart.Bars {
		bars = append(bars, bar.Label+" "+bar.Value.String())
	}
	expect.Equal(t, bars, []string{"Aug 2026 0", "Sep 2026 *", "Oct 2026 *", "Nov 2026 0", "Dec 2026 240", "Jan 2027 0"})

	l.From, l.To = core.NewDate(2000, time.January, 1), core.NewDate(2090, time.January, 1)
	expect.Len(t, report.Nights(l).Sections[0].Chart.Bars, 11+4+11)
}

func TestOnlyAnInternalReportStartsWithTheExactTotal(t *testing.T) {
	expect.Equal(t, report.Nights(ledger(true)).Subtitle, "Total: 291 nights for 21 people, with 30 more planned. 1 September 2026 to 30 November 2026.")
	expect.Equal(t, report.Nights(ledger(false)).Subtitle, "1 September 2026 to 30 November 2026")
}
