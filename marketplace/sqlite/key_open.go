package sqlite

import (
	"context"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// opened decrypts and merges the sealed fields of an entry that this device may read. The result may be empty. It is
// cached in memory and never written to disk.
func (s *Store) opened(ctx context.Context, q querier, ref core.Ref) (map[core.Field]string, error) {
	row, err := entryRow(ctx, q, ref)
	if err != nil || row == 0 {
		return map[core.Field]string{}, err
	}
	keys, err := s.ringKeys(ctx, q)
	if err != nil || len(keys) == 0 {
		return map[core.Field]string{}, err
	}
	later, err := s.laterKeys(ctx, q)
	if err != nil {
		return nil, err
	}
	fields, err := s.unsealRow(ctx, q, row, ref.Device, keys, later)
	if err != nil || !later.lacksRing {
		return fields, err
	}
	return s.recall(ctx, q, row, fields)
}

// cachedFields may return fields that have been erased since.
func (s *Store) cachedFields(at openedKey) (map[core.Field]string, bool) {
	if fields, ok := s.fields.get(at); ok {
		return fields, true
	}
	return s.people.get(at)
}

func (s *Store) unsealRow(ctx context.Context, q querier, row int64, author core.DeviceID, keys []identity.Key, later laterKeys) (
	map[core.Field]string, error,
) {
	at := openedKey{row, len(keys) + len(later.passed)}
	fields, ok := s.cachedFields(at)
	t, writing := q.(*tx)
	if !ok && writing && t.keepsMembers() {
		fields, ok = t.decrypted[at]
	}
	if ok {
		// Do not serve cached fields that this or another process has erased since.
		state, err := partState(ctx, q, row)
		if err != nil || state == oplog.Present {
			return copyForCommand(q, fields), err
		}
	}
	p, ok, err := s.openable(ctx, q, row)
	if err != nil || !ok {
		return map[core.Field]string{}, err
	}
	fields = unseal(p, author, keys)
	if len(fields) == 0 && isLabelled(p) {
		if later.passed, err = s.readPassedKeys(ctx, q); err != nil {
			return nil, err
		}
	}
	if later.open(p, author, fields); len(fields) == 0 && isLabelled(p) {
		return fields, nil // not cached, because its key may still be passed
	}
	if !writing || t.unchanged() {
		s.fields.put(at, fields)
	} else if t.keepsMembers() { // the entry may still be rolled back
		t.decrypted[at] = fields
	}
	return copyForCommand(q, fields), nil
}

// keepsMembers reports whether the transaction has so far left alone who may read what.
func (t *tx) keepsMembers() bool { return t.meta.members == t.metaBefore.members && !t.pending.system }

// keepDecrypted saves later commands from decrypting again what a committed transaction has read.
func (s *Store) keepDecrypted(t *tx) {
	if !t.keepsMembers() || t.truncate {
		return
	}
	for at, fields := range t.decrypted {
		s.fields.put(at, fields)
	}
}

// copyForCommand protects cached fields from a command, which may edit them for a new entry.
func copyForCommand(q querier, fields map[core.Field]string) map[core.Field]string {
	if _, writing := q.(*tx); writing {
		return maps.Clone(fields)
	}
	return fields
}

// openedKey is the cache key for decrypted fields. It counts the keys, because a ring granted later may open more.
type openedKey struct {
	row  int64
	keys int
}

// openable returns an entry's private part without the boxes that this person may no longer read. Every box is also
// sealed to its author, so keys alone would let a lead read what they wrote for a trust that they have left.
func (s *Store) openable(ctx context.Context, q querier, row int64) (oplog.Private, bool, error) {
	p, here, err := s.private(ctx, q, row)
	if err != nil || len(p.Sealed) == 0 {
		return p, here, err
	}
	sys, _, _, err := s.membersAt(ctx, q)
	if err != nil {
		return p, false, err
	}
	if d := sys.Devices[s.Device()]; d != nil && d.Revoked {
		p.Sealed = nil
	}
	actor, _ := sys.ActorOf(s.Device())
	former, present := leadsRings(sys, actor)
	var meantFor []oplog.RingID
	for _, a := range labelOf(p).For {
		if r, ok := sys.RingFor(a); ok {
			meantFor = append(meantFor, ringID(&r))
		}
	}
	names := func(box oplog.SealedBox, rings []oplog.RingID) bool {
		return slices.ContainsFunc(rings, func(id oplog.RingID) bool { return slices.Contains(box.Rings, id) || slices.Contains(meantFor, id) })
	}
	left := func(box oplog.SealedBox) bool { return names(box, former) && !names(box, present) }
	if org, _, _ := strings.Cut(p.Text[uint(core.FieldConfidants)], " "); org != "" {
		// A confidence is sealed to people, whose keys outlast their roles. A coordinator may read what they wrote.
		author, err := refOfRow(ctx, q, row)
		if err != nil {
			return p, false, err
		}
		_, by := sys.StandingOf(author)
		may := sys.IsLeadAt(actor, org, core.DateOf(s.now())) || by.Person == actor.Person && actor.Speaks(org)
		left = func(oplog.SealedBox) bool { return !may }
	}
	if !slices.ContainsFunc(p.Sealed, left) {
		return p, here, nil
	}
	party, err := one(ctx, q, `SELECT 1 FROM entry e WHERE e.id = :row AND (EXISTS (SELECT 1 FROM room WHERE room = e.aggregate AND host = :person)
		OR EXISTS (SELECT 1 FROM offer WHERE offer = e.aggregate AND volunteer = :person)
		OR EXISTS (SELECT 1 FROM home WHERE home = e.aggregate AND host = :person)
		OR EXISTS (SELECT 1 FROM member_contact WHERE person = :person AND entry = e.id)
		OR EXISTS (SELECT 1 FROM shared_contact c WHERE c.statement = e.aggregate AND :person IN (SELECT host FROM booking WHERE id = c.about
			UNION ALL SELECT o.volunteer FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.id = c.about))
		OR EXISTS (SELECT 1 FROM arrival WHERE arrival = e.aggregate AND pastoral = :person))`, params{"row": row, "person": actor.Person}.Args(), nil)
	if !party {
		p.Sealed = slices.DeleteFunc(slices.Clone(p.Sealed), left)
	}
	return p, here, err
}
