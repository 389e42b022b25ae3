package pack_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAPackListsEachPaymentWithItsDayAmountAndPayee(t *testing.T) {
	lands := landing(1, 14, 9)
	w := newWorld(t, lands)
	_, booking := w.confirmedBed(lands.Date())
	list := func(terms core.PaymentTerms, deposit core.Pence) string {
		w.do(payment.Set{Booking: booking, Terms: terms, Deposit: deposit})
		_, rest, _ := strings.Cut(text(w.pack()), "Your payments")
		rows, _, _ := strings.Cut(rest, "This list")
		return strings.TrimSpace(rows)
	}
	expect.Equal(t, list(core.PaymentTerms{Payer: core.PayerTrust}, 0), "")
	expect.Equal(t, list(core.PaymentTerms{Payer: core.PayerTrust, Nights: 11, When: core.WeeklyInAdvance}, 0),
		"25 January: £90 Rent for 7 nights, to Royal Surrey\n"+
			"1 February: £90 Rent for 7 nights, to Royal Surrey\n"+
			"8 February: £38.57 Rent for 3 nights, to Royal Surrey")
	expect.Equal(t, list(core.PaymentTerms{Payer: core.PayerGuest, When: core.MonthlyInArrears}, 0),
		"31 January: £231.43 Rent for 18 nights, to Royal Surrey\n"+
			"28 February: £128.57 Rent for 10 nights, to Royal Surrey")
	expect.Equal(t, list(core.PaymentTerms{Payer: core.PayerGuest}, 50_00),
		"14 January: £50 Deposit, to Royal Surrey\n"+
			"Date to be agreed: £360 Rent for 28 nights, to Royal Surrey")
	expect.AtMost(t, strings.Count(text(w.pack()), "total"), 1)
}

func TestADepositGoesToTheHostEvenIfTheRentGoesThroughTheTrust(t *testing.T) {
	p := storetest.NewPlan(t)
	terms := core.PaymentTerms{Payer: core.PayerGuest, ViaTrust: true, When: core.MonthlyInAdvance}
	p.Do(p.Lead, payment.Set{Booking: p.Booking, Terms: terms, Deposit: 50_00})
	expect.Equal(t, storetest.Must(p.Lead.WhoPays(t.Context(), p.Booking)).GuestPayments(), []payment.GuestPayment{
		{On: p.Dates.From, Amount: 50_00, To: "your host"},
		{On: p.Dates.From, Amount: 440_00, To: "your trust", Nights: 28},
	})
}
