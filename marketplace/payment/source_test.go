package payment_test

import (
	"context"
	"errors"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// stubs completes a source that lists all of each guest's bookings.
type stubs struct{ rows }

// rows is the queries that a test's source answers itself.
type rows interface {
	PaymentFacts(ctx context.Context, org string) (bookings.PaymentFacts, error)
	Bookings(context.Context, bookings.BookingFilter) ([]bookings.BookingRow, error)
	BookingDetail(context.Context, core.ID) (bookings.BookingDetail, error)
}

func (s stubs) WhoPays(ctx context.Context, booking core.ID) (payment.Stay, error) {
	b, bookingErr := s.BookingDetail(ctx, booking)
	facts, factsErr := s.PaymentFacts(ctx, b.GuestOrg)
	others, err := s.Bookings(ctx, bookings.BookingFilter{Arrival: b.Arrival})
	return payment.StayOf(facts, &b, others), errors.Join(bookingErr, factsErr, err)
}

// answering is a store that knows who pays better than a list of bookings does.
type answering struct {
	source
	known payment.Stay
}

func (a answering) WhoPays(context.Context, core.ID) (payment.Stay, error) { return a.known, nil }

func TestTheStoreCountsNightsThatTheReaderCannotList(t *testing.T) {
	usual := &core.PaymentDefaultSet{From: first - 30, Terms: trustPays(28)}
	for name, change := range map[string]func(*bookings.BookingDetail){
		"for a host":  func(b *bookings.BookingDetail) { b.Side = core.SideHost },
		"for sharers": func(b *bookings.BookingDetail) { b.Fold.Facts.People = []core.ID{{9}, {8}} },
	} {
		t.Run(name, func(t *testing.T) {
			b := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 28)}
			change(b)
			known := payment.StayOf(statements(t, usual), b, []bookings.BookingRow{booking(2, core.StateCompleted, first-10, 10)})
			stay, err := payment.ReadStay(t.Context(), answering{source{facts: []core.Fact{usual}}, known}, b)
			expect.NoError(t, err)
			expect.Equal(t, stay.Terms.Nights, 18)
		})
	}
}
