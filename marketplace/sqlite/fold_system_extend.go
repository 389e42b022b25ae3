package sqlite

import (
	"bytes"
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// A new member changes little, so their invitation, join and rings are applied to the folded system directly, and only
// the records and duties that concern them are looked at. Anything else folds the whole system again.

// touchSystem makes the system pending for a full fold.
func (t *tx) touchSystem() { t.pending.system, t.pending.wholeSystem = true, true }

// touchWith is like touch, for an aggregate that has gained an entry.
func (t *tx) touchWith(a *aggregate, e storedEntry) {
	if a.kind != core.AggregateSystem || e.futureDated() {
		t.touch(a)
		return
	}
	t.pending.system, t.pending.ofSystem = true, append(t.pending.ofSystem, e)
}

// extendSystem applies the system's new entries directly. If it reports false, nothing has changed.
func (t *tx) extendSystem(ctx context.Context) (bool, error) {
	added := t.pending.ofSystem
	entries := foldable(added)
	if t.pending.wholeSystem || len(entries) < len(added) || t.meta.rules != rules {
		return false, nil
	}
	fold, ok := t.system.With(entries, t.s.verifier(t.meta.system, nil))
	if !ok {
		return false, nil
	}
	t.pending.system, t.pending.ofSystem = false, nil
	if err := t.flush(); err != nil {
		return false, err
	}
	before, next := t.sys, *t.system
	next.SystemFold, next.newMembership = fold, slices.Concat(next.newMembership, accessRows(added, members.ChangesMembership))
	t.system, t.sys, t.safetyCache = &next, fold.System, nil
	if err := t.putSystemChanged(ctx); err != nil {
		return false, err
	}
	next.members = t.meta.members
	everything, err := t.concernsSelf(ctx, before, entries)
	if err != nil {
		return false, err
	}
	if everything {
		next.keysSince, t.membersChanged = next.members, true
	}
	t.safety.Members = true
	return true, t.takeInMembers(ctx, before, entries)
}

// takeInMembers projects new people, and marks as pending what depends on them and on new devices.
func (t *tx) takeInMembers(ctx context.Context, before *core.System, entries []*core.Entry) error {
	var people []core.ID
	var devices []core.DeviceID
	for _, e := range entries {
		switch fact := e.Fact.(type) {
		case *core.MemberInvited:
			if fact.Person.IsZero() {
				people = append(people, core.PersonOf(e.Ref))
			}
		case *core.MemberJoined:
			joiner, _ := t.sys.ActorOf(e.Ref.Device)
			t.joiners, people, devices = append(t.joiners, joiner), append(people, joiner.Person), append(devices, joiner.Device)
			t.watchAddresses(ctx, joiner.Person)
			t.contactDuties(ctx).people[joiner.Person] = true
			t.erasedDuties(ctx).people[joiner.Person] = true
			shares := t.watchShares(ctx)
			shares.joined = append(shares.joined, joiner.Person)
		}
	}
	slices.SortFunc(people, func(a, b core.ID) int { return bytes.Compare(a[:], b[:]) })
	people = slices.Compact(people)
	changes := map[core.ID]deviceChange{}
	for _, id := range devices {
		changes[t.sys.Devices[id].Person] = deviceAdded
	}
	for _, id := range people {
		if before.Persons[id] == nil {
			if err := projectPerson(ctx, t, t.sys.Persons[id]); err != nil {
				return err
			}
		}
		if err := t.touchRecordsOf(ctx, id, changes[id], before); err != nil {
			return err
		}
	}
	if len(devices) == 0 {
		return nil
	}
	if err := t.touchWrittenBy(ctx, devices); err != nil {
		return err
	}
	// An erasure waits for the authors of the entries that it names.
	return t.touchWhere(ctx, `SELECT e.aggregate FROM entry e CROSS JOIN aggregate a ON a.id = e.aggregate
		WHERE e.outcome = {outcome: waiting} AND e.outcome <> {outcome: applied} AND a.kind = ?`, core.AggregateErasure)
}

// concernsSelf reports whether the entries may change what this device can read or must do, beyond granting rings to
// the devices that joined. So may duties that an earlier transaction could not perform.
func (t *tx) concernsSelf(ctx context.Context, before *core.System, entries []*core.Entry) (bool, error) {
	me, member := before.ActorOf(t.meta.self)
	concerns := func(e *core.Entry) bool {
		switch fact := e.Fact.(type) {
		case *core.MemberJoined:
			joiner, _ := t.sys.ActorOf(e.Ref.Device)
			return joiner.Person == me.Person || t.sys.WasNamed(joiner.Device) || t.lacksLeadsRing(joiner)
		case *core.MemberInvited:
			return makesRingAhead(me, fact.Roles) && t.lacksLeadsRing(core.Actor{Org: fact.Org, Roles: fact.Roles})
		case *core.RingMade:
			return fact.For.Ring != core.RingPerson || fact.For.Person == me.Person
		case *core.RingGranted:
			return !t.isRoutineGrant(fact)
		}
		return false
	}
	if !member || t.meta.self != t.metaBefore.self || slices.ContainsFunc(entries, concerns) {
		return true, nil
	}
	return one(ctx, t, `SELECT 1 FROM setting WHERE key = ?`, []any{settingMemberDuties}, nil)
}

func (t *tx) lacksLeadsRing(a core.Actor) bool {
	if !a.Roles.Has(core.RoleLead) {
		return false
	}
	_, found := t.sys.RingFor(core.Audience{Ring: core.RingLeads, Org: a.Org})
	return !found
}

// isRoutineGrant reports whether a grant is only to other devices that belong to its ring, so that it compromises nothing.
func (t *tx) isRoutineGrant(grant *core.RingGranted) bool {
	ring := slices.IndexFunc(t.sys.Rings, func(r core.Ring) bool { return r.ID == grant.Ring })
	return !slices.ContainsFunc(grant.Devices, func(id core.DeviceID) bool {
		to, member := t.sys.ActorOf(id)
		return id == t.meta.self || !member || !belongs(to, t.sys.Rings[ring].For)
	})
}

// settingMemberDuties is set while the duties after a change of the system are still to be done, for example because the
// clock was wrong. The next change then does them all.
const settingMemberDuties = "members.duties"

func (t *tx) noteMemberDuties(ctx context.Context) error {
	if !t.membersChanged && len(t.joiners) == 0 {
		return nil
	}
	return t.set(ctx, settingMemberDuties, "due")
}

// memberDuties drafts the rings, grants and statements that a change of the system has made due.
func (w *logWriter) memberDuties(ctx context.Context) ([]sealedDraft, error) {
	t, joiners := w.t, w.t.joiners
	t.joiners = nil
	if !t.membersChanged {
		if len(joiners) == 0 {
			return nil, nil
		}
		return t.ringDuties(ctx, w.self, w.actor, func(ring core.Audience) (members []*core.Device) {
			for _, joiner := range joiners {
				if belongs(joiner, ring) {
					members = append(members, t.sys.Devices[joiner.Device])
				}
			}
			return members
		})
	}
	t.membersChanged, t.safety.Members = false, true
	if err := t.exec(ctx, `DELETE FROM setting WHERE key = ?`, settingMemberDuties); err != nil {
		return nil, err
	}
	if err := w.remakeRings(ctx); err != nil {
		return nil, err
	}
	rings, err := w.leadRings(ctx)
	if err != nil {
		return nil, err
	}
	grants, err := t.ringDuties(ctx, w.self, w.actor, t.ringDevices)
	if err != nil {
		return nil, err
	}
	answers, err := w.heldStatements(ctx)
	return slices.Concat(rings, grants, answers), err
}
