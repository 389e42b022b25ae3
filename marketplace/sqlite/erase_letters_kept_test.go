package sqlite_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/speakup/letterrows"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// pass lets days go by, with only some computers on at the end of them.
func (w *speakUpTrust) pass(days int, on ...*sqlite.Store) {
	w.clock.Time = w.clock.Time.AddDate(0, 0, days)
	for _, s := range append(on, w.coordinator) {
		expect.NoError(w.t, s.Ripen(w.t.Context()))
	}
	w.share(on...)
}

// reads returns what people wrote in an inbox's concerns.
func (w *speakUpTrust) reads(in *speakup.Inbox) (texts []string) {
	for _, c := range storetest.Must(in.Concerns(w.t.Context())) {
		for _, message := range c.Messages {
			if !message.Event {
				texts = append(texts, message.Text)
			}
		}
	}
	return texts
}

func TestAConcernIsKeptWhileOpenAndForAYearAfterItsLastLetter(t *testing.T) {
	for seed := range expect.Rounds(uint64(40)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w, ctx, random := newSpeakUpTrust(t), t.Context(), rand.New(rand.NewPCG(seed, 0))
			_, writer := w.raise()
			w.share(w.ward, w.guardian)
			guardian := speakup.ForGuardian(w.guardian)
			id, written, idle, closed := w.onlyConcern(guardian).ID, []string{concernText}, 0, false
			for step := range 12 {
				days := []int{1, 40, 100, 200, 300, 366, 367, 800}[random.IntN(8)]
				w.pass(days, w.guardian)
				if idle += days; closed && idle > 366 {
					expect.Len(t, append(w.reads(guardian), w.reads(writer)...), 0, step)
					return
				}
				expect.Equal(t, w.reads(guardian), written, step)
				authors := []*speakup.Inbox{guardian}
				if closed && idle <= 366 || idle <= 366-90 {
					expect.Equal(t, w.reads(writer), written, step)
					authors = append(authors, writer)
				}
				author, text := authors[random.IntN(len(authors))], fmt.Sprint("Reply ", step)
				switch act := random.IntN(4); {
				case act == 0 && !closed:
					expect.NoError(t, author.Close(ctx, id))
					idle, closed = 0, true
				case act > 1:
					expect.NoError(t, author.Reply(ctx, id, text))
					written, idle, closed = append(written, text), 0, false
				}
				w.share(w.guardian)
			}
		})
	}
}

func TestAClosedConcernLeavesTheGuardiansDisk(t *testing.T) {
	w, ctx := newSpeakUpTrust(t), t.Context()
	idle := w.addGuardian("Dev Rao", "RA2")
	w.raise()
	w.share(w.ward, w.guardian, idle)
	w.pass(400, w.guardian, idle)
	record := func(s *sqlite.Store) string { return storetest.Must(s.Setting(ctx, "letters.kept")) }
	expect.Len(t, letterrows.OpenKept(record(w.guardian), w.guardian.GuardianSecrets()), 1)
	expect.Len(t, letterrows.OpenKept(record(w.guardian), w.coordinator.GuardianSecrets()), 0)
	expect.Equal(t, len(record(w.guardian)), len(record(idle)), "the size says nothing")

	w.guardian = w.restore(w.guardian, w.guardian.Dir(), "")
	guardian := speakup.ForGuardian(w.guardian)
	expect.Equal(t, w.reads(guardian), []string{concernText}, "after restoring")
	expect.NoError(t, guardian.Close(ctx, w.onlyConcern(guardian).ID))
	for _, days := range []int{367, 30, 30} { // a jump of the clock is doubted at first
		w.pass(days, w.guardian)
	}
	expect.Len(t, letterrows.OpenKept(record(w.guardian), w.guardian.GuardianSecrets()), 0)
}

func TestAnOldConcernCanBeHandedOver(t *testing.T) {
	w, ctx := newSpeakUpTrust(t), t.Context()
	deputy := w.addGuardian("Dev Rao", "RA2")
	_, writer := w.raise()
	w.share(w.ward, w.guardian)
	w.pass(500, w.guardian, deputy)
	guardian := speakup.ForGuardian(w.guardian)
	id := w.onlyConcern(guardian).ID
	expect.NoError(t, guardian.HandOver(ctx, id, w.named("Dev Rao")))
	w.share(w.guardian, deputy)
	expect.Equal(t, w.lettersOpened(deputy), 0)
	expect.NoError(t, writer.HandOver(ctx, id, w.named("Dev Rao")))
	w.share(deputy)
	w.pass(500, deputy)
	expect.Equal(t, w.reads(speakup.ForGuardian(deputy)), []string{concernText})
}

func TestAnErasedLetterDoesNotComeBackFromACopy(t *testing.T) {
	w := newSpeakUpTrust(t)
	erase, guardian := w.raiseAndShare(), speakup.ForGuardian(w.guardian)
	w.pass(100, w.guardian)
	expect.NoError(t, guardian.Reply(t.Context(), w.onlyConcern(guardian).ID, replyText))
	storetest.Do(t, w.coordinator, erase)
	for _, days := range []int{0, 300} {
		w.pass(days, w.guardian)
		expect.Len(t, w.reads(guardian), 0)
	}
}
