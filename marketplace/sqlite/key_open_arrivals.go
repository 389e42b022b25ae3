package sqlite

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// personal returns an arrival's readable sealed fields, given the row id of its last entry.
func (a *asking) personal(ctx context.Context, last int64) (map[core.Field]string, error) {
	fields, err := a.opened(ctx, last)
	if err != nil {
		return nil, err
	}
	all := []map[core.Field]string{fields}
	err = a.mergeApart(ctx, []int64{last}, all)
	return all[0], err
}

// personalAll is personal for many arrivals. An element is nil if the last private part is missing or erased.
func (a *asking) personalAll(ctx context.Context, lasts []int64) ([]map[core.Field]string, error) {
	all, err := a.openedAll(ctx, lasts)
	if err != nil {
		return nil, err
	}
	return all, a.mergeApart(ctx, lasts, all)
}

// mergeApart merges in the fields that are stored outside an arrival's last entry. Such fields are rare.
func (a *asking) mergeApart(ctx context.Context, lasts []int64, all []map[core.Field]string) error {
	apart := map[int][]core.HeldField{}
	err := a.each(ctx, "SELECT j.key, p.field, p.entry FROM json_each(?) j CROSS JOIN apart p ON p.last = j.value ORDER BY p.field", []any{list(lasts)},
		func(scan scanner) error {
			var i int
			var h core.HeldField
			var entry int64
			if err := scan(&i, &h.Field, &entry); err != nil {
				return err
			}
			var err error
			h.Entry, err = refOfRow(ctx, a.querier, entry)
			apart[i] = append(apart[i], h)
			return err
		})
	if err != nil {
		return err
	}
	for i, held := range apart {
		last, err := refOfRow(ctx, a.querier, lasts[i])
		if err != nil {
			return err
		}
		arrival := core.Arrival{Last: last, Apart: held}
		if all[i], err = arrival.Opened(a.open(ctx)); err != nil {
			return err
		}
	}
	return nil
}

// open returns the callback for [core.Arrival.Opened].
func (a *asking) open(ctx context.Context) func(core.Ref) (map[core.Field]string, error) {
	return func(ref core.Ref) (map[core.Field]string, error) {
		if fields, ok := a.openedRefs[ref]; ok {
			return fields, nil
		}
		fields, err := a.s.opened(ctx, a.querier, ref)
		if err == nil && a.openedRefs != nil {
			a.openedRefs[ref] = fields
		}
		return fields, err
	}
}

// reopen saves open from asking about each cached entry in turn whether it has been erased. It decrypts nothing.
func (a *asking) reopen(ctx context.Context, refs []core.Ref) error {
	if len(refs) == 0 || a.openedRefs == nil {
		return nil
	}
	ring, err := a.s.ringKeys(ctx, a.querier)
	if err != nil || len(ring) == 0 {
		return err
	}
	later, err := a.s.laterKeys(ctx, a.querier)
	if err != nil || later.lacksRing { // recall may add to the cached fields
		return err
	}
	rows := make([]int64, len(refs))
	for i, ref := range refs {
		if rows[i], err = entryRow(ctx, a.querier, ref); err != nil {
			return err
		}
	}
	const absent = `SELECT j.key FROM json_each(?) j WHERE NOT EXISTS (SELECT 1 FROM part WHERE entry = j.value AND state = {part: present})`
	unsure, err := collectColumn[int](ctx, a, absent, []any{list(rows)})
	if err != nil {
		return err
	}
	for _, i := range unsure {
		rows[i] = 0 // matches nothing, so open decides
	}
	for i, row := range rows {
		if fields, ok := a.s.cachedFields(openedKey{row, len(ring) + len(later.passed)}); ok {
			a.openedRefs[refs[i]] = fields
		}
	}
	return nil
}

// fieldCache caches the decrypted fields of arrivals for sorting and searching, in memory only. Decrypting one takes a third
// of a millisecond, and there are thousands.
type fieldCache struct {
	mu  sync.Mutex
	all map[openedKey]map[core.Field]string
}

func (s *fieldCache) get(key openedKey) (map[core.Field]string, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	fields, ok := s.all[key]
	return fields, ok
}

// put adds decrypted fields. It first empties the cache if that is much larger than the current request.
func (s *fieldCache) put(asked []openedKey, opened []map[core.Field]string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.all == nil || len(s.all) > 2*len(asked)+cacheHalf {
		s.all = make(map[openedKey]map[core.Field]string, len(asked))
	}
	for i, key := range asked {
		s.all[key] = opened[i]
	}
}

func (s *fieldCache) clear() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.all = nil
}

// openBatchSize is the number of private parts that are read and then decrypted in parallel.
const openBatchSize = 512

// openedAll is opened for many row ids. It decrypts uncached entries in parallel. An element is nil if its private part
// is missing or erased.
func (a *asking) openedAll(ctx context.Context, rows []int64) ([]map[core.Field]string, error) {
	all := make([]map[core.Field]string, len(rows))
	ring, err := a.s.ringKeys(ctx, a.querier)
	if err != nil || len(ring) == 0 {
		return all, err
	}
	keys := make([]openedKey, len(rows))
	var missing []int
	for i, row := range rows {
		keys[i] = openedKey{row, len(ring)}
		fields, ok := a.s.people.get(keys[i])
		if all[i] = fields; !ok {
			missing = append(missing, i)
		}
	}
	for part := range slices.Chunk(missing, openBatchSize) {
		boxes, here := make([]oplog.Private, len(part)), make([]bool, len(part))
		authors := make([]core.DeviceID, len(part))
		for n, i := range part {
			ref, err := refOfRow(ctx, a.querier, rows[i])
			if err != nil {
				return nil, err
			}
			authors[n] = ref.Device
			if boxes[n], here[n], err = a.s.openable(ctx, a.querier, rows[i]); err != nil {
				return nil, err
			}
		}
		inParallel(len(part), func(n int) {
			if here[n] {
				all[part[n]] = unseal(boxes[n], authors[n], ring)
			}
		})
		for n, i := range part {
			if !here[n] { // it may still arrive, or be hidden only by a wrong date
				keys[i] = openedKey{}
			}
			if len(all[i]) == 0 && isLabelled(boxes[n]) && err == nil { // it needs a passed key, so it is not cached here
				keys[i] = openedKey{}
				all[i], err = a.opened(ctx, rows[i])
			}
		}
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
	}
	if len(missing) > 0 {
		a.s.people.put(keys, all)
	}
	return all, a.forgetErased(ctx, rows, all)
}

// forgetErased clears the elements that this or another process has erased since they were cached.
func (a *asking) forgetErased(ctx context.Context, rows []int64, all []map[core.Field]string) error {
	return a.each(ctx, `SELECT j.key FROM json_each(?) j CROSS JOIN part p ON p.entry = j.value WHERE p.state <> ?`, []any{list(rows), int64(oplog.Present)},
		func(scan scanner) error {
			var i int
			err := scan(&i)
			all[i] = nil
			return err
		})
}

// unseal returns the fields of a private part that the keys open, merged.
func unseal(p oplog.Private, author core.DeviceID, keys []identity.Key) map[core.Field]string {
	fields := map[core.Field]string{}
	for _, box := range p.Sealed {
		opened, err := identity.Unseal(box, oplog.DeviceID(author), keys...)
		if err != nil {
			continue // sealed for others, or damaged: either way nothing that can be shown
		}
		for field, value := range opened {
			fields[core.Field(field)] = value
		}
	}
	return fields
}
