package thanks

import (
	"testing"

	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

func TestRentIsOnlyCalledPaidOnceItIsMarkedAsPaid(t *testing.T) {
	from := m.NewDate(2027, 1, 25)
	booking := &m.BookingDetail{BookingRow: m.BookingRow{Dates: m.Range{From: from, To: from + 56}, Week: 12000}}
	expect.Equal(t, rentWords(payment.Of(m.PaymentFacts{}, booking, nil), nil), "The rent is £960.")

	terms := &m.Entry{Fact: &m.PaymentSet{Terms: m.PaymentTerms{Payer: m.PayerTrust, Nights: 28}}}
	stay := payment.Of(m.PaymentFacts{Entries: []*m.Entry{terms}}, booking, nil)
	rent := rentpaid.Amounts{{Pence: 12000, State: rentpaid.Sent}, {Pence: 36000, State: rentpaid.NotSent}}
	expect.Equal(t, rentWords(stay, rent), "The rent is £960: £480 from the trust and £480 from your guest.")
	rent[0].State = rentpaid.Paid
	expect.Contains(t, rentWords(stay, rent), "The trust has paid you £120.")
}
