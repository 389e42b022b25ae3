package members

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// MaxLetter is the length of a message in characters.
const MaxLetter = 4000

// LetterKept is how long a message is kept, in days.
const LetterKept = 366

// EraseLetter erases one of the user's own messages on every computer.
type EraseLetter struct{ Letter core.Ref }

// Decide implements [command.Command].
func (c EraseLetter) Decide(v command.View) ([]core.Draft, error) {
	fields, err := v.Opened(c.Letter)
	if err != nil {
		return nil, err
	}
	if fields[core.FieldLetterKind] != LetterMessage || !v.System().AuthoredOrNames(v.Actor().Person, c.Letter) {
		return nil, core.Errorf(core.NotAllowed, "You can only erase your own messages. If this one is still shown, ask its writer to erase it.")
	}
	return []core.Draft{{Fact: &core.PartsErased{Refs: []core.Ref{c.Letter}}}}, nil
}

// LetterMessage is the kind, within the seal, of a message between the two sides.
const LetterMessage = "message"

// SealLetter writes a letter that only the holders of the keys can open: not its author, a ring or the recovery file. In
// the log it looks like one from [bookings.WriteLetter].
type SealLetter struct {
	Keys   [][32]byte // X25519; at least one
	Fields map[core.Field]string
}

// Decide implements [command.Command].
func (c SealLetter) Decide(v command.View) ([]core.Draft, error) {
	return []core.Draft{{
		Fact:        &core.LetterWritten{},
		Private:     core.Private{Seal: []core.Seal{{Class: core.ClassC, Keys: append([][32]byte{}, c.Keys...), Fields: c.Fields}}},
		DeleteAfter: LetterKeptUntil(core.DateOf(v.Now())),
	}}, nil
}

// LetterKeptUntil returns the last day of a letter. All kinds share it, because another date would reveal a concern.
func LetterKeptUntil(written core.Date) core.Date { return min(written+LetterKept, core.MaxDate) }
