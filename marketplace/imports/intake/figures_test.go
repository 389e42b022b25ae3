package intake_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/progress"
)

func figuresIn(t *testing.T, text string) ([]progress.Year, []string, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "workforce.csv")
	expect.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return intake.ReadFigures(path, "", 0)
}

const workforceReport = `Workforce report

Financial year;Staff group;Head count;Leavers;Leavers %;Main reason for leaving;Harassment %;Source
2025/26;Nursing & Midwifery Registered;1,204;131;10.9;Voluntary Resignation - Relocation;23,5;Our survey
2025/26;Allied Health Professionals;300;6;2;Pay;;
2025/26;Healthcare Scientists;100;5;5;Promotion;;
2024/25;Trained overseas;80;<5;;;;
`

func TestReadFigures(t *testing.T) {
	years, notes, err := figuresIn(t, workforceReport)
	expect.NoError(t, err)
	expect.Equal(t, fmt.Sprint(years), "[{{ 2025 map[overseas:{map[headcount:80 leavers:-1] }] map[]} } {{ 2026 "+
		"map[ahp:{map[headcount:400 leavers:11] } nursing:{map[headcount:1204 leavers:131] relocation}] map[nursing_harassment:235]} Our survey}]")
	expect.Len(t, notes, 2)
	expect.Contains(t, notes[0], "ignored the 5th column, “Leavers %”")
}

func TestSurveyResultsKeepTheGroupOfTheirRow(t *testing.T) {
	for rows, want := range map[string]map[string]int{
		"2026,all,20,9\n2026,overseas,30,9":            {"all_harassment": 200, "all_discrimination": 90, "overseas_harassment": 300, "overseas_discrimination": 90},
		"2026,all,20,\n2026,uk,,9":                     {"all_harassment": 200, "uk_discrimination": 90},
		"2026,all,20,\n2026,overseas,20,":              {"all_harassment": 200, "overseas_harassment": 200},
		"2026,all,20,\n2026,uk,20,\n2026,overseas,20,": {"all_harassment": 200},
	} {
		years, _, err := figuresIn(t, "Year,Group,Harassment,Discrimination\n"+rows)
		expect.NoError(t, err)
		expect.Equal(t, years[0].Survey, want, rows)
	}
}

var wrongFigures = map[string]string{
	"Year,Group,Headcount\n2026,all,12.5":                                    "line 2: The “Headcount” figure",
	"Year,Group,Headcount\n2026,all,-20":                                     "whole number",
	"Year,Group,Headcount\n2026,porters,20":                                  "does not recognise the group",
	"Year,Group,Headcount\n2026,all,20\n2026,All staff,30":                   "Line 2 already",
	"Year,Group,Headcount\n2026,other,20\n2026,Students,30":                  "Line 2 already",
	"Year,Group,Headcount\n2026,Estates and Ancillary,*\n2026,Students,30":   "Fill in the same columns in both rows",
	"Year,Group,Where trained,Headcount\n2026,nursing,UK,20":                 "Use a separate row for each",
	"Year,Group,Harassment\n2026,all,0.23":                                   "0.23% or 23%",
	"Year,Group,Harassment\n2026,Students,20\n2026,Estates and Ancillary,30": "different survey",
	"Year,Group,Speaking up\n2026,all,6.45":                                  "has no figures",
	"Group,Headcount\nall,20":                                                "no “Year” column",
	"Year,Group,FTE\n2026,all,20":                                            "has no figures",
}

func TestReadFiguresDoesNotGuess(t *testing.T) {
	for text, want := range wrongFigures {
		_, _, err := figuresIn(t, text)
		expect.Contains(t, fmt.Sprint(err), want, text)
	}
}

func FuzzReadFigures(f *testing.F) {
	f.Add(workforceReport)
	for text := range wrongFigures {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if years, _, err := figuresIn(t, text); len(years) == 0 {
			expect.Equal(t, core.CodeOf(err), core.Invalid)
		}
	})
}

func TestFiguresFromAWorkbook(t *testing.T) {
	for _, c := range []struct{ headcount, harassment, format, want string }{
		{general("5200.0"), number("0.253"), "0.00%", "headcount:5200] }] map[all_harassment:253]"},
		{general("5200"), number("5.0E-3"), "0.0%", "harassment:5]"},
		{number("412.125"), general("25.3"), "#,##0", "headcount:412] }] map[all_harassment:253]"},
		{number("412.5"), "", "#,##0", "headcount:413]"},
		{number("411.999"), "", "0.0", "headcount:412]"},
		{general("412.125"), "", "", "must be a whole number"},
		{number("0.12"), "", "0%", "must be a whole number"},
		{"412.125", "", "", "headcount:412125]"},
	} {
		sheet := rawRow("Year", "Group", "Headcount", "Harassment") + rawRow(general("2026.0"), "All staff", c.headcount, c.harassment)
		years, _, err := figuresIn(t, string(rawBook(t, sheet, c.format)))
		expect.Contains(t, fmt.Sprint(years, err), c.want, c)
	}
}
