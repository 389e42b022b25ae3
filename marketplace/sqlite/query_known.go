package sqlite

import (
	"context"
	"slices"
	"sync"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// shelf keeps the opened fields of the arrivals that lists and searches are compared with. To open one takes a third of a
// millisecond, and there are thousands. They are kept in memory alone.
type shelf struct {
	mu  sync.Mutex
	all map[openedKey]map[marketplace.Field]string
}

func (s *shelf) get(key openedKey) (map[marketplace.Field]string, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	fields, ok := s.all[key]
	return fields, ok
}

// put adds what was opened. Once most of the shelf is of entries that nobody asks for any more it keeps only those that
// were asked for now.
func (s *shelf) put(asked []openedKey, opened []map[marketplace.Field]string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.all == nil || len(s.all) > 2*len(asked)+cacheHalf {
		s.all = make(map[openedKey]map[marketplace.Field]string, len(asked))
	}
	for i, key := range asked {
		s.all[key] = opened[i]
	}
}

func (s *shelf) clear() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.all = nil
}

// openedAtOnce is how many sealed parts are read before they are opened together.
const openedAtOnce = 512

// openedAll is opened for many entries, by their rows: what is not in memory yet is opened on all processors. It is nil for
// those whose private part is not here (any more).
func (a *asking) openedAll(ctx context.Context, rows []int64) ([]map[marketplace.Field]string, error) {
	all := make([]map[marketplace.Field]string, len(rows))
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
	for part := range slices.Chunk(missing, openedAtOnce) {
		boxes, here := make([]oplog.Private, len(part)), make([]bool, len(part))
		authors := make([]marketplace.DeviceID, len(part))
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
		if err := ctx.Err(); err != nil {
			return nil, err
		}
	}
	if len(missing) > 0 {
		a.s.people.put(keys, all)
	}
	return all, a.forgetErased(ctx, rows, all)
}

// forgetErased takes away what was erased since it was opened, here or by another process.
func (a *asking) forgetErased(ctx context.Context, rows []int64, all []map[marketplace.Field]string) error {
	return a.each(ctx, `SELECT j.key FROM json_each(?) j CROSS JOIN part p ON p.entry = j.value WHERE p.state <> ?`, []any{list(rows), int64(oplog.Present)},
		func(scan scanner) error {
			var i int
			err := scan(&i)
			all[i] = nil
			return err
		})
}

// unseal is the fields of a private part that the keys open, merged.
func unseal(p oplog.Private, author marketplace.DeviceID, keys []identity.Key) map[marketplace.Field]string {
	fields := map[marketplace.Field]string{}
	for _, box := range p.Sealed {
		opened, err := identity.Unseal(box, oplog.DeviceID(author), keys...)
		if err != nil {
			continue // sealed for others, or damaged: either way nothing that can be shown
		}
		for field, value := range opened {
			fields[marketplace.Field(field)] = value
		}
	}
	return fields
}

// KnownArrivals is every arrival that this person answers for, closed ones included, in the order of their landings.
func (s *Store) KnownArrivals(ctx context.Context) ([]marketplace.KnownArrival, error) {
	var known []marketplace.KnownArrival
	err := s.ask(ctx, func(a *asking) error {
		var lasts []int64
		err := a.each(ctx, `SELECT id, org, at, closed, import_key, last_entry FROM arrival ORDER BY at, id`, nil, func(scan scanner) error {
			var k marketplace.KnownArrival
			var last int64
			var key []byte
			if err := scan(&k.Arrival, &k.Org, &k.At, &k.Closed, &key, &last); err != nil {
				return err
			}
			copy(k.Import[:], key)
			if a.speaks(k.Org) {
				known, lasts = append(known, k), append(lasts, last)
			}
			return nil
		})
		if err != nil {
			return err
		}
		opened, err := a.personalAll(ctx, lasts)
		if err != nil {
			return err
		}
		for i := range known {
			k := &known[i]
			_, open := opened[i][marketplace.FieldGivenName] // see marketplace.Personal
			k.Personal, k.Sealed = marketplace.PersonalOf(opened[i]), opened[i] != nil && !open
			if !k.Closed {
				continue
			}
			f, err := a.fold(ctx, k.Arrival, marketplace.AggregateArrival)
			if err != nil {
				return err
			}
			if f.arrival != nil {
				k.Reason = f.arrival.Reason
			}
		}
		return nil
	})
	return known, err
}
