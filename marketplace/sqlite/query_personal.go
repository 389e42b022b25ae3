package sqlite

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members/profile"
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

// KnownArrivals returns all arrivals that the user is responsible for, including closed ones, by landing time.
func (s *Store) KnownArrivals(ctx context.Context) ([]amend.KnownArrival, error) {
	var known []amend.KnownArrival
	err := s.ask(ctx, func(a *asking) error {
		var lasts []int64
		err := a.each(ctx, `SELECT id, org, at, closed, import_key, last_entry, last_entry IN (SELECT entry FROM erased)
			FROM arrival ORDER BY at, id`, nil, func(scan scanner) error {
			var k amend.KnownArrival
			var last int64
			var key []byte
			if err := scan(&k.Arrival, &k.Org, &k.At, &k.Closed, &key, &last, &k.Erased); err != nil {
				return err
			}
			copy(k.Import[:], key)
			if a.actsFor(k.Org) {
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
		if err := a.forgetErased(ctx, lasts, opened); err != nil { // or expired details would look sealed for others
			return err
		}
		for i := range known {
			k := &known[i]
			_, open := opened[i][core.FieldGivenName] // see [core.Personal]
			k.Personal, k.Sealed = guests.PersonalOf(opened[i]), opened[i] != nil && !open
			if !k.Closed && !k.Erased {
				continue
			}
			f, err := a.fold(ctx, k.Arrival, core.AggregateArrival)
			if err != nil {
				return err
			}
			if f.arrival == nil {
				continue
			}
			if k.Reason, k.JoinedTo = f.arrival.Reason, f.arrival.JoinedTo; k.Erased {
				if err := k.ReadErasure(f.arrival, a.open(ctx)); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return known, err
}

// someone is shown for a guest with neither name nor alias.
const someone = "A colleague"

// guest returns the name of the first guest of a booking or pairing if it is readable, otherwise the alias.
func (a *asking) guest(ctx context.Context, began int64, arrival core.ID) (string, error) {
	fields, err := a.opened(ctx, began)
	if err != nil {
		return "", err
	}
	if names := namesIn(fields); len(names) > 0 {
		return a.nameInParty(ctx, names, began, arrival)
	}
	name, alias, err := a.arrivalNames(ctx, arrival)
	if name != "" || err != nil {
		return name, err
	}
	waiting, err := a.awaitsRow(ctx, began)
	if alias = cmp.Or(alias, someone); waiting {
		alias += command.WaitingName
	}
	return alias, err
}

// fillGuest adds the guest's name and needs from the sealed request.
func (a *asking) fillGuest(ctx context.Context, r *bookings.BookingRow, began int64) error {
	fields, err := a.opened(ctx, began)
	if err != nil {
		return err
	}
	names := namesIn(fields)
	if r.Needs = core.NeedsOf(fields); len(names) == 1 {
		r.Guest, err = a.currentName(ctx, r.Booking, r.Arrival, names[0])
	} else {
		r.Guest, err = a.guest(ctx, began, r.Arrival)
	}
	if err != nil || r.People < 2 {
		return err
	}
	if len(names) == 0 {
		return a.fillRemainingGuests(ctx, r)
	}
	sharers, err := a.presentGuests(ctx, r.Booking, names)
	r.Sharers = plural.And(sharers)
	return err
}

// fillRemainingGuests names a shared booking from its guests' own records. Erasing one guest erases all the request's names.
func (a *asking) fillRemainingGuests(ctx context.Context, r *bookings.BookingRow) error {
	if r.Guest != someone {
		return nil
	}
	guests, err := a.ids(ctx, `SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		WHERE b.id = ? AND p.left_on IS NULL ORDER BY p.place`, r.Booking)
	if err != nil {
		return err
	}
	names, err := a.partyNames(ctx, guests)
	if len(names) > 0 {
		r.Guest = names[0]
	}
	return err
}

// arrivalNames returns an arrival's name, if readable, and its alias.
func (a *asking) arrivalNames(ctx context.Context, arrival core.ID) (name, alias string, err error) {
	var last int64
	found, err := one(ctx, a, "SELECT a.last_entry, t.value FROM arrival a LEFT JOIN text t ON t.entry = a.alias_entry AND t.field = {field: alias} WHERE a.arrival = "+numberOf,
		[]any{arrival}, &last, &alias)
	if !found || err != nil {
		return "", "", err
	}
	fields, err := a.personal(ctx, last)
	return nameIn(fields), alias, err
}

// nameIn returns the first guest's name within sealed fields.
func nameIn(fields map[core.Field]string) string {
	if names := namesIn(fields); len(names) > 0 {
		return names[0]
	}
	return ""
}

// namesIn returns the guests' names in sealed fields: an arrival's name, or a booking's list with one name per line.
func namesIn(fields map[core.Field]string) []string {
	if full := strings.TrimSpace(fields[core.FieldGivenName] + " " + fields[core.FieldFamilyName]); full != "" {
		return []string{full}
	}
	var names []string
	for name := range strings.Lines(fields[core.FieldName]) {
		if name = strings.TrimSpace(name); name != "" {
			names = append(names, name)
		}
	}
	return names
}

// arrivalsNamed returns the arrivals that the user can read whose name, reference, sealed staff group, phone number or
// email address matches a search. They are decrypted and compared in memory.
func (a *asking) arrivalsNamed(ctx context.Context, text string) ([]core.ID, error) {
	var readable where
	if !a.me.Roles.Has(core.RoleCoordinator) {
		readable.and("org IN (SELECT value FROM json_each(?)) OR pastoral = ?", list(a.affairs(ctx).Orgs), orNull(a.me.Person))
	}
	var ids, named []core.ID
	var lasts []int64
	if err := a.each(ctx, "SELECT id, last_entry FROM arrival"+readable.String(), readable.args, func(scan scanner) error {
		var id core.ID
		var last int64
		err := scan(&id, &last)
		ids, lasts = append(ids, id), append(lasts, last)
		return err
	}); err != nil {
		return nil, err
	}
	opened, err := a.personalAll(ctx, lasts)
	if err != nil {
		return nil, err
	}
	contact := profile.Parse(text)
	for i, fields := range opened {
		if fields != nil && len(fields) == 0 { // sealed for others
			if fields, err = a.pastoralCopy(ctx, ids[i]); err != nil {
				return nil, err
			}
		}
		if contact.Matches(fields[core.FieldPhone], fields[core.FieldEmail]) ||
			written.Holds(written.Fold(nameIn(fields)+" "+fields[core.FieldReference]+" "+core.SealedGroup(fields)), text) {
			named = append(named, ids[i])
		}
	}
	return named, nil
}

// theNamed is a row id with the name to sort by.
type theNamed struct {
	row  int64
	id   core.ID
	name string
}

// pageByName returns the row ids of a page sorted by name, ignoring case. Names are sealed, so it decrypts each by
// calling name with its index, and sorts in memory.
func pageByName(ctx context.Context, all []theNamed, desc bool, limit, offset int, name func(i int) (string, error)) ([]int64, error) {
	for i := range all {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		n, err := name(i)
		if err != nil {
			return nil, err
		}
		all[i].name = strings.ToLower(n)
	}
	slices.SortFunc(all, func(x, y theNamed) int {
		if desc {
			x, y = y, x
		}
		return cmp.Or(strings.Compare(x.name, y.name), slices.Compare(x.id[:], y.id[:]))
	})
	var found []int64
	for _, n := range pageOf(all, limit, offset) {
		found = append(found, n.row)
	}
	return found, nil
}
