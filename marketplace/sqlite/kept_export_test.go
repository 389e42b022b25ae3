package sqlite

import (
	"context"
	"fmt"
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
