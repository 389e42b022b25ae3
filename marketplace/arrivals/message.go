package arrivals

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// MessageTopic is what an arrival's email is about.
type MessageTopic string

// The topics. They are stored, so they never change.
const (
	MessageAgreed MessageTopic = "agreed" // to a room
	MessageMove   MessageTopic = "move"   // she would like another room
	MessageFlight MessageTopic = "flight"
	MessageBuddy  MessageTopic = "buddy"
	MessageMentor MessageTopic = "mentor"
	MessageCoach  MessageTopic = "coach"
	MessageHome   MessageTopic = "home" // she would like help to find her next one
	MessageWell   MessageTopic = "well" // an answer to a check-in
	MessageTalk   MessageTopic = "talk" // the other answer
	MessageCall   MessageTopic = "call"
	MessageOther  MessageTopic = "other" // an email that did not start from a link
)

// otherKey stores [MessageOther] as a kind of [MessageCall], so that older versions also keep it from her hosts.
const otherKey = messageKey + "call_ffffff_"

var messageLabels = map[MessageTopic]string{
	MessageAgreed: "agreed to the room", MessageMove: "asked for another room", MessageFlight: "reported a changed flight",
	MessageBuddy: "asked for a buddy", MessageMentor: "asked for a mentor", MessageCoach: "asked for a coach",
	MessageWell: "said that things are going well", MessageTalk: "said that things are not going well", MessageCall: "asked for a phone call",
	MessageHome: "asked for help finding their next home", MessageOther: "sent a message",
}

// Label returns the words that follow a name: "asked for a buddy".
func (t MessageTopic) Label() string {
	if with := t.HelpWith(); with != "" {
		return "asked for help with " + with
	}
	return cmp.Or(messageLabels[t], "sent a message")
}

var helpAskedFor = map[MessageTopic]core.OfferKind{
	MessageBuddy: core.OfferBuddy, MessageMentor: core.OfferMentor, MessageCoach: core.OfferCoach, MessageHome: core.OfferHousing,
}

// Help returns the kind of help that a message asks for, if any.
func (t MessageTopic) Help() (core.OfferKind, bool) {
	if h, ok := t.practical(); ok {
		return h.kind, true
	}
	kind, ok := helpAskedFor[t]
	return kind, ok
}

// endMatchedRequests counts a request as followed up once a volunteer has accepted. Her own words may be about anything,
// so someone still has to say that they have dealt with those.
func (p *planner) endMatchedRequests() {
	for i, m := range p.Messages {
		kind, asks := m.Topic.Help()
		asked := cmp.Or(m.Sent, core.StartOf(m.On))
		matched := slices.ContainsFunc(p.pairings, func(h JourneyPairing) bool {
			return h.Kind == kind && h.State != core.PairingAsked && !h.Stopped && h.Answered >= asked
		})
		p.Messages[i].Matched = asks && matched
		if asks && matched && m.Words == "" {
			p.Messages[i].FollowedUp = true
		}
	}
}

// An arrival's message is a private tick with her words beside it, so that it is encrypted, passed on and erased like
// one. The tick is planned until a second one says that it is done. No journey has such a step, and older versions pass
// over it. The key is "wrote_", the topic, a hash of the booking, a hash of the words, and the time it was sent.
const (
	messageKey        = "wrote_"
	fieldMessageWords = core.Field(220)
	fieldMessageHost  = core.Field(221) // of the room that it is about; they may also be a lead
	sentBase          = 36
)

// ArrivalMessage is something that an arrival told or asked her leads by email.
type ArrivalMessage struct {
	Key        string
	Topic      MessageTopic
	Words      string       // her own, if there are any
	Sent       core.Instant // zero if it is not known
	On         core.Date    // when it was imported
	FollowedUp bool
	Matched    bool // a volunteer has since agreed to give the help that it asks for

	room, digest string
}

func parseMessageKey(key string) (m ArrivalMessage, ok bool) {
	rest, ok := strings.CutPrefix(key, messageKey)
	parts := strings.Split(rest, "_")
	if !ok || len(parts) != 4 {
		return m, false
	}
	if strings.HasPrefix(key, otherKey) {
		parts[0] = string(MessageOther)
	}
	sent, err := strconv.ParseInt(parts[3], sentBase, 64)
	return ArrivalMessage{Key: key, Topic: MessageTopic(parts[0]), room: parts[1], digest: parts[2], Sent: core.Instant(sent)}, err == nil
}

// readMessages returns the messages among the ticks, oldest first, without those about the reader's own room.
func readMessages(l *core.JourneyLog, open core.Opener, reader core.ID, ticks map[string][]core.Authored[core.StepTicked]) (all []ArrivalMessage, _ error) {
	for key, some := range ticks {
		if !strings.HasPrefix(key, messageKey) {
			continue
		}
		m, ok := parseMessageKey(key)
		first := slices.IndexFunc(some, func(t core.Authored[core.StepTicked]) bool { return t.Fact.State == core.StepPlanned })
		if !ok || first < 0 {
			continue
		}
		fields, err := l.Read(open, some[first].Ref)
		if err != nil {
			return nil, err
		}
		if fields[fieldMessageHost] == reader.String() {
			continue
		}
		m.Words, m.On = fields[fieldMessageWords], some[first].Fact.On
		m.FollowedUp = slices.ContainsFunc(some, func(t core.Authored[core.StepTicked]) bool { return t.Fact.State == core.StepDone })
		all = append(all, m)
	}
	slices.SortFunc(all, func(x, y ArrivalMessage) int {
		return cmp.Or(cmp.Compare(x.On, y.On), cmp.Compare(x.Sent, y.Sent), cmp.Compare(x.Key, y.Key))
	})
	return all, nil
}

// RecordMessage saves an arrival's email for her leads and pastoral support. Saving it again makes it a task again.
type RecordMessage struct {
	Arrival core.ID
	Topic   MessageTopic
	Booking core.ID // if it is about a room
	Words   string
	Sent    core.Instant // zero if it is not known
}

func (c RecordMessage) key() string {
	start := fmt.Sprintf("%s%s_%.3x_", messageKey, c.Topic, c.Booking[:])
	if c.Topic == MessageOther {
		start = otherKey
	}
	return fmt.Sprintf("%s%.4x_%s", start, sha256.Sum256([]byte(c.Words)), strconv.FormatInt(max(int64(c.Sent), 0), sentBase))
}

// Earlier returns the saved messages that may be this email. A row copied from an inbox has no time or words, so it
// matches any message on its topic.
func (c RecordMessage) Earlier(v command.View) ([]ArrivalMessage, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	ticks, err := a.Journey.ReadTicks(v.Opened)
	if err != nil {
		return nil, err
	}
	all, err := readMessages(&a.Journey, v.Opened, v.Actor().Person, ticks)
	this, _ := parseMessageKey(c.key())
	return slices.DeleteFunc(all, func(m ArrivalMessage) bool {
		sameTime := m.Sent == this.Sent || m.Sent.IsZero() || this.Sent.IsZero()
		return m.Topic != c.Topic || m.room != this.room || !sameTime || m.digest != this.digest && (c.Words != "" || !c.Sent.IsZero())
	}), err
}

// Decide implements [command.Command].
func (c RecordMessage) Decide(v command.View) ([]core.Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	today := core.DateOf(v.Now())
	tick := core.StepTicked{Step: c.key(), State: core.StepPlanned, On: today}
	words, err := command.Tidy("message", c.Words, core.MaxProse)
	switch {
	case err != nil:
		return nil, err
	case messageLabels[c.Topic] == "" && c.Topic.HelpWith() == "", !tick.Valid():
		return nil, core.Errorf(core.Invalid, "Settle does not know what this message is about. Read the email in your mailbox.")
	case !takesCalls(a):
		return nil, guests.RefuseClosed(v, a)
	case today >= a.Facts.At.Date()+guests.JourneyLasts:
		return nil, core.Errorf(core.Refused, "This person arrived over a year ago, so Settle no longer has tasks for them. Reply to their email instead.")
	}
	ticks, err := a.Journey.ReadTicks(v.Opened)
	if err != nil {
		return nil, err
	}
	fact, fields := &core.StepTicked{Arrival: a.ID}, tickFields(&tick)
	for _, t := range ticks[tick.Step] {
		fact.Undoes = append(fact.Undoes, t.Ref)
	}
	if words != "" {
		fields[fieldMessageWords] = words
	}
	if !c.Booking.IsZero() {
		room, err := v.RoomOfBooking(c.Booking)
		if err != nil {
			return nil, err
		}
		fields[fieldMessageHost] = room.HostPerson().String()
	}
	drafts, err := SealAnew(v, a, fact, fields)
	if err == nil && c.Topic == MessageBuddy && a.Journey.Buddy == core.WishNo { // she has changed her mind
		drafts = append(drafts, core.Draft{Fact: &core.AnswersGiven{Arrival: a.ID, Buddy: core.WishYes}})
	}
	return drafts, err
}

// FollowUpMessage ends the task for an arrival's message, or undoes that.
type FollowUpMessage struct {
	Arrival core.ID
	Key     string
	Reopen  bool
}

// Topic returns what the message is about.
func (c FollowUpMessage) Topic() MessageTopic {
	m, _ := parseMessageKey(c.Key)
	return m.Topic
}

// Decide implements [command.Command].
func (c FollowUpMessage) Decide(v command.View) ([]core.Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	ticks, err := a.Journey.ReadTicks(v.Opened)
	if err != nil {
		return nil, err
	}
	if _, ok := parseMessageKey(c.Key); !ok || ticks[c.Key] == nil {
		return nil, core.Errorf(core.NotFound, "This person has no such message. Check your tasks for their latest messages.")
	}
	tick, fact := core.StepTicked{Step: c.Key, State: core.StepDone, On: core.DateOf(v.Now())}, &core.StepTicked{Arrival: a.ID}
	for _, t := range ticks[c.Key] {
		if t.Fact.State == core.StepDone {
			fact.Undoes = append(fact.Undoes, t.Ref)
		}
	}
	if followedUp := fact.Undoes != nil; followedUp != c.Reopen {
		return nil, nil
	} else if c.Reopen {
		tick.State = core.StepOpen
	}
	return SealAnew(v, a, fact, tickFields(&tick))
}

// Undo implements [command.Undoable].
func (c FollowUpMessage) Undo(command.Receipt) (command.Command, bool) {
	return FollowUpMessage{Arrival: c.Arrival, Key: c.Key, Reopen: true}, !c.Reopen
}

// IsAnswerAboutRoom reports whether sealed fields record a guest's email about a room, which a host must not be shown.
func IsAnswerAboutRoom(fields map[core.Field]string) bool {
	key, _, _ := strings.Cut(fields[core.FieldTick], " ")
	m, _ := parseMessageKey(key)
	return m.Topic == MessageAgreed || m.Topic == MessageMove
}

// IsKeptFromHosts reports whether sealed fields record a guest's email that may be about how her stay is going. Good
// news is kept from her hosts too, so that silence tells them nothing. So is her reason for leaving the trust.
func IsKeptFromHosts(fields map[core.Field]string) bool {
	key, _, _ := strings.Cut(fields[core.FieldTick], " ")
	m, _ := parseMessageKey(key)
	return key == core.LeftReasonKey ||
		slices.Contains([]MessageTopic{MessageAgreed, MessageMove, MessageWell, MessageTalk, MessageCall, MessageHome, MessageOther}, m.Topic)
}

// describeMessage words the tick of a message for the person who sent it.
func describeMessage(m ArrivalMessage, t *core.StepTicked) string {
	what := map[core.StepState]string{core.StepPlanned: "saved", core.StepDone: "followed up", core.StepOpen: "marked as not followed up"}[t.State]
	return "You " + m.Topic.Label() + " by email. This was " + what + " on " + t.On.Long()
}
