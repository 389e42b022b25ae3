package sqlite

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// newPayers returns the stays whose payer has changed recently, and after the host agreed, with the time of the change.
// A finished stay counts if it was given its own terms after the day on which it was entered.
func (a *asking) newPayers(ctx context.Context) (map[marketplace.ID]marketplace.Instant, error) {
	usual, own, oldest := marketplace.PaymentDefaultSet{}.Kind(), marketplace.PaymentSet{}.Kind(), a.now-notice.NewsDays*day
	agreed := map[marketplace.ID]marketplace.Instant{}
	err := a.each(ctx, `SELECT DISTINCT b.id, b.accepted_at
		FROM entry e CROSS JOIN booking b WHERE e.id IN (SELECT entry FROM statement WHERE kind IN (?1, ?2)) AND (e.clock >> 16) / 1000 > ?3
			AND b.booking IN (SELECT booking FROM booking WHERE state IN ({booking: accepted, confirmed, arrived})
				UNION ALL SELECT booking FROM booking WHERE news_at > 0 AND news_at > ?3 AND left_on > arrived_on)
			AND (b.left_on = 0 OR b.news_at >= (e.clock >> 16) / 1000) AND b.accepted_at < (e.clock >> 16) / 1000
			AND (instr(e.body, b.id) OR instr(e.body, CAST(?1 AS BLOB)))
		UNION SELECT b.id, b.accepted_at
		FROM entry e CROSS JOIN booking b WHERE e.id IN (SELECT entry FROM statement WHERE kind = ?2) AND (e.clock >> 16) / 1000 > ?3
			AND b.state IN ({booking: completed, ended_early, moved}) AND instr(e.body, b.id) AND b.left_on > b.arrived_on
			AND b.asked_at / 86400 < (e.clock >> 16) / 1000 / 86400`, []any{usual, own, oldest}, func(scan scanner) error {
		var booking marketplace.ID
		var at marketplace.Instant
		err := scan(&booking, &at)
		agreed[booking] = at
		return err
	})
	if err != nil || len(agreed) == 0 {
		return nil, err
	}
	stays, err := a.termsOfStays(ctx, agreed)
	changed := map[marketplace.ID]marketplace.Instant{}
	for _, s := range stays {
		if at := s.PayerChanged(); at > max(agreed[s.Booking], oldest) {
			changed[s.Booking] = at
		}
	}
	return changed, err
}

// termsOfStays is whoPays for many bookings, without their prices. A new default makes every open stay a candidate.
func (a *asking) termsOfStays(ctx context.Context, wanted map[marketplace.ID]marketplace.Instant) (all []payment.Stay, _ error) {
	rows, err := a.bookingsOfSameGuests(ctx, slices.Collect(maps.Keys(wanted))...)
	if err != nil {
		return nil, err
	}
	entries, err := a.paymentStatements(ctx)
	if err != nil {
		return nil, err
	}
	byGuest := map[marketplace.ID][]*payment.Booking{}
	for _, b := range rows {
		for _, guest := range b.Everyone {
			byGuest[guest] = append(byGuest[guest], &b)
		}
	}
	byOrg := map[string]marketplace.PaymentFacts{}
	for _, b := range rows {
		if _, ok := wanted[b.Booking]; !ok {
			continue
		}
		facts, known := byOrg[b.GuestOrg]
		if !known {
			facts = marketplace.PaymentFactsOf(a.sys, a.me, entries, b.GuestOrg, a.today)
			if facts.ImportedNights, err = a.importedNights(ctx, facts); err != nil {
				return nil, err
			}
			byOrg[b.GuestOrg] = facts
		}
		all = append(all, b.WhoPays(facts, byGuest))
	}
	return all, nil
}
