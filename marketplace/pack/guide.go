package pack

import (
	"slices"

	"settle.example/settle/internal/email"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/report"
)

const (
	pageAsk      = "Ask us for something"
	topicMailbox = "mailbox"
)

// The parts that a link can lead to.
const (
	anchorNextBed  = "next-address"
	anchorPayments = "payments"
	anchorAsk      = "ask"
)

// menu leads to the parts that would otherwise be several screens down.
func (d *document) menu() {
	s := report.Section{Layout: report.Menu}
	if d.payments() != nil {
		s.Buttons = append(s.Buttons, report.Button{Text: pagePayments, LeadsTo: anchorPayments})
	}
	s.Buttons = append(s.Buttons, report.Button{Text: "Ask us", LeadsTo: anchorAsk})
	d.part(s)
}

// addressIn returns nothing for an invalid address, because part of it could be somebody else's.
func addressIn(text string) string {
	address, _ := members.CheckEmail(email.FirstAddress(text))
	return address
}

// mailbox returns the address that links write to: the trust's, else the recruitment lead's. It may be empty. The
// system's text is not used, because one trust's arrivals must not write to another's leads.
func (p *Pack) mailbox() string {
	if address := addressIn(p.Facts.Words.Current(p.Arrival.Org, topicMailbox, command.English).Text); address != "" {
		return address
	}
	if lead := p.Journey.Team[core.TeamLead]; p.canContact(lead) { // a host must not be sent "I would like another room"
		return addressIn(lead.Contact)
	}
	return ""
}

// LinksWarning says why the web page has no buttons that email the team. It is empty if it has them.
func (p *Pack) LinksWarning() string {
	if p.Arrival.Closed || p.mailbox() != "" {
		return ""
	}
	return "Arrivals cannot email you from the web page yet. Add your team’s mailbox to the pack text."
}

func (d *document) askUs() {
	summary := "A buddy, a mentor, a coach"
	if d.mailbox() != "" && slices.ContainsFunc(d.stays, d.isToCome) {
		summary = "A buddy, a mentor, another room"
	}
	d.fold(pageAsk, summary)
	d.anchor(anchorAsk)
	d.stress("If you do not feel safe, would like counselling or have a concern about work, phone instead of emailing.")
	d.say("The numbers are above, and under “" + pageWrong + "” and “" + pageContacts + "”.")
	if d.mailbox() == "" {
		d.heading = "Anything else"
		d.say("To " + d.ifFlying("report a changed flight, or to ") + "ask for a buddy, mentor or coach, contact your recruitment lead.")
		if d.helpOffered != nil {
			d.say("You can also ask for a volunteer to help you with " + plural.Or(d.helpSubjects()) + ".")
		}
		d.stress(d.numbers()...)
		return
	}
	d.heading = "Ask by email"
	d.say("Each button below starts an email to your recruitment team. Send it without changing the subject.",
		"Several people may read it, so do not include anything private. We may not read it the same day. If it is urgent, call us.")
	d.say("If the buttons do not work, write to " + d.mailbox() + ".")
	tag := notice.TagOf(d.Arrival.Arrival)
	for i := range d.stays {
		if s := &d.stays[i]; d.isToCome(*s) {
			d.heading = "Your room from " + s.Dates.String()
			d.say(s.RoomTitle + ". You can say no, and you do not have to give a reason.")
			d.roomLinks(s)
		}
	}
	if d.flies() && d.Arrival.At.Date() >= d.Journey.Today {
		d.heading = "Your flight"
		d.say("If you are due to fly in the next 2 days, call us as well.")
		d.links(tag, arrivals.MessageFlight)
	}
	d.heading = "Someone to support you"
	d.say("A buddy helps with everyday life. A mentor helps with your career. A coach helps you work towards a goal.")
	d.links(tag, arrivals.MessageBuddy, arrivals.MessageMentor, arrivals.MessageCoach)
	if d.helpOffered != nil {
		d.heading = "Help from a volunteer"
		d.links(tag, d.helpOffered...)
	}
	if d.needsNextHome() {
		d.heading = "Finding your next home"
		d.say(d.lastDay(), "There is advice under “"+d.rightsPage()+"”.")
		d.links(tag, arrivals.MessageHome)
	}
	d.heading = "How are you settling in?"
	d.say("You can tell us at any time.")
	d.links(tag, arrivals.MessageWell, arrivals.MessageTalk, arrivals.MessageCall)
}

func (d *document) helpSubjects() (all []string) {
	for _, topic := range d.helpOffered {
		all = append(all, topic.HelpWith())
	}
	return all
}

// isToCome reports whether the guest can still agree to a room, or ask for another.
func (d *document) isToCome(s stay) bool { return s.Dates.From >= d.Journey.Today }

func (d *document) roomLinks(s *stay) {
	d.links(notice.TagOfRoom(s.Booking, s.booked, s.Week), arrivals.MessageAgreed, arrivals.MessageMove)
}

func (d *document) links(tag notice.Tag, topics ...arrivals.MessageTopic) {
	s := report.Section{}
	for _, link := range notice.GuestLinks {
		if slices.Contains(topics, link.Topic) {
			text := link.Prompts + "\n" + d.Arrival.Name + "\n"
			s.Buttons = append(s.Buttons, report.Button{Text: link.Subject, Mailto: email.MailtoLink(d.mailbox(), tag.Subject(link.Subject), text)})
		}
	}
	d.add(s)
}
