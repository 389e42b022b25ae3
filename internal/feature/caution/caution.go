// Package caution answers one question: what must I read before I do this?
//
// Refusals belong in a command's Decide. Warnings belong here, because the window (Shell.Try) and settlectl (env.do) ask
// about every command that they run. A page that shows cautions itself passes them on with [Shown].
// Pages ask [About] for the same warnings about people.
package caution

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/internal/feature/giveaway"
	"settle.example/settle/internal/feature/namedhelp"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/membermerge"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
)

// rule adds a command's cautions, given what it would write. There are no drafts if it would be refused.
type rule func(*checker, []marketplace.Draft) error

// ruleFor returns nil for a command that never has cautions.
func ruleFor(command marketplace.Command) rule {
	switch command := command.(type) {
	case marketplace.ConfirmBooking:
		return func(c *checker, drafts []marketplace.Draft) error { return c.confirming(command.Booking, drafts) }
	case marketplace.RequestBooking, marketplace.NoteStay:
		return (*checker).requesting
	case marketplace.AddGuest:
		return func(c *checker, drafts []marketplace.Draft) error { return c.addingGuest(command.Booking, drafts) }
	case marketplace.AcceptBooking:
		return func(c *checker, _ []marketplace.Draft) error { return c.accepting(command.Booking) }
	case marketplace.MoveBooking:
		return func(c *checker, drafts []marketplace.Draft) error { return c.moving(command, drafts) }
	case payment.Set:
		return func(c *checker, drafts []marketplace.Draft) error { return c.changingPayer(command, drafts) }
	case payment.SetDefault:
		return (*checker).changingDefault
	case marketplace.AskVolunteer:
		return func(c *checker, drafts []marketplace.Draft) error { return c.askingVolunteer(command, drafts) }
	case match.AskInTurn:
		return func(c *checker, _ []marketplace.Draft) error { return c.askingInTurn(command) }
	case match.EditProfile, marketplace.DescribeVolunteer:
		return (*checker).goingAway
	case marketplace.RecordAnswers:
		return func(c *checker, _ []marketplace.Draft) error { return c.removingWishes(command) }
	case marketplace.CallHosts:
		return func(c *checker, _ []marketplace.Draft) error { return c.callingHosts(command) }
	case marketplace.NameTeam:
		if command.Role == marketplace.TeamLead {
			return func(c *checker, _ []marketplace.Draft) error { return c.handingOver(command) }
		}
	case marketplace.BookOwnRoom, marketplace.BookCurrentStay:
		return (*checker).bookingAtOnce
	case marketplace.BookByPhone:
		return func(c *checker, drafts []marketplace.Draft) error { return c.bookingByPhone(command, drafts) }
	case marketplace.ProposeChange:
		return (*checker).proposing
	case marketplace.AcceptPairing:
		return func(c *checker, drafts []marketplace.Draft) error {
			c.acceptingPickup(command.Pairing, drafts)
			return c.acceptingHelp(command.Pairing)
		}
	case marketplace.CorrectBooking:
		return func(c *checker, drafts []marketplace.Draft) error { return c.correcting(command, drafts) }
	case marketplace.ChangeArrival, marketplace.EditPersonal, namedhelp.Note:
		return (*checker).editingGuest
	case namedhelp.Add:
		return func(c *checker, _ []marketplace.Draft) error { return c.takingOn(command.Guest, command.Kind) }
	case namedhelp.Match:
		return func(c *checker, _ []marketplace.Draft) error { return c.takingOn(command.Guest, command.Kind) }
	case marketplace.AnswerChange:
		return func(c *checker, _ []marketplace.Draft) error { return c.answering(command) }
	case marketplace.ListRoom:
		return func(c *checker, drafts []marketplace.Draft) error { return c.listingAgain(command, drafts) }
	case NewListing:
		return ruleFor(command.Listing())
	case giveaway.Remove:
		return (*checker).redacting
	case marketplace.MakeOffer, marketplace.ChangeOffer, marketplace.AddVolunteer:
		return (*checker).offering
	case marketplace.AddAwaitedHost:
		return func(c *checker, _ []marketplace.Draft) error { return c.admitting(nil, command.Room) }
	case safety.Approve:
		if !command.Withdraw {
			return func(c *checker, _ []marketplace.Draft) error { return c.admitting(command.People) }
		}
	case marketplace.ErasePerson:
		return func(c *checker, drafts []marketplace.Draft) error { return c.erasing(command, drafts) }
	case membermerge.Merge:
		return func(c *checker, _ []marketplace.Draft) error { return c.mergingHosts(command) }
	case rentpaid.Marking:
		return func(c *checker, _ []marketplace.Draft) error {
			c.add(Read, command.Surprises()...)
			return nil
		}
	}
	return nil
}

const unchecked = "Settle could not check for warnings, such as whether a room meets a guest’s needs. Check the details yourself before you continue."

// Before returns what the view's actor has still to read before a command, and its refusal if it would be refused.
// A failure to read is itself a caution, so that it neither blocks the command nor passes for "nothing to check".
func Before(v marketplace.View, command marketplace.Command) (_ List, refusal error) {
	switch command := command.(type) {
	case shown:
		all, refusal := Before(v, command.like)
		return slices.DeleteFunc(all, func(c Caution) bool { return slices.Contains(command.sentences, c.Text) }), refusal
	case marketplace.Batch:
		var all List
		for _, each := range command.Commands {
			if more, refusal := Before(v, each); refusal == nil {
				all = append(all, more...)
			}
		}
		return all, nil
	}
	check := ruleFor(command)
	if check == nil {
		return nil, nil
	}
	c := newChecker(v)
	drafts, err := draftsOf(c, command)
	if _, refused := errors.AsType[*marketplace.Error](err); refused {
		refusal, err = err, nil
	}
	if err != nil || check(c, drafts) != nil {
		c.add(CheckFirst, unchecked)
	}
	slices.SortStableFunc(c.found, func(a, b Caution) int { return int(b.Level - a.Level) })
	return c.found, refusal
}

// draftsOf does not decide a search or an acceptance. Their rules need no drafts, and a cohort's would take twice as long.
func draftsOf(v marketplace.View, command marketplace.Command) ([]marketplace.Draft, error) {
	switch command.(type) {
	case marketplace.CallHosts, match.AskInTurn, marketplace.AcceptBooking:
		return nil, nil
	}
	return command.Decide(v)
}

// Source is a store.
type Source interface {
	WithView(ctx context.Context, read func(marketplace.View) error) error
}

// Load is [Before] for a command that is about to run. A command that will fail has no cautions, because its error matters more.
func Load(ctx context.Context, source Source, command marketplace.Command) (all List) {
	if !Covers(command) {
		return nil
	}
	err := source.WithView(ctx, func(v marketplace.View) (refusal error) {
		all, refusal = Before(v, command)
		return refusal
	})
	if err != nil {
		return nil
	}
	return all
}

// Covers reports whether a command can have cautions, without reading the store.
func Covers(command marketplace.Command) bool {
	switch command := command.(type) {
	case shown:
		return Covers(command.like)
	case marketplace.Batch:
		return slices.ContainsFunc(command.Commands, Covers)
	}
	return ruleFor(command) != nil
}

type shown struct {
	marketplace.Command
	like      marketplace.Command // whose cautions it has
	sentences []string
}

// Shown marks a command with what a page displayed, so that nobody is asked twice. A caution that has arisen or changed
// since then is still asked about.
func Shown(command marketplace.Command, sentences ...string) marketplace.Command {
	return shown{command, command, sentences}
}

// Instead replaces a command, and keeps what was shown with it.
func Instead(was, command marketplace.Command) marketplace.Command {
	marked, _ := was.(shown)
	return Shown(command, marked.sentences...)
}

// Like gives a command the cautions of another that it wraps.
func Like(wrapped, command marketplace.Command) marketplace.Command {
	return shown{command, wrapped, nil}
}

// Plain removes the marks of [Shown], which would hide a command's type from the store and from Undo.
func Plain(command marketplace.Command) marketplace.Command {
	switch command := command.(type) {
	case shown:
		return Plain(command.Command)
	case marketplace.Batch:
		command.Commands = slices.Clone(command.Commands)
		for i, each := range command.Commands {
			command.Commands[i] = Plain(each)
		}
		return command
	}
	return command
}
