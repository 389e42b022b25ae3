package speakup

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup/letterrows"
)

// letterKind is the sealed kind of every letter about a concern.
const letterKind = "concern"

// action is what a letter does to its concern. Unknown actions are ignored.
type action string

const (
	actionRaise   action = "raise"
	actionReply   action = "reply"
	actionClose   action = "close"
	actionPropose action = "propose" // a guardian asks the writer to add readers
	actionShare   action = "share"   // adds readers
	actionCopy    action = "copy"    // only holds copies
)

const (
	idSize       = len(core.ID{})
	fileKeySize  = 16
	maxComputers = 7   // with the code, 8 recipients: as many as a cover letter can have
	maxEarlier   = 400 // file keys in one letter
	maxPosition  = 1 << 20
)

// header is the JSON in FieldConcernHeader. Its names are short so that a short concern fits the smallest letter.
type header struct {
	Action   action `json:"a"`
	Writer   []byte `json:"w"`           // the code's ed25519 key, which identifies the concern
	Position int    `json:"n,omitzero"`  // one more than in any letter that its author had read; clocks may be wrong
	ReplyKey []byte `json:"k,omitempty"` // raise: the code's X25519 key
	Named    bool   `json:"m,omitzero"`  // raise: the guardian may name the writer
	Readers  []byte `json:"r,omitempty"` // ids of guardians' computers
	Earlier  []byte `json:"e,omitempty"` // id and file key of earlier letters, for readers who were added later
}

func (h header) concernID() core.ID { return letterrows.ConcernID(h.Writer) }

func (h header) readerIDs() (ids []core.ID) {
	for id := range slices.Chunk(h.Readers, idSize) {
		ids = append(ids, core.ID(id))
	}
	return ids
}

// letter is a well-formed letter about a concern.
type letter struct {
	letterrows.Letter
	header
	text      string
	signature string // verified; empty on a guardian's letter

	copies  []letterrows.Copy // of earlier letters
	copyAge core.Date         // days since it was written, or last copied into another
}

func (l letter) fromWriter() bool { return l.signature != "" }

func signedBytes(fields map[core.Field]string) []byte {
	return []byte("settle/concern/1\x00" + fields[core.FieldConcernHeader] + "\x00" + fields[core.FieldLetterText])
}

// encodeLetter returns the fields to seal. signer is nil for a guardian, whose log already vouches for them.
func encodeLetter(h header, text string, signer ed25519.PrivateKey) (map[core.Field]string, error) {
	encoded, err := json.Marshal(h)
	fields := map[core.Field]string{
		core.FieldLetterKind: letterKind, core.FieldConcernHeader: string(encoded), core.FieldLetterText: text,
	}
	if signer != nil {
		fields[core.FieldConcernSignature] = base64.RawStdEncoding.EncodeToString(ed25519.Sign(signer, signedBytes(fields)))
	}
	return fields, err
}

// decodeLetter checks a letter, because any member can seal anything to a guardian's key.
func decodeLetter(row letterrows.Letter) (letter, bool) {
	l := letter{Letter: row, text: printable(row.Fields[core.FieldLetterText])}
	if copies := row.Fields[core.FieldConcernCopies]; json.Unmarshal([]byte(copies), &l.copies) != nil {
		l.copies = nil
	}
	l.Fields = maps.Clone(row.Fields)
	delete(l.Fields, core.FieldConcernCopies) // or a copy of this letter would hold them again
	signature, err := base64.RawStdEncoding.DecodeString(row.Fields[core.FieldConcernSignature])
	l.signature = string(signature)
	ok := err == nil && row.Fields[core.FieldLetterKind] == letterKind &&
		json.Unmarshal([]byte(row.Fields[core.FieldConcernHeader]), &l.header) == nil &&
		len(l.Writer) == ed25519.PublicKeySize && l.Position >= 0 && l.Position <= maxPosition &&
		len(l.Readers)%idSize == 0 && len(l.Earlier)%(idSize+fileKeySize) == 0 &&
		utf8.RuneCountInString(l.text) <= members.MaxLetter &&
		(l.Action != actionRaise || l.fromWriter() && len(l.ReplyKey) == 32) &&
		(!l.fromWriter() || ed25519.Verify(l.Writer, signedBytes(row.Fields), signature))
	return l, ok
}

// printable drops control characters other than line breaks and tabs.
func printable(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' || r == '\ufeff' {
			return -1
		}
		return r
	}, text))
}

// checkText tidies what somebody typed. what is "concern" or "reply".
func checkText(what, typed string) (string, error) {
	text := printable(typed)
	switch over := utf8.RuneCountInString(text) - members.MaxLetter; {
	case !utf8.ValidString(typed):
		return "", core.Errorf(core.Invalid, "Settle cannot read some characters in your %s. "+
			"Type it again, or save it as plain text (UTF-8).", what)
	case text == "":
		return "", core.Errorf(core.Invalid, "Enter your %s.", what)
	case over > 0:
		return "", core.Errorf(core.Invalid,
			"Your %s is %s too long and has not been sent. Shorten it to %s characters. You can add more afterwards.",
			what, plural.Count(over, "character", "characters"), plural.Number(members.MaxLetter))
	}
	return text, nil
}
