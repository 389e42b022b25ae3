package sqlite

import (
	"context"
	"slices"
	"sync"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// foldedSystem is the system at one value of meta.members, whichever process wrote that. It is shared and never changes.
type foldedSystem struct {
	*core.SystemFold
	members int64
	// keysSince is the value of meta.members since which this device's rights and ring keys have stayed the same.
	keysSince int64
	// ringsUndone is true if a ring or grant is not in effect.
	ringsUndone bool

	// The entries for the access log: those of the last full fold, and the ones taken in since.
	membership, newMembership []command.AccessRow
}

// systemCache keeps the folded system between transactions.
type systemCache struct {
	mu     sync.Mutex
	latest *foldedSystem
}

// put keeps the fold of a revision that was just committed.
func (c *systemCache) put(f *foldedSystem) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.latest = f
}

// foldOf returns the fold whose system is sys, or nil if it is no longer kept.
func (s *Store) foldOf(q querier, sys *core.System) *foldedSystem {
	if t, ok := q.(*tx); ok && t.sys == sys {
		return t.system
	}
	s.cache.mu.Lock()
	defer s.cache.mu.Unlock()
	if f := s.cache.latest; f != nil && f.System == sys {
		return f
	}
	return nil
}

// systemAt returns the system in q's snapshot. The value is shared and must not be modified.
func (s *Store) systemAt(ctx context.Context, q querier) (*core.System, error) {
	f, err := s.foldedAt(ctx, q)
	if err != nil {
		return nil, err
	}
	return f.System, nil
}

// foldedAt is like systemAt. q must see only what is committed.
func (s *Store) foldedAt(ctx context.Context, q querier) (*foldedSystem, error) {
	var members int64
	if found, err := one(ctx, q, `SELECT members FROM meta WHERE id = 1`, nil, &members); err != nil || !found {
		return &foldedSystem{SystemFold: &core.SystemFold{System: &core.System{}}}, err
	}
	s.cache.mu.Lock()
	defer s.cache.mu.Unlock()
	if f := s.cache.latest; f != nil && f.members == members {
		return f, nil
	}
	m, err := readMeta(ctx, q)
	if err != nil {
		return nil, err
	}
	var entries []storedEntry
	read := func() (err error) {
		entries, err = s.systemEntries(ctx, q)
		return err
	}
	if t, writing := q.(*tx); writing && s.cache.latest == nil { // the data is being opened
		err = t.ReadOnce(read)
	} else {
		err = read()
	}
	if err != nil {
		return nil, err
	}
	v := s.verifier(m.system, entries)
	if m.rules == rules {
		v.admitted = admittedJoins(entries)
	}
	fold, _ := core.NewSystemFold(foldable(entries), v)
	s.cache.latest = newFoldedSystem(fold, entries, members)
	return s.cache.latest, nil
}

func newFoldedSystem(fold *core.SystemFold, entries []storedEntry, revision int64) *foldedSystem {
	f := &foldedSystem{SystemFold: fold, members: revision, keysSince: revision, membership: accessRows(entries, members.ChangesMembership)}
	for i := range entries {
		switch entries[i].entry.Fact.(type) {
		case *core.RingMade, *core.RingGranted:
			f.ringsUndone = f.ringsUndone || entries[i].outcome != core.Applied
		}
	}
	return f
}

// systemEntries reads the entries of all system aggregates, including forged ones, in fold order.
func (s *Store) systemEntries(ctx context.Context, q querier) ([]storedEntry, error) {
	if err := loadDeviceNumbers(ctx, q); err != nil { // every member has written one
		return nil, err
	}
	const ofSystem = `aggregate IN (SELECT id FROM aggregate WHERE kind = {aggregate: system})`
	var n int
	if _, err := one(ctx, q, `SELECT count(*) FROM entry WHERE `+ofSystem, nil, &n); err != nil {
		return nil, err
	}
	return entriesInto(ctx, q, make([]storedEntry, 0, n), ofSystem)
}

// accessRows returns the entries that change who has access, oldest first.
func (f *foldedSystem) accessRows() []command.AccessRow {
	if len(f.newMembership) == 0 {
		return f.membership
	}
	all := make([]command.AccessRow, 0, len(f.membership)+len(f.newMembership))
	rest := f.membership
	for _, row := range slices.SortedFunc(slices.Values(f.newMembership), compareRows) {
		at, _ := slices.BinarySearchFunc(rest, row, compareRows)
		all, rest = append(append(all, rest[:at]...), row), rest[at:]
	}
	return append(all, rest...)
}

func compareRows(a, b command.AccessRow) int { return compareEntries(a.Entry, b.Entry) }
