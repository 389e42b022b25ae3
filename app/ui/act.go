package ui

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/rooms"
)

// Act runs a command in the background and shows any error.
func (s *Shell) Act(c command.Command, toast string, done func(command.Receipt)) {
	s.Try(c, toast, done, s.Fail)
}

// Try runs a command in the background and passes any error to failed. It first asks whether a guest moved in, if
// that matters. Then it asks the command's questions, and about any warnings that the page has not shown.
// The toast offers Undo if the command has an inverse. Undo runs a new command; saving is never delayed.
func (s *Shell) Try(c command.Command, toast string, done func(command.Receipt), failed func(error)) {
	s.withQuestions(c, func(questions []probable.Question) {
		if len(questions) > 0 {
			s.askIfMovedIn(pendingAct{c, toast, done, failed}, questions)
			return
		}
		s.tryWithCautions(c, toast, done, failed)
	})
}

func (s *Shell) tryWithCautions(c command.Command, toast string, done func(command.Receipt), failed func(error)) {
	plain := caution.Plain(c)
	run := func() { s.try(plain, toast, done, failed) }
	if withChoices(plain, nil) != nil {
		merge := func(chosen command.Command) { s.try(chosen, toast, done, failed) }
		run = func() { merging{s, s.o.Store, plain, merge, failed}.compare(nil, nil) }
	}
	if !caution.Covers(c) {
		s.askFirst(plain, nil, run, failed)
		return
	}
	s.o.Work.Start(func(ctx context.Context) {
		unread := caution.Load(ctx, s.o.Store, c).Warnings()
		warn := func(rest caution.List) { s.askFirst(plain, rest.WithNames(), run, failed) }
		s.o.Work.Deliver(func() { s.askQuestions(unread, warn, failed) })
	})
}

// askFirst puts a command's cautions and the risks of this computer into one question, if there are any.
func (s *Shell) askFirst(c command.Command, risks []string, run func(), failed func(error)) {
	title, remedy := "Do you want to continue?", ""
	if computer.NeedsWarning(c) && s.sharing.Stale != "" {
		title, remedy = "Continue without your colleagues’ latest changes?", s.sharing.Route.CatchUp()
		risks = slices.Insert(risks, 0, s.sharing.Stale)
	}
	if clock := s.sharing.Clock; clock.Endangers(c) {
		title, remedy = "Continue without checking the clock?", "Check this computer’s date and time, then try again."
		risks = slices.Insert(risks, 0, clock.Sentence()+" "+clock.Consequence())
	}
	if len(risks) == 0 {
		run()
		return
	}
	s.confirmRisk(title, strings.Join(risks, "\n\n"), remedy, run, failed)
}

func (s *Shell) try(c command.Command, toast string, done func(command.Receipt), failed func(error)) {
	s.o.Work.Start(func(ctx context.Context) {
		receipt, err := s.o.Store.Do(ctx, c)
		LogFailure(c, err)
		s.o.Work.Deliver(func() {
			if q := rooms.AddressQuestionIn(err); q != nil {
				s.askIfMoved(pendingAct{c, toast, done, failed}, q)
				return
			}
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
			s.kept.dropSaved()
		})
	})
}

func (s *Shell) undo(c command.Command, r command.Receipt) func() {
	inverse, ok := command.Undo(c, r)
	if !ok {
		return nil
	}
	return func() { s.Act(inverse, "The change has been undone.", nil) }
}

// withBroken extends a toast with the plans that the command broke.
func withBroken(said string, broke []command.BrokenPlan) string {
	if len(broke) == 0 {
		return said
	}
	if said != "" {
		said += " "
	}
	said += broke[0].Sentence
	if more := len(broke) - 1; more > 0 {
		said += fmt.Sprintf(" This also affects %s.", plural.Count(more, "other arrangement", "other arrangements"))
	}
	return said
}
