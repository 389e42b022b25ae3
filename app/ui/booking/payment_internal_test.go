package booking

import (
	"testing"

	"settle.example/settle/app/internal/parts"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/marketplace"
)

func TestPaidRentIsAddedUpAndTheRestIsListed(t *testing.T) {
	march := marketplace.NewDate(2027, 3, 1)
	uitest.New(t)
	rows := parts.Rows(payments(rentpaid.Amounts{
		{Month: march - 59, Pence: 10000, State: rentpaid.Paid},
		{Month: march - 28, Pence: 20000, State: rentpaid.Paid},
		{Month: march, Pence: 5000, State: rentpaid.Sent, Missed: true},
		{Month: march, Pence: -700, State: rentpaid.NotSent},
	})...)
	uitest.Wants(t, rows, "Trust has paid\n£300", "Mar 2027\n£50\nnot paid yet", "A reduction of £7")
}
