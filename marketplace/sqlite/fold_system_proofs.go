package sqlite

import (
	"sync"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// verifier checks hashes and signatures for the system's fold. One signature costs as much as folding twenty entries, so
// results are cached while the store is open, and opening relies on the stored outcomes of joins.
type verifier struct {
	system oplog.Hash
	hashes map[core.Ref]oplog.Hash
	proofs *sync.Map // proofKey → proofResult

	admitted map[core.DeviceID]bool // see admittedJoins
	strict   bool                   // rely on no stored outcome
}

type proofKey struct {
	ref core.Ref
	key [32]byte
}

type proofResult uint8

const (
	proofFails proofResult = iota
	proofHolds
	proofStored // it held when the entry arrived, according to the file
)

func (s *Store) verifier(system oplog.Hash, entries []storedEntry) verifier {
	v := verifier{system: system, hashes: map[core.Ref]oplog.Hash{}, proofs: &s.proofs}
	for i := range entries {
		if _, ok := entries[i].entry.Fact.(*core.SystemFounded); ok {
			v.hashes[entries[i].entry.Ref] = entries[i].hash
		}
	}
	return v
}

// admittedJoins returns the devices whose proofs were checked when they arrived. The entries must be committed ones,
// because a new entry counts as applied until it is folded. Joins by a root key are left out: the outcome does not say
// which key signed.
func admittedJoins(entries []storedEntry) map[core.DeviceID]bool {
	admitted := map[core.DeviceID]bool{}
	for i := range entries {
		e := &entries[i]
		if j, ok := e.entry.Fact.(*core.MemberJoined); ok && e.outcome == core.Applied && e.entry.Ref.Seq == 1 && j.Proof != core.ProofRoot {
			admitted[e.entry.Ref.Device] = true
		}
	}
	return admitted
}

// Founds implements [core.Verifier].
func (v verifier) Founds(e *core.Entry) bool { return v.hashes[e.Ref] == v.system }

// ProofHolds implements [core.Verifier].
func (v verifier) ProofHolds(e *core.Entry, j *core.MemberJoined, key [32]byte) bool {
	at := proofKey{e.Ref, key}
	if known, ok := v.proofs.Load(at); ok && (known != proofStored || !v.strict) {
		return known != proofFails
	}
	result := proofFails
	switch {
	case v.admitted[e.Ref.Device]:
		result = proofStored
	case v.check(e, j, key):
		result = proofHolds
	}
	v.proofs.Store(at, result)
	return result != proofFails
}

func (v verifier) check(e *core.Entry, j *core.MemberJoined, key [32]byte) bool {
	if len(j.Signature) != len(oplog.Signature{}) {
		return false
	}
	device, signature := oplog.DeviceID(e.Ref.Device), oplog.Signature(j.Signature)
	switch j.Proof {
	case core.ProofInvitation:
		return identity.CheckInvitation(identity.PublicKey(key), v.system, device, signature) == nil
	case core.ProofSuccessor:
		return identity.CheckSuccessor(oplog.DeviceID(key), v.system, device, signature) == nil
	case core.ProofRoot:
		return identity.CheckRootAct(identity.PublicKey(key), v.system, device, e.Ref.Seq, rootAct(j.Person, j.Recipient), signature) == nil
	}
	return false
}

// rootAct returns the bytes that a root key signs to admit a device: "member.joined", the person, and the device's
// public key for ring grants.
func rootAct(person core.ID, recipient [32]byte) []byte {
	act := append([]byte("member.joined"), person[:]...)
	return append(act, recipient[:]...)
}
