//go:build trials

package simulation_test

import (
	"crypto/sha256"
	"errors"
	"maps"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
)

// entry is an entry as a fold needs it. All machines of a seed share it.
type entry struct {
	*marketplace.Entry
	hash      oplog.Hash
	kind      marketplace.AggregateKind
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
	kind     marketplace.AggregateKind
	home     *marketplace.Home
	room     *marketplace.Room
	arrival  *marketplace.Arrival
	offer    *marketplace.Offer
	erasure  *marketplace.Erasure
	verdicts []marketplace.Verdict
}

// members is the folded state of the system.
type members struct {
	*marketplace.System
	verdicts []marketplace.Verdict
}

// memo caches decoded entries and folds for all machines of a seed. They pass through the same states, and a fold
// depends only on its entries and the members. The final check folds without it.
type memo struct {
	base    *memo // of the shared setup; read-only
	entries map[oplog.Hash]*entry
	systems map[sum]*members
	folds   map[foldKey]*folded
	proofs  map[oplog.Hash]bool
	watch   func(*members, *folded) // is shown each state once
	rule    func(*members)          // lets a test corrupt the system's fold
	mutate  func(*entry)            // lets a test corrupt a newly decoded entry
}

type foldKey struct {
	subject marketplace.ID
	sum     sum
	kind    marketplace.AggregateKind
	sys     *members
}

func newMemo(base *memo) *memo {
	return &memo{
		base: base, entries: map[oplog.Hash]*entry{}, systems: map[sum]*members{}, folds: map[foldKey]*folded{},
		proofs: map[oplog.Hash]bool{}, watch: func(*members, *folded) {}, rule: func(*members) {}, mutate: func(*entry) {},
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
	e := &entry{private: !raw.PrivateHash.IsZero(), Entry: &marketplace.Entry{
		Ref: marketplace.Ref{Device: marketplace.DeviceID(raw.Device), Seq: raw.Seq}, Clock: marketplace.Clock(raw.Clock),
		Subject: marketplace.ID(raw.Subject), Kind: raw.Kind, Version: uint(raw.Version),
	}}
	fact, kind, begins, ok := marketplace.NewFact(raw.Kind, uint(raw.Version))
	if !ok {
		return e
	}
	e.kind, e.birth = kind, begins && raw.Birth()
	err := oplog.Unmarshal(raw.Facts, fact)
	if about, attached := fact.(marketplace.Attached); attached && err == nil {
		e.Subject = about.Record() // as the store files it
	}
	switch {
	case err == nil:
		e.Fact, e.Subject = fact, marketplace.RecordOf(e.Subject, fact)
	case !errors.Is(err, oplog.ErrUnknownField):
		e.malformed = true
	}
	return e
}

// system folds the entries of the system.
func (m *memo) system(of sum, entries []*entry) *members {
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

func foldSystem(entries []*entry, v marketplace.Verifier) *members {
	s := &members{}
	s.System, s.verdicts = marketplace.FoldSystem(sorted(entries), v)
	return s
}

// fold folds the entries of another subject.
func (m *memo) fold(sys *members, of *history) *folded {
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

func fold(sys *members, kind marketplace.AggregateKind, all []*entry) *folded {
	entries := sorted(all)
	f := &folded{kind: kind}
	switch kind {
	case marketplace.AggregateHome:
		f.home, f.verdicts = marketplace.FoldHome(sys.System, entries)
	case marketplace.AggregateRoom:
		f.room, f.verdicts = marketplace.FoldRoom(sys.System, entries)
	case marketplace.AggregateArrival:
		f.arrival, f.verdicts = marketplace.FoldArrival(sys.System, entries)
	case marketplace.AggregateOffer:
		f.offer, f.verdicts = marketplace.FoldOffer(sys.System, entries)
	case marketplace.AggregateStatement:
		_, f.verdicts = marketplace.FoldStatement(sys.System, entries)
	case marketplace.AggregateErasure:
		f.erasure, f.verdicts = marketplace.FoldErasure(sys.System, entries)
	case marketplace.AggregateLetter: // as in the store, only its author decides
		for _, e := range entries {
			if _, outcome, why := sys.Author(e); outcome != marketplace.Applied {
				f.verdicts = append(f.verdicts, marketplace.Verdict{Ref: e.Ref, Outcome: outcome, Why: why})
			}
		}
	}
	return f
}

// sorted is the entries in the order of a fold, without those whose facts are not
// their kind's.
func sorted(all []*entry) []*marketplace.Entry {
	entries := make([]*marketplace.Entry, 0, len(all))
	for _, e := range all {
		if !e.malformed {
			entries = append(entries, e.Entry)
		}
	}
	slices.SortFunc(entries, func(a, b *marketplace.Entry) int {
		if a.Before(b) {
			return -1
		}
		return 1
	})
	return entries
}

// Founds implements marketposition.Verifier. The system is an invented one: its founding entry is known by its
// position.
func (m *memo) Founds(e *marketplace.Entry) bool {
	return e.Ref == marketplace.Ref{Device: founder, Seq: 1}
}

var founder = marketplace.DeviceID(replicatest.ID("the founder's"))

// ProofHolds implements marketplace.Verifier.
func (m *memo) ProofHolds(e *marketplace.Entry, j *marketplace.MemberJoined, key [32]byte) bool {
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
	case marketplace.ProofInvitation:
		err = identity.CheckInvitation(identity.PublicKey(key), replicatest.System, device, signature)
	case marketplace.ProofSuccessor:
		err = identity.CheckSuccessor(oplog.DeviceID(key), replicatest.System, device, signature)
	default:
		err = identity.ErrProof
	}
	m.proofs[question] = err == nil
	return err == nil
}

// history is a subject's entries on one machine.
type history struct {
	subject marketplace.ID
	kind    marketplace.AggregateKind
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

func (h *history) writtenBy(devices map[marketplace.DeviceID]bool) bool {
	return slices.ContainsFunc(h.entries, func(e *entry) bool { return devices[e.Ref.Device] })
}

// state is a machine's folded state.
type state struct {
	memo     *memo
	subjects map[marketplace.ID]*history
	order    []*history // as they came
	system   history    // all that belongs to a system
	sys      *members
	seqs     map[oplog.DeviceID]uint64 // how far each log was read
	future   []*entry                  // future-dated
	clock    oplog.Clock
}

func newState(m *memo) *state {
	return &state{memo: m, subjects: map[marketplace.ID]*history{}, seqs: map[oplog.DeviceID]uint64{}, sys: m.system(sum{}, nil)}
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
		if h.kind == marketplace.AggregateSystem {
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
		if h.folded == nil && h.kind != marketplace.AggregateSystem {
			h.folded = b.memo.fold(b.sys, h)
			changed = append(changed, h)
		}
	}
	return changed
}

// invalidate marks the subjects that a membership change affects, as the store does.
func (b *state) invalidate(before *members) {
	changed := map[marketplace.DeviceID]bool{}
	for _, d := range marketplace.ChangedDevices(before.System, b.sys.System) {
		changed[d] = true
	}
	caps := slices.ContainsFunc(b.sys.Caps, func(c marketplace.Cap) bool {
		_, ok := before.CapByRef(c.Ref)
		return !ok
	})
	for _, h := range b.order {
		if h.folded == nil {
			continue
		}
		for _, v := range h.folded.verdicts {
			if caps && v.Outcome == marketplace.Waiting && (v.Why == "cap" || v.Why == "price") {
				h.folded = nil
				break
			}
		}
		if h.writtenBy(changed) || h.kind == marketplace.AggregateErasure && len(changed) > 0 {
			h.folded = nil
		}
	}
}

// standing is what the members' entries say of a device.
func (b *state) standing(d oplog.DeviceID) replica.Standing {
	switch s, _ := b.sys.StandingOf(marketplace.Ref{Device: marketplace.DeviceID(d), Seq: oplog.MaxSeq}); s {
	case marketplace.StandingMember:
		return replica.Member
	case marketplace.StandingRevoked:
		return replica.Revoked
	}
	return replica.Unknown
}

// outcome is what the folds made of an entry.
func (b *state) outcome(e *entry) (marketplace.Outcome, string) {
	h := b.subjects[e.Subject]
	if h == nil {
		return marketplace.Waiting, "ahead"
	}
	verdicts := b.sys.verdicts
	if h.kind != marketplace.AggregateSystem {
		verdicts = h.folded.verdicts
	}
	for _, v := range verdicts {
		if v.Ref == e.Ref {
			return v.Outcome, v.Why
		}
	}
	return marketplace.Applied, ""
}

// devices is every device whose log was read, in order.
func (b *state) devices() []oplog.DeviceID {
	return slices.SortedFunc(maps.Keys(b.seqs), oplog.DeviceID.Compare)
}
