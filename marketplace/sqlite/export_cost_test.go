package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
)

// Decrypted returns how many of some entries the store's queries have decrypted since it was opened.
func (s *Store) Decrypted(ctx context.Context, refs ...core.Ref) (n int, _ error) {
	err := s.ask(ctx, func(a *asking) error {
		keys, err := s.ringKeys(ctx, a.querier)
		if err != nil {
			return err
		}
		for _, ref := range refs {
			row, err := entryRow(ctx, a.querier, ref)
			if err != nil {
				return err
			}
			if _, ok := s.fields.get(openedKey{row, len(keys)}); ok {
				n++
			}
		}
		return nil
	})
	return n, err
}
