package myrooms

import (
	"testing"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/payment"
)

func TestEveryPartOfWhatSheEarnedHasALine(t *testing.T) {
	uitest.Theme(look.Light)
	year := payment.TaxYear{Paid: 300_00, Sent: 407_14, NotSent: 21_43, FromGuests: 180_00, Reductions: -70_00, NoPayer: 50_00, Other: 20_00, Earlier: 99_00}
	uitest.Wants(t, new(hosting).moneyCard(money{year: year}), "Earned\n£908.57", "Paid by the trust\n£300", "With finance\n£407.14",
		"Not with finance yet\n£21.43", "Charged to guests\n£180", "Reductions\n−£70", "No payer recorded\n£50", "Other\n£20", "£99 for nights before 6 April")
}
