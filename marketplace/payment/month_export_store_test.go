package payment_test

import (
	"bytes"
	"io"
	"testing"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestOnlyAClerksWorkbookOpensAtToPay(t *testing.T) {
	k := newPaidStay(t)
	month := rentMonth(k, k.Lead)
	for sheet, write := range map[string]func(io.Writer) error{
		"By host": month.Writer("xlsx", false, "Trial", k.Clock.Time),
		"To pay":  month.ClerksWriter("xlsx", false, "Trial", k.Clock.Time),
	} {
		var file bytes.Buffer
		expect.NoError(t, write(&file))
		book := storetest.Must(excelize.OpenReader(&file))
		expect.Equal(t, book.GetSheetName(book.GetActiveSheetIndex()), sheet)
		expect.NoError(t, book.Close())
	}
}
