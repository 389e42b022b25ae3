package speakup

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup/letterrows"
)

// Every letter expires after 366 days, but a concern is kept while it is open, and for 366 days after its last letter.
// A guardian's computer keeps the expired letters itself. Other readers find copies of them in later letters.

const (
	// copyAfter is the age in days at which a letter, or its latest copy, is copied again.
	copyAfter = 90
	// maxLetterBytes is the size of the largest empty letter. Copies never make a letter larger.
	maxLetterBytes = 4*members.MaxLetter + 1000
	// headerBytes is enough for a header without file keys, and a signature.
	headerBytes = 450
)

// idle returns the days since the concern's last letter.
func (c *Concern) idle() core.Date {
	return slices.MinFunc(c.letters, func(a, b letter) int { return int(a.Age - b.Age) }).Age
}

func (c *Concern) isKept() bool { return c.State != Closed || c.idle() <= members.LetterKept }

// KeptUntil returns the last day of a closed concern. For any other, it is the last day if it were closed today.
func (c *Concern) KeptUntil() core.Date {
	today := c.Written + c.letters[0].Age
	if c.State == Closed {
		return members.LetterKeptUntil(today - c.idle())
	}
	return members.LetterKeptUntil(today)
}

// HasReadHere reports whether any guardian has published one of a computer's keys.
func HasReadHere(guardians []members.Guardian, secrets [][32]byte) bool {
	return slices.ContainsFunc(secrets, func(secret [32]byte) bool {
		key := publicKey(secret)
		return len(withComputers(guardians, func(c members.GuardianComputer) bool { return c.Key == key })) > 0
	})
}

// LettersToKeep returns the letters that a guardian's computer must not lose. A former guardian will not hear that a
// concern has been closed, so their computer only keeps it for 366 days after its last letter.
func LettersToKeep(guardians []members.Guardian, secrets [][32]byte, open Opener) (keep []letterrows.Letter, err error) {
	byConcern, err := openLetters(open, letterrows.Query{Secrets: secrets}, false)
	for _, letters := range byConcern {
		c, ok := foldConcern(letters, guardians)
		if ok && (c.idle() <= members.LetterKept || c.State != Closed && HasReadHere(c.Readers, secrets)) {
			for _, l := range c.letters {
				keep = append(keep, l.Letter)
			}
		}
	}
	return keep, err
}

// copies encodes the letters that are due to be copied, in order, as far as they fit in some bytes. It may be empty.
func (c *Concern) copies(room int, isDue func(letter) bool) string {
	var chosen []letterrows.Copy
	var encoded []byte
	for _, l := range filter(c.letters, isDue) {
		if next, err := json.Marshal(append(chosen, l.Copy())); err == nil && len(next) <= room {
			chosen, encoded = append(chosen, l.Copy()), next
		}
	}
	return string(encoded)
}

// isDueWith returns which letters go with an action. A new reader cannot open earlier copies, and none follow a closing.
func isDueWith(act action) func(letter) bool {
	return func(l letter) bool {
		switch act {
		case actionClose:
			return l.Age > 0
		case actionShare:
			return l.Age >= copyAfter
		}
		return l.copyAge >= copyAfter
	}
}

// trustedCopies leaves out what the letter's author could have forged. The writer's letters are signed.
func (l letter) trustedCopies(forWriter bool) []letterrows.Copy {
	if l.fromWriter() && forWriter || !l.fromWriter() && !l.Removed && l.Author.Roles.Has(core.RoleGuardian) {
		return l.copies
	}
	return filter(l.copies, func(c letterrows.Copy) bool { return c.Fields[core.FieldConcernSignature] != "" })
}

// withCopies puts copies from an open concern in place of an empty letter's spaces, if this is its guardian's computer
// and any fit. The letter keeps its size, and is written when it would have been.
func withCopies(ctx context.Context, src Source, empty members.SealLetter) members.SealLetter {
	all, _ := ForGuardian(src).Concerns(ctx) // most computers are not a guardian's
	size := len(empty.Fields[core.FieldLetterText])
	for _, c := range all {
		first := c.letters[0]
		keys, copies := keysOfReaders([32]byte(first.ReplyKey), c.Readers), c.copies(size-headerBytes, isDueWith(actionCopy))
		fields, err := encodeLetter(header{Action: actionCopy, Writer: first.Writer, Position: 1}, "", nil)
		if err != nil || copies == "" || c.State == Closed {
			continue
		}
		spaces := size - len(copies) - len(fields[core.FieldConcernHeader])
		fields[core.FieldConcernCopies], fields[core.FieldLetterText] = copies, strings.Repeat(" ", spaces)
		return members.SealLetter{Fields: fields, Keys: append(keys, empty.Keys[min(len(keys), len(empty.Keys)):]...)}
	}
	return empty
}
