package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// FixBlocks returns [nights.BlockEnds] for the whole system, and records any new block so that it never moves.
func (s *Store) FixBlocks(ctx context.Context, enough int) ([]core.Date, error) {
	var fixed []core.Date
	ends, err := get(ctx, s.ask, func(a *asking) ([]core.Date, error) {
		statements, err := s.statements(ctx, a.querier, core.BlocksFixed{}.Kind())
		if err != nil {
			return nil, err
		}
		fixed = nights.FixedBlocks(statements)
		stays, err := a.ledger(ctx, stayScope{})
		return nights.BlockEnds(fixed, stays, enough, a.today), err
	})
	if err == nil && len(ends) > len(fixed) {
		_, err = s.Do(ctx, nights.FixBlocks{Ends: ends})
	}
	return ends, err
}
