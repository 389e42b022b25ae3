package ui

import (
	"context"
	"fmt"
	"strings"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/delivery"
	"settle.example/settle/marketplace"
)

// Act runs a command in the background and shows any error.
func (s *Shell) Act(c marketplace.Command, toast string, done func(marketplace.Receipt)) {
	s.Try(c, toast, done, s.Fail)
}

// Try runs a command in the background and passes any error to failed. The toast offers Undo if the command has an
// inverse. Undo runs a new command; saving is never delayed.
func (s *Shell) Try(c marketplace.Command, toast string, done func(marketplace.Receipt), failed func(error)) {
	run, stale := func() { s.try(c, toast, done, failed) }, ""
	if delivery.NeedsWarning(c) {
		stale = s.sharing.Stale
	}
	switch clock := s.sharing.Clock; {
	case clock.Endangers(c):
		risk := strings.TrimSpace(clock.Sentence() + " " + clock.Consequence() + "\n\n" + stale)
		s.confirmRisk("Continue without checking the clock?", risk, "Check this computer’s date and time, then try again.", run, failed)
	case stale != "":
		s.confirmRisk("Confirm without your colleagues’ latest changes?", stale, s.sharing.Route.CatchUp(), run, failed)
	default:
		run()
	}
}

func (s *Shell) try(c marketplace.Command, toast string, done func(marketplace.Receipt), failed func(error)) {
	s.o.Work.Start(func(ctx context.Context) {
		receipt, err := s.o.Store.Do(ctx, c)
		LogFailure(c, err)
		s.o.Work.Deliver(func() {
			if err != nil {
				failed(err)
				return
			}
			if said := withBroken(toast, receipt.Broke); said != "" {
				s.Toast(said, s.undo(c, receipt))
			}
			if done != nil {
				done(receipt)
			}
		})
	})
}

func (s *Shell) undo(c marketplace.Command, r marketplace.Receipt) func() {
	inverse, ok := marketplace.Undo(c, r)
	if !ok {
		return nil
	}
	return func() { s.Act(inverse, "The change has been undone.", nil) }
}

// withBroken extends a toast with the plans that the command broke.
func withBroken(said string, broke []marketplace.BrokenPlan) string {
	if len(broke) == 0 {
		return said
	}
	if said != "" {
		said += " "
	}
	said += broke[0].Sentence
	if more := len(broke) - 1; more > 0 {
		said += fmt.Sprintf(" This also affects %s.", xwidget.CountOf(more, "other arrangement", "other arrangements"))
	}
	return said
}
