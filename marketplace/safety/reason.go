package safety

import (
	"crypto/sha256"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Guard returns a command that never writes "a safety concern" as a plain reason, which every full computer could read for
// ever. It writes a neutral reason, and opens an incident with the real one. It seals any other private reason.
// A store guards every command.
func (Guards) Guard(c command.Command) command.Command { return guarded{c} }

type guarded struct{ command.Command }

func (c guarded) Decide(v command.View) ([]core.Draft, error) {
	drafts, err := c.Command.Decide(v)
	offerWayRoundTrace(v, err)
	if err == nil {
		err = refuseUnsafe(v, drafts)
	}
	if err == nil {
		drafts, err = withRemindersToBook(v, drafts)
	}
	left := departureIn(c.Command)
	if err == nil && left.Reason == core.ReasonOther && !left.DropReason && !left.Booking.IsZero() {
		err = keepPrivateReason(v, left.Booking, drafts)
	}
	given, leftUnsafe := slices.ContainsFunc(drafts, givesSafety), left.Reason == core.ReasonSafety
	if err != nil || !leftUnsafe && !slices.ContainsFunc(drafts, needsHiding) {
		return drafts, err
	}
	return decide(v, func(d *desk) error {
		d.drafts = slices.Clone(drafts)
		for i := range drafts {
			d.sealReason(&d.drafts[i])
		}
		if !given && leftUnsafe { // the departure was recorded before the guest said why
			return d.raiseForBooking(left.Booking, core.SideHost, leftText)
		}
		for _, draft := range drafts {
			if !givesSafety(draft) {
				continue
			}
			*reasonIn(draft.Fact) = core.ReasonOther
			if err := d.raiseFor(draft); err != nil {
				return err
			}
		}
		return nil
	})
}

// departureIn returns the departure whose reason may need guarding even if no draft has it. It is zero if there is none.
func departureIn(c command.Command) bookings.MarkLeft {
	switch c := c.(type) {
	case bookings.MarkLeft:
		return c
	case bookings.CorrectBooking:
		return c.Departure()
	case command.Batch:
		for _, each := range c.Commands {
			if left := departureIn(each); left.Reason == core.ReasonSafety && c.Each == nil {
				return left
			}
		}
	}
	return bookings.MarkLeft{}
}

func givesSafety(d core.Draft) bool {
	reason := reasonIn(d.Fact)
	return reason != nil && *reason == core.ReasonSafety
}

func reasonIn(fact core.Fact) *core.Reason {
	switch f := fact.(type) {
	case *core.BookingDeclined:
		return &f.Reason
	case *core.BookingCancelled:
		return &f.Reason
	case *core.BookingLeftOn:
		return &f.Reason
	case *core.KeeperReleased:
		return &f.Reason
	case *core.PairingAnswered:
		return &f.Reason
	case *core.PairingTakenBack:
		return &f.Reason
	case *core.RoomMoved:
		return &f.Reason
	case *core.ArrivalClosed:
		return &f.Reason
	case *core.MemberRevokedV2:
		return &f.Reason
	}
	return nil
}

const (
	leftText      = "The guest left because of a safety concern."
	cancelledText = "The booking was cancelled because of a safety concern."
	declinedText  = "The request was declined because of a safety concern."
)

// raiseFor opens the incident for a draft. It is about the other side from the one that gives the reason.
func (d *desk) raiseFor(draft core.Draft) error {
	switch f := draft.Fact.(type) {
	case *core.BookingDeclined:
		return d.raiseForBooking(f.Booking, core.SideGuest, declinedText)
	case *core.BookingCancelled:
		return d.raiseForBooking(f.Booking, otherSide(f.Side), cancelledText)
	case *core.BookingLeftOn:
		return d.raiseForBooking(f.Booking, core.SideHost, leftText)
	case *core.PairingAnswered:
		return d.raiseForPairing(f.Pairing, core.SideGuest, declinedText)
	case *core.PairingTakenBack:
		if _, p, err := d.pairing(f.Pairing); err != nil || p.State == core.PairingWithdrawn {
			return err // a keeper repeats an earlier entry
		}
		return d.raiseForPairing(f.Pairing, core.SideHost, "The match was ended because of a safety concern.")
	case *core.RoomMoved: // the suspension already keeps guests out, and lifting it must undo everything
		r, err := d.Room(draft.Subject)
		if err != nil {
			return err
		}
		m := matter{cover: d.coverOfRoom(r), org: r.Facts.HostOrg, about: core.SideHost, room: r.ID}
		content := m.content(KindSafety, "The room was suspended because of a safety concern.")
		d.writeReport(core.ID{}, &m, content)
	case *core.ArrivalClosed:
		a, err := d.Arrival(draft.Subject)
		if err != nil {
			return err
		}
		d.raise(d.matterOfGuest(a), originReason, "The arrival’s record was closed because of a safety concern.")
	}
	return nil
}

func otherSide(s core.Side) core.Side {
	if s == core.SideHost {
		return core.SideGuest
	}
	return core.SideHost
}

func (d *desk) raiseForBooking(id core.ID, about core.Side, text string) error {
	r, b, err := d.booking(id)
	if err == nil {
		d.raise(d.matterOfBooking(r, b, about), originReason, text)
	}
	return err
}

func (d *desk) raiseForPairing(id core.ID, about core.Side, text string) error {
	o, p, err := d.pairing(id)
	if err != nil {
		return err
	}
	d.raise(d.matterOfPairing(o, p, about), originReason, text)
	return nil
}

// olderConcernDays is how far back a reason from an older version opens an incident.
const olderConcernDays = 366

// raiseOlderConcerns is the duty to open the incidents that an older version could not. Their ids derive from the
// booking, so computers that do it at the same time open one incident.
func (d *desk) raiseOlderConcerns() {
	bookings, err := d.index.EndedForSafety()
	d.found(err)
	for _, booking := range bookings {
		sum := sha256.Sum256(append([]byte("settle/incident/1"), booking[:]...))
		id := core.ID(sum[:])
		if d.hasThread(id) {
			continue
		}
		r, b, err := d.booking(booking)
		if !d.found(err) || b.EndedAt.Date() < d.today-olderConcernDays {
			continue
		}
		about, text := otherSide(b.By), cancelledText
		step, _ := b.SafetyStep()
		switch {
		case b.State == core.StateDeclined:
			about, text = core.SideGuest, declinedText
		case !b.LeftOn.IsZero() && step.By == r.HostPerson():
			about, text = core.SideGuest, leftText
		case !b.LeftOn.IsZero():
			text = leftText
		}
		if m := d.matterOfBooking(r, b, about); d.actsFor(d.me, m.org) && !slices.Contains(m.hidden, d.me.Person) {
			content := m.content(KindSafety, text+" This was recorded on "+b.EndedAt.Date().Long()+", using an older version of Settle.")
			content[fieldOrigin], content[fieldReporter] = originReason, idLines(step.By)
			d.openIncident(id, m, content)
		}
	}
}
