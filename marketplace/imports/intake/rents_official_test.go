package intake

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rentcap"
)

func TestRentsComeFromTheSheetOfPercentiles(t *testing.T) {
	book, path := excelize.NewFile(), filepath.Join(t.TempDir(), "download.xlsx")
	headings := []any{"BRMA", "CAT A", "CAT B"}
	for i, rows := range [][][]any{
		{{"Table 2", "The 30th percentile figures are from lettings up to the end of September 2026"}, {"CAT A", "A room"}, {"BRMA", "An area"}},
		{{"LHA April 2026"}, headings, {"Leeds", 80, 150}, {"York", 90, 160}},
		{{"List of Rents 30th Percentile"}, headings, {"Leeds", 101.5, 170}, {"York", 110, 180}},
	} {
		sheet := fmt.Sprint("Table ", i)
		_, err := book.NewSheet(sheet)
		expect.NoError(t, err)
		for line, row := range rows {
			expect.NoError(t, book.SetSheetRow(sheet, fmt.Sprint("A", line+1), &row))
		}
	}
	expect.NoError(t, book.SaveAs(path))
	for _, rates := range []bool{true, false} {
		f, err := ReadRents(path, "", rates)
		expect.NoError(t, err)
		expect.Equal(t, f.Sheet, "Table 2")
		expect.Equal(t, f.Rates && f.Percentiles, true)
		expect.Equal(t, f.RentsTo, core.NewDate(2026, 9, 30))
		expect.Equal(t, f.Rows[0].Amount, 101_50)
	}
	f, err := ReadRents(path, "Table 1", true)
	expect.NoError(t, err)
	expect.Equal(t, f.Percentiles, false)
}

func TestRentsAreDatedByThePublishedName(t *testing.T) {
	for name, want := range map[string]core.Date{
		"Shadow_List_of_Rents_April_2026 (1).csv": core.NewDate(2025, 9, 30),
		"2025-26_LHA_TABLES.xlsx":                 core.NewDate(2024, 9, 30),
		"rents 2024-25.csv":                       0,
	} {
		expect.Equal(t, rentsToIn(name), want, name)
	}
}

func TestOtherFilesOfRentsAreToldWhichWork(t *testing.T) {
	for _, text := range []string{
		"Area Code1,Area,Count of rents,Mean,Lower quartile,Median\nE07000209,Guildford,60,650,550,640\n",
		"NET_RENT;PERIOD;BRMA;LHA_TYPE\n250;Week;Leeds;Cat C\n300;Week;York;Cat D\n",
		"%PDF-1.7",
	} {
		_, err := rentsIn(t, text, false)
		expect.Contains(t, core.Sentence(err), rentcap.FilesThatWork)
	}
}
