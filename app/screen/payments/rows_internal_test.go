package payments

import (
	"testing"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestAPeriodLeavesOutNightsAndRentsThatWereTakenBack(t *testing.T) {
	first := core.NewDate(2036, 12, 1)
	month := &payment.Month{Days: core.Range{From: first, To: first + 31}}
	month.List.Rows = []core.RentRow{
		{From: first + 2, Nights: 29, Week: 110_00},
		{From: first + 2, Nights: -29, Week: 110_00},
		{From: first + 2, Nights: 29, Week: 95_00},
		{From: first + 20, Nights: -11, Week: 95_00},
	}
	expect.Equal(t, period(month, core.ID{}), "3 to 20 December, £95 a week")
}

func TestRowsExplainADeduction(t *testing.T) {
	for want, sums := range map[string]payment.Sums{
		"£380.72, less £62.14 overpaid before":     {Owed: 380_72, ToPay: 318_58},
		"£62.14 is deducted from their other rent": {Owed: -62_14},
		"as usual": {Owed: 380_72, Paid: 80_72, ToPay: 300_00},
	} {
		expect.Equal(t, withRecovery(xwidget.Cell{Secondary: "as usual"}, sums).Secondary, want)
	}
}
