package sqlite

import (
	"context"
	"fmt"
	"slices"

	"settle.example/settle/marketplace"
)

// EverythingOpened returns all that this computer's keys can decrypt, whether or not a page shows it.
func EverythingOpened(ctx context.Context, s *Store) (text string, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		entries, err := entriesWhere(ctx, a.querier, "1")
		for _, e := range entries {
			fields, err := a.opened(ctx, e.row)
			if err != nil {
				return err
			}
			if len(fields) > 0 {
				text += fmt.Sprintln(fields)
			}
		}
		return err
	})
	return text, err
}

// CanOpen reports whether this computer's keys decrypt any part of an entry.
func CanOpen(ctx context.Context, s *Store, ref marketplace.Ref) (can bool, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		fields, err := s.opened(ctx, a.querier, ref)
		can = len(fields) > 0
		return err
	})
	return can, err
}

// SealedKinds returns the kinds of the stored entries that have an encrypted part.
func SealedKinds(ctx context.Context, s *Store) (kinds []string, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		entries, err := entriesWhere(ctx, a.querier, "1")
		for _, e := range entries {
			p, _, err := s.private(ctx, a.querier, e.row)
			if err != nil {
				return err
			}
			if len(p.Sealed) > 0 && !slices.Contains(kinds, e.entry.Kind) {
				kinds = append(kinds, e.entry.Kind)
			}
		}
		return err
	})
	return kinds, err
}
