package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/db"
)

// refoldSystem folds the system and marks its dependants as pending: the aggregates written by devices whose rights
// changed and, after a new cap version, those that may depend on a cap. Nothing else depends on the system, so a
// catch-up does not fold all waiting entries again with every batch.
func (t *tx) refoldSystem(ctx context.Context) error {
	if done, err := t.extendSystem(ctx); done || err != nil {
		return err
	}
	before := t.sys
	if err := t.foldSystem(ctx, false); err != nil {
		return err
	}
	newCap := slices.ContainsFunc(t.sys.Caps, func(c core.Cap) bool {
		_, ok := before.CapByRef(c.Ref)
		return !ok
	})
	if err := t.touchMembers(ctx, before); err != nil {
		return err
	}
	return t.touchDependants(ctx, members.ChangedDevices(before, t.sys), newCap)
}

// foldSystem folds and projects the system aggregate. With strict, it checks the proofs of stored joins again.
func (t *tx) foldSystem(ctx context.Context, strict bool) error {
	t.pending.system, t.pending.wholeSystem, t.pending.ofSystem = false, false, nil
	if err := t.flush(); err != nil {
		return err
	}
	entries, err := t.s.systemEntries(ctx, t)
	if err != nil {
		return err
	}
	v := t.s.verifier(t.meta.system, entries)
	v.strict = strict
	fold, verdicts := core.NewSystemFold(foldable(entries), v)
	outcomes := make([]verdict, len(entries))
	fillOutcomes(entries, verdicts, outcomes)
	if err := t.putOutcomes(ctx, entries, outcomes); err != nil {
		return err
	}
	t.sys, t.membersChanged, t.safetyCache = fold.System, true, nil
	if err := t.putSystemState(ctx, entries, outcomes); err != nil {
		return err
	}
	t.system = newFoldedSystem(fold, entries, t.meta.members)
	return projectSystem(ctx, t, t.sys)
}

// putSystemState notes that the system changed, and writes the state hash of other subjects that claim to be a system.
func (t *tx) putSystemState(ctx context.Context, entries []storedEntry, outcomes []verdict) error {
	bySubject := map[core.ID][]int{}
	for i := range entries {
		if subject := entries[i].entry.Subject; subject != t.sys.ID || subject.IsZero() {
			bySubject[subject] = append(bySubject[subject], i)
		}
	}
	for subject, indexes := range bySubject {
		mine, judged := make([]storedEntry, len(indexes)), make([]verdict, len(indexes))
		for n, i := range indexes {
			mine[n], judged[n] = entries[i], outcomes[i]
		}
		var value any
		if subject == t.sys.ID {
			value = t.sys
		}
		if err := t.putStateOf(ctx, subject, stateHash(core.AggregateSystem, value, mine, judged)); err != nil {
			return err
		}
	}
	return t.putSystemChanged(ctx)
}

// putSystemChanged starts a new value of meta.members.
func (t *tx) putSystemChanged(ctx context.Context) (err error) {
	if !t.sys.ID.IsZero() {
		err = t.putStateOf(ctx, t.sys.ID, stateUnhashed)
	}
	t.meta.members = t.meta.revision
	return err
}

func (t *tx) putStateOf(ctx context.Context, subject core.ID, state []byte) error {
	a, err := t.aggregate(ctx, subject)
	if err != nil {
		return err
	}
	if a == nil { // the entry's aggregate has no row
		return db.ErrDamaged
	}
	return t.putState(ctx, a, state)
}

// deviceChange says how a person's devices have changed.
type deviceChange uint8

const (
	deviceAdded deviceChange = 1 << iota
	deviceAltered
)

// touchMembers marks as pending the records that depend on people whose roles or devices have changed.
func (t *tx) touchMembers(ctx context.Context, before *core.System) error {
	changes := map[core.ID]deviceChange{}
	for id, d := range t.sys.Devices {
		if was := before.Devices[id]; was == nil {
			changes[d.Person] |= deviceAdded
		} else if *was != *d {
			changes[d.Person] |= deviceAltered
			changes[was.Person] |= deviceAltered
		}
	}
	for id, was := range before.Devices {
		if t.sys.Devices[id] == nil {
			changes[was.Person] |= deviceAltered
		}
	}
	for id := range t.sys.Persons {
		if err := t.touchRecordsOf(ctx, id, changes[id], before); err != nil {
			return err
		}
	}
	return nil
}

// touchRecordsOf marks as pending the records of someone who has just joined, left, returned or replaced a device.
func (t *tx) touchRecordsOf(ctx context.Context, id core.ID, devices deviceChange, before *core.System) error {
	after, was, is := t.sys, before.Persons[id], t.sys.Persons[id]
	if devices&deviceAdded != 0 {
		t.keyDuties(ctx).people[id] = true
	}
	if was == nil && is.Renamed != 0 || was != nil && !slices.Equal(was.Names(), is.Names()) {
		// A name may have been corrected offline after an erasure, or its erasure may have arrived first.
		t.erasedDuties(ctx).people[id] = true
		if err := t.touchWhere(ctx, "SELECT id FROM aggregate WHERE kind = ?", core.AggregateErasure); err != nil {
			return err
		}
	}
	replaced := devices != 0 && before.Replacement(id) != after.Replacement(id)
	if was == nil || replaced || devices&deviceAdded != 0 || was.Roles != is.Roles || was.Org != is.Org || before.Reachable(id) != after.Reachable(id) {
		t.copies.readers = append(t.copies.readers, id)
		if self := after.Devices[t.meta.self]; self != nil && self.Person == id {
			t.copies.all = true
		}
		// A pastoral person or a lead may be owed copies now.
		if err := t.touchWhere(ctx, "SELECT arrival FROM arrival WHERE pastoral = ?", id); err != nil {
			return err
		}
		if is.Roles.Has(core.RoleLead) {
			if err := t.touchWhere(ctx, "SELECT arrival FROM arrival WHERE begun AND org = ?", is.Org); err != nil {
				return err
			}
		}
	}
	if replaced || before.HasLeft(id, core.RoleHost) != after.HasLeft(id, core.RoleHost) {
		if err := t.touchWhere(ctx, "SELECT room FROM room WHERE host = ?1 OR owner = ?1", id); err != nil {
			return err
		}
	}
	if replaced || before.HasLeft(id, 0) != after.HasLeft(id, 0) || before.Reachable(id) != after.Reachable(id) {
		return t.touchWhere(ctx, "SELECT offer FROM offer WHERE volunteer = ?", id)
	}
	return nil
}

func (t *tx) touchWrittenBy(ctx context.Context, devices []core.DeviceID) error {
	for _, id := range devices {
		number, err := deviceNumber(ctx, t, id)
		if err != nil {
			return err
		}
		if number == 0 {
			continue
		}
		if err := t.touchWhere(ctx, `SELECT aggregate FROM entry WHERE id BETWEEN ? AND ?`, rowID(number, 0), rowID(number, maxSeq)); err != nil {
			return err
		}
	}
	return nil
}

// touchDependants marks as pending the aggregates that the devices wrote to, and all erasures. With caps it adds those with
// a rent that may depend on a cap version: one that is missing, or whose author has been revoked.
func (t *tx) touchDependants(ctx context.Context, devices []core.DeviceID, caps bool) error {
	if err := t.touchWrittenBy(ctx, devices); err != nil {
		return err
	}
	if len(devices) > 0 { // an erasure also depends on the authors of the entries that it names
		if err := t.touchWhere(ctx, `SELECT id FROM aggregate WHERE kind = ?`, core.AggregateErasure); err != nil {
			return err
		}
	}
	if !caps {
		return nil
	}
	return t.touchWhere(ctx, `SELECT aggregate FROM entry WHERE outcome <> {outcome: applied} AND why IN ('cap', 'price', 'revoked', 'membership', 'not_allowed')`)
}

// touchWhere marks as pending the aggregates whose row ids the query selects, except the system.
func (t *tx) touchWhere(ctx context.Context, query string, args ...any) error {
	return t.each(ctx, `SELECT id, subject, kind, born FROM aggregate WHERE id IN (`+query+`)`, args, func(scan scanner) error {
		a := &aggregate{}
		if err := scan(&a.id, &a.subject, &a.kind, &a.born); err != nil {
			return err
		}
		if cached := t.pending.cached[a.subject]; cached != nil {
			a = cached
		} else {
			a.projectedAs = a.kind
			t.pending.cached[a.subject] = a
		}
		if a.kind != core.AggregateSystem {
			t.touch(a)
		}
		return nil
	})
}
