package report_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/report"
)

func withFront(points int) report.Report {
	table := func(title, text string) *report.Table {
		columns := []report.Column{{Title: title}, {Title: "Owner"}}
		return &report.Table{Columns: columns, Shares: []float64{3, 1}, Rows: [][]report.Cell{{report.Text(text), report.Text("=Ada")}}}
	}
	return report.Report{Title: "Paper", Front: 2, Sections: []report.Section{
		{Heading: "Summary", Bullets: true, Paragraphs: slices.Repeat([]string{"Note <this>."}, points)},
		{Heading: "Next steps", Table: table("Action", strings.Repeat("Meet every flight. ", 6))},
		{Heading: "Details", Table: table("Pledge", "Ask")},
	}}
}

func TestAFullFrontPageContinuesInsteadOfShrinking(t *testing.T) {
	for points, frontPages := range map[int]int{1: 1, 30: 1, 44: 2, 60: 2} {
		_, drawn := pages(t, withFront(points))
		expect.Len(t, drawn, 2, points)
		expect.Equal(t, bytes.Contains(drawn[frontPages-1], drawnText("Meet every flight")), true, points)
		expect.Equal(t, bytes.Contains(drawn[1], drawnText("Details")), true, points)
	}
}

func TestEveryPageOfAPracticeDocumentSaysThatItIsMadeUp(t *testing.T) {
	for _, handout := range []float64{0, 12} {
		for _, practice := range []bool{true, false} {
			r := withFront(60)
			r.Handout, r.Practice = handout, practice
			_, drawn := pages(t, r)
			expect.AtLeast(t, len(drawn), 2)
			for _, page := range drawn {
				expect.Equal(t, bytes.Contains(page, drawnText("made up")), practice)
			}
			var html, csv strings.Builder
			expect.NoError(t, report.WriteHTML(&html, r))
			expect.Equal(t, strings.Contains(html.String(), report.PracticeMark+"</b>"), practice)
			expect.Equal(t, strings.Contains(html.String(), `content: "`+report.PracticeMark), practice)
			expect.NoError(t, report.WriteCSV(&csv, r, report.CSV{}))
			expect.Lacks(t, csv.String(), "made up")
		}
	}
}

func TestTheFrontPageIsTheFirstSheet(t *testing.T) {
	var b bytes.Buffer
	expect.NoError(t, report.WriteXLSX(&b, withFront(1)))
	f, err := excelize.OpenReader(&b)
	expect.NoError(t, err)
	defer f.Close()
	expect.Equal(t, f.GetSheetList(), []string{"Summary", "Details", "About"})
	rows, err := f.GetRows("Summary")
	expect.NoError(t, err)
	expect.Equal(t, slices.Concat(rows[4:9]...), []string{"Summary", "• Note <this>.", "Next steps", "Action", "Owner"})
	expect.Equal(t, rows[9][1], "=Ada")
}

func TestTheFrontPageInTextHTMLAndCSV(t *testing.T) {
	var text, html, csv strings.Builder
	expect.NoError(t, report.WriteTable(&text, withFront(1)))
	expect.Contains(t, text.String(), "\n- Note <this>.\n")
	expect.Equal(t, strings.Count(text.String(), "flight."), 6)
	for line := range strings.SplitSeq(text.String(), "\n") {
		expect.AtMost(t, utf8.RuneCountInString(line), 80, line)
	}
	expect.NoError(t, report.WriteHTML(&html, withFront(1)))
	expect.Contains(t, html.String(), "<li>Note &lt;this&gt;.</li>")
	expect.Equal(t, strings.Count(html.String(), `<section class="front">`), 2)
	expect.NoError(t, report.WriteCSV(&csv, withFront(1), report.CSV{}))
	expect.Equal(t, csv.String(), "Details,\r\nPledge,Owner\r\nAsk,'=Ada\r\n")
}

func TestTheLastSectionsOfAFullFrontPageOpenTheNext(t *testing.T) {
	r := withFront(46)
	r.Sections[0].Lead = true
	_, drawn := pages(t, r)
	expect.Len(t, drawn, 2)
	for page, text := range []string{"Note <this>.", "Meet every flight"} {
		expect.Equal(t, bytes.Contains(drawn[page], drawnText(text)), true, text)
	}
}

func TestTablesAreSplitToKeepWithinTheWantedPages(t *testing.T) {
	r := withFront(1)
	long := r.Sections[2]
	long.Table.Rows = slices.Repeat(long.Table.Rows, 20)
	r.Sections = append(r.Sections, long, long)
	for wanted, got := range map[int]int{0: 4, 4: 4, 3: 3} {
		r.Pages = wanted
		_, drawn := pages(t, r)
		expect.Len(t, drawn, got, wanted)
	}
}
