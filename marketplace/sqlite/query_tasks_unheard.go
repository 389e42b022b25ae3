package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

// readUnheard finds what was said on this computer by or for a host or volunteer, and how far that has got towards the
// guest's lead. The lead's own computer cannot know that it is missing anything.
func (a *asking) readUnheard(ctx context.Context, rows *today.Rows) error {
	s := rows.Delivery
	if !s.HasUnconfirmed() {
		return nil
	}
	if err := a.readCancellations(ctx, rows); err != nil || !s.IsPartial {
		return err
	}
	return a.readOwnAnswers(ctx, rows)
}

func (a *asking) readCancellations(ctx context.Context, rows *today.Rows) error {
	if rows.Delivery.Since.IsZero() { // without receipts, everything is assumed to arrive
		return nil
	}
	ended, err := collect(ctx, a, `SELECT id, ended_at FROM booking WHERE state = {booking: cancelled} AND ended_by = {side: host}
			AND starts >= :today - 1
		UNION ALL SELECT id, stopped_at FROM pairing WHERE stopped_at > 0 AND stopped_at <= :now + 86400 AND at > :now - 86400`,
		params{"today": a.today, "now": a.now}.Args(), func(g *notice.Agreement) []any { return []any{&g.ID, &g.Since} })
	if err != nil {
		return err
	}
	for i := range ended {
		g := &ended[i]
		entries, err := a.entriesOfNews(ctx, g, g.Since)
		if err == nil && slices.ContainsFunc(entries, func(e core.Ref) bool { return e.Device == a.self }) {
			err = a.addUnheard(ctx, g.ID, today.Unheard{Said: today.SaidCancelled, At: g.Since}, entries, rows)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// readOwnAnswers reads the user's entries, the latest first, so that each booking or match gets its last word. An entry
// that a full computer holds may still not have reached the lead, so recent ones are read too.
func (a *asking) readOwnAnswers(ctx context.Context, rows *today.Rows) error {
	log, err := deviceNumber(ctx, a, a.self)
	if err != nil {
		return err
	}
	recently := a.now - today.NewsDays*day
	own, err := entriesWhere(ctx, a.querier, `id BETWEEN :first AND :last AND outcome = {outcome: applied}
		AND (id > :copied OR instant(clock) > :recently)`,
		params{"first": rowID(log, 1), "last": rowID(log, maxSeq), "copied": rowID(log, rows.Delivery.Copied), "recently": recently})
	if err != nil {
		return err
	}

	for _, stored := range slices.Backward(own) {
		e := stored.entry
		said, about := today.SaidIn(e.Fact)
		u := today.Unheard{Said: said, At: e.Clock.Instant()}
		isOnlyHere := e.Ref.Seq > rows.Delivery.Copied
		switch {
		case said == today.SaidReport && isOnlyHere:
			rows.UnheardReport = u.At
		case said == today.SaidOffer && isOnlyHere:
			rows.UnheardOffer = u.At
		case !about.IsZero() && u.At > recently:
			err = a.addUnheard(ctx, about, u, []core.Ref{e.Ref}, rows)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// addUnheard takes the ID of a booking, change or match.
func (a *asking) addUnheard(ctx context.Context, about core.ID, u today.Unheard, entries []core.Ref, rows *today.Rows) error {
	plans, err := a.stayPlans(ctx, `b.booking IN (SELECT booking FROM booking WHERE id = :about
		UNION ALL SELECT booking FROM change WHERE id = :about)`, params{"about": about})
	if err == nil && len(plans) == 0 {
		plans, err = a.helpPlans(ctx, "p.id = ?", about)
	}
	if err != nil || len(plans) == 0 {
		return err
	}
	u.Plan = plans[0]
	if slices.ContainsFunc(rows.Unheard, func(later today.Unheard) bool { return later.ID == u.ID }) {
		return nil
	}

	t, err := a.tracker(ctx)
	if err != nil {
		return err
	}
	if u.Progress, err = t.progress(ctx, u.Lead, u.At, entries); err != nil || len(t.computers[u.Lead]) == 0 {
		return err
	}
	err = a.describeLead(ctx, &u.Plan)
	rows.Unheard = append(rows.Unheard, u)
	return err
}
