package core

import (
	"cmp"
	"encoding/hex"
	"slices"
	"strconv"
	"time"

	"settle.example/settle/internal/plural"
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

// People returns the arrivals for whom the call is.
func (c *Call) People() []ID { return append([]ID{c.Facts.Arrival}, c.Facts.With...) }

// OwedTo reports whether a device has yet to be briefed. A zero device is owed nothing.
func (b *Briefing) OwedTo(device DeviceID) bool {
	return !device.IsZero() && !slices.Contains(b.Devices, device)
}

// PayerWords says who pays, as part of a sentence.
func (t PaymentTerms) PayerWords() string {
	switch {
	case t.Payer != PayerTrust:
		return "the guest pays"
	case t.Nights > 0:
		return "the trust pays for up to " + plural.Of(t.Nights, "night")
	case !t.Until.IsZero():
		return "the trust pays up to and including " + t.Until.Long()
	}
	return "the trust pays for every night"
}

// After returns the terms that are left for a stay that begins on a night. Only earlier nights count as used, and each
// counts once, because bookings overlap until a move is recorded.
func (t PaymentTerms) After(used []Range, from Date) PaymentTerms {
	left := t.Nights
	for _, nights := range JoinRanges(used) {
		left -= max(0, int(min(nights.To, from)-nights.From))
	}
	switch {
	case left > 0:
		t.Nights = left
	case t.Nights > 0 || !t.Until.IsZero() && t.Until < from:
		t.Payer, t.Nights, t.Until = PayerGuest, 0, 0
	}
	return t
}
