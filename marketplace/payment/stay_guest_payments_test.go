package payment_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestMonthlyRentKeepsItsDayAfterAShortMonth(t *testing.T) {
	terms := &core.PaymentSet{Booking: core.ID{1}, Terms: core.PaymentTerms{Payer: core.PayerGuest, When: core.MonthlyInAdvance}}
	row := bookings.BookingRow{Booking: core.ID{1}, Week: 95_00, Dates: core.Range{From: core.NewDate(2027, 1, 31), To: core.NewDate(2027, 4, 3)}}
	stay := payment.StayOf(bookings.PaymentFacts{Entries: []*core.Entry{{Fact: terms}}}, &bookings.BookingDetail{BookingRow: row}, nil)
	var days []string
	var sum core.Pence
	for _, p := range stay.GuestPayments() {
		days = append(days, p.On.DayAndMonth())
		sum += p.Amount
	}
	expect.Equal(t, days, []string{"31 January", "28 February", "31 March"})
	expect.Equal(t, sum, stay.Rent())
}
