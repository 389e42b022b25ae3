package sqlite

import (
	"context"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// Rent returns the desk that decides these questions. Its rows are in lookups_rent.go.
func (l *lookups) Rent() *payment.Desk { return payment.NewDesk(l) }

// PaymentFacts returns what an organisation has stated about who pays.
func (s *Store) PaymentFacts(ctx context.Context, org string) (bookings.PaymentFacts, error) {
	return answer(ctx, s, func(l *lookups) bookings.PaymentFacts { return l.Rent().Facts(org) })
}

// WhoPays implements [payment.HostSource].
func (s *Store) WhoPays(ctx context.Context, booking core.ID) (payment.Stay, error) {
	return answer(ctx, s, func(l *lookups) payment.Stay {
		if l.Keep(l.a.requireBooking(ctx, booking)); l.err != nil {
			return payment.Stay{}
		}
		return l.Rent().WhoPays(booking)
	})
}

// HostRent implements [payment.HostRentSource].
func (s *Store) HostRent(ctx context.Context, host core.ID) (payment.Amounts, error) {
	return answer(ctx, s, func(l *lookups) payment.Amounts { return l.Rent().HostRentToShow(host) })
}

// OwnYear implements [payment.TaxYearSource].
func (s *Store) OwnYear(ctx context.Context) (payment.TaxYear, error) {
	return answer(ctx, s, func(l *lookups) payment.TaxYear { return l.Rent().OwnYear() })
}

// PaymentBooks returns an organisation's stays and exported lists. Only its leads and coordinators may ask.
func (s *Store) PaymentBooks(ctx context.Context, org string) (*payment.Books, error) {
	return get(ctx, s.ask, func(a *asking) (*payment.Books, error) { return trialView{ctx, a}.PaymentBooks(org) })
}

// PaymentBooks is [Store.PaymentBooks] for a caution.
func (v trialView) PaymentBooks(org string) (*payment.Books, error) {
	return decide(v.ctx, v.a, func(l *lookups) *payment.Books {
		books, err := l.Rent().Books(org)
		l.Keep(err)
		return books
	})
}

// HostRent is [payment.Desk.HostRent] for a caution.
func (v trialView) HostRent(host core.ID) (payment.Amounts, error) {
	return decide(v.ctx, v.a, func(l *lookups) payment.Amounts { return l.Rent().HostRent(host) })
}

// WhoPays implements [today.Source].
func (l *lookups) WhoPays(booking core.ID) payment.Stay { return l.Rent().WhoPays(booking) }

// PayeeName implements [today.Source].
func (l *lookups) PayeeName(payee payment.Payee) string { return l.Rent().PayeeName(payee) }

// rentReviewKey is everything outside the log that [payment.Desk.Review] depends on.
type rentReviewKey struct {
	reader core.Actor
	org    string
	today  core.Date
}

// keptRentReview saves Home from comparing years of lists after a change that cannot affect rent.
type keptRentReview struct {
	payment.Review
	revision int64 // of the last snapshot in which it was right
}

// RentReview implements [today.Source].
func (l *lookups) RentReview(org string) payment.Review {
	key := rentReviewKey{l.a.me, org, l.a.today}
	kept, _ := l.a.s.rentReviews.get(key)
	if l.rentMayDifferFrom(kept.revision) {
		kept.Review = l.Rent().Review(org)
	}
	if l.err == nil {
		kept.revision = l.a.revision
		l.a.s.rentReviews.put(key, kept)
	}
	return kept.Review
}

// rentMayDifferFrom looks only at the records changed since a revision. Zero stands for an unknown revision.
func (l *lookups) rentMayDifferFrom(revision int64) bool {
	if revision == 0 || revision > l.a.revision {
		return true
	}
	return l.exists(`SELECT 1 FROM aggregate g INDEXED BY aggregate_revision WHERE revision > :revision
		AND (kind IN (:system, :room, :statement)
			OR EXISTS (SELECT 1 FROM main.arrival v WHERE v.arrival = g.id AND (v.lands_since > 0 OR v.joined_to IS NOT NULL)))
		AND NOT EXISTS (SELECT 1 FROM main.statement s WHERE s.statement = g.id AND s.kind IN list(:frequent)) LIMIT 1`,
		params{
			"revision":  revision,
			"system":    core.AggregateSystem,
			"room":      core.AggregateRoom,
			"statement": core.AggregateStatement,
			"frequent":  kindsOf(core.NoticeGiven{}, core.NoticeUnanswered{}),
		})
}
