package caution

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup/offering"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// rule adds a command's cautions, given what it would write. There are no drafts if it would be refused.
type rule func(*checker, []core.Draft) error

// ruleFor returns nil for a command that never has cautions.
func ruleFor(cmd command.Command) rule {
	switch cmd := cmd.(type) {
	case bookings.ConfirmBooking:
		return func(c *checker, drafts []core.Draft) error { return c.confirming(cmd.Booking, drafts) }
	case bookings.RequestBooking, bookings.NoteStay:
		return (*checker).requesting
	case bookings.AddGuest:
		return func(c *checker, drafts []core.Draft) error { return c.addingGuest(cmd.Booking, drafts) }
	case bookings.AcceptBooking:
		return func(c *checker, _ []core.Draft) error { return c.accepting(cmd.Booking) }
	case bookings.MoveBooking:
		return func(c *checker, drafts []core.Draft) error { return c.moving(cmd, drafts) }
	case payment.Set:
		return func(c *checker, drafts []core.Draft) error { return c.changingPayer(cmd, drafts) }
	case payment.SetDefault:
		return (*checker).changingDefault
	case volunteers.AskVolunteer:
		return func(c *checker, drafts []core.Draft) error { return c.askingVolunteer(cmd, drafts) }
	case match.AskInTurn:
		return func(c *checker, _ []core.Draft) error { return c.askingInTurn(cmd) }
	case match.EditProfile, volunteers.DescribeVolunteer:
		return (*checker).goingAway
	case arrivals.RecordAnswers:
		return func(c *checker, _ []core.Draft) error { return c.removingWishes(cmd) }
	case bookings.CallHosts:
		return func(c *checker, _ []core.Draft) error { return c.callingHosts(cmd) }
	case arrivals.NameTeam:
		if cmd.Role == core.TeamLead {
			return func(c *checker, _ []core.Draft) error { return c.handingOver(cmd) }
		}
	case bookings.BookOwnRoom, bookings.BookCurrentStay:
		return (*checker).bookingAtOnce
	case bookings.BookByPhone:
		return func(c *checker, drafts []core.Draft) error { return c.bookingByPhone(cmd, drafts) }
	case bookings.ProposeChange:
		return (*checker).proposing
	case volunteers.AcceptPairing:
		return func(c *checker, drafts []core.Draft) error {
			c.acceptingPickup(cmd.Pairing, drafts)
			return c.acceptingHelp(cmd.Pairing)
		}
	case bookings.CorrectBooking:
		return func(c *checker, drafts []core.Draft) error { return c.correcting(cmd, drafts) }
	case arrivals.ChangeArrival, arrivals.EditPersonal, match.NoteHelper:
		return (*checker).editingGuest
	case match.AddHelper:
		return func(c *checker, _ []core.Draft) error { return c.takingOn(cmd.Guest, cmd.Kind) }
	case match.ConfirmHelper:
		return func(c *checker, _ []core.Draft) error { return c.takingOn(cmd.Guest, cmd.Kind) }
	case bookings.AnswerChange:
		return func(c *checker, _ []core.Draft) error { return c.answering(cmd) }
	case rooms.ListRoom:
		return func(c *checker, _ []core.Draft) error { return c.listingAgain(cmd) }
	case offering.Offer:
		return func(c *checker, _ []core.Draft) error { return c.offeringAgain(cmd) }
	case NewListing:
		return ruleFor(cmd.Listing())
	case giveaway.Remove:
		return (*checker).redacting
	case volunteers.MakeOffer, volunteers.ChangeOffer, imports.AddVolunteer:
		return (*checker).offering
	case imports.AddAwaitedHost:
		return func(c *checker, _ []core.Draft) error { return c.addingHost(cmd.Room) }
	case safety.Approve:
		if !cmd.Withdraw {
			return func(c *checker, _ []core.Draft) error { return c.askIfDifferent(cmd.People) }
		}
	case amend.ErasePerson:
		return func(c *checker, drafts []core.Draft) error { return c.erasing(cmd, drafts) }
	case merge.Merge:
		return func(c *checker, _ []core.Draft) error { return c.mergingHosts(cmd) }
	case payment.Marking:
		return func(c *checker, _ []core.Draft) error {
			c.add(Read, cmd.Surprises()...)
			return nil
		}
	}
	return nil
}

const unchecked = "Settle could not check for warnings, such as whether a room meets a guest’s needs. Check the details yourself before you continue."

// Before returns what the view's actor has still to read before a command, and its refusal if it would be refused.
// A failure to read is itself a caution, so that it neither blocks the command nor passes for "nothing to check".
func Before(v command.View, cmd command.Command) (_ List, refusal error) {
	switch cmd := cmd.(type) {
	case shown:
		all, refusal := Before(v, cmd.like)
		isDealtWith := func(c Caution) bool { return c.Question == 0 && slices.Contains(cmd.sentences, c.Text) }
		return slices.DeleteFunc(all, isDealtWith), refusal
	case command.Batch:
		var all List
		for _, each := range cmd.Commands {
			if more, refusal := Before(v, each); refusal == nil {
				all = append(all, more...)
			}
		}
		return all, nil
	}
	check := ruleFor(cmd)
	if check == nil {
		return nil, nil
	}
	c := newChecker(v)
	drafts, err := draftsOf(c, cmd)
	if _, refused := errors.AsType[*core.Error](err); refused {
		refusal, err = err, nil
	}
	if err != nil || check(c, drafts) != nil {
		c.add(CheckFirst, unchecked)
	}
	slices.SortStableFunc(c.found, func(a, b Caution) int { return int(b.Level - a.Level) })
	return c.found, refusal
}

// draftsOf does not decide a search or an acceptance. Their rules need no drafts, and a cohort's would take twice as long.
func draftsOf(v command.View, cmd command.Command) ([]core.Draft, error) {
	switch cmd.(type) {
	case bookings.CallHosts, match.AskInTurn, bookings.AcceptBooking:
		return nil, nil
	case NewListing, offering.Offer: // their steps refer to new records, which have no IDs until they are saved
		return nil, nil
	}
	return cmd.Decide(v)
}

// Source is a store.
type Source interface {
	WithView(ctx context.Context, read func(command.View) error) error
}

// Load is [Before] for a command that is about to run. A command that will fail has no cautions, because its error matters more.
func Load(ctx context.Context, source Source, cmd command.Command) (all List) {
	if !Covers(cmd) {
		return nil
	}
	err := source.WithView(ctx, func(v command.View) (refusal error) {
		all, refusal = Before(v, cmd)
		return refusal
	})
	if err != nil {
		return nil
	}
	return all
}

// Covers reports whether a command can have cautions, without reading the store.
func Covers(cmd command.Command) bool {
	switch cmd := cmd.(type) {
	case shown:
		return Covers(cmd.like)
	case command.Batch:
		return slices.ContainsFunc(cmd.Commands, Covers)
	}
	return ruleFor(cmd) != nil
}
