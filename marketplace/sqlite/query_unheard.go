package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/today"
)

// readCancellations finds the beds and one-off help that were cancelled on this computer for a host or volunteer, and how
// far that has got towards the guest's lead. The lead's own computer cannot know that it is missing one.
func (a *asking) readCancellations(ctx context.Context, rows *today.Rows) error {
	if s := rows.Delivery; s.Since.IsZero() || !s.HasUnconfirmed() {
		return nil
	}
	ended, err := collect(ctx, a, `SELECT id, ended_at FROM booking WHERE state = {booking: cancelled} AND ended_by = {side: host}
			AND starts >= ?1 - 1
		UNION ALL SELECT id, stopped_at FROM pairing WHERE stopped_at > 0 AND stopped_at <= ?2 + 86400 AND at > ?2 - 86400`,
		[]any{a.today, a.now}, func(g *notice.Agreement) []any { return []any{&g.ID, &g.Since} })
	for i := 0; i < len(ended) && err == nil; i++ {
		err = a.addCancellation(ctx, &ended[i], rows)
	}
	return err
}

func (a *asking) addCancellation(ctx context.Context, g *notice.Agreement, rows *today.Rows) error {
	entries, err := a.entriesOfNews(ctx, g, g.Since)
	if err != nil || !slices.ContainsFunc(entries, func(e core.Ref) bool { return e.Device == a.self }) {
		return err
	}
	var plans []coming.Plan
	if plans, err = a.stayPlans(ctx, "b.id = ?", g.ID); err == nil && len(plans) == 0 {
		plans, err = a.helpPlans(ctx, "p.id = ?", g.ID)
	}
	if err != nil || len(plans) == 0 {
		return err
	}
	t, err := a.tracker(ctx)
	if err != nil {
		return err
	}
	c := today.Cancellation{Plan: plans[0], At: g.Since}
	if c.Progress, err = t.progress(ctx, c.Lead, c.At, entries); err != nil || len(t.computers[c.Lead]) == 0 {
		return err
	}
	err = a.describeLead(ctx, &c.Plan)
	rows.Cancellations = append(rows.Cancellations, c)
	return err
}
