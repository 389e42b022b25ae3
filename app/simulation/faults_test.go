//go:build trials

package simulation_test

import (
	"fmt"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
)

// acting runs f on a machine, if it is up, and notifies its engine of new entries.
func (w *world) acting(m *machine, f func()) {
	m.node.Act(func(time.Time) []oplog.Held {
		before := m.state.seqs[m.Config.Self]
		f()
		if m.state.seqs[m.Config.Self] == before {
			return nil
		}
		tip := m.held(m.Config.Self)
		return []oplog.Held{{Device: m.Config.Self, Seq: tip.Seq, Hash: tip.Hash}}
	})
}

// wake runs what has become due on a machine.
func (w *world) wake(m *machine) {
	w.acting(m, func() {
		m.foldDue()
		m.runDuties()
	})
}

// join lets a registrar invite somebody, whose machine begins at once.
func (w *world) join() {
	by := w.machines[w.Rand().IntN(2)]
	name := fmt.Sprintf("newcomer %d's", len(w.machines))
	roles := pick(w, []core.Roles{core.RoleLead, core.RoleHost | core.RoleVolunteer, core.RoleLead | core.RoleVolunteer})
	var first core.Draft
	w.acting(by, func() { first = w.invite(by, name, pick(w, []string{"RA2", "RXX", "RTP"}), roles) })
	if first.Fact == nil {
		return // the registrar's machine is down, or may not write
	}
	disk := replicatest.New(w.verify)
	disk.Keep()
	m := newMachine(w, name, disk, w.memo)
	m.clock = w.Now().Add(w.leap)
	m.write(first)
	m.proves()
	w.add(m)
	w.faults["joins"]++
}

// duplicate starts another machine from a copy of a disk.
func (w *world) duplicate() {
	old := w.any()
	if old.revoked || old.state.standing(old.Config.Self) != replica.Member || old.Forked() || old.life > 0 {
		return
	}
	m := newMachine(w, fmt.Sprintf("copy %d of %s", len(w.machines), old.name), old.Disk.Copy(), w.memo)
	m.Key, m.Config = old.Key, old.Config
	m.copied = true
	w.add(m)
	w.faults["copied disks"]++
}

// revoke lets a registrar revoke a machine; what it has written since counts no more.
func (w *world) revoke() {
	by, lost := w.machines[w.Rand().IntN(2)], w.any()
	if lost == w.machines[0] || lost == w.machines[1] || lost.copied {
		return
	}
	c := members.RevokeDevice{Device: lost.id(), Reason: core.ReasonNotRecognised}
	if head := by.state.seqs[lost.Config.Self]; head > 3 && w.Rand().IntN(2) == 0 {
		last := head - w.Rand().Uint64N(3)
		c.LastGood = &last
	}
	w.acting(by, func() {
		if _, err := by.do(c); err == nil {
			w.acts++
			w.faults["revocations"]++
		}
	})
}

// prove makes each machine write whose log is longer elsewhere, which proves the fork.
func (w *world) prove() {
	for _, m := range w.machines {
		if m.stale == m.Config.Self && !m.Forked() && m.mayWrite() {
			m.stale = oplog.DeviceID{}
			w.acting(m, func() { m.write(core.Draft{Fact: &core.LetterWritten{}}) })
		}
	}
}

// renew gives a copied machine a new key, as the store's Reissue does. It takes over the old key's calendars and
// reissues the entries past the cut.
func (w *world) renew(m *machine) {
	if m.Config.Self != m.node.Device || !m.node.Up() {
		return // Start does it
	}
	if m.state.standing(m.Config.Self) != replica.Member {
		return // a revoked key cannot name a successor
	}
	m.node.Crash()
	m.takeNewKey()
	m.node.Device = m.Config.Self
	m.node.Restart()
	w.faults["renewals"]++
}

func (m *machine) takeNewKey() {
	m.reload()
	m.remember()
	m.former = append(m.former, former{device: m.Config.Self, tail: m.tail})
	old, oldKey := m.id(), m.Key
	last := m.state.seqs[m.Config.Self]
	m.life++
	m.Key = key(fmt.Sprintf("%s, life %d", m.name, m.life))
	m.Config.Self = replicatest.IDOf(m.Key)
	m.write(successor(oldKey, m.Config.Self, m.state.sys.ID))
	m.proves()
	openings := map[core.ID]core.Ref{}
	for _, r := range m.state.rooms() {
		if r.Keeper != old {
			continue
		}
		refs := m.write(core.Draft{Subject: r.ID, Fact: &core.KeeperHanded{
			To: m.id(), Ends: r.Kept.Opened, Last: core.Ref{Device: old, Seq: last},
		}})
		if len(refs) == 1 {
			openings[r.ID] = refs[0]
		}
	}
	m.runDuties()
	again := reissue{machine: m, openings: openings, ids: map[core.ID]core.ID{}, refs: map[core.Ref]core.Ref{}}
	for _, t := range m.tail {
		again.entry(t)
	}
	m.tail = nil
	m.runDuties()
}
