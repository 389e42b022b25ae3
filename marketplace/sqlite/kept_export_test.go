package sqlite

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"settle.example/settle/marketplace/core"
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
func CanOpen(ctx context.Context, s *Store, ref core.Ref) (can bool, err error) {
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

// StoredNotes returns the notes and changes whose bytes are on this disk, and whether any key on the disk opens each.
func StoredNotes(ctx context.Context, s *Store) (opens map[core.Ref]bool, err error) {
	opens = map[core.Ref]bool{}
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		keys, err := s.ringKeys(ctx, a.querier)
		if err != nil {
			return err
		}
		passed, err := s.readPassedKeys(ctx, a.querier)
		if err != nil {
			return err
		}
		entries, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM statement WHERE kind = 'record.noted')")
		for _, e := range entries {
			p, here, err := s.private(ctx, a.querier, e.row)
			if err != nil {
				return err
			}
			if here {
				fields := unseal(p, e.entry.Ref.Device, keys)
				laterKeys{passed: passed}.open(p, e.entry.Ref.Device, fields)
				opens[e.entry.Ref] = len(fields) > 0
			}
		}
		return err
	})
	return opens, err
}

// StoredText returns the bytes of the data file and its WAL, and every plain text, since some are stored compressed.
func StoredText(ctx context.Context, s *Store) (text string, err error) {
	for _, name := range []string{fileName, fileName + "-wal"} {
		bytes, err := os.ReadFile(filepath.Join(s.dir, name))
		if err != nil {
			return "", err
		}
		text += string(bytes)
	}
	var plain []map[uint]string
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		entries, err := entriesWhere(ctx, a.querier, "1")
		for _, e := range entries {
			p, _, err := s.private(ctx, a.querier, e.row)
			if err != nil {
				return err
			}
			plain = append(plain, p.Text)
		}
		return err
	})
	return text + fmt.Sprint(plain), err
}
