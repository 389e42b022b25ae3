package folder

import (
	"bytes"
	"crypto"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"settle.example/settle/sync/oplog"
)

// Header is the start of a transfer file. It has the fields of replication.Contents.
type Header struct {
	Version int
	System  oplog.Hash
	From    oplog.DeviceID
	Made    time.Time
	Entries uint64
	Photos  int
	Held    []oplog.Held // ordered by device
	Shown   []uint64     // the starts of photo ids, ascending
}

// Head returns how far the writer holds a log.
func (h *Header) Head(log oplog.DeviceID) oplog.Held {
	at, found := slices.BinarySearchFunc(h.Held, log, func(h oplog.Held, id oplog.DeviceID) int { return h.Device.Compare(id) })
	if !found {
		return oplog.Held{}
	}
	return h.Held[at]
}

func (h *Header) shows(photo uint64) bool {
	_, found := slices.BinarySearch(h.Shown, photo)
	return found
}

// purpose is what a file is for.
type purpose string

const (
	forChanges purpose = "changes"
	forPhotos  purpose = "photos"
	forRemoved purpose = "removed" // tells one computer that it has been removed
	forUsed    purpose = "used"    // tells one computer that another has used its invitation
)

// part says which side of a partial computer's exchange a file of changes is. It is empty between full computers.
type part string

const (
	asList     part = "list"
	asEnvelope part = "envelope"
)

// label is what a file in the folder says about itself, beyond its header.
type label struct {
	Purpose purpose        `json:"purpose"`
	Serial  uint64         `json:"serial"` // orders one writer's files, whatever its clock says
	For     oplog.DeviceID `json:"for,omitzero"`
	Epoch   oplog.Hash     `json:"epoch"` // see standing.epoch
	Part    part           `json:"part,omitzero"`
	Behind  bool           `json:"behind,omitzero"` // an envelope's writer knows that a full computer has more, so it is not news
	Carries []oplog.Range  `json:"carries,omitempty"`
	Needs   []oplog.Place  `json:"needs,omitempty"` // what a reader must hold already, so that no entry overtakes a removal
	Wants   []oplog.Place  `json:"wants,omitempty"` // entries whose private part the writer lacks
	Photos  []uint64       `json:"photos,omitempty"`
	ReplyTo oplog.Hash     `json:"reply_to"`        // the writer's public key for encryption
	Proof   [][]byte       `json:"proof,omitempty"` // of membership, as frames of runs
}

// carries reports whether the file has all of a range.
func (l *label) carries(r oplog.Range) bool {
	return slices.ContainsFunc(l.Carries, func(c oplog.Range) bool {
		return c.Device == r.Device && c.From <= r.From && c.To >= r.To
	})
}

const (
	signedAs = "settle/folder/1"
	padTo    = 32 << 10
	maxLabel = 1 << 20
	maxWants = 64
	// A file ends with the label's length, the signature and the end item.
	signatureSize = ed25519.SignatureSize + 1
	tailSize      = 4 + signatureSize
)

var errUnsigned = errors.New("the file was not signed by the computer that it names")

// sign completes a transfer file that has no end item yet. To an import, the label is a photo that no room shows.
func sign(body []byte, l label, key crypto.Signer) ([]byte, error) {
	text, err := json.Marshal(l)
	if err != nil {
		return nil, err
	}
	const itemStart = 1 + 4
	size := len(body) + itemStart + len(text) + tailSize
	padding := -size & (padTo - 1)
	if l.Part == asEnvelope {
		padding = PaddedEnvelope(size) - size
	}
	file := binary.BigEndian.AppendUint32(append(body, 'P'), uint32(padding+len(text)+tailSize-1))
	file = append(file, make([]byte, padding)...)
	file = binary.BigEndian.AppendUint32(append(file, text...), uint32(len(text)))
	signature, err := key.Sign(nil, message(file), crypto.Hash(0))
	return append(append(file, signature...), 'E'), err
}

func message(signed []byte) []byte {
	sum := sha256.Sum256(signed)
	return append([]byte(signedAs), sum[:]...)
}

// verify returns the label of a file that writer signed.
func verify(file []byte, writer oplog.DeviceID) (label, error) {
	if len(file) < tailSize || !bytes.HasSuffix(file, []byte{'E'}) {
		return label{}, errUnsigned
	}
	signed := file[:len(file)-signatureSize]
	if !ed25519.Verify(writer[:], message(signed), file[len(signed):len(file)-1]) {
		return label{}, errUnsigned
	}
	end := len(signed) - 4
	size := binary.BigEndian.Uint32(signed[end:])
	var l label
	if size > maxLabel || int(size) > end || json.Unmarshal(signed[end-int(size):end], &l) != nil {
		return label{}, errUnsigned
	}
	if len(l.Wants) > maxWants || l.Serial > oplog.MaxSeq {
		return label{}, errUnsigned
	}
	return l, nil
}

const (
	extension = ".settle"
	halfName  = 8
)

// newName returns 16 hex digits that look random to outsiders. A newcomer can recognise the system's folder by them,
// before any file is encrypted for her.
func newName(system oplog.Hash) string {
	var random [halfName / 2]byte
	rand.Read(random[:]) // never fails
	return stem(system, hex.EncodeToString(random[:])) + extension
}

func stem(system oplog.Hash, start string) string {
	sum := sha256.Sum256(slices.Concat([]byte(signedAs), system[:], []byte(start)))
	return start + hex.EncodeToString(sum[:halfName/2])
}

// belongsTo reports whether a name came from newName. Sync programs add to the names of their conflict copies.
func belongsTo(system oplog.Hash, name string) bool {
	name = strings.ToLower(name)
	return len(name) > 2*halfName && strings.Contains(name, extension) && strings.HasPrefix(name, stem(system, name[:halfName]))
}
