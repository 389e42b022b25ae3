package sqlite_test

import (
	"bytes"
	"io"
	"testing"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/internal/test/expect"
)

func TestOnlyAClerksWorkbookOpensAtToPay(t *testing.T) {
	k := newPaidStay(t)
	month := k.rentMonth(k.lead)
	for sheet, write := range map[string]func(io.Writer) error{
		"By host": month.Writer("xlsx", false, "Trial", k.c.now),
		"To pay":  month.ClerksWriter("xlsx", false, "Trial", k.c.now),
	} {
		var file bytes.Buffer
		expect.NoError(t, write(&file))
		book := sure(excelize.OpenReader(&file))
		expect.Equal(t, book.GetSheetName(book.GetActiveSheetIndex()), sheet)
		expect.NoError(t, book.Close())
	}
}
