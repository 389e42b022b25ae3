package notice

import (
	"slices"
	"strings"

	"settle.example/settle/internal/email"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Check returns the short check of a question's terms, which a reply must repeat. It is empty for other notices.
func (n *Notice) Check() string { return n.tag().Check }

// tag uses only numbers and codes, so that every computer and version works out the same check.
func (n *Notice) tag() Tag {
	if n.StillGo() != nil {
		return TagOf(n.ID, ActionStillGo, int64(n.Lands), n.Airport)
	}
	switch n.Key.Kind {
	case command.TaskAnswerChange:
		return TagOfChange(n.ID, n.change.ID)
	case command.TaskAnswerRequest:
		return TagOf(n.ID, int64(n.Dates.From), int64(n.Dates.To), int64(n.Week), n.People)
	case command.TaskAnswerPairing:
		if n.joined != nil {
			return TagOfOuting(n.ID, n.joined[len(n.joined)-1].ID, n.Meeting)
		}
		if n.Help == core.OfferPickup {
			return TagOf(n.ID, int64(n.Meeting), int64(n.Lands), n.Airport)
		}
		return TagOf(n.ID, int64(n.Meeting))
	}
	return TagOf(n.ID)
}

// AsksDriver reports whether accepting the request puts the volunteer's phone number in an arrival pack.
func (n *Notice) AsksDriver() bool {
	return n.Key.Kind == command.TaskAnswerPairing && n.Help == core.OfferPickup
}

const (
	linksAdvice   = "Select one, then send the email that opens."
	stillGoAdvice = "If you can still go, select this and send the email that opens. If you cannot, reply and tell us."
	openSettle    = "Open Settle and select Accept or Decline."
)

// hasButtons reports whether the section has a question that a lead may record the answer to.
func (s section) hasButtons() bool { return s.asks() && !s.main.InPerson }

// answer gives one way to answer the section's question, if it has one.
func (s *section) answer(replyTo string, now core.Instant) EmailBody {
	n := &s.main
	button := func(action string) Button {
		return Button{Label: action, Link: email.MailtoLink(replyTo, n.tag().Subject(action), "")}
	}
	switch linked := replyTo != "" && s.hasButtons(); {
	case linked && n.NeedsAnswer():
		return EmailBody{{Buttons: []Button{button(ActionAccept), button(ActionDecline)}}, {Text: n.howToAnswer(linksAdvice, now)}}
	case linked:
		return EmailBody{{Buttons: []Button{button(ActionStillGo)}}, {Text: stillGoAdvice}}
	case !n.NeedsAnswer():
		return nil
	case n.UsesSettle && !n.Contact.LeadsAnswer:
		return Paragraphs(n.howToAnswer(openSettle, now))
	}
	return Paragraphs(n.howToAnswer("", now))
}

// content is an email until it is known where the answers go.
type content struct {
	above, below EmailBody
	sections     []section
	now          core.Instant
}

func (c content) compose(replyTo string) EmailBody {
	all := slices.Clone(c.above)
	for _, s := range c.sections {
		all = append(all, s.compose(replyTo, c.now)...)
	}
	return append(all, c.below...)
}

// Parts returns the email in plain text and in HTML, with buttons that write to the address. Any text that a caller has put
// around the body is kept. If they have rewritten the body, there are no buttons and page is empty.
func (e *Email) Parts(replyTo string) (text, page string) {
	plain := e.content.compose("").Text()
	before, after, found := strings.Cut(e.Body, plain)
	if !found || plain == "" {
		return e.Body, ""
	}
	linked := e.content.compose(replyTo)
	whole := slices.Concat(Paragraphs(strings.TrimSpace(before)), linked, Paragraphs(strings.TrimSpace(after)))
	return before + linked.Text() + after, whole.HTML()
}

// write sets the body from the content.
func (e *Email) write(isPractice bool) {
	e.Subject, e.content.above = practice(isPractice, e.Subject, e.content.above)
	e.Body = e.content.compose("").Text() + "\n"
}
