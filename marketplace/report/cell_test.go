package report_test

import (
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/report"
)

func TestPercentagesAndRatingsKeepTheirMeaning(t *testing.T) {
	r := single()
	r.Sections[0].Paragraphs = []string{"People who landed in 2026."}
	r.Sections[0].Table.Rows = [][]report.Cell{{report.Percent(80)}, {report.Tenths(197)}, {report.Rated("<No>", report.Red)}}
	f := workbook(t, r)
	for at, want := range map[string][2]string{
		"A4": {"People who landed in 2026.", "People who landed in 2026."}, "A6": {"0.80", "80%"}, "A7": {"0.197", "19.7%"},
	} {
		raw, err := f.GetCellValue("Figures", at, excelize.Options{RawCellValue: true})
		expect.NoError(t, err)
		shown, err := f.GetCellValue("Figures", at)
		expect.NoError(t, err)
		expect.Equal(t, [2]string{raw, shown}, want)
	}
	number, err := f.GetCellStyle("Figures", "A8")
	expect.NoError(t, err)
	style, err := f.GetStyle(number)
	expect.NoError(t, err)
	expect.Equal(t, style.Fill.Color, []string{"F7D4D1"})

	var page strings.Builder
	expect.NoError(t, report.WriteHTML(&page, r))
	expect.Contains(t, page.String(), `<span class="rated red">&lt;No&gt;</span>`)
	expect.Contains(t, page.String(), "19.7%")
}

func TestCells(t *testing.T) {
	for _, c := range []struct {
		name string
		cell report.Cell
		want string
	}{
		{"text", report.Text("Guildford"), "Guildford"},
		{"number", report.Int(1234567), "1,234,567"},
		{"small number", report.Int(999), "999"},
		{"negative number", report.Int(-1234), "-1,234"},
		{"least number", report.Int(-1 << 63), "-9,223,372,036,854,775,808"},
		{"money", report.Pence(11852), "£118.52"},
		{"pennies", report.Pence(5), "£0.05"},
		{"thousands of pounds", report.Pence(123456789), "£1,234,567.89"},
		{"owed", report.Pence(-5), "-£0.05"},
		{"day", report.Date(day(2026, 12, 7)), "7 December 2026"},
		{"no day", report.Date(time.Time{}), ""},
		{"withheld", report.Suppressed(), "*"},
		{"nothing", report.Cell{}, ""},
	} {
		if got := c.cell.String(); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}
