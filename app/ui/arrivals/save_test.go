package arrivals_test

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrivals"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/accesslog"
)

func TestASavedListHasEveryRowAndNoFormula(t *testing.T) {
	desk, d := uitest.New(t), cohort()
	d.rows = slices.Repeat(d.rows, 51) // more than the page has loaded
	d.rows[203].Name = "=1+1"
	desk.Pick = filepath.Join(t.TempDir(), "list.xlsx")
	desk.Put(arrivals.New(desk, d, ui.To(ui.PageArrivals).Set("sort", "name").SetFlag("closed", true)))
	uitest.Press(t, desk, "Save this list")
	desk.Dialogs[0].Verbs[2].Do()
	expect.Equal(t, d.asked[len(d.asked)-1].Sort, "name")
	expect.Equal(t, desk.Exports, []accesslog.Export{{File: accesslog.ArrivalList, People: 204}})

	book, err := excelize.OpenFile(desk.Pick)
	expect.NoError(t, err)
	defer book.Close()
	rows, err := book.GetRows(book.GetSheetName(0))
	expect.NoError(t, err)
	expect.Contains(t, rows[0][0], "[Practice] Arrivals")
	expect.Equal(t, rows[1][0], "204 rows · Everyone expected · Include closed")
	expect.Equal(t, rows[len(rows)-1][0], "=1+1")
}
