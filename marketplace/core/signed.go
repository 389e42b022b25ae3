package core

// EntriesSigned is a statement that signs some entries of one log singly, so that a computer without that log can check
// them. It covers the entries that decide who gets keys. sync/identity defines the sums and the signature.
type EntriesSigned struct {
	Of        DeviceID   `cbor:"1,keyasint"` // whose log
	Seqs      []uint64   `cbor:"2,keyasint"`
	Sums      [][32]byte `cbor:"3,keyasint"` // one for each
	Signature [64]byte   `cbor:"4,keyasint"` // by the statement's author
}

// MaxEntriesSigned keeps a statement small, because a computer that needs one of its entries is sent all of it.
const MaxEntriesSigned = 32

// Kind implements [Fact].
func (EntriesSigned) Kind() string { return "entries.signed" }

// Version implements [Fact].
func (EntriesSigned) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*EntriesSigned) OwnerOrg() string { return "" }

// Valid does not check the signature. A computer that holds the log has no need to.
func (f *EntriesSigned) Valid(Date) bool {
	for _, seq := range f.Seqs {
		if seq == 0 || seq > maxSeq {
			return false
		}
	}
	return !f.Of.IsZero() && len(f.Seqs) > 0 && len(f.Seqs) <= MaxEntriesSigned && len(f.Sums) == len(f.Seqs)
}

// Allows lets anyone sign their own entries, and a registrar or coordinator sign anyone's.
func (f *EntriesSigned) Allows(_ *System, a Actor, _ Date) bool {
	return a.Device == f.Of || a.Manages()
}
