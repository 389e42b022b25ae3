package pack

import (
	"strings"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/outofhours"
)

const topicOutOfHours = outofhours.Topic

var phoneNumber = outofhours.Dialable

// Warning says why packs will not use a text that was written for this topic. It is empty if they will.
func (t Topic) Warning(text string) string {
	if t.Key != topicOutOfHours || text == "" || phoneNumber.MatchString(text) {
		return ""
	}
	return "Packs will not use this text, because it does not include a full phone number. " +
		"Add the number with its area code, starting with 0 or +44."
}

// outOfHours returns the trust's text, else the system's, if it has a phone number. Otherwise its text is empty. A
// translation that is older than the English is passed over, because the number may have changed.
func (p *Pack) outOfHours() marketplace.Paragraph {
	for _, owner := range []string{p.Arrival.Org, ""} {
		english := p.Facts.Words.Current(owner, topicOutOfHours, marketplace.English)
		translated := p.Facts.Words.Current(owner, topicOutOfHours, p.language())
		switch {
		case translated.Clock >= english.Clock && phoneNumber.MatchString(translated.Text):
			return translated
		case phoneNumber.MatchString(english.Text):
			return english
		}
	}
	return marketplace.Paragraph{}
}

// ifUnsafe says what to do. A trust supplies only the number, so its own text cannot replace the advice.
func (d *document) ifUnsafe() {
	d.heading = "If you do not feel safe"
	d.stress("If you are in danger, call 999 and ask for the police.")
	d.say(join(" ", d.freeToLeave(), "Go somewhere with other people, such as your hospital.",
		"Then call your recruitment lead or pastoral support contact.")) // the lead may be the host
	number := d.outOfHours()
	if number.Text == "" {
		d.say("Ask your recruitment lead now for a number that you can call at night and at weekends.")
		return
	}
	d.say("At night, at weekends or if you cannot talk to them, call:")
	d.paragraph(number, true)
}

// hasUKOnlyNumber reports whether the first page has a number without its country code.
func (p *Pack) hasUKOnlyNumber() bool {
	number := phoneNumber.FindString(p.outOfHours().Text)
	return number != "" && number[0] != '+' || strings.Contains(join("\n", append(p.numbers(), p.driverNumber())...), ": 0")
}
