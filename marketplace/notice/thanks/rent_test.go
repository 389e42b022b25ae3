package thanks

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestThePaymentIsAllThatWasPaidOnOneDay(t *testing.T) {
	january, february := core.NewDate(2027, 1, 1), core.NewDate(2027, 2, 1)
	rent := payment.Amounts{
		{Month: february, Pence: 900_00, State: payment.Sent, On: february + 40},
		{Month: january, Pence: 120_00, State: payment.Paid, On: february},
		{Month: january, Pence: -20_00, State: payment.Paid, On: february + 30},
		{Month: february, Pence: 200_00, State: payment.Paid, On: february + 30},
		{Month: february, Pence: 220_00, State: payment.Paid, On: february + 30, Booking: core.ID{1}},
	}
	text, err := paidWords(rent)
	expect.NoError(t, err)
	expect.Contains(t, text, "come to £400.00")
	text, err = paidWords(append(rent, payment.Amount{Month: january, Pence: -84_00, State: payment.Paid, On: february + 30, Recovery: true}))
	expect.NoError(t, err)
	expect.Contains(t, text, "come to £316.00")
	_, err = paidWords(rent[:1])
	expect.Equal(t, core.CodeOf(err), core.Refused)
}

func TestTheDraftSaysWhatIsToRecover(t *testing.T) {
	rent := payment.Amounts{
		{Pence: 230_00, State: payment.Paid},
		{Pence: -140_00, State: payment.Sent, Recovery: true},
		{Pence: -10_00, State: payment.NotSent},
	}
	expect.Equal(t, toRecoverWords(rent[:1]), "")
	expect.Contains(t, toRecoverWords(rent), "£150.00 is due back")
}
