package core

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"
	"time"
)

// Time returns the wall time within the clock.
func (c Clock) Time() time.Time { return time.UnixMilli(int64(c >> 16)).UTC() }

// Empty reports whether there is nothing to store.
func (p Private) Empty() bool { return len(p.Text) == 0 && len(p.Seal) == 0 }

// MarshalText is String, for JSON.
func (id ID) MarshalText() ([]byte, error) { return []byte(id.String()), nil }

// ParseID reads what String wrote. It returns [ErrInvalid] for anything else.
func ParseID(s string) (ID, error) {
	var id ID
	b, err := hex.DecodeString(s)
	if err != nil || len(b) != len(id) {
		return ID{}, Errorf(Invalid, "That is not a valid ID. An ID has 32 characters, using the numbers 0 to 9 and "+
			"letters a to f. Copy it from a list.")
	}
	copy(id[:], b)
	return id, nil
}

// MarshalText is String, for JSON.
func (d DeviceID) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// MarshalText is String, for JSON.
func (b BlobID) MarshalText() ([]byte, error) { return []byte(b.String()), nil }

// Compare orders references by device, then seq.
func (r Ref) Compare(o Ref) int {
	if c := CompareDevices(r.Device, o.Device); c != 0 {
		return c
	}
	return cmp.Compare(r.Seq, o.Seq)
}

// NewFact returns a pointer to a fresh fact of the kind and version, to decode into, and the aggregate that it belongs
// to. ok is false where this version of Settle does not know it: the entry is kept, relayed and shown as "needs a newer
// Settle". birth reports whether the kind begins an aggregate.
func NewFact(name string, version uint) (f Fact, aggregate AggregateKind, birth, ok bool) {
	k, ok := kinds[name+"/"+strconv.FormatUint(uint64(version), 10)]
	if !ok {
		return nil, AggregateUnknown, false, false
	}
	return k.fresh(), k.aggregate, k.birth, true
}

// Attached is a fact about an existing record, such as a room, an arrival or the system. On the wire its entry has a
// separate subject and names the record inside; it is folded with that record. An older version that does not know the
// kind stores it separately and uses the record as before. An unreadable entry inside a room's aggregate would stop
// that room's keeper.
type Attached interface {
	Fact
	// Record returns the id of the record.
	Record() ID
}

// RecordOf returns the id of what an entry is folded with: the record that an [Attached] fact names, else its subject.
func RecordOf(subject ID, f Fact) ID {
	if a, ok := f.(Attached); ok {
		return a.Record()
	}
	return subject
}

// Change lists the aggregates that changed. Empty Subjects means that anything may have changed.
type Change struct {
	Kinds    []AggregateKind
	Subjects []ID
}

// Members reports whether members or their roles may have changed.
func (c Change) Members() bool {
	return len(c.Subjects) == 0 || slices.Contains(c.Kinds, AggregateSystem)
}

// ImportKey returns the key that identifies an imported record: the first 16 bytes of SHA-256("settle/import/1" ‖
// aggregate ‖ source ‖ 0 ‖ ref). aggregate is one byte for the kind of record, source names where the records come
// from, and ref is the record's id there.
func ImportKey(of AggregateKind, source, ref string) [16]byte {
	h := sha256.New()
	h.Write([]byte("settle/import/1"))
	h.Write([]byte{byte(of)})
	h.Write([]byte(source))
	h.Write([]byte{0})
	h.Write([]byte(ref))
	return [16]byte(h.Sum(nil))
}
