//go:build trials

package simulation_test

import (
	"crypto/sha256"
	"errors"
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
)

// entry is an entry as a fold needs it. All machines of a seed share it.
type entry struct {
	*core.Entry
	hash      oplog.Hash
	kind      core.AggregateKind
	birth     bool
	malformed bool
	private   bool // it has a private part
}

// sum identifies a set of entries by combining their hashes.
type sum [sha256.Size]byte

func (s *sum) add(h oplog.Hash) {
	for i := range s {
		s[i] ^= h[i]
	}
}

// folded is the folded state of a subject.
type folded struct {
	kind     core.AggregateKind
	home     *core.Home
	room     *core.Room
	arrival  *core.Arrival
	offer    *core.Offer
	erasure  *core.Erasure
	verdicts []core.Verdict
}

// membership is the folded state of the system.
type membership struct {
	*core.System
	verdicts []core.Verdict
}

// memo caches decoded entries and folds for all machines of a seed. They pass through the same states, and a fold
// depends only on its entries and the members. The final check folds without it.
type memo struct {
	base    *memo // of the shared setup; read-only
	entries map[oplog.Hash]*entry
	systems map[sum]*membership
	folds   map[foldKey]*folded
	proofs  map[oplog.Hash]bool
	watch   func(*membership, *folded) // is shown each state once
	rule    func(*membership)          // lets a test corrupt the system's fold
	mutate  func(*entry)               // lets a test corrupt a newly decoded entry
}

type foldKey struct {
	subject core.ID
	sum     sum
	kind    core.AggregateKind
	sys     *membership
}

func newMemo(base *memo) *memo {
	return &memo{
		base: base, entries: map[oplog.Hash]*entry{}, systems: map[sum]*membership{}, folds: map[foldKey]*folded{},
		proofs: map[oplog.Hash]bool{}, watch: func(*membership, *folded) {}, rule: func(*membership) {}, mutate: func(*entry) {},
	}
}

// decode reads an entry as the store does.
func (m *memo) decode(at oplog.Place, hash oplog.Hash, body []byte) *entry {
	if m.base != nil {
		if e := m.base.entries[hash]; e != nil {
			return e
		}
	}
	if e := m.entries[hash]; e != nil {
		return e
	}
	raw, err := oplog.DecodeBody(oplog.Position{Device: at.Device, Seq: at.Seq}, body)
	if err != nil {
		return nil // the log verified it
	}
	e := read(raw)
	e.hash = hash
	m.mutate(e)
	m.entries[hash] = e
	return e
}

func read(raw oplog.Entry) *entry {
	e := &entry{private: !raw.PrivateHash.IsZero(), Entry: &core.Entry{
		Ref: core.Ref{Device: core.DeviceID(raw.Device), Seq: raw.Seq}, Clock: core.Clock(raw.Clock),
		Subject: core.ID(raw.Subject), Kind: raw.Kind, Version: uint(raw.Version),
	}}
	fact, kind, begins, ok := core.NewFact(raw.Kind, uint(raw.Version))
	if !ok {
		return e
	}
	e.kind, e.birth = kind, begins && raw.Birth()
	err := oplog.Unmarshal(raw.Facts, fact)
	if about, attached := fact.(core.Attached); attached && err == nil {
		e.Subject = about.Record() // as the store files it
	}
	switch {
	case err == nil:
		e.Fact, e.Subject = fact, core.RecordOf(e.Subject, fact)
	case !errors.Is(err, oplog.ErrUnknownField):
		e.malformed = true
	}
	return e
}

// system folds the entries of the system.
func (m *memo) system(of sum, entries []*entry) *membership {
	if m.base != nil {
		if s := m.base.systems[of]; s != nil {
			return s
		}
	}
	if s := m.systems[of]; s != nil {
		return s
	}
	s := foldSystem(entries, m)
	m.rule(s)
	m.systems[of] = s
	return s
}

func foldSystem(entries []*entry, v core.Verifier) *membership {
	s := &membership{}
	s.System, s.verdicts = core.FoldSystem(sorted(entries), v)
	return s
}

// fold folds the entries of another subject.
func (m *memo) fold(sys *membership, of *history) *folded {
	key := foldKey{of.subject, of.sum, of.kind, sys}
	if m.base != nil {
		if f := m.base.folds[key]; f != nil {
			return f
		}
	}
	if f := m.folds[key]; f != nil {
		return f
	}
	f := fold(sys, of.kind, of.entries)
	m.folds[key] = f
	m.watch(sys, f)
	return f
}

func fold(sys *membership, kind core.AggregateKind, all []*entry) *folded {
	entries := sorted(all)
	f := &folded{kind: kind}
	switch kind {
	case core.AggregateHome:
		f.home, f.verdicts = core.FoldHome(sys.System, entries)
	case core.AggregateRoom:
		f.room, f.verdicts = core.FoldRoom(sys.System, entries)
	case core.AggregateArrival:
		f.arrival, f.verdicts = core.FoldArrival(sys.System, entries)
	case core.AggregateOffer:
		f.offer, f.verdicts = core.FoldOffer(sys.System, entries)
	case core.AggregateStatement:
		_, f.verdicts = core.FoldStatement(sys.System, entries)
	case core.AggregateErasure:
		f.erasure, f.verdicts = core.FoldErasure(sys.System, entries)
	case core.AggregateLetter: // as in the store, only its author decides
		for _, e := range entries {
			if _, outcome, why := sys.Author(e); outcome != core.Applied {
				f.verdicts = append(f.verdicts, core.Verdict{Ref: e.Ref, Outcome: outcome, Why: why})
			}
		}
	}
	return f
}

// sorted is the entries in the order of a fold, without those whose facts are not
// their kind's.
func sorted(all []*entry) []*core.Entry {
	entries := make([]*core.Entry, 0, len(all))
	for _, e := range all {
		if !e.malformed {
			entries = append(entries, e.Entry)
		}
	}
	slices.SortFunc(entries, func(a, b *core.Entry) int {
		if a.Before(b) {
			return -1
		}
		return 1
	})
	return entries
}

// Founds implements marketposition.Verifier. The system is an invented one: its founding entry is known by its
// position.
func (m *memo) Founds(e *core.Entry) bool {
	return e.Ref == core.Ref{Device: founder, Seq: 1}
}

var founder = core.DeviceID(replicatest.ID("the founder's"))

// ProofHolds implements core.Verifier.
func (m *memo) ProofHolds(e *core.Entry, j *core.MemberJoined, key [32]byte) bool {
	if len(j.Signature) != len(oplog.Signature{}) {
		return false
	}
	question := sha256.Sum256(slices.Concat(j.Signature, key[:], e.Ref.Device[:], []byte{byte(j.Proof)}))
	if m.base != nil && m.base.proofs[question] {
		return true
	}
	if held, ok := m.proofs[question]; ok {
		return held
	}
	device, signature := oplog.DeviceID(e.Ref.Device), oplog.Signature(j.Signature)
	var err error
	switch j.Proof {
	case core.ProofInvitation:
		err = identity.CheckInvitation(identity.PublicKey(key), replicatest.System, device, signature)
	case core.ProofSuccessor:
		err = identity.CheckSuccessor(oplog.DeviceID(key), replicatest.System, device, signature)
	default:
		err = identity.ErrProof
	}
	m.proofs[question] = err == nil
	return err == nil
}

// history is a subject's entries on one machine.
type history struct {
	subject core.ID
	kind    core.AggregateKind
	born    bool
	entries []*entry
	sum     sum
	folded  *folded // nil where it has to be folded again
}

// add adds an entry. A subject's birth gives its kind; until that arrives, the lowest kind among its entries is used.
func (h *history) add(e *entry) {
	switch {
	case e.birth:
		h.kind, h.born = e.kind, true
	case !h.born && e.kind != 0 && (h.kind == 0 || e.kind < h.kind):
		h.kind = e.kind
	}
	h.entries = append(h.entries, e)
	h.sum.add(e.hash)
	h.folded = nil
}

func (h *history) writtenBy(devices map[core.DeviceID]bool) bool {
	return slices.ContainsFunc(h.entries, func(e *entry) bool { return devices[e.Ref.Device] })
}

// state is a machine's folded state.
type state struct {
	memo     *memo
	subjects map[core.ID]*history
	order    []*history // as they came
	system   history    // all that belongs to a system
	sys      *membership
	seqs     map[oplog.DeviceID]uint64 // how far each log was read
	future   []*entry                  // future-dated
	clock    oplog.Clock
}

func newState(m *memo) *state {
	return &state{memo: m, subjects: map[core.ID]*history{}, seqs: map[oplog.DeviceID]uint64{}, sys: m.system(sum{}, nil)}
}

// take adds an entry that is not future-dated.
func (b *state) take(e *entry) {
	b.clock = max(b.clock, oplog.Clock(e.Clock))
	h := b.subjects[e.Subject]
	if h == nil {
		h = &history{subject: e.Subject}
		b.subjects[e.Subject] = h
		b.order = append(b.order, h)
	}
	h.add(e)
}

// refold folds what has changed, the members first, and returns it.
func (b *state) refold() []*history {
	sys := history{}
	for _, h := range b.order {
		if h.kind == core.AggregateSystem {
			sys.entries = append(sys.entries, h.entries...)
			for i := range sys.sum {
				sys.sum[i] ^= h.sum[i]
			}
		}
	}
	if sys.sum != b.system.sum || b.system.entries == nil {
		b.system = sys
		before := b.sys
		b.sys = b.memo.system(sys.sum, sys.entries)
		b.invalidate(before)
	}
	var changed []*history
	for _, h := range b.order {
		if h.folded == nil && h.kind != core.AggregateSystem {
			h.folded = b.memo.fold(b.sys, h)
			changed = append(changed, h)
		}
	}
	return changed
}

// invalidate marks the subjects that a membership change affects, as the store does.
func (b *state) invalidate(before *membership) {
	changed := map[core.DeviceID]bool{}
	for _, d := range members.ChangedDevices(before.System, b.sys.System) {
		changed[d] = true
	}
	caps := slices.ContainsFunc(b.sys.Caps, func(c core.Cap) bool {
		_, ok := before.CapByRef(c.Ref)
		return !ok
	})
	for _, h := range b.order {
		if h.folded == nil {
			continue
		}
		for _, v := range h.folded.verdicts {
			if caps && v.Outcome == core.Waiting && (v.Why == "cap" || v.Why == "price") {
				h.folded = nil
				break
			}
		}
		if h.writtenBy(changed) || h.kind == core.AggregateErasure && len(changed) > 0 {
			h.folded = nil
		}
	}
}

// standing is what the members' entries say of a device.
func (b *state) standing(d oplog.DeviceID) replica.Standing {
	switch s, _ := b.sys.StandingOf(core.Ref{Device: core.DeviceID(d), Seq: oplog.MaxSeq}); s {
	case core.StandingMember:
		return replica.Member
	case core.StandingRevoked:
		return replica.Revoked
	}
	return replica.Unknown
}

// outcome is what the folds made of an entry.
func (b *state) outcome(e *entry) (core.Outcome, string) {
	h := b.subjects[e.Subject]
	if h == nil {
		return core.Waiting, "ahead"
	}
	verdicts := b.sys.verdicts
	if h.kind != core.AggregateSystem {
		verdicts = h.folded.verdicts
	}
	for _, v := range verdicts {
		if v.Ref == e.Ref {
			return v.Outcome, v.Why
		}
	}
	return core.Applied, ""
}

// devices is every device whose log was read, in order.
func (b *state) devices() []oplog.DeviceID {
	return slices.SortedFunc(maps.Keys(b.seqs), oplog.DeviceID.Compare)
}
