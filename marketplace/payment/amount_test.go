package payment_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/payment"
)

var march, april, may = core.NewDate(2026, 3, 1), core.NewDate(2026, 4, 1), core.NewDate(2026, 5, 1)

// tenNights is some rent for the first 10 nights of a month.
func tenNights(month core.Date, pence core.Pence, state payment.State) payment.Amount {
	return payment.Amount{Month: month, Nights: core.Range{From: month, To: month + 10}, Pence: pence, State: state}
}

func TestWhereATaxYearsRentIs(t *testing.T) {
	type (
		earnings = payment.Earnings
		rent     = payment.Amounts
		year     = payment.TaxYear
	)
	paid, sent, notSent := tenNights(may, 10000, payment.Paid), tenNights(may, 5000, payment.Sent), tenNights(may, 2000, payment.NotSent)
	less := tenNights(may, -3000, payment.NotSent)
	untold := less
	untold.Untold = true
	aprils, marchs := rent{tenNights(april, 10000, payment.Paid)}, rent{tenNights(march, 700, payment.Sent), tenNights(march, 200, payment.NotSent)}
	for name, c := range map[string]struct {
		earnings earnings
		rent     rent
		want     year
	}{
		"each state":               {earnings{Total: 17000}, rent{paid, sent, notSent}, year{Paid: 10000, Sent: 5000, NotSent: 2000}},
		"not from a trust":         {earnings{Total: 900, FromGuests: 500, NoPayer: 300}, nil, year{FromGuests: 500, NoPayer: 300, Other: 100}},
		"reductions":               {earnings{Total: 6000}, rent{paid, less, tenNights(may, -1000, payment.Sent)}, year{Paid: 10000, Reductions: -4000}},
		"an untold reduction":      {earnings{Total: 10000}, rent{paid, untold}, year{Paid: 10000}},
		"untold nights, as booked": {earnings{Total: 15000, Untold: true}, rent{paid, notSent}, year{Paid: 10000, NotSent: 5000}},
		"the year starts on 6th":   {earnings{Total: 5000}, aprils, year{Paid: 5000}},
		"10p is rounding":          {earnings{Total: 5010}, aprils, year{Paid: 5010}},
		"11p is not":               {earnings{Total: 4989}, aprils, year{Paid: 5000, Other: -11}},
		"only April is rounded":    {earnings{Total: 10001}, rent{paid}, year{Paid: 10000, Other: 1}},
		"last year's is separate":  {earnings{Total: 7000}, append(marchs, sent, notSent), year{Sent: 5000, NotSent: 2000, Earlier: 900}},
	} {
		t.Run(name, func(t *testing.T) {
			var got year
			got.Add(core.Range{From: april + 5, To: april + 370}, c.earnings, c.rent)
			expect.Equal(t, got, c.want)
			expect.Equal(t, got.Earned(), c.earnings.Total)
		})
	}
}

func TestWhatAHostReadsOfTheirRent(t *testing.T) {
	rent := payment.Amounts{
		{Booking: core.ID{1}, Month: april, Pence: 10000, State: payment.Paid, On: may},
		{Booking: core.ID{2}, Month: april, Pence: 2000, State: payment.Paid, On: may},
		{Month: march, Pence: -500, State: payment.Paid, On: may},
		{Month: april, Pence: -3000, State: payment.Sent, Recovery: true},
		{Month: may, Pence: 4000, State: payment.Sent, Missed: true},
		{Month: may, Pence: 1000, State: payment.Sent, On: may + 31},
		{Month: may, Pence: -700, State: payment.NotSent},
	}
	expect.Equal(t, rent.Of(core.ID{2}), rent[1:2])
	expect.Equal(t, rent.Lines(), []string{
		"March 2026: a reduction of £5.00, deducted on 1 May 2026.",
		"April 2026: £120.00 paid on 1 May 2026.",
		"April 2026: a reduction of £30.00, not recorded as repaid to the trust.",
		"May 2026: £40.00 not paid yet.",
		"May 2026: £10.00 sent to finance on 1 June 2026.",
		"May 2026: a reduction of £7.00, not sent to finance yet.",
	})
	expect.Equal(t, rent.Summary(), "A reduction of £7.00 has not been sent to finance. £50.00 has been sent to finance, but is not marked as paid. "+
		"£115.00 has been paid. £30.00 is to be repaid to the trust, unless that has already been done.")
	expect.Equal(t, rent[:1].Summary(), "£100.00 has been paid.")
}

var (
	sam, uma = payment.Payee{ID: core.ID{1}}, payment.Payee{ID: core.ID{2}}

	held     = payment.Balance{Payee: sam, Sums: payment.Sums{Owed: 10000, ToPay: 10000}, Missed: 10000, LastSent: may, Open: []core.PayeePaid{{Rows: []uint{0}}}}
	overpaid = payment.Balance{Payee: sam, Sums: payment.Sums{Owed: 5000, Paid: 8000, ToRecover: 3000}, Open: []core.PayeePaid{{Rows: []uint{1}}}}
	waiting  = payment.Balance{Payee: uma, Sums: payment.Sums{Owed: 2000, ToPay: 2000}}

	months = payment.Months{
		{First: march, State: payment.Sent, Ended: true, Balances: payment.Balances{overpaid}},
		{First: april, State: payment.Sent, Ended: true, Unmarked: true, On: may, NotSent: 400, Balances: payment.Balances{waiting, held}},
		{First: may, State: payment.NotSent, NotSent: 900},
	}
)

func TestADebtNeverLowersWhatIsStillToPay(t *testing.T) {
	expect.Equal(t, []core.Pence{months.NotSent(), months.Sent(), months.Unpaid()}, []core.Pence{1300, 2000, 12400})
	expect.Equal(t, payment.Balances{overpaid, waiting}.Total().Headline(), "To pay: £20.00. Already paid: £80.00. To recover: £30.00.")
	expect.Equal(t, months[1].Balances.Total().Owed, 12000)
	expect.Equal(t, months[1].Balances.Of(sam), held)
	expect.Equal(t, []bool{months[0].OnlyToRecover(), months[1].OnlyToRecover()}, []bool{true, false})
	expect.Len(t, months.NeverSent(), 0)
	for i, want := range []string{"£30.00 to recover", "Sent to finance on 1 May 2026, 1 host not paid", "The month has not ended"} {
		expect.Equal(t, months[i].Status(), want)
	}
	expect.Equal(t, months.YearTotals(), []string{
		"Financial year 2026/27 (April to March): £133.00 of rent, £0.00 paid.",
		"Financial year 2025/26 (April to March): £50.00 of rent, £80.00 paid, £30.00 to recover.",
	})
}

func TestSettlingTheDifferenceOfAnAccount(t *testing.T) {
	w, accounts := markettest.NewWorld(t), months.Accounts()
	expect.Equal(t, len(accounts), 1)
	account := accounts[sam]
	expect.Equal(t, account.Net(), "£70.00 to pay")
	expect.Equal(t, []string{payment.DescribeNet(-100), payment.DescribeNet(0)}, []string{"£1.00 to recover", "nothing to pay"})
	lowered := held
	lowered.Lowered = 1
	lead, outsider := w.Join("Ruth Vale", "RA2", core.RoleLead), w.Join("Tom Price", "RXX", core.RoleLead)
	for name, c := range map[string]struct {
		by      *markettest.Device
		account payment.Account
		on      core.Date
		want    core.Code
	}{
		"another trust's lead": {outsider, account, may, core.NotAllowed},
		"only a debt":          {lead, months[:1].Accounts()[sam], may, core.Refused},
		"only held rent":       {lead, months[1:].Accounts()[sam], may, core.Refused},
		"rent has gone down":   {lead, account.With(may, lowered), may, core.Refused},
		"before it was sent":   {lead, account, may - 1, core.Invalid},
		"tomorrow":             {lead, account, w.Today() + 1, core.Invalid},
	} {
		_, err := c.by.Try(payment.MarkNet{Account: c.account, Org: "RA2", On: c.on})
		expect.Equal(t, core.CodeOf(err), c.want, name)
	}
	for _, on := range []core.Date{may, w.Today()} {
		drafts, err := payment.MarkNet{Account: account, Org: "RA2", On: on}.Decide(lead.View())
		expect.NoError(t, err)
		expect.Equal(t, drafts, []core.Draft{
			{Fact: &core.PayeePaid{Org: "RA2", Rows: []uint{1}, On: on}}, {Fact: &core.PayeePaid{Org: "RA2", Rows: []uint{0}, On: on}},
		})
	}
}

func TestOnlyAWholeReferenceFindsAPayee(t *testing.T) {
	for typed, want := range map[string]string{" h-01AB000000 ": "H-01ab000000", "01ab000000": "", "H-01ab": "", "H-01ab00000g": ""} {
		expect.Equal(t, payment.ParsePayeeReference(typed), want, typed)
	}
}

type hostRent payment.Amounts

func (all hostRent) HostRent(context.Context, core.ID) (payment.Amounts, error) {
	return payment.Amounts(all), nil
}

func TestAStayHasRentOnceItHasBegunOrEnded(t *testing.T) {
	for name, c := range map[string]struct {
		booking bookings.BookingRow
		amounts int
	}{
		"still to come":             {bookings.BookingRow{State: core.StateConfirmed}, 0},
		"under way":                 {bookings.BookingRow{State: core.StateArrived, ArrivedOn: march}, 1},
		"cancelled after an export": {bookings.BookingRow{State: core.StateCancelled}, 1},
	} {
		got, err := payment.ReadAmounts(t.Context(), hostRent{tenNights(march, 100_00, payment.Sent)}, &c.booking)
		expect.NoError(t, err)
		expect.Len(t, got, c.amounts, name)
	}
}
