//go:build trials

package simulation_test

import (
	"reflect"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// check checks each distinct folded state once.
func (w *world) check(sys *membership, f *folded) {
	if f.room != nil {
		w.checkRoom(f.room)
	}
}

// checkRoom checks the invariants of a room.
func (w *world) checkRoom(r *core.Room) {
	for i, b := range r.Bookings {
		for _, o := range r.Bookings[:i] {
			if b.Held.Nights() > 0 && o.Held.Nights() > 0 && b.Held.Overlaps(o.Held) {
				w.fail("two guests hold the same nights: %v and %v", b.Held, o.Held)
			}
			if accepted(b) && accepted(o) && b.Dates.Overlaps(o.Dates) {
				w.fail("two guests are accepted for the same nights: %v and %v", b.Dates, o.Dates)
			}
		}
		if accepted(b) && (b.Held.From > b.Dates.From || b.Held.To < b.Dates.To) {
			w.fail("%v for %v, but holding %v", b.State, b.Dates, b.Held)
		}
		if !b.ConfirmedAt.IsZero() && b.AcceptedAt.IsZero() || !b.ArrivedOn.IsZero() && b.ConfirmedAt.IsZero() && b.Noted == nil {
			w.fail("a step was left out: %+v", b)
		}
	}
}

func accepted(b *core.Booking) bool {
	return b.State.In(core.StateAccepted, core.StateConfirmed, core.StateArrived)
}

// converged reports whether all members hold the same and nothing is due.
func (w *world) converged() bool {
	all := w.members()
	for _, m := range all {
		if !m.node.Up() || len(m.state.future) > 0 || !same(all[0].Disk, m.Disk) {
			return false
		}
	}
	return true
}

// same compares two vectors, with the hashes, and the cuts.
func same(a, b replica.Log) bool {
	x, err := a.Held(background)
	y, again := b.Held(background)
	cutsX, errX := a.Cuts(background)
	cutsY, errY := b.Cuts(background)
	return err == nil && again == nil && errX == nil && errY == nil && reflect.DeepEqual(x, y) && reflect.DeepEqual(cutsX, cutsY)
}

// markRevoked marks the machines that the founder's machine sees as revoked.
func (w *world) markRevoked() {
	for _, m := range w.machines {
		m.revoked = w.machines[0].state.standing(m.Config.Self) != replica.Member
	}
}

// checkEnd checks a seed after convergence.
func (w *world) checkEnd() {
	all := w.members()
	first := all[0]
	for _, m := range all[1:] {
		w.checkEqual(first, m)
	}
	w.checkAuthority(first)
	w.checkAfresh(first)
	w.checkOlder(first)
	w.checkLost(first)
	w.checkWaiting(first)
	w.checkSearches(first)
	for _, m := range all {
		w.checkErased(m)
		if m.mayWrite() {
			w.checkHeld(m)
			for _, r := range m.state.rooms() {
				if due, err := duty.OfRoom(m.view(), r); err == nil && len(due) > 0 && m.refused(due) == "" {
					w.fail("%s machine still has to write %s", m.name, due[0].Fact.Kind())
				}
			}
		}
	}
}

// checkEqual compares the folds of two machines.
func (w *world) checkEqual(a, b *machine) {
	if a.state.sys != b.state.sys && !reflect.DeepEqual(a.state.sys, b.state.sys) {
		w.fail("%s machine and %s hold the same and see other members", a.name, b.name)
	}
	if len(a.state.order) != len(b.state.order) {
		w.fail("%s machine has %d subjects and %s %d", a.name, len(a.state.order), b.name, len(b.state.order))
	}
	for _, h := range a.state.order {
		other := b.state.subjects[h.subject]
		if other == nil || h.folded != other.folded && !reflect.DeepEqual(h.folded, other.folded) {
			w.fail("%s machine and %s hold the same and fold %s (kind %d) otherwise", a.name, b.name, h.subject, h.kind)
		}
	}
}

// checkAfresh folds a machine's entries again without the memo.
func (w *world) checkAfresh(m *machine) {
	sys := foldSystem(m.state.system.entries, newMemo(nil))
	if !reflect.DeepEqual(sys, m.state.sys) {
		w.fail("folded afresh the members are others")
	}
	for _, h := range m.state.order {
		if h.kind != core.AggregateSystem && !reflect.DeepEqual(fold(sys, h.kind, h.entries), h.folded) {
			w.fail("folded afresh %s (kind %d) is another", h.subject, h.kind)
		}
	}
}

// checkOlder folds as a version does that knows neither dates nor witnesses: it must agree on membership, who keeps
// each calendar, and who has each night.
func (w *world) checkOlder(m *machine) {
	older := foldSystem(slices.DeleteFunc(slices.Clone(m.state.system.entries), func(e *entry) bool { return e.Subject != m.state.sys.ID }), newMemo(nil))
	for _, id := range m.state.sys.Known() {
		then, was := older.ActorOf(id)
		if now, is := m.state.sys.ActorOf(id); now != then || is != was {
			w.fail("an older version takes %s for %+v, this one for %+v", id, then, now)
		}
	}
	for _, h := range m.state.order {
		if h.kind != core.AggregateRoom {
			continue
		}
		then, now := fold(older, h.kind, h.entries).room, h.folded.room
		if then == nil || now == nil {
			continue // it was listed in the stretch that the older one leaves out
		}
		if then.Keeper != now.Keeper {
			w.fail("an older version has another keeper of %s", h.subject)
		}
		for _, b := range now.Bookings {
			if b.Held.Nights() > 0 && then.Free(b.Held) {
				w.fail("an older version takes the nights of %s for free", b.ID)
			}
		}
	}
}

// checkAuthority looks for acts in effect that nobody had authority for.
func (w *world) checkAuthority(m *machine) {
	for _, h := range m.state.order {
		for _, e := range h.entries {
			why, banned := w.banned[e.hash]
			outcome, _ := m.state.outcome(e)
			if banned && outcome == core.Applied {
				w.fail("%s without authority is in effect", why)
			}
			if standing, _ := m.state.sys.StandingOf(e.Ref); standing == core.StandingRevoked && outcome == core.Applied && !keepers(e) {
				w.fail("%s of a revoked device is in effect", e.Kind)
			}
		}
	}
}

// keepers reports whether an entry is one with which a keeper decides a calendar: a revocation frees no nights.
func keepers(e *entry) bool {
	switch e.Fact.(type) {
	case *core.BookingDeclined, *core.KeeperAccepted, *core.KeeperReleased, *core.KeeperBlocked, *core.KeeperOpened, *core.KeeperChanged,
		*core.KeeperHanded, *core.KeeperTaken, *core.KeeperCovered,
		*core.KeeperBegan, *core.KeeperAdopted, *core.BookingConflicted:
		return true
	}
	return false
}

// checkLost checks that no entry acknowledged by a member is lost.
func (w *world) checkLost(m *machine) {
	for _, by := range w.members() {
		for _, e := range by.wrote {
			_, hash, _, here := m.Disk.Link(oplog.Place{Device: oplog.DeviceID(e.Ref.Device), Seq: e.Ref.Seq})
			if (!here || hash != e.hash) && !by.reissued[e.hash] {
				w.fail("%s %d of %s machine is lost", e.Kind, e.Ref.Seq, by.name)
			}
		}
	}
}

// checkWaiting looks for entries that wait though nothing is missing.
func (w *world) checkWaiting(m *machine) {
	cuts, err := m.Disk.Cuts(background)
	if err != nil || len(cuts) > 0 {
		return // subjects born past a cut never arrive
	}
	idle := map[core.ID]bool{} // subjects whose birth is not in effect
	for _, h := range m.state.order {
		for _, e := range h.entries {
			if outcome, _ := m.state.outcome(e); outcome != core.Applied {
				idle[core.SubjectOf(e.Ref)] = true
			}
		}
	}
	for _, h := range m.state.order {
		for _, e := range h.entries {
			if _, member := m.state.sys.ActorOf(e.Ref.Device); !member || w.hostile[e.hash] {
				continue
			}
			if outcome, why := m.state.outcome(e); outcome == core.Waiting && !idle[e.Subject] && !mentions(reflect.ValueOf(e.Fact), idle) {
				w.fail("%s waits for %s", e.Kind, why)
			}
		}
	}
}

// mentions reports whether a fact names one of the ids.
func mentions(v reflect.Value, ids map[core.ID]bool) bool {
	if id, ok := reflect.TypeAssert[core.ID](v); ok {
		return ids[id]
	}
	switch v.Kind() {
	case reflect.Pointer:
		return mentions(v.Elem(), ids)
	case reflect.Struct:
		for _, field := range v.Fields() {
			if mentions(field, ids) {
				return true
			}
		}
	}
	return false
}

// checkErased looks for private parts that an erasure in effect names, and for
// parts that nobody erased and that are not here.
func (w *world) checkErased(m *machine) {
	named := map[core.Ref]bool{}
	for _, h := range m.state.order {
		if h.kind != core.AggregateErasure {
			continue
		}
		for _, e := range h.entries {
			fact, ok := e.Fact.(*core.PartsErased)
			if !ok {
				continue
			}
			for _, ref := range fact.Refs {
				named[ref] = true // in effect or not: one that is void since may have been in effect
				if _, here, err := m.Disk.Part(background, oplog.Place{Device: oplog.DeviceID(ref.Device), Seq: ref.Seq}); h.folded.erasure != nil && (here || err != nil) {
					w.fail("what was erased is still on %s machine", m.name)
				}
			}
		}
	}
	if cuts, err := m.Disk.Cuts(background); err != nil || len(cuts) > 0 {
		return // an erasure past a cut has already taken effect
	}
	for _, h := range m.state.order {
		for _, e := range h.entries {
			_, _, state, _ := m.Disk.Link(oplog.Place{Device: oplog.DeviceID(e.Ref.Device), Seq: e.Ref.Seq})
			if e.private && !named[e.Ref] && state != oplog.Present {
				w.fail("the private part of %s is not on %s machine: %d", e.Kind, m.name, state)
			}
		}
	}
}
