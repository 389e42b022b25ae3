package payment_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// answering is a store that knows who pays better than a list of bookings does.
type answering struct {
	source
	known payment.Stay
}

func (a answering) WhoPays(context.Context, m.ID) (payment.Stay, error) { return a.known, nil }

func TestTheStoreCountsNightsThatTheReaderCannotList(t *testing.T) {
	usual := &m.PaymentDefaultSet{From: first - 30, Terms: trustPays(28)}
	for name, change := range map[string]func(*m.BookingDetail){
		"for a host":  func(b *m.BookingDetail) { b.Side = m.SideHost },
		"for sharers": func(b *m.BookingDetail) { b.Fold.Facts.People = []m.ID{{9}, {8}} },
	} {
		t.Run(name, func(t *testing.T) {
			b := &m.BookingDetail{BookingRow: booking(1, m.StateConfirmed, first, 28)}
			change(b)
			known := payment.Of(statements(t, usual), b, []m.BookingRow{booking(2, m.StateCompleted, first-10, 10)})
			stay, err := payment.Read(t.Context(), answering{source{facts: []m.Fact{usual}}, known}, b)
			expect.NoError(t, err)
			expect.Equal(t, stay.Terms.Nights, 18)
		})
	}
}
