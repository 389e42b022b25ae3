package core

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
)

// CompareDevices orders keys byte by byte, and returns -1, 0 or 1.
func CompareDevices(a, b DeviceID) int {
	for i := range a {
		if a[i] != b[i] {
			if a[i] < b[i] {
				return -1
			}
			return 1
		}
	}
	return 0
}

// ID identifies a subject, such as a room, a booking or a person. It is the first 16 bytes of a hash of the creating
// entry's ref, and prints as 32 hexadecimal digits.
type ID [16]byte

// DeviceID is a device's ed25519 public key, 32 bytes. A device is one log.
type DeviceID [32]byte

// BlobID is the SHA-256 of a photo's stored bytes.
type BlobID [32]byte

// Ref identifies an entry by its device and its sequence number, counted from 1.
type Ref struct {
	Device DeviceID `cbor:"1,keyasint"`
	Seq    uint64   `cbor:"2,keyasint"`
}

// maxSeq is the greatest seq of a log that any store holds, a million million. A Ref beyond it points at nothing.
const maxSeq = 1<<40 - 1

// SubjectOf returns the id of the subject that the entry at ref created. sync/oplog/DESIGN.md defines it, and a test
// there checks that both implementations agree.
func SubjectOf(ref Ref) ID { return derive("settle/subject/1", ref) }

// PersonOf returns the id of the person whom the membership entry at ref introduced.
func PersonOf(ref Ref) ID { return derive("settle/person/1", ref) }

func derive(domain string, ref Ref) ID {
	text := append(append(make([]byte, 0, sha256.BlockSize), domain...), ref.Device[:]...)
	sum := sha256.Sum256(binary.BigEndian.AppendUint64(text, ref.Seq))
	return ID(sum[:len(ID{})])
}

// IsZero reports whether no id was set.
func (id ID) IsZero() bool { return id == ID{} }

// String returns the id as 32 hexadecimal digits.
func (id ID) String() string { return hex.EncodeToString(id[:]) }

// IsZero reports whether no device was set.
func (d DeviceID) IsZero() bool { return d == DeviceID{} }

// String returns the device's key as 64 hexadecimal digits.
func (d DeviceID) String() string { return hex.EncodeToString(d[:]) }

// IsZero reports whether there is no photo.
func (b BlobID) IsZero() bool { return b == BlobID{} }

// String returns the hash as 64 hexadecimal digits.
func (b BlobID) String() string { return hex.EncodeToString(b[:]) }

// IsZero reports whether the reference points at nothing.
func (r Ref) IsZero() bool { return r == Ref{} }
