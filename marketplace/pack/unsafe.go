package pack

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/report"
)

// Warning says why packs will not use a text that was written for this topic. It is empty if they will.
func (t Topic) Warning(text string) string {
	if t.Key != notice.OutOfHoursTopic || text == "" || written.DialableNumber.MatchString(written.WithoutMistyped(text)) {
		return ""
	}
	return "Packs will not use this text, because it does not include a full phone number. " +
		"Add the number with its area code, starting with 0 or +44."
}

// outOfHours returns the trust's text, else the system's, if it has a phone number. Otherwise its text
// is empty. A translation that is older than the English is passed over, because the number may have changed.
func (p *Pack) outOfHours() command.Paragraph {
	for _, owner := range []string{p.Arrival.Org, ""} {
		english := p.Facts.Words.Current(owner, notice.OutOfHoursTopic, command.English)
		translated := p.Facts.Words.Current(owner, notice.OutOfHoursTopic, p.language())
		english.Text, translated.Text = written.WithoutMistyped(english.Text), written.WithoutMistyped(translated.Text)
		switch {
		case translated.Clock >= english.Clock && written.DialableNumber.MatchString(translated.Text):
			return translated
		case written.DialableNumber.MatchString(english.Text):
			return english
		}
	}
	return command.Paragraph{}
}

// ifUnsafe says what to do. A trust supplies only the number, so its own text cannot replace the advice.
func (d *document) ifUnsafe() {
	d.card("If you do not feel safe", report.Red)
	d.stress("If you are in danger, call 999 and ask for the police.")
	next := "Then ask " + anyManager + " for help."
	if roles := d.rolesToAsk(); roles[0] != anyManager {
		next = "Then call " + strings.Join(roles, " or ") + "."
	}
	d.say(join(" ", d.freeToLeave(), "Go somewhere with other people, such as your hospital.", next, d.rentOnLeaving()))
	for _, c := range d.team() {
		if c.hasPhone() && !d.Arrival.Closed {
			d.add(report.Section{Calls: []report.Call{c.Call}})
		}
	}
	d.atNight()
	if d.hasUKOnlyNumber() {
		d.say("On a non-UK phone, replace the first 0 with +44.")
	}
}

func (d *document) atNight() {
	number := d.outOfHours()
	if number.Text == "" {
		d.say("Ask " + d.rolesToAsk()[0] + " now for a number that you can call at night and at weekends.")
		return
	}
	d.say("At night, at weekends or if you cannot talk to them, call:")
	d.paragraph(number, true)
}

// helplines takes its numbers from the directory, where a trust can correct or remove them.
func (d *document) helplines() {
	number := func(key, note string) string {
		id := directory.NationalID(key)
		for _, it := range d.contacts {
			if it.ID == id && it.Phone != "" {
				return it.Phone + " (" + cmp.Or(note, it.Name) + ")"
			}
		}
		return ""
	}
	advise := func(when string, numbers ...string) {
		if all := join(" or ", numbers...); all != "" {
			d.say(when + ", call " + all + ".")
		}
	}
	d.card("Confidential helplines", "")
	d.say("For urgent mental health help, call 111. You can ask for an interpreter.")
	advise("To talk about anything", number("samaritans", ""))
	advise("If someone is forcing you to work", number("modern_slavery", ""))
	advise("If a partner or relative makes you feel unsafe", number("domestic_abuse", "for women"), number("mens_advice_line", "for men"))
}

// hasUKOnlyNumber reports whether the first page has a number without its country code.
func (p *Pack) hasUKOnlyNumber() bool {
	all := append(p.numbers(), p.outOfHours().Text, p.driverNumber(), p.Arrival.Personal.TaxiPhone)
	for _, s := range p.stays {
		all = append(all, s.Phone)
	}
	return slices.ContainsFunc(all, func(text string) bool {
		number := written.DialableNumber.FindString(text)
		return number != "" && number[0] != '+'
	})
}
