package payment_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// The rent falls from £10 to £8 a night, after 20 nights of 28.
func TestWhatALowerRentLeavesOverpaid(t *testing.T) {
	direct, viaTrust := core.PaymentTerms{Payer: core.PayerGuest}, core.PaymentTerms{Payer: core.PayerGuest, ViaTrust: true}
	sent := func(pence core.Pence) payment.Amounts {
		return payment.Amounts{
			{Nights: nightsFrom(first, 18), Pence: pence, State: payment.Sent},
			{Nights: nightsFrom(first+18, 2), Pence: 20_00, State: payment.NotSent},
		}
	}
	for name, c := range map[string]struct {
		terms  core.PaymentTerms
		shared bool // with a guest who has used all the nights that the trust pays for
		rent   payment.Amounts
		want   payment.Overpayment
	}{
		"nothing sent yet":      {trustPays(0), false, nil, payment.Overpayment{}},
		"18 nights sent":        {trustPays(0), false, sent(180_00), payment.Overpayment{ByFinance: 36_00}},
		"already corrected":     {trustPays(0), false, sent(144_00), payment.Overpayment{}},
		"the guest pays":        {direct, false, nil, payment.Overpayment{ByGuests: 40_00, FromHost: 40_00}},
		"through the trust":     {viaTrust, false, sent(180_00), payment.Overpayment{ByFinance: 36_00, ByGuests: 40_00}},
		"the trust, then her":   {trustPays(14), false, sent(140_00), payment.Overpayment{ByFinance: 28_00, ByGuests: 12_00, FromHost: 12_00}},
		"2 sharers pay":         {direct, true, nil, payment.Overpayment{ByGuests: 40_00, FromHost: 40_00}},
		"only 1 sharer is paid": {trustPays(28), true, sent(90_00), payment.Overpayment{ByFinance: 18_00, ByGuests: 20_00, FromHost: 20_00}},
	} {
		stayAt := func(week core.Pence) payment.Stay {
			b := &bookings.BookingDetail{BookingRow: booking(1, core.StateArrived, first, 28)}
			b.Week, b.ArrivedOn = week, first
			facts := statements(t, &core.PaymentDefaultSet{From: first - 90, Terms: c.terms})
			if c.shared {
				b.Fold.Facts.People = []core.ID{b.Arrival, {8}}
				facts.ImportedNights = map[core.ID][]core.Range{{8}: {nightsFrom(first-30, 30)}}
			}
			return payment.StayOf(facts, b, nil)
		}
		expect.Equal(t, stayAt(70_00).Overpaid(stayAt(56_00), c.rent, first+20), c.want, name)
		expect.Equal(t, stayAt(70_00).Overpaid(stayAt(84_00), c.rent, first+20), payment.Overpayment{}, name)
	}
}

func TestAHostIsWarnedWhenPastNightsChangePayer(t *testing.T) {
	for name, c := range map[string]struct {
		terms core.PaymentTerms
		want  string
	}{
		"the last 3 nights":  {trustPays(7), "The trust may already have paid you £30.00 for 3 nights from 12 January 2027."},
		"finance still pays": {core.PaymentTerms{Payer: core.PayerGuest, ViaTrust: true}, ""},
	} {
		x := newTrust(t).owingForJanuary()
		warning := x.books().PaidAlready(&core.Entry{Fact: &core.PaymentSet{Booking: x.sam, Terms: c.terms}})
		expect.Contains(t, warning, "The trust may already have paid the host £", name)
		x.lead.Do(payment.Set{Booking: x.sam, Terms: c.terms})
		stay, err := payment.ReadStay(t.Context(), x, &bookings.BookingDetail{BookingRow: x.row(x.sam), Fold: *x.Booking(x.sam)})
		expect.NoError(t, err)
		expect.Contains(t, stay.PaidAlreadyForHost(), c.want, name)
		expect.Equal(t, stay.PaidAlreadyForHost() == "", c.want == "", name)
		expect.Equal(t, stay.ChangedSince(x.entries(core.PaymentDefaultSet{}.Kind())[0].Clock), true, name)
		expect.Equal(t, stay.ChangedSince(stay.LastChange().Clock), false, name)
	}
}
