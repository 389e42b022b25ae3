package sqlite

import (
	"context"
	"errors"
	"path/filepath"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// keepRejoined adds the folder's present entries to the backup s, if the folder has joined again since the backup was
// made. It then stays a member even if the backup's key has been removed. It returns the backup's system afterwards.
func (s *Store) keepRejoined(ctx context.Context, sys *core.System, was core.DeviceID, o Options) (
	_ *core.System, err error,
) {
	key, err := identity.Inspect(filepath.Join(s.dir, keysName))
	self := core.DeviceID(key.Device)
	if err != nil || sys.Devices[self] != nil || !Exists(s.dir) || damaged(ctx, s.dir, o) {
		return sys, nil
	}
	present, err := openFile(s.dir, o)
	if err != nil {
		return sys, nil // for example a newer version's file, which the restore is meant to replace
	}
	defer func() { err = errors.Join(err, present.Close()) }()
	if now, err := present.foldedSystem(ctx); err != nil || !joinedSince(sys, now, was, self) {
		return sys, nil
	}
	if err := s.forgetSelf(ctx); err != nil { // so that the rest of the backup's own log is accepted
		return nil, err
	}
	if err := errors.Join(s.copyEntries(ctx, present), s.copyLoose(ctx, present)); err != nil {
		return nil, err
	}
	return s.foldedSystem(ctx)
}

func (s *Store) foldedSystem(ctx context.Context) (*core.System, error) {
	return get(ctx, s.readers.look, func(q querier) (*core.System, error) {
		return s.systemAt(ctx, q)
	})
}

// joinedSince reports whether a device now belongs to the owner of was, and neither it nor a predecessor was known before.
func joinedSince(before, now *core.System, was, id core.DeviceID) bool {
	for d, steps := now.Devices[id], 0; d != nil && steps < len(now.Devices); d, steps = now.Devices[d.Of], steps+1 {
		if d.Root || before.Devices[d.ID] != nil { // it was only restored
			return false
		}
	}
	owner, _ := before.ActorOf(was)
	me, member := now.ActorOf(id)
	return member && me.Person == owner.Person
}

// copyEntries appends the entries that only the other store has.
func (s *Store) copyEntries(ctx context.Context, from *Store) error {
	const atOnce = 4 << 20
	theirs, err := from.Vector(ctx)
	if err != nil {
		return err
	}
	for {
		ours, err := s.Vector(ctx)
		if err != nil {
			return err
		}
		runs, err := from.ReadRuns(ctx, ours.Missing(theirs), atOnce)
		if err != nil {
			return err
		}
		if done, err := s.Append(ctx, runs...); err != nil || done.Entries == 0 {
			return err
		}
	}
}

// copyLoose does the same for a partial store's other entries, such as her new invitation. It has checked them already.
func (s *Store) copyLoose(ctx context.Context, from *Store) error {
	var loose []*looseEntry
	err := from.readers.look(ctx, func(q querier) error {
		m, err := readMeta(ctx, q)
		if err != nil {
			return err
		}
		return q.each(ctx, "SELECT d.key, e.id, e.body"+looseEntries, nil, func(scan scanner) (err error) {
			var at oplog.Place
			var row int64
			var item excerpt.Item
			if err := scan(&at.Device, &row, &item.Body); err != nil {
				return err
			}
			at.Seq = seqOfRow(row)
			item.Sum = shortSum(m.system, at, item.Body)
			if item.Private, item.State, err = partAt(ctx, q, row); err != nil {
				return err
			}
			e, err := decodeLoose(m.system, at, &item)
			loose = append(loose, e)
			return err
		})
	})
	if err != nil || len(loose) == 0 {
		return err
	}
	return s.write(ctx, func(t *tx) error {
		k := taking{t: t, ctx: ctx}
		for _, e := range loose {
			if _, body, err := k.heldAt(e.entry.Ref); err != nil {
				return err
			} else if body == nil {
				k.added = append(k.added, e)
			}
		}
		return errors.Join(t.becomePartial(ctx), k.add(), t.fold(ctx))
	})
}
