package intake_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"html"
	"io"
	"math/rand/v2"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports/intake"
)

// rawBook packs the XML of one sheet as a strict workbook. Style 1 is struck through, and style 2 has the number format.
func rawBook(t testing.TB, sheet, format string) []byte {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for name, content := range map[string]string{
		"xl/workbook.xml": `<x:workbook xmlns:x="http://purl.oclc.org/ooxml/spreadsheetml/main"><x:sheets>` +
			`<x:sheet name='List' sheetId="1" rel:id="a"/></x:sheets></x:workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="a" Target="/xl/list.xml"/></Relationships>`,
		"xl/list.xml":                `<?xml version="1.0"?><worksheet>` + sheet + `</worksheet>`,
		"xl/_rels/list.xml.rels": `<Relationships><Relationship Id="web" Target="https://surgery.example.org/register?a=1&amp;b=2"/>` +
			`<Relationship Id="mail" Target="mailto:mina@example.org?subject=Hello"/>` +
			`<Relationship Id="file" Target="file:///C:/forms/register.docx"/></Relationships>`,
		"xl/sharedStrings.xml": "<sst><si><t>" + strings.Repeat("a", 30_000) + "</t></si></sst>",
		"xl/styles.xml": `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="` + html.EscapeString(format) + `"/></numFmts>` +
			`<fonts><font><strike val="0"/></font><font><strike/></font></fonts><cellStyleXfs><xf fontId="1"/></cellStyleXfs>` +
			`<cellXfs><xf/><xf fontId="1"/><xf numFmtId="164"/></cellXfs></styleSheet>`,
	} {
		w, err := z.Create(name)
		expect.NoError(t, err)
		_, err = io.WriteString(w, content)
		expect.NoError(t, err)
	}
	expect.NoError(t, z.Close())
	return b.Bytes()
}

// rawRow writes texts as cells. ~ strikes one through, and XML stays as it is.
func rawRow(cells ...string) string {
	for i, c := range cells {
		if !strings.HasPrefix(c, "<c") {
			cells[i] = fmt.Sprintf(`<c t="inlineStr" s="%d"><is><t>%s</t></is></c>`, strings.Count(c, "~"), strings.TrimPrefix(c, "~"))
		}
	}
	return "<row>" + strings.Join(cells, "") + "</row>"
}

func TestEachCellHasItsOwnFormat(t *testing.T) {
	for _, c := range [][3]string{
		{`"£"#,##0.00" pcm"`, "1390", "1390 pcm"},
		{`[$£-809]0\ \p\w;[Red]\-0`, "90.5", "90.5 pw"},
		{`0"/month"`, "390", "390/month"},
		{`General" weeks"`, "6", "6 weeks"},
		{`[>=200]0" pcm";0" pw"`, "90", "90 pw"},
		{`_-"£"* #,##0.00_-;\-0;"-"??;@`, "90.5", "90.50"},
		{`[$€-2]\ 0`, "90", "€ 90"},
		{`00\:00`, "605", "06:05"},
		{`0.00`, "20.3", "20.30"},
		{`hhmm"hrs"`, "0.25", "06:00"},
		{`hh:mm" UTC"`, "0.25", "06:00 UTC"},
		{`[h]:mm`, "1.25", "06:00 +1"},
		{`[$-409]h:mm\ AM/PM`, "0.75", "18:00"},
		{`hh:mm`, "2035", "2035"},
		{`[$-F800]dddd\,\ mmmm\ dd`, "46436", "2027-02-18"},
		{`mmm\-yy`, "46419", "(1) February 2027"},
		{`00000\ 000000`, "7700900123", "07700 900123"},
		{`# ?/?`, "1.5", "1.5"},
		{`General`, "1.0", "1"},
		{`General`, "7.700900123E9", "7700900123"},
		{`General`, "4.477009001E11", "447700900100"},
		{`General`, "07700900123", "07700900123"},
		{`General`, "5.5511151231257827E-17", "0"},
		{`General`, "1E+300", "1E+300"},
		{`General`, "NaN", "NaN"},
		{`00000\ 000000`, "7.700900123E9", "07700 900123"},
		{`00\:00`, "605.0", "06:05"},
		{`0.0%`, "0.253", "25.3%"},
		{`0%`, "7.0000000000000007E-2", "7%"},
		{`0%`, "1", "100%"},
		{`0.0"%"`, "25.3", "25.3%"},
		{`0.0,"k"`, "5200", "5200"},
		{`0" weeks"`, "-2.0", "-2 weeks"},
		{`0_);\(0\)`, "-14", "-14"},
		{`dd/mm/yyyy`, "46401.999988425923", "2027-01-14"},
		{`dd/mm/yyyy`, "46401.99999998843", "2027-01-14"},
		{`dd/mm/yyyy`, "46401.999999999993", "2027-01-15"},
		{`dd/mm/yyyy hh:mm`, "46401.999988425923", "2027-01-14T23:59"},
		{`hh:mm`, "0.999988425923", "23:59"},
		{`hh:mm`, "0.43732638888", "10:29"},
		{`hh:mm`, "0.857638", "20:35"},
	} {
		sheet := rawRow("Name", "Notes") + strings.Repeat(rawRow("Mina", "<c><v>7</v></c>"), 250) + rawRow("Tayo", `<c s="2"><v>`+c[1]+"</v></c>")
		table, err := intake.ReadList("list", rawBook(t, sheet, c[0]), "", nil)
		expect.NoError(t, err)
		expect.Equal(t, []string{table.Rows[0].Cells[1], table.Rows[250].Cells[1]}, []string{"7", c[2]}, c[0])
	}
}

func TestWhatAWorkbookShowsOfARow(t *testing.T) {
	const mina, day = "Mina+Rao 2027-02-18 12:00", "18/02/2027"
	o := newOffice(t)
	for name, c := range map[string]struct{ rows, marked, want, says string }{
		"crossed out":         {rawRow("~Mina Rao", "~"+day), "", "", "left out because it is crossed out"},
		"only the name":       {rawRow("~Mina Rao", day), "", "", "left out because it is crossed out"},
		"wanted all the same": {rawRow("~Mina Rao", "~"+day), intake.MarkedImport, mina, "crossed out"},
		"only the date":       {rawRow("Mina Rao", "~"+day), "", "", "is crossed out. Enter the correct details"},
		"an old date in the cell": {
			rawRow("Mina Rao", `<c t="inlineStr"><is><r><rPr><strike/></rPr><t>14/01/2027</t></r><r><t> `+day+`</t></r></is></c>`), "", mina, "ignored the crossed-out text",
		},
		"the same by the cell's font": {
			rawRow("Mina Rao", `<c s="1" t="inlineStr"><is><r><t>14/01/2027</t></r><r><rPr/><t> `+day+`</t></r></is></c>`), "", mina, "ignored the crossed-out text",
		},
		"hidden":                {`<row hidden="true"` + rawRow("Mina Rao", day)[4:], "", mina, "hidden in the spreadsheet"},
		"hidden, unwanted":      {`<row ht="0"` + rawRow("Mina Rao", day)[4:], intake.MarkedSkip, "", "left out because it is hidden"},
		"a hidden column":       {`<cols><col min="2" max="2" hidden="1"/></cols>` + rawRow("Mina Rao", day), "", mina, "column is hidden"},
		"a strict date":         {rawRow("Mina Rao", `<c t="d"><v>2027-02-18T11:59:59.9999</v></c>`), "", mina, ""},
		"a text stored twice":   {rawRow(`<c t="inlineStr"><v>Mina Rao</v><is><t>Mina Rao</t></is></c>`, day), "", mina, ""},
		"the text comes first":  {rawRow(`<c t="inlineStr"><is><t>Mina Rao</t></is><v>0</v></c>`, day), "", mina, ""},
		"a number stored twice": {rawRow("Mina Rao", `<c><v>46436</v><is><t>18 Feb</t></is></c>`), "", mina, ""},
		"a day's last second":   {rawRow("Mina Rao", `<c><v>46436.999988425923</v></c>`), "", mina, ""},
		"formulas giving 0.0":   {rawRow("Mina Rao", day) + rawRow("<c><f>A1</f><v>0.0</v></c>", "<c><f>A1</f><v>0.0</v></c>"), "", mina, "left out 1 row"},
		"escapes":               {rawRow("&#77;i<!-- <t> -->na_x0020_<![CDATA[Rao]]>", day), "", mina, ""},
		"merged":                {rawRow("~Tayo Oni", day) + rawRow("Mina Rao") + `<x:mergeCell ref="B2:B1048576" />`, "", mina, ""},
		"empty formulas":        {rawRow("Mina Rao", day) + strings.Repeat(rawRow(`<c t="str"><f>A1</f><v> </v></c>`), 120_000), "", mina, ""},
		"formulas giving 0":     {rawRow("Mina Rao", day) + strings.Repeat(rawRow("<c><f>A1</f><v>0</v></c>", `<c t="e"><f>A1</f><v>#N/A</v></c>`), 3), "", mina, "show 0 or an error. Settle has left out 3 rows"},
		"never calculated":      {rawRow("<c><f>Other!A1</f></c>", "<c><f>Other!B1</f><v/></c>"), "", "", "have not been calculated"},
		"cut short":             {rawRow("Mina Rao", day) + "<row><c>", "", "", "damaged"},
	} {
		t.Run(name, func(t *testing.T) {
			o.answers.All = map[string]string{intake.AskMarked: c.marked}
			got, said := o.outcome(t, "arrivals", rawBook(t, rawRow("Name", "Arrival date")+c.rows, ""))
			expect.Equal(t, strings.Join(got, ", "), c.want, said)
			expect.Contains(t, said, c.says)
		})
	}
}

// TestLimitsApplyWhileReading counts all that is allocated, which is more than the peak.
func TestLimitsApplyWhileReading(t *testing.T) {
	rows := func(n int, cells ...string) []byte { return rawBook(t, strings.Repeat(rawRow(cells...), n), "") }
	for name, c := range map[string]struct {
		data []byte
		says string
	}{
		"spaces in the last column": {rows(10_000, "a", `<c r="XFD1" t="str"><v> </v></c>`), "<nil>"},
		"values in the last column": {rows(10_000, `<c r="XFD1"><v>1</v></c>`), "200 columns"},
		"a wide and empty table":    {rows(60_000, `<c r="GR1"><v>1</v></c>`), "too large"},
		"one text many times":       {rows(20_000, `<c t="s"><v>0</v></c>`), "too large"},
		"links over everything": {
			rawBook(t, strings.Repeat(rawRow("a", "b"), 20_000)+strings.Repeat(`<hyperlink ref="A1:XFD1048576" r:id="web"/>`, 70_000), ""), "<nil>",
		},
		"one endless text":         {rawBook(t, rawRow(strings.Repeat("a", 8<<20)), ""), "too large"},
		"tags that never end":      {rawBook(t, strings.Repeat("<a>", 2<<20), ""), "damaged"},
		"one wide line":            {[]byte(strings.Repeat("a,", 4<<20)), "200 columns"},
		"lines after a stray mark": {[]byte("a,b\n\"" + strings.Repeat("a\n", 4<<20)), "100,000 rows"},
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := intake.ReadList("list", c.data, "", intake.ArrivalColumns)
		runtime.ReadMemStats(&after)
		expect.Contains(t, fmt.Sprint(err), c.says, name)
		expect.AtMost(t, (after.TotalAlloc-before.TotalAlloc)>>20, 250, name)
	}
}

// FuzzSheet reaches the XML and number formats, which a zip's checksum hides from FuzzReadWorkbook.
func FuzzSheet(f *testing.F) {
	f.Add(rawRow("Name", "~Landing")+rawRow("<![CDATA[a]]>&amp;", `<c r="C2" s="2"><v>46436.5</v></c>`)+`<mergeCell ref="A1:A2"/>`, `[>1]dd"x";[$£-1]0.0\ `)
	f.Add(rawRow("Ref", "Postcode", "Rent pw", "Sleeps", "Email")+
		rawRow(number("1.0E7"), "GU2", number("95.125"), number("-1.5"), `<c t="str"><f>HYPERLINK("mailto:a@example.org","a")</f><v>a</v></c>`)+
		rawRow(`<c t="inlineStr"><v>2</v><is><t>2</t></is></c>`, `<c t="b"><v>1</v></c>`, "ditto", `<c t="d" s="2"><v>2027-01-14T23:59:59</v></c>`)+
		`<hyperlink ref="A1:XFD1048576" r:id="mail" location="top"/>`, `#,##0.0%;(0,"k")`)
	o := newOffice(f)
	f.Fuzz(func(t *testing.T, sheet, format string) {
		data := rawBook(t, sheet, format)
		fuzzRead(t, data)
		if p, err := o.plan(t, "rooms", data); err == nil {
			expect.NoError(t, p.WriteRejects(io.Discard))
		}
	})
}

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

func TestOtherFormatsAreNamed(t *testing.T) {
	for part, says := range map[string]string{
		"content.xml": "such as .ods", "xl/workbook.bin": "(.xlsb)", "Index/Document.iwa": "Apple Numbers",
		"word/document.xml": "Word document", "anything.txt": "damaged",
	} {
		var file bytes.Buffer
		z := zip.NewWriter(&file)
		_, err := z.Create(part)
		expect.NoError(t, err)
		expect.NoError(t, z.Close())
		_, err = intake.ReadList("list.xlsx", file.Bytes(), "", nil)
		expect.Contains(t, fmt.Sprint(err), says)
	}
}
