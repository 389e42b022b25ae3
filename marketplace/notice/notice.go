package notice

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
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
	hour     = 3600
	day      = 24 * hour
	patience = hour    // with a node or relay
	soon     = 7 * day // from then on, no call is put off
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

// expectsGuest reports whether they have been asked about a guest, or are waiting for one.
func (a *Agreement) expectsGuest() bool { return a.Stage == Asked || a.Stage == Confirmed }

// goesAhead reports whether it is confirmed, or the guest has moved in.
func (a *Agreement) goesAhead() bool { return a.Stage == Confirmed || a.Staying }

// isCalledOff reports whether the notice says that a plan or a request is off.
func (n *Notice) isCalledOff() bool {
	return n.Key.Kind == kindCancelled || n.Key.Kind == kindWithdrawn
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
			n.State, n.At = Mailed, g.At
			n.byLead = n.byLead || g.ByLead
		case g.IsBounce() && n.State == Mailed:
			n.State, n.At = Refused, g.At
		}
	}
}

// reminder is due halfway to the deadline, unless the first email itself went after that.
func (n Notice) reminder(now core.Instant) []Notice {
	halfway := n.arose + (n.Due-n.arose)/2
	awaitsAnswer := n.NeedsAnswer() && n.State == Mailed
	leftToLead := n.LeftEarly || n.byLead && n.state() != Waiting
	isTime := n.At < halfway && halfway <= now && now <= n.Due
	if !awaitsAnswer || leftToLead || !isTime {
		return nil
	}

	n.Key.Reminder = true
	n.State = n.state()
	n.At = halfway
	n.Call = ""
	n.applyGiven()
	return []Notice{n}
}
