package sqlite

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/oplog"
)

// OwnEntry is an entry that a partial computer holds.
type OwnEntry struct {
	*core.Entry
	Body []byte
}

// OwnEntries returns what a store's user would hold on a partial computer. It fails if the index misses an entry that the
// rule allows.
func OwnEntries(ctx context.Context, s *Store) (held []OwnEntry, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		c, err := a.chooseFor(ctx, a.owners().of[a.self], a.self)
		if err != nil {
			return err
		}
		found := maps.Clone(c.chosen)
		c.readEntries("1")
		c.decide()
		for _, ref := range slices.SortedFunc(maps.Keys(c.chosen), compareRefs) {
			if found[ref] == nil {
				return fmt.Errorf("the index misses a %s: %+v", c.chosen[ref].entry.Kind, c.chosen[ref].entry.Fact)
			}
			held = append(held, OwnEntry{c.chosen[ref].entry, c.chosen[ref].body})
		}
		return c.err
	})
	return held, err
}

// Partial copies a host's store that still has whole logs into an empty folder. The copy then takes the answer of a source
// that holds the same, and both get its receipt.
func Partial(ctx context.Context, s *Store, dir string) (*Store, error) {
	heads, err := s.Heads(ctx)
	if err != nil {
		return nil, err
	}
	var answer Answer
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		c, err := a.chooseFor(ctx, a.owners().of[a.self], a.self)
		if err != nil {
			return err
		}
		answer, err = c.answer(oplog.Place{Device: oplog.DeviceID(a.self)}, &excerpt.List{Whole: heads})
		for id := range a.sys.Devices {
			if actor, _ := a.sys.ActorOf(id); actor.Manages() {
				answer.Excerpt.From = oplog.DeviceID(id)
			}
		}
		return errors.Join(err, db.Copy(ctx, filepath.Join(dir, fileName), a.querier.(reader).Conn, nil))
	})
	if err = errors.Join(err, os.CopyFS(filepath.Join(dir, keysName), os.DirFS(filepath.Join(s.dir, keysName)))); err != nil {
		return nil, err
	}
	if err := keepKeysPrivate(filepath.Join(dir, keysName)); err != nil {
		return nil, err
	}
	own, err := Open(ctx, dir, Options{Now: s.now})
	if err == nil {
		_, err = own.TakeExcerpt(ctx, answer.Excerpt)
	}
	if err != nil {
		return own, err
	}
	receipt := map[oplog.DeviceID][]oplog.Held{answer.Excerpt.From: heads}
	for _, store := range []*Store{s, own} {
		err = errors.Join(err, store.NoteReceipts(ctx, computer.ByNetwork, s.now(), receipt))
	}
	return own, err
}

func keepKeysPrivate(dir string) error {
	files, err := os.ReadDir(dir)
	for _, file := range files {
		err = errors.Join(err, os.Chmod(filepath.Join(dir, file.Name()), 0o600))
	}
	return errors.Join(err, os.Chmod(dir, 0o700))
}

// SystemOf returns the ID of a store's system.
func SystemOf(ctx context.Context, s *Store) (oplog.Hash, error) {
	m, err := get(ctx, s.readers.look, func(q querier) (meta, error) { return readMeta(ctx, q) })
	return m.system, err
}

// StateOf returns the hash of a folded record. Unlike the stored one, it does not depend on whether its entries are loose.
func StateOf(ctx context.Context, s *Store, record core.ID) ([]byte, error) {
	return get(ctx, s.askEvenIfRemoved, func(a *asking) ([]byte, error) {
		entries, err := entriesWhere(ctx, a.querier, "aggregate = (SELECT id FROM aggregate WHERE subject = ?)", record)
		if len(entries) == 0 {
			return nil, err
		}
		sortEntries(entries)
		f := foldEntries(a.sys, entries[0].aggregate, entries)
		for i := range entries {
			entries[i].hash = looseHash(oplog.Hash{}, placeOf(entries[i].entry.Ref), nil)
		}
		return hashState(f.kind, f.value(), entries, f.outcomes), err
	})
}

// ReadersIn describes all that decides who can read a computer's seals.
func ReadersIn(ctx context.Context, s *Store) (string, error) {
	return get(ctx, s.askEvenIfRemoved, func(a *asking) (string, error) {
		var lines []string
		for id, d := range a.sys.Devices {
			actor, isMember := a.sys.ActorOf(id)
			lines = append(lines, fmt.Sprintln("computer", actor, isMember, d.Recipient))
		}
		for _, ring := range a.sys.Rings {
			lines = append(lines, fmt.Sprintln("ring", ring))
		}
		named, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM statement WHERE kind = ?)", core.GuardianNamed{}.Kind())
		for _, e := range named {
			lines = append(lines, fmt.Sprintln("guardian", e.entry.Fact))
		}
		slices.Sort(lines)
		return strings.Join(lines, ""), err
	})
}
