package sqlite

import (
	"context"
	"encoding/hex"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/privacy/visibility"
)

// Referenced returns the bookings, pairings and arrivals whose IDs start with the reference in an email.
func (s *Store) Referenced(ctx context.Context, reference string) (all []core.ID, err error) {
	err = s.askAbout(ctx, visibility.Stays, func(a *asking) error {
		prefix, invalid := hex.DecodeString(reference)
		if invalid != nil || len(prefix) == 0 {
			return nil
		}
		last := slices.Concat(prefix, slices.Repeat([]byte{0xff}, len(core.ID{})))
		all, err = a.ids(ctx, `SELECT id FROM booking WHERE id BETWEEN :prefix AND :last
			UNION ALL SELECT id FROM pairing WHERE id BETWEEN :prefix AND :last
			UNION ALL SELECT a.id FROM aggregate g CROSS JOIN arrival a ON a.arrival = g.id WHERE g.subject BETWEEN :prefix AND :last`, params{"prefix": prefix, "last": last})
		return err
	})
	return all, err
}

// Requests returns the notices of each booking or pairing, followed by the request that began it. It reads what they
// have in common only once.
func (s *Store) Requests(ctx context.Context, ids []core.ID) (map[core.ID][]notice.Notice, error) {
	all := map[core.ID][]notice.Notice{}
	return all, s.askAbout(ctx, visibility.Stays, func(a *asking) error {
		src, orgs := a.taskSource(ctx), a.affairs(ctx).Orgs
		for _, id := range ids {
			rows, err := a.agreements(ctx, orgs, id)
			if src.keep(err); err != nil || len(rows) != 1 {
				continue
			}
			notices, err := a.noticesForUser(ctx, rows)
			request := rows[0].Request()
			if err == nil {
				err = request.Describe(src.View())
			}
			if err == nil {
				err = a.fillEmailTerms(ctx, request.Agreement)
			}
			if err != nil {
				return err
			}
			src.keep(a.fillLeadsNumber(ctx, request.Agreement))
			request.Guest, request.Needs = src.GuestName(id, request.Arrival), src.BookingRow(id).Needs
			rows[0].Details, all[id] = request.Details, append(notices, request)
			if g := &rows[0]; g.Stage == notice.Confirmed && (!g.Moved.IsZero() || len(g.Changes) > 0) { // a reply may quote names and numbers
				if err := g.Describe(src.View()); err != nil {
					return err
				}
				src.keep(a.introduceByLead(ctx, g))
			}
		}
		return src.err
	})
}
