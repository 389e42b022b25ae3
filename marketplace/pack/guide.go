package pack

import (
	"regexp"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/internal/mailto"
	"settle.example/settle/marketplace/internal/replylink"
	"settle.example/settle/marketplace/report"
)

const (
	pageAsk      = "Ask us for something"
	topicMailbox = "mailbox"
)

var emailAddress = regexp.MustCompile(`(?i)[a-z0-9][a-z0-9._%+'-]*@(?:[a-z0-9-]+\.)+[a-z]{2,}`)

// addressIn returns nothing for an invalid address, because part of it could be somebody else's.
func addressIn(text string) string {
	address, _ := marketplace.CheckEmail(mailto.Address(text))
	return address
}

// mailbox returns the address that links write to: the trust's, else the recruitment lead's. It may be empty. The
// system's text is not used, because one trust's arrivals must not write to another's leads.
func (p *Pack) mailbox() string {
	if address := addressIn(p.Facts.Words.Current(p.Arrival.Org, topicMailbox, marketplace.English).Text); address != "" {
		return address
	}
	lead := p.Journey.Team[marketplace.TeamLead]
	isHost := slices.ContainsFunc(p.stays, func(s stay) bool { return s.room.Facts.Host == lead.Person && !lead.Person.IsZero() })
	if p.canContact(lead) && !isHost { // a host must not be sent "I would like another room"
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

// guide returns the document with a part for asking for things, which only works on a screen.
func (p *Pack) guide() report.Report {
	doc := p.Document()
	if at := slices.IndexFunc(doc.Sections[1:], func(s report.Section) bool { return !s.Minor }); at >= 0 {
		d := document{Pack: p}
		d.askUs()
		doc.Sections = slices.Insert(doc.Sections, at+1, d.sections...)
	}
	return doc
}

func (d *document) askUs() {
	d.page(pageAsk)
	d.phoneInstead()
	if d.mailbox() == "" {
		d.heading = "Anything else"
		d.say("To report a changed flight, or to ask for a buddy, mentor or coach, contact your recruitment lead.")
		d.stress(d.numbers()...)
		return
	}
	d.heading = "Ask by email"
	d.say("Each button below starts an email to your recruitment team. Send it without changing the subject.",
		"Several people may read it, so do not include anything private. We may not read it the same day. If it is urgent, call us.")
	d.say("If the buttons do not work, write to " + d.mailbox() + ".")
	tag := replylink.TagOf(d.Arrival.Arrival)
	for i := range d.stays {
		if s := &d.stays[i]; s.Dates.From >= d.Journey.Today {
			d.heading = "Your room from " + s.Dates.String()
			d.say(s.RoomTitle + ". You can say no, and you do not have to give a reason.")
			d.roomLinks(s)
		}
	}
	if d.flies() && d.Arrival.At.Date() >= d.Journey.Today {
		d.heading = "Your flight"
		d.say("If you are due to fly in the next 2 days, call us as well.")
		d.links(tag, marketplace.MessageFlight)
	}
	d.heading = "Someone to support you"
	d.say("A buddy helps with everyday life. A mentor helps with your career. A coach helps you work towards a goal.")
	d.links(tag, marketplace.MessageBuddy, marketplace.MessageMentor, marketplace.MessageCoach)
	if d.needsNextHome() {
		d.heading = "Finding your next home"
		d.say(d.lastDay(), "There is advice under “"+d.rightsPage()+"”.")
		d.links(tag, marketplace.MessageHome)
	}
	d.heading = "How are you settling in?"
	d.say("You can tell us at any time.")
	d.links(tag, marketplace.MessageWell, marketplace.MessageTalk, marketplace.MessageCall)
}

// phoneInstead covers the matters that must never wait in a shared mailbox. It gives only phone numbers.
func (d *document) phoneInstead() {
	d.heading = "I do not feel safe"
	d.stress("If you are in danger, call 999 and ask for the police.")
	d.say(join(" ", "Otherwise, call your recruitment lead or pastoral support contact.", d.freeToLeave()))
	if number := d.outOfHours(); number.Text != "" {
		d.say("At night, at weekends or if you cannot talk to them, call:")
		number.Text = emailAddress.ReplaceAllString(number.Text, "")
		d.paragraph(number, true)
	}
	d.heading = "I would like counselling"
	d.say("You do not need to tell us. For urgent help with your mental health, call 111.")
	for _, it := range d.contacts {
		if it.Category == directory.Wellbeing && it.Phone != "" {
			d.stress(it.Name)
			d.say(emailAddress.ReplaceAllString(it.Description, ""), "Phone: "+it.Phone)
		}
	}
	d.heading = "I have a concern about work"
	d.say("You can talk to the Freedom to Speak Up guardian in confidence.")
	for _, g := range d.Facts.SpeakUp {
		d.stress(g.Label() + ". " + g.Contact() + ".")
	}
	if len(d.Facts.SpeakUp) == 0 {
		d.say("Ask your hospital’s switchboard for their phone number.")
	}
}

func (d *document) roomLinks(s *stay) {
	d.links(replylink.OfRoom(s.Booking, s.booked, s.Week), marketplace.MessageAgreed, marketplace.MessageMove)
}

func (d *document) links(tag replylink.Tag, topics ...marketplace.MessageTopic) {
	s := report.Section{Minor: true}
	for _, link := range replylink.GuestLinks {
		if slices.Contains(topics, link.Topic) {
			s.Buttons = append(s.Buttons, report.Button{Text: link.Subject, Mailto: mailto.Link(d.mailbox(), tag.Subject(link.Subject), link.Prompts)})
		}
	}
	d.sections = append(d.sections, s)
}
