package letterrows

import (
	"crypto/sha256"
	"encoding/json"

	"settle.example/settle/marketplace/core"
)

// Cause is why a letter has gone.
type Cause uint8

// The causes.
const (
	Erased Cause = iota + 1
	Forked
	ErasedUnread // before it reached this computer, so nobody knows whether it was a concern
)

// Loss is what a guardian's computer remembers of a letter that has gone: never its text or its author. Every lost
// letter has one of the same size, so the size of the record does not show which were concerns.
type Loss struct {
	Letter   core.ID
	Concern  core.ID // zero if the letter was not a concern for this guardian
	Position int32   // in its concern; 0 raised it
	Written  core.Date
	Noticed  core.Date
	Cause    Cause
}

// ConcernID returns the id of the concern that a code's public key signs.
func ConcernID(writer []byte) core.ID {
	sum := sha256.Sum256(writer)
	return core.ID(sum[:])
}

// Identify sets Concern and Position from the header that package speakup gives a letter. It ignores a bad header.
func (l *Loss) Identify(header string) {
	var h struct {
		Writer   []byte `json:"w"`
		Position int32  `json:"n"`
	}
	if json.Unmarshal([]byte(header), &h) == nil && len(h.Writer) > 0 {
		l.Concern, l.Position = ConcernID(h.Writer), h.Position
	}
}

const lossPurpose = "settle/letter-losses/1"

// SealLosses encrypts the record with a guardian's key, which no backup holds.
func SealLosses(all []Loss, secret [32]byte) (string, error) { return seal(all, lossPurpose, secret) }

// OpenLosses returns nothing if none of the keys opens the record, as after a restore on another computer.
func OpenLosses(record string, secrets [][32]byte) []Loss {
	for _, secret := range secrets {
		if all, ok := open[Loss](record, lossPurpose, secret); ok {
			return all
		}
	}
	return nil
}
