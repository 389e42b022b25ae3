package marketplace

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"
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
func (t MessageTopic) Label() string { return cmp.Or(messageLabels[t], "sent a message") }

var helpAskedFor = map[MessageTopic]OfferKind{
	MessageBuddy: OfferBuddy, MessageMentor: OfferMentor, MessageCoach: OfferCoach, MessageHome: OfferHousing,
}

// Help returns the kind of help that a message asks for, if any.
func (t MessageTopic) Help() (OfferKind, bool) {
	kind, ok := helpAskedFor[t]
	return kind, ok
}

// endMatchedRequests counts a request as followed up once a volunteer has accepted. Her own words may be about anything,
// so someone still has to say that they have dealt with those.
func (p *planner) endMatchedRequests() {
	for i, m := range p.Messages {
		kind, asks := m.Topic.Help()
		asked := cmp.Or(m.Sent, startOf(m.On))
		matched := slices.ContainsFunc(p.pairings, func(h JourneyPairing) bool {
			return h.Kind == kind && h.State != PairingAsked && !h.Stopped && h.Answered >= asked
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
	fieldMessageWords = Field(220)
	fieldMessageHost  = Field(221) // of the room that it is about; they may also be a lead
	sentBase          = 36
)

// ArrivalMessage is something that an arrival told or asked her leads by email.
type ArrivalMessage struct {
	Key        string
	Topic      MessageTopic
	Words      string  // her own, if there are any
	Sent       Instant // zero if it is not known
	On         Date    // when it was imported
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
	return ArrivalMessage{Key: key, Topic: MessageTopic(parts[0]), room: parts[1], digest: parts[2], Sent: Instant(sent)}, err == nil
}

// readMessages returns the messages among the ticks, oldest first, without those about the reader's own room.
func (l *journeyLog) readMessages(open opener, reader ID, ticks map[string][]signed[StepTicked]) (all []ArrivalMessage, _ error) {
	for key, some := range ticks {
		if !strings.HasPrefix(key, messageKey) {
			continue
		}
		m, ok := parseMessageKey(key)
		first := slices.IndexFunc(some, func(t signed[StepTicked]) bool { return t.fact.State == StepPlanned })
		if !ok || first < 0 {
			continue
		}
		fields, err := l.read(open, some[first].ref)
		if err != nil {
			return nil, err
		}
		if fields[fieldMessageHost] == reader.String() {
			continue
		}
		m.Words, m.On = fields[fieldMessageWords], some[first].fact.On
		m.FollowedUp = slices.ContainsFunc(some, func(t signed[StepTicked]) bool { return t.fact.State == StepDone })
		all = append(all, m)
	}
	slices.SortFunc(all, func(x, y ArrivalMessage) int {
		return cmp.Or(cmp.Compare(x.On, y.On), cmp.Compare(x.Sent, y.Sent), cmp.Compare(x.Key, y.Key))
	})
	return all, nil
}

// RecordMessage saves an arrival's email for her leads and pastoral support. Saving it again makes it a task again.
type RecordMessage struct {
	Arrival ID
	Topic   MessageTopic
	Booking ID // if it is about a room
	Words   string
	Sent    Instant // zero if it is not known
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
func (c RecordMessage) Earlier(v View) ([]ArrivalMessage, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	ticks, err := a.journey.readTicks(v.Opened)
	if err != nil {
		return nil, err
	}
	all, err := a.journey.readMessages(v.Opened, v.Actor().Person, ticks)
	this, _ := parseMessageKey(c.key())
	return slices.DeleteFunc(all, func(m ArrivalMessage) bool {
		sameTime := m.Sent == this.Sent || m.Sent.IsZero() || this.Sent.IsZero()
		return m.Topic != c.Topic || m.room != this.room || !sameTime || m.digest != this.digest && (c.Words != "" || !c.Sent.IsZero())
	}), err
}

// Decide implements [Command].
func (c RecordMessage) Decide(v View) ([]Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	today := DateOf(v.Now())
	tick := StepTicked{Step: c.key(), State: StepPlanned, On: today}
	words, err := tidy("message", c.Words, MaxProse)
	switch {
	case err != nil:
		return nil, err
	case messageLabels[c.Topic] == "" || !tick.valid():
		return nil, Errorf(Invalid, "Settle does not know what this message is about. Read the email in your mailbox.")
	case !a.takesCalls():
		return nil, a.refuseClosed(v)
	case today >= a.Facts.At.Date()+JourneyLasts:
		return nil, Errorf(Refused, "This person arrived over a year ago, so Settle no longer has tasks for them. Reply to their email instead.")
	}
	ticks, err := a.journey.readTicks(v.Opened)
	if err != nil {
		return nil, err
	}
	fact, fields := &StepTicked{Arrival: a.ID}, tick.sealed()
	for _, t := range ticks[tick.Step] {
		fact.Undoes = append(fact.Undoes, t.ref)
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
	drafts, err := a.sealAnew(v, fact, fields)
	if err == nil && c.Topic == MessageBuddy && a.journey.buddy == WishNo { // she has changed her mind
		drafts = append(drafts, Draft{Fact: &AnswersGiven{Arrival: a.ID, Buddy: WishYes}})
	}
	return drafts, err
}

// FollowUpMessage ends the task for an arrival's message, or undoes that.
type FollowUpMessage struct {
	Arrival ID
	Key     string
	Reopen  bool
}

// Topic returns what the message is about.
func (c FollowUpMessage) Topic() MessageTopic {
	m, _ := parseMessageKey(c.Key)
	return m.Topic
}

// Decide implements [Command].
func (c FollowUpMessage) Decide(v View) ([]Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	ticks, err := a.journey.readTicks(v.Opened)
	if err != nil {
		return nil, err
	}
	if _, ok := parseMessageKey(c.Key); !ok || ticks[c.Key] == nil {
		return nil, Errorf(NotFound, "This person has no such message. Check your tasks for their latest messages.")
	}
	tick, fact := StepTicked{Step: c.Key, State: StepDone, On: DateOf(v.Now())}, &StepTicked{Arrival: a.ID}
	for _, t := range ticks[c.Key] {
		if t.fact.State == StepDone {
			fact.Undoes = append(fact.Undoes, t.ref)
		}
	}
	if followedUp := fact.Undoes != nil; followedUp != c.Reopen {
		return nil, nil
	} else if c.Reopen {
		tick.State = StepOpen
	}
	return a.sealAnew(v, fact, tick.sealed())
}

// Undo implements [Undoable].
func (c FollowUpMessage) Undo(Receipt) (Command, bool) {
	return FollowUpMessage{Arrival: c.Arrival, Key: c.Key, Reopen: true}, !c.Reopen
}

// IsAnswerAboutRoom reports whether sealed fields record a guest's email about a room, which a host must not be shown.
func IsAnswerAboutRoom(fields map[Field]string) bool {
	key, _, _ := strings.Cut(fields[fieldTick], " ")
	m, _ := parseMessageKey(key)
	return m.Topic == MessageAgreed || m.Topic == MessageMove
}

// IsKeptFromHosts reports whether sealed fields record a guest's email that may be about how her stay is going. Good
// news is kept from her hosts too, so that silence tells them nothing. So is her reason for leaving the trust.
func IsKeptFromHosts(fields map[Field]string) bool {
	key, _, _ := strings.Cut(fields[fieldTick], " ")
	m, _ := parseMessageKey(key)
	return key == leftReasonKey ||
		slices.Contains([]MessageTopic{MessageAgreed, MessageMove, MessageWell, MessageTalk, MessageCall, MessageHome, MessageOther}, m.Topic)
}

// describeMessage words the tick of a message for the person who sent it.
func describeMessage(m ArrivalMessage, t *StepTicked) string {
	what := map[StepState]string{StepPlanned: "saved", StepDone: "followed up", StepOpen: "marked as not followed up"}[t.State]
	return "You " + m.Topic.Label() + " by email. This was " + what + " on " + t.On.Long()
}
