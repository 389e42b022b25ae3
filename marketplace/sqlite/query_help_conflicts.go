package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// readOutdatedHelp finds help that was accepted for someone who will not be here. For a pickup, that is a gap.
func (a *asking) readOutdatedHelp(ctx context.Context, rows *today.Rows) (err error) {
	if len(a.affairs(ctx).Orgs) == 0 {
		return nil
	}
	rows.OutdatedHelp, err = collect(ctx, a, `SELECT p.id, p.arrival, o.volunteer, p.guest_org, o.kind, p.at, n.at, n.closed
		FROM arrival n CROSS JOIN pairing p ON p.arrival = n.id CROSS JOIN offer o ON o.offer = p.offer
		WHERE n.at > :since AND (p.state = {pairing: accepted} OR p.state = {pairing: asked} AND p.deadline >= :now)
			AND o.kind <> {help: pickup} AND NOT o.volunteer_left
			AND (p.at = 0 OR p.at > :now) AND (n.closed OR p.at > 0 AND p.at < n.at AND o.kind <> :offerKit)`,
		params{"now": a.now, "since": a.now - today.NewsDays*day, "offerKit": core.OfferKit}.Args(), func(h *today.OutdatedHelp) []any {
			return []any{&h.Pairing, &h.Arrival, &h.Volunteer, &h.Org, &h.Kind, &h.At, &h.Lands, &h.Closed}
		})
	rows.OutdatedHelp = slices.DeleteFunc(rows.OutdatedHelp, func(h today.OutdatedHelp) bool {
		return !h.Closed && h.At >= core.LandsFrom(h.Lands)
	})
	return err
}
