package ui_test

import (
	"context"
	"errors"
	"testing"

	"go.uber.org/goleak"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestLongTellsHowItEnds(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	failed := errors.New("disk full")
	var seen string
	var got error
	b.Long("Making a backup", func(_ context.Context, progress func(done, total int)) error {
		progress(1240, 3000)
		seen = b.all()
		return failed
	}, func(err error) { got = err })
	expect.Contains(t, seen, "Making a backup 1,240 of 3,000, 41% Cancel")
	if !errors.Is(got, failed) {
		t.Errorf("ended with %v", got)
	}
	expect.Lacks(t, b.all(), "Making a backup")
}

func TestWhatFailedIsForgottenOnceItIsTriedAgain(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	try := func(title, sentence string) {
		b.Long(title, func(context.Context, func(done, total int)) error {
			if sentence == "" {
				return nil
			}
			return core.Errorf(core.Refused, "%s", sentence)
		}, b.Fail)
	}
	try("Saving the bundle", "The stick is full.")
	try("Importing", "Row 3 has no date.")
	b.Fail(core.Errorf(core.Refused, "The room is not free."))
	for _, said := range []string{"The stick is full.", "Row 3 has no date.", "The room is not free."} {
		expect.Contains(t, b.all(), said)
	}
	try("Saving the bundle", "")
	expect.Lacks(t, b.all(), "The stick is full.")
	expect.Contains(t, b.all(), "Row 3 has no date.")
	expect.Contains(t, b.all(), "The room is not free.")
}

func TestLongIsCancelled(t *testing.T) {
	earlier := goleak.IgnoreCurrent()
	t.Cleanup(func() { goleak.VerifyNone(t, earlier) }) // once the store has closed
	todo := make(chan func(), 100)
	work := ui.NewWork(context.Background(), func(f func()) { todo <- f })
	b := newBench(t, everything, work)
	ended := make(chan error, 1)
	b.Long("Reading the file", func(ctx context.Context, progress func(done, total int)) error {
		for i := range 5000 {
			progress(i, 5000)
		}
		<-ctx.Done()
		return ctx.Err()
	}, func(err error) { ended <- err })
	expect.Contains(t, b.all(), "Reading the file")
	b.click("Cancel")
	expect.Contains(t, b.all(), "Stopping")
	for {
		select {
		case f := <-todo:
			f()
			continue
		case err := <-ended:
			if !errors.Is(err, context.Canceled) {
				t.Errorf("ended with %v", err)
			}
		}
		break
	}
	expect.Lacks(t, b.all(), "Reading the file")
	b.Fail(context.Canceled)
	expect.Lacks(t, b.all(), "Something went wrong")
	work.Close()
}
