package replica

import (
	"crypto/sha256"
	"encoding/hex"

	"settle.example/settle/sync/oplog"
)

// LinkID names a link for as long as the engine lives. The driver chooses it and
// never uses one twice.
type LinkID uint64

// TaskID matches a result to its task.
type TaskID uint64

// Held is the head of a device's log.
type Held = oplog.Held

// Cut is the fork point of a log.
type Cut = oplog.Cut

// Place is an entry's position in its log.
type Place = oplog.Place

// Part is an entry's private part with its position.
type Part struct {
	Place
	Bytes []byte
}

// BlobID names a photo: it is the SHA-256 of its bytes.
type BlobID [sha256.Size]byte

// String returns the 64 lower-case hex digits of id.
func (id BlobID) String() string { return hex.EncodeToString(id[:]) }

// Standing is what this replica's membership says of a device.
type Standing uint8

// The standings.
const (
	Unknown  Standing = iota // no membership known here: it may show its proof
	Member                   // an active member
	Revoked                  // was a member: it is refused
	Partial                  // a member that gets no logs, or any peer of one: it is refused once its version is known
	Stranger                 // an unknown device that has dialled a partial one, which cannot check its proof: it is refused at once
)

// String returns a word for logs.
func (s Standing) String() string {
	return name(s, "unknown", "member", "revoked", "partial", "stranger")
}

// Reason says why the engine closes a link, or why a peer refused it.
type Reason uint8

// The reasons. The first seven travel in a refused frame.
const (
	NoReason      Reason = iota
	NotAMember           // the device is unknown and its proof, if any, did not help
	WasRevoked           // its membership was revoked
	OtherSystem          // the two belong to different systems
	OtherProtocol        // no version of the protocol in common
	ProofUsed            // another device has used the same admission
	OnlyOwn              // one of the two only holds its owner's records
	Malformed            // bytes that no engine sends
	OutOfPlace           // a frame that does not belong there
	Faulty               // entries, parts or proofs that do not verify
	Stalled              // asked, and nothing came for too long
	Overrun              // more than was asked for
)

// String returns words for logs.
func (r Reason) String() string {
	return name(r, "no reason", "not a member", "membership revoked", "another system", "another protocol", "proof used before",
		"only own records", "malformed frame", "frame out of place", "entries that do not verify", "stalled", "more than was asked for")
}

func name[N ~uint8](n N, names ...string) string {
	if int(n) < len(names) {
		return names[n]
	}
	return "unknown"
}
