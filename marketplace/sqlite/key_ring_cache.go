package sqlite

import (
	"context"
	"slices"
	"sync"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// keyring holds the decrypted ring keys that this device may use. They exist only in memory.
type keyring struct {
	mu      sync.Mutex
	members int64 // meta.members for which it was filled
	filled  bool
	keys    map[oplog.RingID]identity.Key
	later   laterKeys

	of         *identity.Device
	successors int
}

func (k *keyring) forget() {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.filled, k.keys, k.later = false, nil, laterKeys{}
}

// has must follow a call of ringKeys.
func (k *keyring) has(r *core.Ring) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	_, open := k.keys[ringID(r)]
	return open
}

// ringKeys returns the keys that open sealed fields: the device's key first, then its ring keys.
func (s *Store) ringKeys(ctx context.Context, q querier) ([]identity.Key, error) {
	self := s.device()
	if self == nil {
		return nil, nil
	}
	sys, members, _, err := s.membersAt(ctx, q)
	if err != nil {
		return nil, err
	}
	if f := s.foldOf(q, sys); f != nil {
		members = f.keysSince
	}
	s.keyring.mu.Lock()
	defer s.keyring.mu.Unlock()
	if !s.keyring.filled || s.keyring.members != members {
		if err := s.fillKeyring(ctx, q, sys, self); err != nil {
			return nil, err
		}
		t, writing := q.(*tx) // a rollback would let its own revision be used again
		s.keyring.members, s.keyring.filled = members, !writing || members <= t.metaBefore.members
	}
	keys := make([]identity.Key, 0, len(s.keyring.keys)+1)
	keys = append(keys, self.Key())
	for _, k := range s.keyring.keys {
		keys = append(keys, k)
	}
	return keys, nil
}

// membersAt returns the system in q's snapshot and its revision. committed is false in a transaction that changed the
// system, because a rollback would let the revision number be reused.
func (s *Store) membersAt(ctx context.Context, q querier) (sys *core.System, members int64, committed bool, err error) {
	if t, ok := q.(*tx); ok {
		return t.sys, t.meta.members, t.meta.members == t.metaBefore.members, nil
	}
	if r, ok := q.(reader); ok && r.sys != nil {
		return r.sys, r.members, true, nil
	}
	m, err := readMeta(ctx, q)
	if err != nil {
		return nil, 0, false, err
	}
	sys, err = s.systemAt(ctx, q)
	return sys, m.members, true, err
}

// fillKeyring opens the keys of the rings that this person belongs to now. Keys granted earlier are not used after the
// person has left or moved to another trust.
func (s *Store) fillKeyring(ctx context.Context, q querier, sys *core.System, self *identity.Device) error {
	known := s.keyring.keys
	s.keyring.keys = map[oplog.RingID]identity.Key{}
	s.fields.clear() // may hold fields of a ring that they have left
	if n := len(sys.SuccessorsOf(core.DeviceID(self.ID()))); n != s.keyring.successors || self != s.keyring.of {
		s.keyring.of, s.keyring.successors = self, n
		s.people.clear() // after GiveWay in another process, the same row ids hold other entries
	}
	actor, _ := sys.ActorOf(core.DeviceID(self.ID()))
	rings, err := s.readableRings(ctx, q, sys)
	if err != nil {
		return err
	}
	own, err := ownKeys(ctx, q, sys, self)
	if err != nil {
		return err
	}
	for _, former := range own[1:] {
		s.keyring.keys[identity.RingIDOf(former.Recipient())] = former
	}
	for i := range rings {
		r := &rings[i]
		id := ringID(r)
		if !belongs(actor, r.For) {
			if _, had := known[id]; had {
				s.people.clear()
			}
			continue
		}
		if key, open := known[id]; open {
			s.keyring.keys[id] = key
			continue
		}
		key, ok, err := s.openRing(ctx, q, r, own...)
		if err != nil {
			return err
		}
		if ok {
			s.keyring.keys[id] = key
		}
	}
	s.keyring.later = newLaterKeys(sys, actor.Person, self.Key(), s.keyring.keys)
	return nil
}

// keyToGrant is like openRing, but does not decrypt a key again. A new lead needs every ring that their trust has had.
func (s *Store) keyToGrant(ctx context.Context, t *tx, r *core.Ring, self *identity.Device) (identity.Key, bool, error) {
	s.keyring.mu.Lock()
	key, open := s.keyring.keys[ringID(r)]
	s.keyring.mu.Unlock()
	if open {
		return key, true, nil
	}
	own, err := ownKeys(ctx, t, t.sys, self)
	if err != nil {
		return identity.Key{}, false, err
	}
	return s.openRing(ctx, t, r, own...)
}

// openRing looks for a grant of the ring's key that one of the keys opens.
func (s *Store) openRing(ctx context.Context, q querier, r *core.Ring, keys ...identity.Key) (identity.Key, bool, error) {
	ring := identity.Ring{Public: identity.Recipient(r.Recipient)}
	var inherited []byte
	found, err := one(ctx, q, `SELECT sealed FROM ring_key WHERE ring = ?`, []any{ringID(r)}, &inherited)
	if err != nil {
		return identity.Key{}, false, err
	}
	if found {
		if key, err := identity.OpenRingKey(inherited, ring, keys...); err == nil {
			return key, true, nil
		}
	}
	mine := func(id oplog.RingID) bool {
		return slices.ContainsFunc(keys, func(k identity.Key) bool { return identity.RingIDOf(k.Recipient()) == id })
	}
	for _, ref := range append([]core.Ref{r.Made}, r.Grants...) {
		row, err := entryRow(ctx, q, ref)
		if err != nil {
			return identity.Key{}, false, err
		}
		p, ok, err := s.private(ctx, q, row)
		if err != nil {
			return identity.Key{}, false, err
		}
		if !ok {
			continue
		}
		for _, box := range p.Sealed {
			if !slices.ContainsFunc(box.Rings, mine) {
				continue
			}
			if key, err := identity.OpenRingKey(box.Ciphertext, ring, keys...); err == nil {
				return key, true, nil
			}
		}
	}
	return identity.Key{}, false, nil
}

func ringID(r *core.Ring) oplog.RingID {
	return identity.RingIDOf(identity.Recipient(r.Recipient))
}

// leadsRings returns the leads' rings that the actor has left, and those that they belong to now.
func leadsRings(sys *core.System, actor core.Actor) (former, present []oplog.RingID) {
	p := sys.Persons[actor.Person]
	if p == nil || len(p.Terms) < 2 {
		return nil, nil
	}
	for i := range sys.Rings {
		r := &sys.Rings[i]
		once := func(t core.Term) bool { return belongs(core.Actor{Org: t.Org, Roles: t.Roles}, r.For) }
		switch {
		case r.For.Ring != core.RingLeads:
		case belongs(actor, r.For):
			present = append(present, ringID(r))
		case slices.ContainsFunc(p.Terms, once):
			former = append(former, ringID(r))
		}
	}
	return former, present
}
