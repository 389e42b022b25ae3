package excerpt

import (
	"crypto"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"settle.example/settle/sync/oplog"
)

// A message is a CBOR map of its fields, and then its writer's signature of a tag and the map's SHA-256.
const (
	tagList    = "settle/list/1"
	tagExcerpt = "settle/excerpt/1"
)

// Bounds of a message.
const (
	MaxSize  = 32 << 20
	MaxFew   = 64      // parts that are owed or wanted, and former keys
	maxItems = 1 << 17 // in any one array
)

// ErrDamaged means that some bytes are not a whole message, signed by the computer that it names.
var ErrDamaged = errors.New("the list of records is damaged")

// ErrTooLarge means that a message would exceed [MaxSize].
var ErrTooLarge = errors.New("the list of records is too long")

var decoding, _ = cbor.DecOptions{ // the options are constants, and every test decodes
	DupMapKey: cbor.DupMapKeyEnforcedAPF, MaxNestedLevels: 8, MaxArrayElements: maxItems, MaxMapPairs: 16,
	IndefLength: cbor.IndefLengthForbidden, TagsMd: cbor.TagsForbidden,
	FieldNameMatching: cbor.FieldNameMatchingCaseSensitive, ExtraReturnErrors: cbor.ExtraDecErrorUnknownField,
}.DecMode()

// Sign encodes the list. key is that of l.From.
func (l *List) Sign(key crypto.Signer) ([]byte, error) { return sign(tagList, l, key) }

// Sign encodes the excerpt. key is that of x.From.
func (x *Excerpt) Sign(key crypto.Signer) ([]byte, error) { return sign(tagExcerpt, x, key) }

func sign(tag string, message any, key crypto.Signer) ([]byte, error) {
	encoded, err := cbor.Marshal(message)
	if err != nil {
		return nil, err
	}
	if len(encoded)+ed25519.SignatureSize > MaxSize {
		return nil, ErrTooLarge
	}
	signature, err := key.Sign(nil, signedBytes(tag, encoded), crypto.Hash(0))
	return append(encoded, signature...), err
}

func signedBytes(tag string, encoded []byte) []byte {
	sum := sha256.Sum256(encoded)
	return append([]byte(tag), sum[:]...)
}

// Sum is the same for lists that differ only in when they were made.
func (l *List) Sum() [sha256.Size]byte {
	undated := *l
	undated.Made = 0
	encoded, _ := cbor.Marshal(undated) // its types always encode
	return sha256.Sum256(encoded)
}

// ReadList decodes a list and checks its signature.
func ReadList(signed []byte) (*List, error) {
	l := new(List)
	if !read(tagList, signed, l, &l.From) || !areSound(l.Whole, l.Loose) || max(len(l.Owed), len(l.Former)) > MaxFew || !slices.IsSorted(l.Photos) {
		return nil, ErrDamaged
	}
	for _, item := range Items(l.Loose) {
		if item.Drop || len(item.Body)+len(item.Private) > 0 {
			return nil, ErrDamaged
		}
	}
	return l, nil
}

// ReadExcerpt decodes an excerpt and checks its signature. The caller decides whether to believe its writer.
func ReadExcerpt(signed []byte) (*Excerpt, error) {
	x := new(Excerpt)
	if !read(tagExcerpt, signed, x, &x.From) || !areSound(x.Whole, x.Logs) || max(len(x.Wants), len(x.NotHers)) > MaxFew {
		return nil, ErrDamaged
	}
	return x, nil
}

func read(tag string, signed []byte, message any, writer *oplog.DeviceID) bool {
	end := len(signed) - ed25519.SignatureSize
	if end < 0 || len(signed) > MaxSize || decoding.Unmarshal(signed[:end], message) != nil {
		return false
	}
	return ed25519.Verify(writer[:], signedBytes(tag, signed[:end]), signed[end:])
}

// UnmarshalCBOR refuses items that are shorter than any real one. Nulls would take 80 times their size in memory.
func (i *Item) UnmarshalCBOR(encoded []byte) error {
	if len(encoded) < len(i.Sum) {
		return ErrDamaged
	}
	type fields Item
	return decoding.Unmarshal(encoded, (*fields)(i))
}

// areSound reports whether no entry is named twice or is too large.
func areSound(whole []oplog.Held, logs []Log) bool {
	for i := 1; i < len(whole); i++ {
		if whole[i-1].Device.Compare(whole[i].Device) >= 0 {
			return false
		}
	}
	seen := make(map[oplog.DeviceID]bool, len(logs))
	for _, log := range logs {
		if seen[log.Device] || len(log.Items) == 0 {
			return false
		}
		seen[log.Device] = true
		var last uint64
		for _, item := range log.Items {
			if item.Seq <= last || item.Seq > oplog.MaxSeq || item.State > oplog.Present || len(item.Body)+len(item.Private) > oplog.MaxEntry {
				return false
			}
			last = item.Seq
		}
	}
	return true
}
