package intake_test

import (
	"bytes"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports/intake"
)

// A trialFormat is a number format, with values of which it shows every digit.
type trialFormat struct {
	builtin int
	code    string
	value   func(*rand.Rand) float64
}

func trialFormats() []trialFormat {
	between := func(low, high int64, parts float64) func(*rand.Rand) float64 {
		return func(r *rand.Rand) float64 { return float64(low+r.Int64N(high-low)) / parts }
	}
	const day = 24 * 60 * 60
	moment := func(r *rand.Rand) float64 { // often just before midnight, and never in the first minute, which Settle does not write
		return float64(46000+r.IntN(1000)) + float64([]int{60 + r.IntN(day-60), day - 1 - r.IntN(60)}[r.IntN(2)])/day
	}
	phone := between(7_700_900_000, 7_700_901_000, 1)
	return []trialFormat{
		{value: between(-500, 3000, 1)},
		{value: between(-99_999, 999_999, 1000)},
		{value: phone},
		{builtin: 1, value: between(447_700_900_000, 447_700_901_000, 1)},
		{builtin: 3, value: between(0, 9_999_999, 1)},
		{builtin: 4, value: between(0, 999_999, 100)},
		{builtin: 9, value: between(0, 101, 100)},
		{builtin: 10, value: between(0, 10_001, 10_000)},
		{code: `0.0%`, value: between(0, 1001, 1000)},
		{code: `00000\ 000000`, value: phone},
		{code: `"R"000`, value: between(1, 2000, 1)},
		{code: `00\:00`, value: between(0, 2400, 1)},
		{code: `"£"#,##0.00" pcm"`, value: between(0, 199_999, 100)},
		{code: `[$£-809]#,##0.00;[RED]\-[$£-809]#,##0.00`, value: between(0, 199_999, 100)},
		{code: `0" weeks"`, value: between(-20, 60, 1)},
		{code: `yyyy\-mm\-dd`, value: between(46000, 47000, 1)},
		{code: `yyyy\-mm\-dd`, value: func(r *rand.Rand) float64 { return float64(46000+r.IntN(1000)) + (day-1.0)/day }},
		{code: `yyyy\-mm\-dd"T"hh:mm`, value: moment},
		{code: `hh:mm`, value: between(1, day, day)},
	}
}

// storedAs writes a number as Excel, LibreOffice or Google Sheets stores it.
func storedAs(r *rand.Rand, n float64) string {
	google := strconv.FormatFloat(n, 'f', -1, 64)
	if n >= 1e7 {
		google = strings.NewReplacer("E+0", "E", "E+", "E").Replace(strconv.FormatFloat(n, 'E', -1, 64))
	} else if !strings.Contains(google, ".") {
		google += ".0"
	}
	return []string{strconv.FormatFloat(n, 'G', 17, 64), strconv.FormatFloat(n, 'G', 15, 64), google}[r.IntN(3)]
}

// undecorated removes what Settle does not write: the pound sign, separators and the decimals of a whole number.
var undecorated = strings.NewReplacer("£", "", ",", "", ".00 ", " ", ".00%", "%", ".0%", "%", ".00\n", "\n")

func TestCellsReadAsExcelizeShowsThem(t *testing.T) {
	const sheet, rows = "Sheet1", 100
	for seed := range expect.Rounds(uint64(20)) {
		r, book, formats := rand.New(rand.NewPCG(seed, 7)), excelize.NewFile(), trialFormats()
		expect.NoError(t, book.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: new(seed%2 == 1)}))
		expect.NoError(t, book.SetSheetRow(sheet, "A1", &[]string{"Name", "Arrival date", "Notes"}))
		stored := make([]string, rows)
		for i := range rows {
			line, f := strconv.Itoa(i+2), formats[r.IntN(len(formats))]
			style := &excelize.Style{NumFmt: f.builtin}
			if f.code != "" {
				style.CustomNumFmt = &f.code
			}
			id, err := book.NewStyle(style)
			expect.NoError(t, err)
			stored[i] = storedAs(r, f.value(r))
			others := []any{true, false, "007", "1.0", "Zoë <&> O’Neil", "two\nlines", "a_x0041_b"}
			expect.NoError(t, book.SetSheetRow(sheet, "A"+line, &[]any{"Mina Rao", nil, others[r.IntN(len(others))]}))
			expect.NoError(t, book.SetCellDefault(sheet, "B"+line, stored[i]))
			expect.NoError(t, book.SetCellStyle(sheet, "B"+line, "B"+line, id))
		}
		var file bytes.Buffer
		expect.NoError(t, book.Write(&file))
		table, err := intake.ReadList("list", file.Bytes(), "", nil)
		expect.NoError(t, err)
		shown, err := book.GetRows(sheet)
		expect.NoError(t, err)
		expect.NoError(t, book.Close())
		expect.Len(t, table.Rows, rows)
		for i, row := range table.Rows {
			want := shown[i+1]
			want[1] = strings.TrimSpace(undecorated.Replace(want[1] + "\n"))
			expect.Equal(t, row.Cells, want, "seed ", seed, ", stored ", stored[i])
		}
	}
}
