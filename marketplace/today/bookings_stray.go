package today

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// A host's or volunteer's computer cannot give back a request that was lost with a lead's. It can only send their yes,
// which then waits for a request that may never come.

// StrayAnswer is such a yes.
type StrayAnswer struct {
	Author core.Actor
	Record core.ID // the room or offer
	About  core.ID // the missing booking, change or match
	At     core.Instant
	Nights core.Range // zero if the answer does not say

	IsHelp, IsChange bool
	IsForReader      bool // it gives the reader's trust the host's address
	IsNew            bool // it reached this computer lately
}

// StrayAnswerIn reads an entry that is waiting for another. isYes is false unless someone agreed to something in it.
func StrayAnswerIn(e *core.Entry, author core.Actor) (a StrayAnswer, isYes bool) {
	a = StrayAnswer{Author: author, Record: e.Subject, At: e.Clock.Instant()}
	switch f := e.Fact.(type) {
	case *core.KeeperAccepted:
		a.About, a.Nights, isYes = f.Booking, f.Dates, true
	case *core.BookingConsented:
		a.About, isYes = f.Booking, true
	case *core.ChangeAnswered:
		a.About, a.IsChange, isYes = f.Change, true, f.Agree
	case *core.PairingAnswered:
		a.About, a.IsHelp, isYes = f.Pairing, true, f.Accept
	case *core.PairingNoted:
		a.Record, a.About, a.IsHelp, isYes = f.Offer, f.Pairing, true, f.Event == core.NoteConsent
	}
	// A colleague's computer holds the request, and will send it.
	isFromOwnComputer := !author.Person.IsZero() && !author.Roles.Has(core.FullRoles)
	return a, isYes && isFromOwnComputer
}

// Date fills in the nights from the answer's [core.FieldAgreedNights].
func (a *StrayAnswer) Date(agreed string) {
	if a.Nights.Nights() <= 0 {
		a.Nights = command.ParseAgreedNights(agreed)
	}
}

// findStrayAnswers sends the leads to whoever is expecting a guest that Settle no longer knows about.
func (r *reader) findStrayAnswers() {
	c := &r.rows.Computer
	wasLostLately := slices.ContainsFunc(c.Ended, func(l EndedLog) bool { return r.isNews(l.At) })
	var told []core.ID
	for _, a := range c.Strays {
		isOver := a.Nights.Nights() > 0 && a.Nights.To < r.today
		isReadersWork := a.IsForReader || r.responsibleFor(a.Author.Org) || wasLostLately
		if isOver || !isReadersWork || !a.IsNew && !wasLostLately || slices.Contains(told, a.About) || r.wasAskedAgain(a) {
			continue
		}
		told = append(told, a.About)
		r.add(task{kind: taskBookingMissing, about: a.Author.Person}, func() text { return r.strayText(a) })
	}
}

func (r *reader) wasAskedAgain(a StrayAnswer) bool {
	if a.IsHelp {
		offer, err := r.View().Offer(a.Record)
		return err == nil && slices.ContainsFunc(offer.Pairings, func(p *core.Pairing) bool { return p.AskedAt > a.At })
	}
	room, err := r.View().Room(a.Record)
	return err == nil && slices.ContainsFunc(room.Bookings, func(b *core.Booking) bool {
		coversNights := a.Nights.Nights() <= 0 || b.Dates.Overlaps(a.Nights)
		isChangedAgain := slices.ContainsFunc(b.Changes, func(c core.BookingChange) bool { return c.Facts.Deadline > a.At })
		return coversNights && b.RequestedAt > a.At || a.IsChange && isChangedAgain
	})
}

func (r *reader) strayText(a StrayAnswer) text {
	what, then := "take a guest", "Then request the room again. If the nights show as blocked, ask them to make them available first."
	switch {
	case a.IsHelp:
		what, then = "help someone", "Then ask them again."
	case a.IsChange:
		what, then = "change a stay", "Then change the booking again."
	}
	switch nights := a.Nights.Nights(); {
	case nights > 0 && a.IsHelp:
		what += " on " + a.Nights.From.Long()
	case nights > 0:
		what += " from " + a.Nights.String()
	}
	return text{
		title: r.nameOf(a.Author.Person) + " agreed to " + what + ", but the request is missing",
		detail: sentences("They answered on "+a.At.Date().Long()+". The request may have been lost when a computer was restored or removed.",
			"Phone them today and ask who they are expecting.", then),
	}
}
