package sqlite

import (
	"context"

	"settle.example/settle/marketplace"
)

// FixBlocks returns [marketplace.BlockEnds] for the whole system, and records any new block so that it never moves.
func (s *Store) FixBlocks(ctx context.Context, enough int) ([]marketplace.Date, error) {
	var fixed []marketplace.Date
	ends, err := get(ctx, s.ask, func(a *asking) ([]marketplace.Date, error) {
		statements, err := s.statements(ctx, a.querier, marketplace.BlocksFixed{}.Kind())
		if err != nil {
			return nil, err
		}
		fixed = marketplace.FixedBlocks(statements)
		stays, err := a.ledger(ctx, stayScope{})
		return marketplace.BlockEnds(fixed, stays, enough, a.today), err
	})
	if err == nil && len(ends) > len(fixed) {
		_, err = s.Do(ctx, marketplace.FixBlocks{Ends: ends})
	}
	return ends, err
}
