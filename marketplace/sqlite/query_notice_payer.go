package sqlite

import (
	"context"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// newPayers returns the stays whose payer has changed recently, and after the host agreed, with the time of the change.
func (a *asking) newPayers(ctx context.Context) (map[marketplace.ID]marketplace.Instant, error) {
	const payments = "SELECT entry FROM statement WHERE kind IN (?1, ?2)"
	usual, own, oldest := marketplace.PaymentDefaultSet{}.Kind(), marketplace.PaymentSet{}.Kind(), a.now-notice.NewsDays*day
	type stay struct {
		marketplace.BookingRow
		agreed marketplace.Instant
	}
	stays, err := collect(ctx, a, `SELECT DISTINCT b.id, b.guest_org, b.starts, b.ends, b.arrived_on, b.accepted_at
		FROM entry e CROSS JOIN booking b WHERE e.id IN (`+payments+`) AND (e.clock >> 16) / 1000 > ?3
			AND b.booking IN (SELECT booking FROM booking WHERE state IN ({booking: accepted, confirmed, arrived})
				UNION ALL SELECT booking FROM booking WHERE news_at > 0 AND news_at > ?3 AND left_on > arrived_on)
			AND (b.left_on = 0 OR b.news_at >= (e.clock >> 16) / 1000) AND b.accepted_at < (e.clock >> 16) / 1000
			AND (instr(e.body, b.id) OR instr(e.body, CAST(?1 AS BLOB)))`, []any{usual, own, oldest}, func(s *stay) []any {
		return []any{&s.Booking, &s.GuestOrg, &s.Dates.From, &s.Dates.To, &s.ArrivedOn, &s.agreed}
	})
	if err != nil || len(stays) == 0 {
		return nil, err
	}
	entries, err := entriesWhere(ctx, a.querier, "id IN ("+payments+")", usual, own)
	changed, facts := map[marketplace.ID]marketplace.Instant{}, map[string]marketplace.PaymentFacts{}
	for _, s := range stays {
		if _, known := facts[s.GuestOrg]; !known {
			facts[s.GuestOrg] = marketplace.PaymentFactsOf(a.sys, a.me, foldable(entries), s.GuestOrg, a.today)
		}
		if at := payment.PayerChanged(facts[s.GuestOrg], &s.BookingRow); at > max(s.agreed, oldest) {
			changed[s.Booking] = at
		}
	}
	return changed, err
}
