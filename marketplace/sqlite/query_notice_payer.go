package sqlite

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// newPayers returns the stays whose payer has changed recently, and after the host agreed, with the time of the change.
// A finished stay counts if it was given its own terms after the day on which it was entered, or if a backdated default
// means that its host could be paid twice.
func (a *asking) newPayers(ctx context.Context) (map[core.ID]core.Instant, error) {
	usual, own, oldest := core.PaymentDefaultSet{}.Kind(), core.PaymentSet{}.Kind(), a.now-notice.NewsDays*day
	agreed, err := collectMap[core.ID, core.Instant](ctx, a, `SELECT DISTINCT b.id, b.accepted_at
		FROM entry e CROSS JOIN booking b WHERE e.id IN (SELECT entry FROM statement WHERE kind IN (:usual, :own)) AND instant(e.clock) > :oldest
			AND b.booking IN (SELECT booking FROM booking WHERE state IN ({booking: accepted, confirmed, arrived})
				UNION ALL SELECT booking FROM booking WHERE news_at > 0 AND news_at > :oldest AND left_on > arrived_on)
			AND (b.left_on = 0 OR b.news_at >= instant(e.clock)) AND b.accepted_at < instant(e.clock)
			AND (instr(e.body, b.id) OR instr(e.body, CAST(:usual AS BLOB)))
		UNION SELECT b.id, b.accepted_at
		FROM entry e CROSS JOIN booking b WHERE e.id IN (SELECT entry FROM statement WHERE kind = :own) AND instant(e.clock) > :oldest
			AND b.state IN ({booking: completed, ended_early, moved}) AND instr(e.body, b.id) AND b.left_on > b.arrived_on
			AND b.asked_at / 86400 < instant(e.clock) / 86400
		UNION SELECT b.id, b.accepted_at
		FROM arrival v CROSS JOIN booking_person p ON p.arrival = v.joined_to CROSS JOIN booking b ON b.booking = p.booking
		WHERE v.joined_to IS NOT NULL AND b.state IN ({booking: accepted, confirmed, arrived})
		UNION SELECT b.id, b.accepted_at
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking CROSS JOIN aggregate g ON g.subject = p.arrival
		WHERE :partial AND b.state IN ({booking: accepted, confirmed, arrived})
			AND EXISTS (SELECT 1 FROM entry e WHERE e.aggregate = g.id AND instr(e.body, CAST(:arrivalJoined AS BLOB)))`,
		params{
			"usual":         usual,
			"own":           own,
			"oldest":        oldest,
			"partial":       a.partial,
			"arrivalJoined": core.ArrivalJoined{}.Kind(),
		}.Args()) // a partial computer may lack a merged guest's other record
	if err != nil {
		return nil, err
	}
	candidates, err := a.pastStaysUnderNewDefaults(ctx, oldest)
	if err != nil {
		return nil, err
	}
	maps.Copy(candidates, agreed)
	if len(candidates) == 0 {
		return nil, nil
	}
	stays, err := a.termsOfStays(ctx, slices.Collect(maps.Keys(candidates)))
	changed := map[core.ID]core.Instant{}
	for _, s := range stays {
		at := s.PayerChanged()
		if at <= max(candidates[s.Booking], oldest) {
			continue
		}
		if _, counts := agreed[s.Booking]; !counts {
			priced, err := a.whoPays(ctx, s.Booking)
			if err != nil {
				return nil, err
			}
			if priced.PaidAlreadyForHost() == "" {
				continue
			}
		}
		changed[s.Booking] = at
	}
	return changed, err
}

// pastStaysUnderNewDefaults returns the finished stays that a recent default may reach, with when each was accepted.
func (a *asking) pastStaysUnderNewDefaults(ctx context.Context, oldest core.Instant) (map[core.ID]core.Instant, error) {
	defaults, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM statement WHERE kind = ?) AND instant(clock) > ?",
		core.PaymentDefaultSet{}.Kind(), oldest)
	if err != nil {
		return nil, err
	}
	accepted := map[core.ID]core.Instant{}
	for _, e := range defaults {
		usual, ok := e.entry.Fact.(*core.PaymentDefaultSet)
		if !ok {
			continue
		}
		err := a.each(ctx, `SELECT id, accepted_at FROM booking WHERE state IN ({booking: completed, ended_early, moved})
			AND max(starts, arrived_on) >= ? AND left_on > arrived_on AND asked_at < ?`,
			[]any{usual.From, startOf(e.entry.Clock.Instant().Date())}, func(scan scanner) error {
				var booking core.ID
				var at core.Instant
				err := scan(&booking, &at)
				accepted[booking] = at
				return err
			})
		if err != nil {
			return nil, err
		}
	}
	return accepted, nil
}

// termsOfStays is whoPays for many bookings, at their latest rents. A new default makes every open stay a candidate.
func (a *asking) termsOfStays(ctx context.Context, ids []core.ID) (all []payment.Stay, _ error) {
	rows, err := a.bookingsOfSameGuests(ctx, ids...)
	if err != nil {
		return nil, err
	}
	entries, err := a.paymentStatements(ctx)
	if err != nil {
		return nil, err
	}
	byGuest := map[core.ID][]*payment.Booking{}
	for _, b := range rows {
		for _, guest := range b.Everyone {
			byGuest[guest] = append(byGuest[guest], &b)
		}
	}
	byOrg, wanted := map[string]bookings.PaymentFacts{}, map[core.ID]bool{}
	for _, id := range ids {
		wanted[id] = true
	}
	for _, b := range rows {
		if !wanted[b.Booking] {
			continue
		}
		facts, known := byOrg[b.GuestOrg]
		if !known {
			facts = bookings.PaymentFactsOf(a.sys, a.me, entries, b.GuestOrg, a.today)
			if err = a.addOtherNights(ctx, &facts); err != nil {
				return nil, err
			}
			byOrg[b.GuestOrg] = facts
		}
		all = append(all, b.WhoPays(facts, byGuest))
	}
	return all, nil
}
