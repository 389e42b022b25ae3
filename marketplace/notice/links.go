package notice

import (
	"html"
	"strings"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/mailto"
	"settle.example/settle/marketplace/internal/replylink"
)

// Check returns the short check of a question's terms, which a reply must repeat. It is empty for other notices.
func (n *Notice) Check() string { return n.tag().Check }

// tag uses only numbers and codes, so that every computer and version works out the same check.
func (n *Notice) tag() replylink.Tag {
	if n.StillGo() != nil {
		return replylink.TagOf(n.ID, replylink.StillGo, int64(n.Lands), n.Airport)
	}
	switch n.Key.Kind {
	case marketplace.TaskAnswerChange:
		return replylink.OfChange(n.ID, n.change.ID)
	case marketplace.TaskAnswerRequest:
		return replylink.TagOf(n.ID, int64(n.Dates.From), int64(n.Dates.To), int64(n.Week), n.People)
	case marketplace.TaskAnswerPairing:
		if n.joined != nil {
			return replylink.OfOuting(n.ID, n.joined[len(n.joined)-1].ID, n.Meeting)
		}
		if n.Help == marketplace.OfferPickup {
			return replylink.TagOf(n.ID, int64(n.Meeting), int64(n.Lands), n.Airport)
		}
		return replylink.TagOf(n.ID, int64(n.Meeting))
	}
	return replylink.TagOf(n.ID)
}

// AsksDriver reports whether accepting the request puts the volunteer's phone number in an arrival pack.
func (n *Notice) AsksDriver() bool {
	return n.Key.Kind == marketplace.TaskAnswerPairing && n.Help == marketplace.OfferPickup
}

// question is a paragraph of an email that is followed by links.
type question struct {
	paragraph string // as it is in the body
	linked    string // what replaces it above the links
	tag       replylink.Tag
	actions   []string
}

// ask adds links after a section, if it has a question that a lead may record the answer to.
func (e *Email) ask(s *section, now marketplace.Instant) {
	switch n := &s.main; {
	case n.InPerson:
	case n.NeedsAnswer():
		answers := []string{replylink.Accept, replylink.Decline}
		e.questions = append(e.questions, question{s.text(now), s.textWith(linksAdvice, now), n.tag(), answers})
	case n.StillGo() != nil:
		e.questions = append(e.questions, question{s.text(now), s.text(now) + "\n\n" + stillGoAdvice, n.tag(), []string{replylink.StillGo}})
	}
}

const stillGoAdvice = "If you can still go, select the link below and send the email that opens. If you cannot, reply and tell us."

const (
	linksAdvice = "Select Accept or Decline below, then send the email that opens without changing it."
	buttonStyle = "display:inline-block;padding:12px 24px;font-weight:bold;text-decoration:none;color:#ffffff;background:"
)

// WithLinks returns the body with Accept and Decline links that write to the address. page is the same in HTML, for
// programs that do not turn plain text into links. It is empty if the email asks no question.
func (e *Email) WithLinks(replyTo string) (text, page string) {
	if len(e.questions) == 0 {
		return e.Body, ""
	}
	rest := e.Body
	for _, q := range e.questions {
		before, after, _ := strings.Cut(rest, q.paragraph)
		asked := before + q.linked
		text += asked + "\n"
		var buttons []string
		for i, action := range q.actions {
			link := mailto.Link(replyTo, q.tag.Subject(action), "")
			text += "\n" + action + ": <" + link + ">"
			buttons = append(buttons, button(link, action, []string{"#007f3b", "#4c6272"}[i]))
		}
		page += paragraphsInHTML(asked) + "<p>" + strings.Join(buttons, " &nbsp; ") + "</p>\n"
		rest = after
	}
	return text + rest, `<!DOCTYPE html><html lang="en-GB"><body style="font-family:Arial,sans-serif">` + "\n" +
		page + paragraphsInHTML(rest) + "</body></html>\n"
}

func button(link, label, colour string) string {
	return `<a href="` + html.EscapeString(link) + `" style="` + buttonStyle + colour + `">` + label + "</a>"
}

func paragraphsInHTML(text string) (page string) {
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		if paragraph = strings.TrimSpace(paragraph); paragraph != "" {
			page += "<p>" + strings.ReplaceAll(html.EscapeString(paragraph), "\n", "<br>") + "</p>\n"
		}
	}
	return page
}
