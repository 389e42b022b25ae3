//go:build trials

package simulation_test

import (
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/sync/oplog"
)

// came is how far a log was held by the end of a minute.
type came struct {
	minute int64
	seq    uint64
}

// note writes down how far another's log has come, as the store does.
func (m *machine) note(id oplog.DeviceID, seq uint64) {
	if m.came == nil {
		m.came = map[oplog.DeviceID][]came{}
	}
	m.came[id] = append(m.came[id], came{m.now().Unix() / 60, seq})
}

// heldBy is how far a log was held here by the end of the minute of an instant.
func (m *machine) heldBy(id core.DeviceID, at core.Instant) (most uint64) {
	for _, c := range m.came[oplog.DeviceID(id)] {
		if c.minute <= int64(at)/60 {
			most = max(most, c.seq)
		}
	}
	return min(most, m.state.seqs[oplog.DeviceID(id)])
}

// answers returns the machine's witness statements on revoked logs.
func (m *machine) answers() []core.Draft {
	if _, ok := m.state.sys.ActorOf(m.id()); !ok {
		return nil
	}
	return members.LogHeldDrafts(m.state.sys.System, m.view().Next(0), core.LogMemory{
		Held: m.heldBy,
		Wrote: func(id core.DeviceID) (uint64, bool) {
			return m.state.seqs[oplog.DeviceID(id)], slices.ContainsFunc(m.former, func(f former) bool { return f.device == oplog.DeviceID(id) })
		},
		News: func(core.Ref) bool { return false },
	})
}

// checkHeld checks that a revoked log counts as far as any member held it at the revocation's date.
func (w *world) checkHeld(m *machine) {
	if due := m.answers(); len(due) > 0 {
		w.fail("%s machine held more of a removed log than counts, and did not say so: %+v", m.name, due[0].Fact)
	}
}
