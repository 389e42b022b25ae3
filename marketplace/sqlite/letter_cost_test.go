package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/speakup/letterrows"
	"settle.example/settle/marketplace/sqlite"
)

func writeEmptyLetters(tb testing.TB, s *sqlite.Store, n int) {
	text := map[core.Field]string{core.FieldLetterText: strings.Repeat(" ", 1500)}
	letter := members.SealLetter{Keys: [][32]byte{{9}}, Fields: text}
	do(tb, s, command.Batch{Commands: slices.Repeat([]command.Command{letter}, n)})
}

func TestRaceAGuardianTriesEachEmptyLetterOnce(t *testing.T) {
	w := newSpeakUpTrust(t)
	other := w.addGuardian("Lena Marsh", "RA2")
	_, writer := w.raise()
	writeEmptyLetters(t, w.ward, 70)
	w.share(w.ward, w.guardian, other)
	triedInVain := func(s *sqlite.Store, secrets ...[32]byte) int {
		q := letterrows.Query{Secrets: append(s.GuardianSecrets(), secrets...), Failed: map[core.ID]bool{}, Remember: true}
		_, err := s.OpenLetters(t.Context(), q)
		expect.NoError(t, err)
		return len(q.Failed)
	}
	recordSize := func(s *sqlite.Store) int {
		record, err := s.Setting(t.Context(), "letters.tried")
		expect.NoError(t, err)
		return len(record)
	}
	w.onlyConcern(speakup.ForGuardian(w.guardian))
	expect.Equal(t, triedInVain(w.guardian), 0)
	w.onlyConcern(speakup.ForGuardian(w.guardian))

	expect.Equal(t, triedInVain(other), 71)
	expect.Equal(t, recordSize(other), recordSize(w.guardian), "with no concern and with one")
	expect.Equal(t, triedInVain(other, w.guardian.GuardianSecrets()...), 70, "a new key is tried on every letter")

	w.onlyConcern(writer)
	expect.Equal(t, recordSize(w.coordinator), 0, "a code leaves no trace")
}

// bytesOfALetter returns the disk space that a letter takes, and what is left of it after a year.
func bytesOfALetter(tb testing.TB, letters int) (kept, expired int) {
	s, clock := found(tb)
	before := sqlite.BytesInUse(tb, s)
	writeEmptyLetters(tb, s, letters)
	kept = (sqlite.BytesInUse(tb, s) - before) / letters
	clock.runOn(tb, 420, s)
	return kept, (sqlite.BytesInUse(tb, s) - before) / letters
}

func TestAnExpiredLetterGivesBackItsSpace(t *testing.T) {
	kept, expired := bytesOfALetter(t, 300)
	expect.AtLeast(t, kept, 2000)
	expect.AtMost(t, expired, 600)
}

// BenchmarkLetterSpace extrapolates to 5 years of the most empty letters that a system writes. Each is kept for a year.
func BenchmarkLetterSpace(b *testing.B) {
	const aYear = 120 * 365.25 / 7
	for b.Loop() {
		kept, expired := bytesOfALetter(b, 2000)
		b.ReportMetric(aYear*float64(kept+4*expired)/1e6, "MB")
	}
}
