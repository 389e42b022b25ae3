package speakup

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// State is how far a concern has got.
type State string

// The states. A reply reopens a closed concern.
const (
	New    State = "new" // no guardian has replied
	Open   State = "open"
	Closed State = "closed"
)

// Concern is a conversation between a writer and the guardians they chose.
type Concern struct {
	ID       core.ID
	State    State
	Written  core.Date
	Computer string // the member whose computer it was written on
	Named    bool   // the guardian may name the writer to others
	Messages []Message
	// FromRemoved means that some of it was written on a computer that a registrar has removed as from an earlier date.
	FromRemoved bool
	// Readers can read new messages. Each lists only the computers that this concern is sealed to.
	Readers []members.Guardian
	// Proposed is who a guardian has asked to hand the concern to, until the writer agrees.
	Proposed []members.Guardian
	// ReplyDue is the day after which the writer should chase a reply; zero if they are not waiting for one.
	ReplyDue core.Date

	letters   []letter // those in effect; the first raised the concern
	computers []core.ID
	shared    bool
}

// Message is one line of the conversation.
type Message struct {
	At       core.Instant
	Guardian string // empty for the writer
	Text     string
	Event    bool // Text is Settle's description of an action
}

// withComputers returns the guardians who have a computer that matches, each with only those computers.
func withComputers(all []members.Guardian, match func(members.GuardianComputer) bool) (found []members.Guardian) {
	for _, g := range all {
		if g.Computers = filter(g.Computers, match); len(g.Computers) > 0 {
			found = append(found, g)
		}
	}
	return found
}

func ownersOf(all []members.Guardian, ids []core.ID) []members.Guardian {
	return withComputers(all, func(c members.GuardianComputer) bool { return slices.Contains(ids, c.ID) })
}

func trustedOwnersOf(all []members.Guardian, ids []core.ID) []members.Guardian {
	return withComputers(ownersOf(all, ids), func(c members.GuardianComputer) bool { return c.Trusted })
}

func includes(all []members.Guardian, person core.ID) bool {
	return slices.ContainsFunc(all, func(g members.Guardian) bool { return g.Person == person })
}

// Addable returns the guardians who accept concerns on a computer that cannot read this one, with only those computers.
func (c *Concern) Addable(all []members.Guardian) []members.Guardian {
	return withComputers(all, func(at members.GuardianComputer) bool { return at.Reads && !slices.Contains(c.computers, at.ID) })
}

// foldConcern puts the letters of one concern together. It returns false if the first is missing.
func foldConcern(letters []letter, guardians []members.Guardian) (c Concern, ok bool) {
	slices.SortStableFunc(letters, func(a, b letter) int {
		return cmp.Or(cmp.Compare(a.Position, b.Position), cmp.Compare(a.Clock, b.Clock), a.Ref.Compare(b.Ref))
	})
	seen := map[string]bool{} // a letter may be reissued, or replayed by someone who can read it
	for _, l := range letters {
		// Only the code's signature vouches for a letter from a removed computer.
		reissued := func(again letter) bool { return !again.Removed && again.signature == l.signature }
		if l.Removed && (!l.fromWriter() || slices.ContainsFunc(letters, reissued)) {
			continue
		}
		fingerprint := cmp.Or(l.signature, string(l.FileKey))
		if !seen[fingerprint] && c.accepts(l, guardians) {
			seen[fingerprint] = true
			c.apply(l, guardians)
		}
	}
	c.Readers, c.Proposed = trustedOwnersOf(guardians, c.computers), c.Addable(c.Proposed)
	// The writer's order, so that they are always told to call the same person.
	slices.SortFunc(c.Readers, func(a, b members.Guardian) int {
		return slices.Index(c.computers, a.Computers[0].ID) - slices.Index(c.computers, b.Computers[0].ID)
	})
	return c, len(c.letters) > 0
}

func (c *Concern) accepts(l letter, guardians []members.Guardian) bool {
	switch {
	case (l.Action == actionRaise) != (len(c.letters) == 0):
		return false
	case l.fromWriter():
		return true
	case !l.Author.Roles.Has(core.RoleGuardian) || !includes(ownersOf(guardians, c.computers), l.Author.Person):
		return false
	}
	// Only the writer can add another person.
	another := func(g members.Guardian) bool { return g.Person != l.Author.Person }
	return l.Action != actionShare || !slices.ContainsFunc(ownersOf(guardians, l.readerIDs()), another)
}

func (c *Concern) apply(l letter, guardians []members.Guardian) {
	m := Message{At: l.Clock.Instant(), Text: l.text, Event: l.Action != actionRaise && l.Action != actionReply}
	if !l.fromWriter() {
		m.Guardian = cmp.Or(l.AuthorName, "A guardian")
	}
	// A guardian's letter does not answer or close what they had not yet received.
	crossed := !l.fromWriter() && slices.ContainsFunc(c.letters, func(earlier letter) bool {
		return earlier.fromWriter() && earlier.Action == actionReply && earlier.Position == l.Position
	})
	named := ownersOf(guardians, l.readerIDs())
	switch l.Action {
	case actionRaise:
		c.ID, c.State, c.Written, c.Named, c.computers = l.concernID(), New, m.At.Date(), l.Named, l.readerIDs()
		c.Computer = cmp.Or(l.AuthorName, "a former member")
		c.awaitReply(m.At)
	case actionReply:
		if l.fromWriter() {
			c.awaitReply(m.At)
		} else if c.State = Open; !crossed {
			c.ReplyDue = 0
		}
	case actionClose:
		if m.Text = "The guardian closed this concern before receiving the last message, so it is still open."; !crossed {
			c.State, c.ReplyDue, c.Proposed, m.Text = Closed, 0, nil, "This concern was closed."
		}
	case actionPropose:
		c.Proposed, m.Text = named, "The guardian asked to hand this concern over to "+Names(named)+"."
	case actionShare:
		c.computers, c.shared = append(c.computers, l.readerIDs()...), true
		if m.Text = "The guardian can now read this concern on another computer."; l.fromWriter() {
			m.Text, c.ReplyDue = "The person who raised this concern agreed that "+Names(named)+" can read it.", 0
			c.awaitReply(m.At)
		}
	default:
		return
	}
	c.letters, c.Messages, c.FromRemoved = append(c.letters, l), append(c.Messages, m), c.FromRemoved || l.Removed
}

func (c *Concern) awaitReply(since core.Instant) {
	c.ReplyDue = cmp.Or(c.ReplyDue, members.GuardianReplyDue(since.Date()))
	if c.State == Closed {
		c.State = Open
	}
}
