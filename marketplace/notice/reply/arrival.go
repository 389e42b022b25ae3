package reply

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
)

// maxWords limits how much of an arrival's email is kept, in characters.
const maxWords = 1000

// guestLink returns the link in an arrival's pack that the subject came from.
func (s subject) guestLink() (notice.GuestLink, bool) {
	i := slices.IndexFunc(notice.GuestLinks, func(l notice.GuestLink) bool { return strings.Contains(s.words, written.Fold(l.Subject)) })
	if i < 0 || s.tag.Reference == "" {
		return notice.GuestLink{}, false
	}
	return notice.GuestLinks[i], true
}

// saveMessage saves an arrival's message and, if it is about a room, her choice.
type saveMessage arrivals.RecordMessage

// Decide implements [command.Command].
func (c saveMessage) Decide(v command.View) ([]core.Draft, error) {
	batch := command.Batch{Commands: []command.Command{arrivals.RecordMessage(c)}}
	if !c.Booking.IsZero() {
		batch.Commands = append(batch.Commands, safety.RecordChoice{Booking: c.Booking, Agreed: c.Topic == arrivals.MessageAgreed})
	}
	return batch.Decide(v)
}

// guest is an arrival who may have sent an email.
type guest struct {
	id          core.ID
	name, email string
}

// guestEmail is an email from an arrival, with what it is about.
type guestEmail struct {
	Item
	subject subject
	link    notice.GuestLink
	guest   guest
	booking *core.Booking // if it is about a room
	week    core.Pence
}

func (p *planner) fromArrival(m Message, s subject, link notice.GuestLink) (Item, error) {
	ids, err := p.store.Referenced(p.ctx, s.tag.Reference)
	if err != nil || len(ids) != 1 {
		return newItem(m, ToDecide, unknownReference), err
	}
	return p.aboutGuest(m, s, link, ids[0])
}

func (p *planner) aboutGuest(m Message, s subject, link notice.GuestLink, id core.ID) (Item, error) {
	g := guestEmail{Item: newItem(m, ToDecide, ""), subject: s, link: link}
	err := p.store.WithView(p.ctx, func(v command.View) error {
		if err := g.find(v, id); err != nil {
			return err
		}
		return g.decide(v)
	})
	if err != nil && g.refusedBy(err) {
		err = nil
	}
	return g.Item, err
}

// find reads the booking or arrival. Of the guests in a shared room it chooses the sender.
func (g *guestEmail) find(v command.View, id core.ID) error {
	candidates := []core.ID{id}
	if g.link.Topic == arrivals.MessageAgreed || g.link.Topic == arrivals.MessageMove {
		room, err := v.RoomOfBooking(id)
		if err != nil {
			return err
		}
		b, ok := room.BookingByID(id)
		if !ok {
			return core.Errorf(core.NotFound, "%s", unknownReference)
		}
		if g.booking, g.week, candidates = b, b.Week, b.Guests(); b.State == core.StateDraft {
			g.week = room.Week // it will be requested on the listing's present terms
		}
	}
	for i, id := range candidates {
		records, err := guests.RecordsOf(v, id)
		if err != nil {
			return err
		}
		fields, err := records[0].Opened(v.Opened)
		if err != nil {
			return err
		}
		personal := guests.PersonalOf(fields)
		who := guest{records[0].ID, strings.TrimSpace(personal.Given + " " + personal.Family), personal.Email}
		if i == 0 || g.isFrom(who.name, who.email) {
			g.guest = who
		}
	}
	return nil
}

// ownWords returns what she wrote, without the name and empty prompts that a link gives. It is empty if she only signed her name.
func (g *guestEmail) ownWords() string {
	lines := slices.DeleteFunc(typed(strings.Split(g.lines, "\n")), func(line string) bool {
		return g.link.IsPrompt(line) || g.link.Subject != "" && sameName(line, g.guest.name)
	})
	if g.link.Subject != "" && read(lines, "", g.guest.name, g.Name).says() == saysNothing {
		lines = nil
	}
	if g.link.Subject == "" || g.subject.edited || !g.subject.is(g.link.Subject) {
		lines = slices.Insert(lines, 0, g.Subject)
	}
	return oneLine(g.quotable(strings.Join(lines, " / ")), maxWords)
}

func (g *guestEmail) decide(v command.View) error {
	message := arrivals.RecordMessage{Arrival: g.guest.id, Topic: g.link.Topic, Words: g.ownWords()}
	if g.booking != nil {
		message.Booking = g.booking.ID
	}
	if !g.sent.IsZero() {
		message.Sent = core.InstantOf(g.sent)
	}
	g.Summary = cmp.Or(g.guest.name, "An arrival") + " has " + g.link.Topic.Label() + "."
	earlier, err := message.Earlier(v)
	if err != nil {
		return err
	}
	g.About, g.IsArrival, g.message = g.guest.id, true, message
	repeat := len(earlier) > 0 && (!message.Sent.IsZero() || isGoodNews(message) ||
		slices.ContainsFunc(earlier, func(m arrivals.ArrivalMessage) bool { return !m.FollowedUp }))
	if repeat {
		g.Outcome, g.Reason = Unchanged, "This message has already been saved."
		return nil
	}
	if _, err := saveMessage(message).Decide(v); err != nil {
		return err
	}
	g.command = saveMessage(message)
	if g.Reason, err = g.doubt(v, len(earlier) > 0); g.Reason == "" {
		g.Outcome = Ready
	}
	return err
}

func isGoodNews(m arrivals.RecordMessage) bool {
	return m.Topic == arrivals.MessageAgreed || m.Topic == arrivals.MessageWell
}

// doubt says why the message cannot be saved without the lead. It is empty if it can.
func (g *guestEmail) doubt(v command.View, followedUp bool) (string, error) {
	who := cmp.Or(g.guest.name, "this arrival")
	switch {
	case g.attached, g.link.Subject != "" && (!g.subject.is(g.link.Subject) || g.subject.edited):
		return "This email was forwarded, is a reply or has a changed subject. Read it before you save it.", nil
	case g.Address != "" && g.guest.email == "" && g.guest.name != "":
		return noAddress(who), nil
	case !g.isFrom(g.guest.name, g.guest.email):
		return "The sender does not match the details recorded for " + who + ". Check that the email came from them.", nil
	case g.partial:
		return "Settle could not read all of this email, or it has an attachment. Open it in your mailbox.", nil
	case followedUp:
		return "A message like this has already been followed up, and this one has no date. Only save it if it is new.", nil
	case g.link.Topic != arrivals.MessageAgreed:
		return "", nil
	}
	said, err := safety.FeedbackOn(v, g.booking.ID)
	switch state := g.booking.StateAt(core.InstantOf(v.Now())); {
	case !state.Open():
		g.command = nil
		return "This booking has ended or is not going ahead. Check that they know.", err
	case g.subject.tag != notice.TagOfRoom(g.booking.ID, g.booking.Dates, g.week):
		return "The dates or rent have changed since they were shown the room. Check that they still agree.", err
	case g.message.Words != "":
		return "They have added some words. Read them to check that they agree.", err
	case said.Choice == core.WishNo:
		return "They asked for another room before. Check which answer is their latest.", err
	}
	return "", err
}

// reconcileMessages counts a repeated message only once, and holds back an agreement that the guest has contradicted.
func reconcileMessages(items []Item) {
	seen, wantsMove := map[arrivals.RecordMessage]bool{}, map[core.ID]bool{}
	for i := range items {
		if m := items[i].message; m.Topic == arrivals.MessageMove {
			wantsMove[m.Booking] = true
		}
	}
	for i := range items {
		switch it := &items[i]; {
		case it.Outcome != Ready || !it.IsArrival || it.bounced:
		case seen[it.message]:
			it.Outcome, it.Reason = Unchanged, "This repeats another message."
		case it.message.Topic == arrivals.MessageAgreed && wantsMove[it.message.Booking]:
			it.Outcome, it.Reason = ToDecide, "They have also asked for another room. Check which answer is their latest."
		default:
			seen[it.message] = true
		}
	}
}

// SaveAnyway returns the command that saves an arrival's doubtful message, or nil if there is none.
func (it *Item) SaveAnyway() command.Command {
	if it.Outcome != ToDecide || !it.IsArrival {
		return nil
	}
	return it.command
}
