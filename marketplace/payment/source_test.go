package payment_test

import (
	"context"
	"errors"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// stubs completes a source that lists all of each guest's bookings.
type stubs struct{ rows }

// rows is the queries that a test's source answers itself.
type rows interface {
	PaymentFacts(ctx context.Context, org string) (m.PaymentFacts, error)
	Bookings(context.Context, m.BookingFilter) ([]m.BookingRow, error)
	BookingDetail(context.Context, m.ID) (m.BookingDetail, error)
}

func (s stubs) WhoPays(ctx context.Context, booking m.ID) (payment.Stay, error) {
	b, bookingErr := s.BookingDetail(ctx, booking)
	facts, factsErr := s.PaymentFacts(ctx, b.GuestOrg)
	others, err := s.Bookings(ctx, m.BookingFilter{Arrival: b.Arrival})
	return payment.Of(facts, &b, others), errors.Join(bookingErr, factsErr, err)
}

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
