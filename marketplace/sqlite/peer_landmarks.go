package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/sync/oplog"
)

// recentRemoval is how long another computer may be assumed not to have heard of a removal.
const recentRemoval = 60 * day

// Landmarks returns what Settle needs to plan a transfer file.
func (s *Store) Landmarks(ctx context.Context) (marks computer.Landmarks, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) (err error) {
		if marks.News, err = a.lastNews(ctx); err != nil {
			return err
		}
		if admissionOf(a.sys, a.self) == AdmissionPartial {
			acted, err := readNote[oplog.Place](ctx, a, settingActed)
			if err != nil {
				return err
			}
			if core.DeviceID(acted.What.Device) == a.self {
				marks.News[a.self] = min(marks.News[a.self], acted.What.Seq)
			} else {
				delete(marks.News, a.self)
			}
		}
		if marks.IsOnlyFull, err = a.isOnlyFull(ctx); err != nil {
			return err
		}
		if marks.WasRestored, err = hasYetToCatchUp(ctx, a); err != nil {
			return err
		}
		var last core.Clock
		const query = "SELECT (SELECT count(*) FROM erased), (SELECT clock FROM device WHERE key = ?)"
		if _, err = one(ctx, a, query, []any{a.self}, &marks.Erased, &last); err != nil {
			return err
		}
		if !a.sys.Rehearsal {
			marks.LastSaved = last.Instant()
		}
		return a.markRemovals(ctx, &marks)
	})
	return marks, err
}

// knownRemovals caches RecentRemovals, which is asked whenever entries are sent.
type knownRemovals struct {
	members int64
	on      core.Date
	places  []oplog.Place
	devices map[oplog.DeviceID]bool
}

// RecentRemovals returns [computer.Landmarks.Removals] and the removed computers, unless all the removals are old.
// The caller must not change either.
func (s *Store) RecentRemovals(ctx context.Context) (places []oplog.Place, removed map[oplog.DeviceID]bool, _ error) {
	known := s.removals.Load()
	err := s.readers.look(ctx, func(q querier) error {
		now := core.InstantOf(s.now())
		m, err := readMeta(ctx, q)
		if err != nil || known != nil && known.members == m.members && known.on == now.Date() {
			return err
		}
		a := asking{querier: q, now: now}
		if a.sys, err = s.systemAt(ctx, q); err != nil {
			return err
		}
		var marks computer.Landmarks
		known = &knownRemovals{members: m.members, on: now.Date(), devices: map[oplog.DeviceID]bool{}}
		if err := a.markRemovals(ctx, &marks); err != nil || !marks.RecentRemoval {
			return err
		}
		for id, seq := range marks.Removals {
			known.places = append(known.places, oplog.Place{Device: oplog.DeviceID(id), Seq: seq})
		}
		for id := range marks.RemovedAt {
			known.devices[oplog.DeviceID(id)] = admissionOf(a.sys, id) == AdmissionRevoked
		}
		for id, d := range a.sys.Devices {
			if slices.Contains(marks.Demoted, d.Person) {
				known.devices[oplog.DeviceID(id)] = true
			}
		}
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	s.removals.Store(known)
	return known.places, known.devices, nil
}

// BeforeLetters returns the last entry of a log, up to a place, that is not a letter.
func (s *Store) BeforeLetters(ctx context.Context, at oplog.Place) (seq uint64, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		_, err := one(ctx, q, `SELECT e.id - (d.id << 40) FROM device d CROSS JOIN entry e CROSS JOIN aggregate g ON g.id = e.aggregate
			WHERE d.key = ? AND e.id BETWEEN d.id << 40 AND (d.id << 40 | ?) AND g.kind <> {aggregate: letter}
			ORDER BY e.id DESC LIMIT 1`, []any{at.Device, at.Seq}, &seq)
		return err
	})
	return seq, err
}

// lastNews skips the letters at the end of each log, except for messages written here. Only a letter's readers can tell
// a message from a concern.
func (a *asking) lastNews(ctx context.Context) (map[core.DeviceID]uint64, error) {
	news, err := a.placesOf(ctx, `SELECT d.key, ifnull((SELECT e.id FROM entry e CROSS JOIN aggregate g ON g.id = e.aggregate
		WHERE e.id BETWEEN d.id << 40 AND (d.id << 40 | d.seq) AND g.kind <> {aggregate: letter} ORDER BY e.id DESC LIMIT 1), 0)
		FROM device d`)
	if err != nil {
		return nil, err
	}
	letters, err := collectColumn[int64](ctx, a, `SELECT e.id FROM device d CROSS JOIN entry e
		WHERE d.key = ? AND e.id > (d.id << 40 | ?) AND e.id <= (d.id << 40 | d.seq) ORDER BY e.id DESC LIMIT 16`,
		[]any{a.self, news[a.self]})
	for _, row := range letters {
		fields, err := a.opened(ctx, row)
		if err != nil {
			return nil, err
		}
		if fields[core.FieldLetterKind] == members.LetterMessage {
			news[a.self] = seqOfRow(row)
			break
		}
	}
	return news, err
}

// markRemovals includes every earlier entry about membership, because a removal has no effect on a computer that does
// not know its author's role.
func (a *asking) markRemovals(ctx context.Context, marks *computer.Landmarks) error {
	marks.Managers = managersOf(a.sys)
	marks.RemovedAt = map[core.DeviceID]core.Instant{}
	var last core.Instant
	for _, r := range a.sys.Removals() {
		if p := a.sys.Persons[r.Person]; p != nil && !p.Roles.Has(core.FullRoles) && p.EverHeld(core.FullRoles) {
			last = max(last, r.At) // her computers may no longer have whole logs
			marks.Demoted = append(marks.Demoted, r.Person)
		}
		if r.Device.IsZero() {
			continue
		}
		last = max(last, r.At)
		marks.RemovedAt[r.Device] = r.At
		marks.RemovedItself = marks.RemovedItself || r.Device == a.self && r.Ref.Device == a.self
	}
	withdrawals, err := a.withdrawals(ctx)
	for _, e := range withdrawals {
		last = max(last, e.entry.Clock.Instant())
		marks.Managers[e.entry.Ref.Device] = true
	}
	if err != nil || last.IsZero() {
		return err
	}
	marks.FreshRemoval, marks.RecentRemoval = last > a.now-day, last > a.now-recentRemoval
	marks.Removals, err = a.placesOf(ctx, `SELECT d.key, max(e.id) FROM entry e CROSS JOIN device d ON d.id = e.id >> 40
		WHERE e.aggregate IN (SELECT id FROM aggregate WHERE kind = {aggregate: system}) AND instant(e.clock) <= ?
		GROUP BY d.id`, last)
	for id := range marks.Removals {
		if !marks.Managers[id] {
			delete(marks.Removals, id)
		}
	}
	return err
}

func (a *asking) withdrawals(ctx context.Context) ([]storedEntry, error) {
	if !slices.ContainsFunc(a.sys.Invitations, func(i core.Invitation) bool { return i.Withdrawn }) {
		return nil, nil
	}
	return systemFacts(ctx, a.querier, &core.MemberUninvited{})
}

// managersOf returns the computers that have invited, removed or changed the roles of anyone, with their earlier keys.
func managersOf(sys *core.System) map[core.DeviceID]bool {
	all := map[core.DeviceID]bool{}
	add := func(id core.DeviceID) {
		for !id.IsZero() && !all[id] {
			all[id] = true
			if d := sys.Devices[id]; d != nil {
				id = d.Of
			}
		}
	}
	for _, i := range sys.Invitations {
		add(i.Ref.Device)
	}
	for _, r := range sys.Removals() {
		add(r.Ref.Device)
	}
	return all
}

// placesOf runs a query that selects a device's key and one of its entries.
func (a *asking) placesOf(ctx context.Context, query string, args ...any) (map[core.DeviceID]uint64, error) {
	all := map[core.DeviceID]uint64{}
	return all, a.each(ctx, query, args, func(scan scanner) error {
		var id core.DeviceID
		var row int64
		err := scan(&id, &row)
		all[id] = seqOfRow(row)
		return err
	})
}
