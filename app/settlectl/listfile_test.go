package main

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/xuri/excelize/v2"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

func TestASavedListKeepsTheReleasedStatuses(t *testing.T) {
	expect.Equal(t, cli.SavedStatus(bookings.BookingRow{State: core.StateAccepted}.Status()), report.Text("Accepted"))
	expect.Equal(t, cli.SavedStatus(core.StateConfirmed.Label()), report.Text("Confirmed"))
}

// workbookCells prints the values that a workbook's first sheet stores. Text is in quotes, and a date is Excel's number for it.
func workbookCells(ts *testscript.TestScript, _ bool, args []string) {
	book, err := excelize.OpenFile(ts.MkAbs(args[0]), excelize.Options{RawCellValue: true})
	ts.Check(err)
	defer book.Close()
	sheet := book.GetSheetName(0)
	rows, err := book.GetRows(sheet)
	ts.Check(err)
	for y, row := range rows {
		for x, value := range row {
			kind, err := book.GetCellType(sheet, fmt.Sprintf("%c%d", 'A'+x, y+1))
			ts.Check(err)
			if kind == excelize.CellTypeSharedString {
				row[x] = strconv.Quote(value)
			}
		}
		_, err = fmt.Fprintln(ts.Stdout(), strings.Join(row, " "))
		ts.Check(err)
	}
}
