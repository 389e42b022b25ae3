package sqlite

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"sync"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// ringDevices returns the active devices that belong to an audience's ring, ordered by id.
func (t *tx) ringDevices(a core.Audience) []*core.Device {
	var all []*core.Device
	for id, d := range t.sys.Devices {
		if d.Revoked || a.Ring == core.RingPerson && d.Person != a.Person {
			continue
		}
		if actor, ok := t.sys.ActorOf(id); ok && belongs(actor, a) {
			all = append(all, d)
		}
	}
	slices.SortFunc(all, func(x, y *core.Device) int { return bytes.Compare(x.ID[:], y.ID[:]) })
	return all
}

func belongs(actor core.Actor, a core.Audience) bool {
	switch a.Ring {
	case core.RingPerson:
		return actor.Person == a.Person
	case core.RingLeads:
		return actor.Speaks(a.Org)
	case core.RingCoordinator:
		return actor.Roles.Has(core.RoleCoordinator)
	case core.RingGuardian:
		return actor.Roles.Has(core.RoleGuardian) && actor.Org == a.Org
	}
	return false
}

// recovery returns the recovery ring that a ring's key is also sealed to: the organisation's, otherwise any in the
// system. A guardian's ring has none. Concerns use no ring at all: see package speakup.
func (t *tx) recovery(a core.Audience) []identity.Recipient {
	if a.Ring == core.RingGuardian || a.Ring == core.RingRecovery {
		return nil
	}
	org := a.Org
	if p := t.sys.Persons[a.Person]; p != nil {
		org = p.Org
	}
	if r, ok := t.sys.RingFor(core.Audience{Ring: core.RingRecovery, Org: org}); ok {
		return []identity.Recipient{identity.Recipient(r.Recipient)}
	}
	for _, r := range slices.Backward(t.sys.Rings) {
		if r.For.Ring == core.RingRecovery && !r.Replaced {
			return []identity.Recipient{identity.Recipient(r.Recipient)}
		}
	}
	return nil
}

// ringMade drafts the entry that creates a ring. Its private part holds the key, sealed to the ring's devices and the
// recovery ring. If the ring has no devices yet, its creator gets the key and can grant it later.
func (t *tx) ringMade(m madeRing, self *identity.Device) (sealedDraft, error) {
	var to []identity.Recipient
	for _, d := range t.ringDevices(m.of) {
		to = append(to, identity.Recipient(d.Recipient))
	}
	if len(to) == 0 {
		to = append(to, self.Recipient())
	}
	to = append(to, t.recovery(m.of)...)
	private, err := grant(m.of.Ring, m.key, to)
	return sealedDraft{
		draft:   core.Draft{Subject: t.sys.ID, Fact: &core.RingMade{For: m.of, Recipient: m.ring.Public, Replaces: m.replaces}},
		private: private,
	}, err
}

// grant returns a private part that holds a ring's key sealed to the recipients.
func grant(kind core.RingKind, key identity.Key, to []identity.Recipient) ([]byte, error) {
	var boxes []oplog.SealedBox
	for part := range slices.Chunk(to, maxReaders) {
		sealed, err := identity.SealRingKey(key, part)
		if errors.Is(err, identity.ErrRecipient) {
			if part = usable(key, part); len(part) == 0 {
				continue
			}
			sealed, err = identity.SealRingKey(key, part)
		}
		if err != nil {
			return nil, err
		}
		box := oplog.SealedBox{Class: ringClass(kind), Ciphertext: sealed}
		for _, r := range part {
			box.Rings = append(box.Rings, identity.RingIDOf(r))
		}
		boxes = append(boxes, box)
	}
	if len(boxes) == 0 {
		return nil, nil
	}
	return oplog.NewPrivate(nil, boxes...).MarshalBinary()
}

// usable drops invalid public keys. A device can name one when it joins; that must harm only itself and not block other
// people's commands.
func usable(any identity.Key, to []identity.Recipient) []identity.Recipient {
	return slices.DeleteFunc(slices.Clone(to), func(r identity.Recipient) bool {
		_, err := identity.SealRingKey(any, []identity.Recipient{r})
		return err != nil
	})
}

func ringClass(kind core.RingKind) oplog.Class {
	switch kind {
	case core.RingPerson:
		return oplog.ClassD
	case core.RingCoordinator, core.RingGuardian:
		return oplog.ClassC
	}
	return oplog.ClassB
}

// ringDuties drafts grants for devices that lack a ring key which this device holds and may grant. It includes replaced
// rings, because new devices need older data too. It looks only at the devices that devicesOf gives for a ring.
func (t *tx) ringDuties(
	ctx context.Context, self *identity.Device, actor core.Actor, devicesOf func(core.Audience) []*core.Device,
) ([]sealedDraft, error) {
	var due []sealedDraft
	devices := map[core.Audience][]*core.Device{}
	for i := range t.sys.Rings {
		r := &t.sys.Rings[i]
		if !actor.MayMakeRing(r.For) || r.For.Ring == core.RingRecovery {
			continue
		}
		members, listed := devices[r.For]
		if !listed {
			members = devicesOf(r.For)
			devices[r.For] = members
		}
		missing, err := t.ungranted(ctx, r, slices.Clone(members))
		if err == nil && len(missing) > 0 && r.For.Ring == core.RingPerson {
			missing, err = t.confirmedOnly(ctx, actor, missing)
		} else if err == nil && len(missing) > 0 && r.For.Ring == core.RingLeads {
			missing, err = t.notKeptAway(ctx, actor, missing)
		}
		if err != nil {
			return nil, err
		}
		if len(missing) == 0 {
			continue
		}
		key, ok, err := t.s.keyToGrant(ctx, t, r, self)
		if err != nil {
			return nil, err
		}
		if !ok {
			continue
		}
		granted := &core.RingGranted{Ring: r.ID}
		var to []identity.Recipient
		for _, d := range missing {
			granted.Devices = append(granted.Devices, d.ID)
			to = append(to, identity.Recipient(d.Recipient))
		}
		private, err := grant(r.For.Ring, key, to)
		if err != nil {
			return nil, err
		}
		if private == nil {
			continue
		}
		due = append(due, sealedDraft{draft: core.Draft{Subject: t.sys.ID, Fact: granted}, private: private})
	}
	return due, nil
}

// ungranted returns those of the ring's devices that have no grant of its key. It returns none if a grant's private part is
// missing, because the recipients are then unknown.
func (t *tx) ungranted(ctx context.Context, r *core.Ring, devices []*core.Device) ([]*core.Device, error) {
	if len(devices) == 0 {
		return nil, nil
	}
	for _, ref := range append([]core.Ref{r.Made}, r.Grants...) {
		row, err := entryRow(ctx, t, ref)
		if err != nil {
			return nil, err
		}
		p, ok, err := t.s.private(ctx, t, row)
		if err != nil || !ok {
			return nil, err
		}
		devices = slices.DeleteFunc(devices, func(d *core.Device) bool {
			id := identity.RingIDOf(identity.Recipient(d.Recipient))
			return slices.ContainsFunc(p.Sealed, func(b oplog.SealedBox) bool { return slices.Contains(b.Rings, id) })
		})
		if len(devices) == 0 {
			break
		}
	}
	return devices, nil
}

// leadRings drafts the missing leads' ring of each organisation that has a lead, if this device may
// create it. Without that ring, other organisations would seal their data to fallback readers instead.
func (w *logWriter) leadRings(ctx context.Context) ([]sealedDraft, error) {
	var orgs []string
	for id, d := range w.t.sys.Devices {
		actor, ok := w.t.sys.ActorOf(id)
		if ok && !d.Revoked && actor.Roles.Has(core.RoleLead) && !slices.Contains(orgs, actor.Org) {
			orgs = append(orgs, actor.Org)
		}
	}
	for _, p := range w.t.sys.Persons {
		if makesRingAhead(w.actor, p.Roles) && !slices.Contains(orgs, p.Org) {
			orgs = append(orgs, p.Org)
		}
	}
	slices.Sort(orgs)
	for _, org := range orgs {
		if _, _, err := w.sealer.ring(ctx, core.Audience{Ring: core.RingLeads, Org: org}); err != nil {
			return nil, err
		}
	}
	var due []sealedDraft
	for _, m := range w.sealer.made {
		made, err := w.t.ringMade(m, w.self)
		if err != nil {
			return nil, err
		}
		due = append(due, made)
	}
	w.sealer.made = nil
	return due, nil
}

// A removed device keeps the keys that it was granted, so its rings are compromised: nothing more is sealed to them.
// Anyone who may create such a ring replaces it, as a duty and whenever they seal. Until then, others seal directly to
// the ring's devices.

// compromisedRings caches which rings are compromised, for one value of meta.members.
type compromisedRings struct {
	mu          sync.Mutex
	members     int64
	compromised map[core.ID]bool
}

// compromised reports whether a removed device has the ring's key.
func (t *tx) compromised(ctx context.Context, r *core.Ring) (bool, error) {
	committed := t.meta.members == t.metaBefore.members // otherwise a rollback could let the revision be reused
	known := &t.s.compromised
	known.mu.Lock()
	defer known.mu.Unlock()
	if committed && known.members == t.meta.members {
		if compromised, ok := known.compromised[r.ID]; ok {
			return compromised, nil
		}
	}
	compromised, err := t.findCompromised(ctx, r)
	if err != nil || !committed {
		return compromised, err
	}
	if known.compromised == nil || known.members != t.meta.members {
		known.compromised, known.members = map[core.ID]bool{}, t.meta.members
	}
	known.compromised[r.ID] = compromised
	return compromised, nil
}

func (t *tx) findCompromised(ctx context.Context, r *core.Ring) (bool, error) {
	if r.For.Ring == core.RingRecovery {
		return false, nil // its key is on paper
	}
	removed := t.removedFrom(r)
	if len(removed) == 0 {
		return false, nil
	}
	for _, ref := range append([]core.Ref{r.Made}, r.Grants...) {
		row, err := entryRow(ctx, t, ref)
		if err != nil {
			return false, err
		}
		p, here, err := t.s.private(ctx, t, row)
		if err != nil {
			return false, err
		}
		for _, box := range p.Sealed {
			if slices.ContainsFunc(box.Rings, func(id oplog.RingID) bool { return removed[id] }) {
				return true, nil
			}
		}
		if here {
			continue
		}
		// The private part is missing. Assume the worst for a RingMade, and use the device list of a RingGranted.
		e, _, err := entryAt(ctx, t, row)
		if err != nil {
			return false, err
		}
		granted, ok := factIn[*core.RingGranted](e)
		if !ok || slices.ContainsFunc(granted.Devices, func(id core.DeviceID) bool { return removed[t.keyOf(id)] }) {
			return true, nil
		}
	}
	return false, nil
}

func factIn[F core.Fact](e storedEntry) (f F, ok bool) {
	if e.entry == nil {
		return f, false
	}
	f, ok = e.entry.Fact.(F)
	return f, ok
}

// keyOf returns the id of the public key under which a device receives grants.
func (t *tx) keyOf(id core.DeviceID) oplog.RingID {
	if d := t.sys.Devices[id]; d != nil {
		return identity.RingIDOf(identity.Recipient(d.Recipient))
	}
	for i := range t.sys.Gone {
		if t.sys.Gone[i].ID == id {
			return identity.RingIDOf(identity.Recipient(t.sys.Gone[i].Recipient))
		}
	}
	return oplog.RingID{}
}

// removedFrom returns the keys of devices that do not belong to the ring, such as revoked ones or those whose owner's
// roles changed. The ring's creator is exempt, so that it can grant the key to later members.
func (t *tx) removedFrom(r *core.Ring) map[oplog.RingID]bool {
	removed := map[oplog.RingID]bool{}
	for id, d := range t.sys.Devices {
		actor, member := t.sys.ActorOf(id)
		if !member || !belongs(actor, r.For) && !(id == r.Made.Device && actor.MayMakeRing(r.For)) {
			removed[identity.RingIDOf(identity.Recipient(d.Recipient))] = true
		}
	}
	for i := range t.sys.Gone {
		removed[identity.RingIDOf(identity.Recipient(t.sys.Gone[i].Recipient))] = true
	}
	// A removed device may have named somebody else's key. That key stays valid for its owner.
	for _, d := range t.ringDevices(r.For) {
		delete(removed, identity.RingIDOf(identity.Recipient(d.Recipient)))
	}
	for i := range t.sys.Rings {
		if other := &t.sys.Rings[i]; other.For.Ring == core.RingRecovery {
			delete(removed, ringID(other))
		}
	}
	return removed
}

// remakeRings replaces each compromised ring that still has devices, if the user may.
func (w *logWriter) remakeRings(ctx context.Context) error {
	for i := range w.t.sys.Rings {
		r := &w.t.sys.Rings[i]
		if r.Replaced || !w.actor.MayMakeRing(r.For) || len(w.t.ringDevices(r.For)) == 0 {
			continue
		}
		if newest, ok := w.t.sys.RingFor(r.For); !ok || newest.ID != r.ID {
			continue
		}
		if _, _, err := w.sealer.ring(ctx, r.For); err != nil {
			return err
		}
	}
	return nil
}

// members returns the device keys to use instead of a ring that is compromised or does not exist yet.
func (s *sealer) members(ctx context.Context, a core.Audience) ([]identity.Recipient, error) {
	if r, ok := s.t.sys.RingFor(a); ok {
		if compromised, err := s.t.compromised(ctx, &r); err != nil || !compromised {
			return nil, err
		}
	} else if a.Ring != core.RingPerson && !s.t.hasLeadComputer(a) { // somebody who may will create the ring
		return nil, nil
	}
	var to []identity.Recipient
	for _, d := range s.t.ringDevices(a) {
		to = append(to, identity.Recipient(d.Recipient))
	}
	if len(to) == 0 {
		return nil, nil
	}
	return append(to, s.t.recovery(a)...), nil
}

// readableRings returns every ring that data may be sealed to: the system's, and those whose RingMade lost its effect
// because its author, or the device that authorised the author, was revoked. Nothing new is sealed to the latter, but
// others used them in good faith, and reading needs only the key. Grants that lost their effect count for the same
// reason.
func (s *Store) readableRings(ctx context.Context, q querier, sys *core.System) ([]core.Ring, error) {
	if f := s.foldOf(q, sys); f != nil && !f.ringsUndone {
		return sys.Rings, nil
	}
	// The limit guards against a flood of entries. The + makes SQLite use the index by aggregate, because the index by
	// outcome may match many more entries.
	undone, err := entriesWhere(ctx, q, `aggregate IN (SELECT id FROM aggregate WHERE kind = {aggregate: system}) AND +outcome <> {outcome: applied} AND why IN ('revoked', 'membership', 'not_allowed', 'ring')
		ORDER BY clock DESC LIMIT 1000`)
	if err != nil || len(undone) == 0 {
		return sys.Rings, err
	}
	rings := slices.Clone(sys.Rings)
	grants := map[core.ID][]core.Ref{}
	for _, e := range undone {
		switch fact := e.entry.Fact.(type) {
		case *core.RingMade:
			rings = append(rings, core.Ring{
				ID: core.SubjectOf(e.entry.Ref), For: fact.For, Recipient: fact.Recipient, Made: e.entry.Ref, Replaced: true,
			})
		case *core.RingGranted:
			grants[fact.Ring] = append(grants[fact.Ring], e.entry.Ref)
		}
	}
	for i := range rings {
		rings[i].Grants = slices.Concat(rings[i].Grants, grants[rings[i].ID])
	}
	return rings, nil
}
