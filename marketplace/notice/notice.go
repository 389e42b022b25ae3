package notice

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// The kinds of news. A notice that asks for something has the kind of its task.
const (
	kindConfirmed = "confirmed"
	kindCancelled = "cancelled"
	kindWithdrawn = "withdrawn"
	kindMoved     = "landing_moved"
	kindPayer     = "payer_changed"
	kindNumber    = "number_changed"
	kindName      = "name_changed"
	kindCorrected = "stay_corrected"
	kindDigest    = "digest"
)

// TaskGiveNumber is the kind of a lead's task to give a guest a new phone number, and of the record that they have.
const TaskGiveNumber core.TaskKind = "give_number"

// State is whether somebody has been told.
type State string

// The states.
const (
	Waiting    State = "waiting" // for the node
	Mailed     State = "mailed"
	Telephoned State = "telephoned"
	Refused    State = "refused"
	NoAddress  State = "no_address"
	Off        State = "off" // for the person or their trust
)

// NewsDays is how long news is worth telling.
const NewsDays = 14

// Lengths of time, in the seconds of an Instant.
const (
	hour        = 3600
	day         = 24 * hour
	patience    = hour // with a node or relay
	nearLanding = 48 * hour
	soon        = 7 * day // from then on, no call is put off
)

// Notice is one thing to tell a host or volunteer.
type Notice struct {
	*Agreement
	Key     core.NoticeKey
	State   State
	At      core.Instant // when it was given; until then, when it became due
	Current bool         // it is still true and still useful
	Call    string       // why a lead must phone, in a sentence; empty if there is no need
	Due     core.Instant // for the answer, or for the call
	Tries   arrivals.Tries

	LeftToOthers bool // the user cannot record the answer, and it is not late. The person's own trust has the call

	lastTry Try
	history bool // the log records that it was given, but not the terms at the time
	byLead  bool // see [Given]
	arose   core.Instant
	change  Change
	closed  ClosedChange
	earlier *Notice // other news that the same call has to give. It cannot be worded until it has its details

	withConfirmation bool // the same call has to say that it is confirmed

	beforeUpgrade bool // so it is left to a lead
}

// Of returns the notices of the agreements. Each one's history comes before its current notices.
func Of(agreements []Agreement, now core.Instant) (all []Notice) {
	for i := range agreements {
		a := &agreements[i]
		current := a.currentNotices(now)
		listed := map[core.NoticeKey]bool{}
		for _, n := range current {
			listed[n.Key] = true
		}
		for _, g := range a.Given {
			if !listed[g.Key] && g.Key != a.noteKey() && g.Key.Kind != bookings.HostRefusalKey(a.ID, a.ID).Kind {
				past := Notice{Agreement: a, Key: g.Key, State: Refused, At: g.At, history: true}
				past.applyGiven()
				all, listed[g.Key] = append(all, past), true
			}
		}
		all = append(all, current...)
	}
	return all
}

func (a *Agreement) currentNotices(now core.Instant) (all []Notice) {
	add := func(kind core.TaskKind, cause int64, n Notice) {
		if cause >= 0 && a.changesNothing(kind, cause) {
			return
		}
		n.Agreement, n.Current, n.At = a, true, n.arose
		n.Key = core.NoticeKey{Person: a.Person, Kind: kind, About: a.ID, Cause: cause}
		n.State = n.stateUntold()
		n.applyGiven()
		if n.LeftEarly {
			n.Call = n.reasonAfterDeparture(now)
		} else {
			n.Call = n.reasonToCall(now)
		}
		all = append(append(all, n), n.reminder(now)...)
	}
	tell := func(kind core.TaskKind, cause int64, at core.Instant) {
		lasts := kind == kindMoved && (a.Crossed || a.needsIntroduction(now)) || a.Delivery[at].IsAwaited() // they have no other way to find out
		restores := kind == kindConfirmed && a.thinksCancelled() && a.Dates.To > now.Date()
		mayBeStaying := a.Stage == Confirmed && a.isPast(now) && a.Dates.To > now.Date() // nobody has recorded the arrival
		switch {
		case a.OfTrust || !lasts && !restores && at <= now-NewsDays*day:
		case a.Staying, mayBeStaying && (restores || kind == kindConfirmed && a.Unconfirmed || newDetails[kind] != "" && at >= a.Upgraded):
			add(kind, cause, Notice{arose: at})
		case !a.isPast(now):
			add(kind, cause, Notice{arose: at, Due: a.starts()})
		}
	}
	if a.hasLeadNews() {
		tell(kindLead, fingerprint(a.Lead), a.LeadChanged)
	}
	if a.hasOldLeadNumber() {
		tell(kindLeadNumber, int64(a.LeadNumberAt), a.LeadNumberAt)
	}
	if a.isNewDetail(a.NameAt) {
		tell(kindName, int64(a.NameAt), a.NameAt)
	}
	if a.isNewDetail(a.NumberAt) {
		tell(kindNumber, int64(a.NumberAt), a.NumberAt)
	}
	switch request := (Notice{arose: a.Since, Due: a.AnswerBy}); {
	case a.Stage == Asked && a.Room.IsZero():
		add(command.TaskAnswerPairing, 0, request)
	case a.Stage == Asked:
		add(command.TaskAnswerRequest, 0, request)
	case a.thinksCancelled():
		tell(kindConfirmed, int64(a.heardCancelled()), a.heardCancelled())
	case a.isConfirmed():
		tell(kindConfirmed, 0, a.Since)
	case a.Stage == Cancelled, a.Stage == Withdrawn:
		if n, needed := a.ending(now); needed {
			add(n.Key.Kind, n.Key.Cause, n)
		}
	}
	if a.needsIntroduction(now) {
		add(kindIntroduction, fingerprint(a.Introduction.Version), Notice{arose: a.Introduction.Since, Due: a.starts()})
	}
	if (a.Stage == Accepted || a.Stage == Confirmed) && !a.Lands.IsZero() && !a.Moved.IsZero() {
		cause := fingerprint(int64(a.Moved), int64(a.Lands), a.Airport)
		if a.Crossed { // they may have heard the new landing first, and then the old one
			cause = fingerprint(cause)
		}
		tell(kindMoved, cause, a.Moved)
	}
	if !a.Departure.On.IsZero() {
		n := a.departure()
		add(kindLeft, n.Key.Cause, n)
	}
	if a.hasGuestNews(now) {
		n := Notice{arose: a.GuestsAt}
		if a.Stage != Over { // else the stay has begun
			n.Due = a.starts()
		}
		add(kindGuests, fingerprint(int64(a.GuestsAt), a.People), n)
	}
	if !a.PayerAt.IsZero() && !a.OfTrust {
		add(kindPayer, int64(a.PayerAt), Notice{arose: a.PayerAt})
	}
	if !a.CorrectedAt.IsZero() && !a.OfTrust {
		add(kindCorrected, int64(a.CorrectedAt), Notice{arose: a.CorrectedAt})
	}
	if n, needed := a.closedChange(now); needed {
		add(n.Key.Kind, n.Key.Cause, n)
	}
	if n, needed := a.difference(all, now); needed {
		add(n.Key.Kind, n.Key.Cause, n)
	}
	if n, needed := a.receipt(now); needed {
		add(n.Key.Kind, n.Key.Cause, n)
	}
	for _, c := range a.Changes {
		add(command.TaskAnswerChange, fingerprint(c.ID), Notice{arose: c.Asked, Due: c.Deadline, change: c})
	}
	a.countTries(all)
	return all
}

// isNewDetail leaves out someone who gets a new number or name when they are first told who is coming. That call records the
// one that it gave, so a call from a computer that had an older one leaves this notice open.
func (a *Agreement) isNewDetail(changed core.Instant) bool {
	introduced := func(g Given) bool {
		restored := g.Key.Kind == kindConfirmed && g.Key.Cause != 0 && g.At <= changed // that call gives the details too
		return restored || g.Key.Kind == kindIntroduction && (g.At <= changed || g.Outcome == core.NoticePhoned)
	}
	noIntroduction := a.Introduction.Version == "" || a.isPast(changed) // none follows once the stay should have begun
	sinceAgreed := changed > a.Since && (a.Room.IsZero() || noIntroduction)
	return !changed.IsZero() && (sinceAgreed || slices.ContainsFunc(a.Given, introduced))
}

// wasTold leaves out corrections, because one of them may itself say that the stay is off.
func (a *Agreement) wasTold() bool {
	return slices.ContainsFunc(a.Given, func(g Given) bool { return g.Outcome != core.NoticeRefused && g.Key.Kind != kindCorrected })
}

func fingerprint(of ...any) int64 {
	h := fnv.New64a()
	h.Write(fmt.Append(nil, of...))
	return int64(h.Sum64() >> 1)
}

// starts returns when they expect the guest, or the landing if that is sooner. It is zero for ongoing help.
func (a *Agreement) starts() core.Instant {
	expected := a.Help.Latest(a.Meeting)
	if !a.Room.IsZero() {
		expected = core.InstantOf(a.Dates.From.Time()) + day - 1
	}
	return min(expected, cmp.Or(core.LandedBy(a.Lands), expected))
}

func (a *Agreement) isPast(now core.Instant) bool {
	if a.Room.IsZero() {
		return !a.Meeting.IsZero() && max(a.Help.Latest(a.Meeting), core.LandedBy(a.Lands)) < now
	}
	return a.Dates.From < guests.NightOf(now) && core.LandedBy(a.Lands) < now
}

// noDeadline is later than any deadline.
var noDeadline = core.InstantOf(core.MaxDate.Time())

// urgency orders notices by deadline. News without one, such as that a buddy is confirmed, goes last.
func (n *Notice) urgency() core.Instant { return cmp.Or(n.Due, noDeadline) }

// OwedFrom returns when a host should have heard of a change or cancellation, while some booked nights are still to come. It
// is zero for an early departure, which waits until it is safe, and for a change of money alone.
func (n *Notice) OwedFrom(today core.Date) core.Instant {
	switch kind := n.Key.Kind; {
	case n.Room.IsZero() || n.LeftEarly || n.Dates.To <= today:
	case kind == kindCancelled && n.Cause != CauseNoShow && !n.GuestCame:
		return n.starts()
	case kind == kindMoved, kind == kindGuests && !n.Staying, kind == kindTerms:
		return n.Due
	}
	return 0
}

// NeedsAnswer reports whether the notice is a question.
func (n *Notice) NeedsAnswer() bool {
	k := n.Key.Kind
	return k == command.TaskAnswerRequest || k == command.TaskAnswerPairing || k == command.TaskAnswerChange
}

func (r *Reach) state() State {
	switch {
	case r.Contact.EmailIn.IsZero():
		return NoAddress
	case r.Contact.MailOff || r.HasLeft || !r.Node.Active:
		return Off
	case r.Refused:
		return Refused
	}
	return Waiting
}

// newDetails has the reason to phone about each detail that no automatic email gives.
var newDetails = map[core.TaskKind]string{
	kindNumber:     "The guest has a new phone number.",
	kindName:       "The guest’s name has been corrected.",
	kindLeadNumber: "The phone number that they have for the lead is out of date.",
}

func (n *Notice) stateUntold() State {
	emailable := !n.isBacklog() && !n.LeftEarly && newDetails[n.Key.Kind] == ""
	if n.Key.Kind == kindIntroduction {
		emailable = n.Introduction.Released
	}
	if state := n.state(); state != Waiting || emailable {
		return state
	}
	return Off
}

// isBacklog reports whether this is news from before the person could be emailed. An open question never is.
func (n *Notice) isBacklog() bool {
	switch n.Key.Kind {
	case kindMoved, kindGuests, kindLead, kindCorrected, kindPayer, kindChangeMade, kindChangeOff, kindTerms:
		return n.beforeUpgrade || n.arose < n.Node.Since.Instant()
	}
	if n.Key.Cause != 0 && n.Key.Kind == kindConfirmed { // it undoes a cancellation, long after its stage began
		return n.arose < n.Node.Since.Instant()
	}
	return n.beforeUpgrade || !n.NeedsAnswer() && n.BeforeNode
}

// applyGiven takes the state from the log, where a call counts for more than an email.
func (n *Notice) applyGiven() {
	if n.Current && n.Key.Kind == kindIntroduction {
		n.applyIntroductions()
		return
	}
	for _, g := range n.Given {
		switch {
		case g.Key != n.Key:
		case g.Outcome == core.NoticePhoned:
			n.State, n.At = Telephoned, g.At
		case g.Outcome == core.NoticeMailed && n.State != Telephoned:
			n.State, n.At, n.byLead = Mailed, g.At, n.byLead || g.ByLead
		case g.IsBounce() && n.State == Mailed:
			n.State, n.At = Refused, g.At
		}
	}
}

// reminder is due halfway to the deadline, unless the first email itself went after that.
func (n Notice) reminder(now core.Instant) []Notice {
	halfway := n.arose + (n.Due-n.arose)/2
	leftToLead := n.LeftEarly || n.byLead && n.state() != Waiting
	if !n.NeedsAnswer() || n.State != Mailed || leftToLead || n.At >= halfway || now < halfway || now > n.Due {
		return nil
	}
	n.Key.Reminder, n.State, n.At, n.Call = true, n.state(), halfway, ""
	n.applyGiven()
	return []Notice{n}
}

const shortNotice = "The plans changed at short notice."

func (n *Notice) reasonToCall(now core.Instant) string {
	upsets := n.Key.Kind == kindMoved || n.Key.Kind == kindGuests && n.Stage != Over || n.Key.Kind == kindCancelled && !n.ByThem ||
		n.Key.Kind == kindCorrected || n.Key.Kind == kindPayer || n.Key.Kind == kindTerms || n.closed.Agreed || n.closed.Cause == CauseNightsTaken
	late := n.chaseFrom()
	switch {
	case n.OfTrust, n.isReceipt():
		return ""
	case n.Key.Kind == kindIntroduction:
		return n.reasonToIntroduce(now)
	case n.NeedsAnswer() && now >= late && (n.State == Mailed || n.State == Telephoned && n.At < late):
		return "They have not answered yet."
	case n.State == Telephoned, now < n.leftUntil():
		return ""
	case n.Key.Kind == kindNumber && n.At >= n.Upgraded, // no email has it
		newDetails[n.Key.Kind] != "" && n.State != Mailed: // only a lead's own email has them
		return newDetails[n.Key.Kind]
	case n.Key.Kind == kindConfirmed && n.thinksCancelled() && !n.byLead:
		return "They were told that this booking was cancelled, but it is going ahead."
	case n.missesNote():
		return "The note to the host has not been emailed."
	case upsets && n.Cause != CauseNoShow && !n.Due.IsZero() && n.arose >= min(n.Due, cmp.Or(core.LandsFrom(n.Lands), n.Due))-nearLanding:
		return shortNotice
	case n.isOverdue(now):
		return n.reasonNotReceived()
	case n.delivery() == computer.DeliveryHeld || n.delivery() == computer.DeliveryInFolder:
		return ""
	case !n.NeedsAnswer() && !upsets && (n.UsesSettle || n.ByThem && n.Key.Kind != kindLead || n.Person.IsZero() && len(n.Given) == 0):
		return ""
	case n.State == Waiting && now >= n.arose+patience:
		return "The email has still not been sent."
	}
	return n.obstacle()
}

// obstacle says why no email will go, if none will.
func (n *Notice) obstacle() string {
	switch {
	case n.State == NoAddress:
		return "No email address is recorded for them."
	case n.State == Refused:
		return "The email was not delivered, or an automatic reply came back."
	case n.State != Off:
		return ""
	case n.LeftEarly:
		return CheckSafeToTell
	case n.HasLeft:
		return "Settle does not email former members."
	case n.Contact.MailOff:
		return "They have asked not to receive emails."
	case n.beforeUpgrade:
		return "This happened before Settle was updated, and they may not have been told."
	case n.Node.Active:
		return "This happened before emails were set up."
	}
	return "Their trust has not set up emails from Settle."
}
