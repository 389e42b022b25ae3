package pack

import (
	"cmp"
	"regexp"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// coveringNote is the email that goes with the pack. A reply quotes it into the team's mailbox, so the address and the host's
// name stay in the attachments.
func (p *Pack) coveringNote() (subject string, body notice.EmailBody) {
	subject, body = p.news()
	body = slices.Concat(notice.Paragraphs(join(" ", "Hello", p.greetedAs())+","), body, notice.EmailBody{{Contact: p.signOff()}})
	if p.me.Rehearsal {
		return practiceTag + subject, append(notice.EmailBody{{Small: practiceWarning}}, body...)
	}
	return subject, body
}

func (p *Pack) news() (subject string, body notice.EmailBody) {
	const dayAndMonth = "2 January"
	today := p.Journey.Today.Time().Format(dayAndMonth)
	if p.Arrival.Closed {
		return "Your plans with us, updated " + today, notice.EmailBody{
			{Heading: "Your plans with us no longer apply"}, {Text: "Do not use any pack that we sent you before."},
		}
	}
	subject = "Your arrival pack for " + p.expectedOn().Time().Format(dayAndMonth)
	heading, opening, check := "We are expecting you on "+p.expectedOn().Time().Format("Monday "+dayAndMonth), "", ""
	attached := "Your arrival pack is attached. Please save it on your phone before you travel. " +
		"The web page (.html) is made for your phone. The .ics file adds your key dates to your calendar."
	if p.hasArrived() {
		heading, attached = "Here are the details of your stay", "Your pack is attached. The web page (.html) is made for your phone."
	}
	sent, changed := p.Sent()
	if !sent.IsZero() {
		attached = "Please save the attached pack on your phone. This pack replaces the one that we sent on " + sent.Long() + "."
	}
	if !sent.IsZero() && changed != "" {
		var paysAnew bool
		opening, paysAnew = p.whatChanged()
		subject, check = "Your updated arrival pack, sent "+today, "If this is not what you expected, please reply and tell us."
		if !p.mayReply() {
			check = "If this is not what you expected, please tell " + p.rolesToAsk()[0] + "."
		}
		if from := p.paysFrom(); paysAnew && !from.IsZero() {
			heading = "You pay rent from " + from.Time().Format(dayAndMonth)
			subject = heading + ", updated " + today
			if slices.ContainsFunc(p.stays, func(s stay) bool { return s.inHome() }) {
				check += " Ask your host to amend any agreement that you have signed."
			}
		}
	}
	body = notice.EmailBody{{Heading: heading}, {Text: opening}, {Terms: p.travelRows()}}
	return subject, slices.Concat(body, p.bill(), notice.Paragraphs(check, attached))
}

// expectedOn never takes a first working day for the day of moving in.
func (p *Pack) expectedOn() core.Date {
	if len(p.stays) > 0 && arrivals.FirstNightFor(p.stays[0].Dates, &p.Journey).BeforeWork {
		return min(p.Arrival.At.Date(), p.stays[0].Dates.From)
	}
	return p.Arrival.At.Date()
}

func (p *Pack) paysFrom() (first core.Date) {
	for _, s := range p.stays {
		_, share := s.pay.Parts()
		first = cmp.Or(first, share.Nights.From)
	}
	return first
}

func (p *Pack) travelRows() []payment.Row {
	if p.hasArrived() || !p.flies() {
		return nil
	}
	meets := payment.Row{Label: "Meeting you"}
	meets.Value, meets.Detail = p.meeter()
	switch driver, own := p.acceptedPickup(), &p.Arrival.Personal; {
	case driver != nil:
		meets.Value, meets.Detail = firstName(driver.Volunteer, "A colleague"), driver.VolunteerPhone
	case meets.Value != "":
	case !p.Arrival.PickupArranged:
		meets.Value, meets.Note = "Nobody yet", "Before you fly, ask us how to get from the airport."
	case own.MakesOwnWay():
		meets.Value, meets.Note = "Nobody", "You are making your own way."
	case own.TaxiWords() != "":
		meets.Value, meets.Detail = "A taxi", join(", ", own.Taxi, own.TaxiPhone)
	default:
		meets.Value = "As you agreed with us"
	}
	if meets.Detail != "" {
		meets.Detail = "(" + fromAbroad(meets.Detail) + ")"
	}
	lands := payment.Row{Label: "You land", Value: core.LandingWords(p.Arrival.At, "2 January"), Detail: labelled("at ", p.airportName())}
	return []payment.Row{lands, meets}
}

// bill has the same rows as the host's terms, but only the guest's own part of a shared room's rent.
func (p *Pack) bill() (all notice.EmailBody) {
	for _, s := range p.stays {
		rows := s.pay.Rows(payment.ToGuest)
		terms := []payment.Row{{Label: "Your room", Value: rows.Nights.String()}}
		if rows.Guest != (payment.Row{}) {
			terms = append(terms, rows.Rent)
		} else if s.pay.Recorded() && !mayPayRent(s) {
			rows.Trust = payment.Row{Label: "You pay", Value: "No rent"}
		}
		terms = append(terms, rows.Payers()...)
		for i := range terms {
			terms[i].Note = p.redirected(terms[i].Note)
		}
		all = append(all, notice.EmailPart{Terms: terms}, notice.EmailPart{Text: p.redirected(s.openPayment())})
		if rows.Days.Undecided {
			all = append(all, notice.EmailPart{Text: datesMayChange})
		}
	}
	all = append(all, notice.Paragraphs(p.cost(false)[2:]...)...)
	for _, nights := range p.bedless() {
		all = append(all, notice.EmailPart{Text: "We have not confirmed a bed from " + nights.String() + ". Please contact us."})
	}
	return all
}

func (p *Pack) signOff() []string {
	lines := []string{join(", ", p.me.Name, assets.ShortOrgName(p.Facts.OrgName))}
	team := p.team()
	if i := slices.IndexFunc(team, contact.hasPhone); i >= 0 {
		lines = append(lines, "For help, call "+team[i].Who+": "+fromAbroad(team[i].Contact))
	} else if written := p.written("phone"); written != nil {
		lines = append(lines, "For help: "+fromAbroad(written[0].Text))
	}
	if number := p.outOfHours().Text; number != "" {
		lines = append(lines, "Out of hours: "+fromAbroad(number))
	}
	return lines
}

// ukNumber leaves out freephone numbers, which only work without the country code.
var ukNumber = regexp.MustCompile(`(^|[^\d+)] )0([1237](?:[ -]?\d){9})\b`)

// fromAbroad adds the country code, which the guest's phone needs.
func fromAbroad(text string) string { return ukNumber.ReplaceAllString(text, "$1+44 $2") }
