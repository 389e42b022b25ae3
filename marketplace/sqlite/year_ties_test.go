//go:build trials

package sqlite_test

import (
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers/match"
)

// The first promise: no bed has two guests, and nobody is newly tied to someone who is stopped or lacks a required approval.

func (w *week) isPromised(b weekStay) bool {
	return isFirm(b) || b.State == core.StateAccepted && w.now() <= b.ConfirmBy
}

func (w *week) checkBeds() {
	stays := where(w.stays(), isFirm)
	for i, a := range stays {
		for _, b := range stays[:i] {
			if both := a.Dates.Clip(b.Dates); w.bedOf(a.room) == w.bedOf(b.room) && both.Nights() > 0 && both.To > w.today() {
				w.breaks("one bed", "%s and %s, from %s", w.nameOf(a.ID), w.nameOf(b.ID), both)
			}
		}
	}
}

// checkNewTies compares the stays and matches with what they were before some entries.
func (w *week) checkNewTies(stays []weekStay, matches []weekMatch, fresh []*core.Entry) {
	judge := func(happened bool, what string, id core.ID, with *colleague, needsApproval bool) {
		// A lead's own computer is not told of her stop. checkAgreement expects the other leads to see what she does.
		unaware := with.isStaff() && slices.ContainsFunc(fresh, func(e *core.Entry) bool { return w.authorOf(e) == with })
		if happened && with.stopped && !unaware {
			w.breaks("no new tie", "%s: %s, although %s is stopped", what, w.nameOf(id), with.name)
		}
		if happened && needsApproval && w.required && !with.approved {
			w.breaks("approval", "%s: %s, although %s is not approved", what, w.nameOf(id), with.name)
		}
	}
	for _, b := range w.stays() {
		was, host := firstWhere(stays, func(x weekStay) bool { return x.ID == b.ID }), w.hostOf(b.room)
		if was.Booking == nil {
			was.Booking = &core.Booking{}
		}
		movedIn := !isFirm(was) && b.Dates.To == w.guest(b.Facts.People[0]).listed.To
		if b.Dates.To <= w.today() || movedIn { // it records what has already happened
			continue
		}
		judge(was.State == core.StateDraft && b.State != core.StateDraft && b.State.Open(), "requested", b.ID, host, false)
		judge(isFirm(b) && was.State < core.StateConfirmed, "confirmed", b.ID, host, !b.room.Facts.OfOrganisation())
		judge(isFirm(b) && isFirm(was) && len(b.Guests()) > len(was.Guests()), "guest added", b.ID, host, false)
	}
	for _, p := range w.matches() {
		known := slices.ContainsFunc(matches, func(x weekMatch) bool { return x.ID == p.ID })
		judge(!known, "asked", p.ID, w.person(p.offer.Facts.Volunteer), true)
	}
	for _, e := range fresh { // these are judged when they are agreed, since a keeper may apply them much later
		switch f := e.Fact.(type) {
		case *core.TeamNamed:
			carried := slices.ContainsFunc(fresh, func(x *core.Entry) bool { return x.Kind == (core.ArrivalJoined{}).Kind() })
			judge(!carried, "named", f.Arrival, w.person(f.Person), false)
		case *core.StayUndone:
			was := firstWhere(stays, func(b weekStay) bool { return b.ID == f.Booking })
			judge(!isFirm(was) && was.Dates.To > w.today(), "reopened", was.ID, w.hostOf(was.room), false)
		case *core.ChangeAnswered:
			for _, was := range stays {
				change := firstWhere(was.Changes, func(c core.BookingChange) bool { return c.ID == f.Change })
				judge(f.Agree && change.Facts.Dates.To > was.Dates.To, "extended", was.ID, w.hostOf(was.room), false)
			}
		}
	}
}

// checkReported checks that no volunteer is suggested to a guest who has reported them.
func (w *week) checkReported(lead *colleague) {
	ctx := w.t.Context()
	for _, x := range sure(safety.ReadAll(ctx, lead.store, safety.Incidents)) {
		if x.Misfiled || x.ReporterOnly || len(x.Guests) == 0 {
			continue
		}
		for _, kind := range []core.OfferKind{core.OfferBuddy, core.OfferPickup} {
			ranking, _ := match.Read(ctx, lead.store, match.Rank, match.Need{Arrival: x.Guests[0], Kind: kind}) // the guest may have gone
			if slices.ContainsFunc(ranking.Candidates, func(c match.Candidate) bool { return c.Person == x.Person }) {
				w.breaks("no new tie", "%s is suggested to %s, who reported them", x.About, w.nameOf(x.Guests[0]))
			}
		}
	}
}
