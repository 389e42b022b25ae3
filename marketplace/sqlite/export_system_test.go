package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
)

// ProofsChecked counts the proofs of joining whose signatures the store has checked since it was opened.
func ProofsChecked(s *Store) (n int) {
	for _, result := range s.proofs.Range {
		if result != proofStored {
			n++
		}
	}
	return n
}

// DoAllMemberDuties performs every duty that follows a full fold of the system.
func DoAllMemberDuties(ctx context.Context, s *Store) error {
	return s.write(ctx, func(t *tx) error {
		t.membersChanged = true
		return t.closeWithDuties(ctx)
	})
}

// Membership returns what the access log is made from, and how many of those entries were taken in without a full fold.
func Membership(ctx context.Context, s *Store) (refs []core.Ref, direct int, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		f, err := s.foldedAt(ctx, q)
		if err != nil {
			return err
		}
		for _, row := range f.accessRows() {
			refs = append(refs, row.Ref)
		}
		direct = len(f.newMembership)
		return nil
	})
	return refs, direct, err
}

// SkipDuties makes the store take in entries without answering them, as an older version does.
func SkipDuties(s *Store) { s.moved.Store(true) }
