//go:build trials

package simulation_test

import (
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// torn is a local entry that is, or may end up, past a cut.
type torn struct {
	*entry
	raw  oplog.Entry
	text []byte
}

// remember saves the local entries before a possible fork.
func (m *machine) remember() {
	if m.Forked() {
		return
	}
	m.tail = nil
	for seq := uint64(1); seq <= m.state.seqs[m.Config.Self]; seq++ {
		at := oplog.Place{Device: m.Config.Self, Seq: seq}
		body, hash, _, ok := m.Disk.Link(at)
		raw, err := oplog.DecodeBody(oplog.Position{Device: at.Device, Seq: seq}, body)
		if !ok || err != nil {
			continue
		}
		text, _, err := m.Disk.Part(background, at)
		if err == nil {
			m.tail = append(m.tail, torn{m.state.memo.decode(at, hash, body), raw, text})
		}
	}
}

// former is what a machine wrote under a key that it had before.
type former struct {
	device    oplog.DeviceID
	tail      []torn
	truncated bool // since the last reissue
}

// lose marks a former log as truncated.
func (m *machine) lose(device oplog.DeviceID) {
	for i := range m.former {
		m.former[i].truncated = m.former[i].truncated || m.former[i].device == device
	}
}

// reissueAll reissues the entries of former keys that lie past a cut.
func (m *machine) reissueAll() {
	for i := range m.former {
		if !m.former[i].truncated {
			continue
		}
		m.former[i].truncated = false
		again := reissue{machine: m, ids: map[core.ID]core.ID{}, refs: map[core.Ref]core.Ref{}}
		for _, t := range m.former[i].tail {
			again.entry(t)
		}
	}
}

// reissue writes entries again under another key. Their subjects get new ids, which later entries must use.
type reissue struct {
	*machine
	openings map[core.ID]core.Ref
	ids      map[core.ID]core.ID
	refs     map[core.Ref]core.Ref
}

func (r *reissue) entry(t torn) {
	if _, hash, _, ok := r.Disk.Link(oplog.Place{Device: oplog.DeviceID(t.Ref.Device), Seq: t.Ref.Seq}); ok && hash == t.hash {
		return // it is before the cut
	}
	if r.reissued[t.hash] {
		return
	}
	r.reissued[t.hash] = true
	fact, _, _, _ := core.NewFact(t.Kind, t.Version)
	switch t.Fact.(type) {
	case nil, *core.MemberJoined, *core.KeeperBegan, *core.LogHeld:
		return
	}
	if err := oplog.Unmarshal(t.raw.Facts, fact); err != nil {
		return
	}
	if f, ok := fact.(*core.KeeperHanded); ok {
		if opened, ok := r.openings[t.Subject]; ok {
			f.Ends, f.Last = opened, core.Ref{}
		}
	}
	d := core.Draft{Fact: fact, Private: private(t.text)}
	if _, attached := t.Fact.(core.Attached); !attached && !t.birth && t.Subject != core.SubjectOf(t.Ref) {
		d.Subject = t.Subject
		if other, ok := r.ids[d.Subject]; ok {
			d.Subject = other
		}
	}
	amend.RewriteIDs(fact, r.ids, r.refs)
	if refs := r.write(d); len(refs) == 1 {
		r.refs[t.Ref] = refs[0]
		r.ids[core.SubjectOf(t.Ref)] = core.SubjectOf(refs[0])
		r.ids[core.PersonOf(t.Ref)] = core.PersonOf(refs[0])
	}
	if r.world.hostile[t.hash] {
		r.condemn(t.hash)
	}
}

// condemn copies a hostile entry's marks to its reissued copy.
func (m *machine) condemn(old oplog.Hash) {
	again := m.wrote[len(m.wrote)-1].hash
	m.world.hostile[again] = true
	if why, ok := m.world.banned[old]; ok {
		m.world.banned[again] = why
	}
}

// private decodes what part encoded.
func private(b []byte) core.Private {
	var p oplog.Private
	if b == nil || p.UnmarshalBinary(b) != nil {
		return core.Private{}
	}
	all := core.Private{Text: map[core.Field]string{}}
	for f, s := range p.Text {
		all.Text[core.Field(f)] = s
	}
	return all
}
