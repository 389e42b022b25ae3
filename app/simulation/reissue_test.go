//go:build trials

package simulation_test

import (
	"settle.example/settle/marketplace"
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
		again := reissue{machine: m, ids: map[marketplace.ID]marketplace.ID{}, refs: map[marketplace.Ref]marketplace.Ref{}}
		for _, t := range m.former[i].tail {
			again.entry(t)
		}
	}
}

// reissue writes entries again under another key. Their subjects get new ids, which later entries must use.
type reissue struct {
	*machine
	openings map[marketplace.ID]marketplace.Ref
	ids      map[marketplace.ID]marketplace.ID
	refs     map[marketplace.Ref]marketplace.Ref
}

func (r *reissue) entry(t torn) {
	if _, hash, _, ok := r.Disk.Link(oplog.Place{Device: oplog.DeviceID(t.Ref.Device), Seq: t.Ref.Seq}); ok && hash == t.hash {
		return // it is before the cut
	}
	if r.reissued[t.hash] {
		return
	}
	r.reissued[t.hash] = true
	fact, _, _, _ := marketplace.NewFact(t.Kind, t.Version)
	switch t.Fact.(type) {
	case nil, *marketplace.MemberJoined, *marketplace.KeeperBegan, *marketplace.LogHeld:
		return
	}
	if err := oplog.Unmarshal(t.raw.Facts, fact); err != nil {
		return
	}
	if f, ok := fact.(*marketplace.KeeperHanded); ok {
		if opened, ok := r.openings[t.Subject]; ok {
			f.Ends, f.Last = opened, marketplace.Ref{}
		}
	}
	d := marketplace.Draft{Fact: fact, Private: private(t.text)}
	if _, attached := t.Fact.(marketplace.Attached); !attached && !t.birth && t.Subject != marketplace.SubjectOf(t.Ref) {
		d.Subject = t.Subject
		if other, ok := r.ids[d.Subject]; ok {
			d.Subject = other
		}
	}
	marketplace.Rewrite(fact, r.ids, r.refs)
	if refs := r.write(d); len(refs) == 1 {
		r.refs[t.Ref] = refs[0]
		r.ids[marketplace.SubjectOf(t.Ref)] = marketplace.SubjectOf(refs[0])
		r.ids[marketplace.PersonOf(t.Ref)] = marketplace.PersonOf(refs[0])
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
func private(b []byte) marketplace.Private {
	var p oplog.Private
	if b == nil || p.UnmarshalBinary(b) != nil {
		return marketplace.Private{}
	}
	all := marketplace.Private{Text: map[marketplace.Field]string{}}
	for f, s := range p.Text {
		all.Text[marketplace.Field(f)] = s
	}
	return all
}
