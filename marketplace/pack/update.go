package pack

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/mailto"
	"settle.example/settle/marketplace/payment"
)

// whatChanged opens the email that goes with a newer pack. It gives only the guest's own part of a shared room's rent.
func (p *Pack) whatChanged() string {
	var was marketplace.Told
	sent, is := p.lastTick(), p.MarkSent().Told
	for _, e := range p.Facts.History {
		if tick, ok := e.Fact.(*marketplace.StepTicked); ok && e.Clock == sent {
			was = tick.Told
		}
	}
	var changed []string
	add := func(differs bool, what string) {
		if differs {
			changed = append(changed, what)
		}
	}
	sameRooms := was.Bed == is.Bed && was.LastBed == is.LastBed
	add(!sameRooms || was.OwnBed != is.OwnBed, "where you stay")
	add(sameRooms && (was.Nights != is.Nights || was.InAll != is.InAll), "the dates of your stay")
	add(slices.ContainsFunc(p.stays, func(s stay) bool {
		corrected, _ := s.Fold.LastSurprise()
		_, share := s.pay.Parts()
		return share.Rent > 0 && was.InAll != is.InAll || s.pay.ChangedSince(sent) || max(s.Fold.RentChangedAt, corrected.At) > sent.Instant()
	}), "what you pay")
	if !p.hasArrived() {
		add(was.Lands != is.Lands || was.Airport != is.Airport, "your arrival")
		add(was.Pickup != is.Pickup || was.OwnWay != is.OwnWay, "who is meeting you")
		add(was.Start != is.Start, "your first day at work")
	}
	add(was.Buddy != is.Buddy || was.Lead != is.Lead || was.Pastoral != is.Pastoral, "who is supporting you")
	opening := "Some details have changed. Please check the addresses and phone numbers in this pack."
	if len(changed) > 0 {
		opening = "We have updated " + plural.And(changed) + "."
	}
	return join("\n\n", opening, p.replacedPlans(was, is), p.termsNow())
}

// replacedPlans keeps a guest who has yet to travel from going to the old address, or waiting for the old driver.
func (p *Pack) replacedPlans(was, is marketplace.Told) (text string) {
	if p.hasArrived() {
		return ""
	}
	if !was.Bed.IsZero() && was.Bed != is.Bed {
		text = "Do not rely on the address in your last pack."
	}
	switch driver := p.acceptedPickup(); {
	case was.Pickup == is.Pickup:
	case driver != nil:
		text = join(" ", text, firstName(driver.Volunteer, "A colleague")+" will now meet you at the airport.")
	default:
		text = join(" ", text, "Do not wait for the driver who was named in your last pack.")
	}
	if meeter, _ := p.meeter(); meeter != "" {
		text = join(" ", text, meeter+" will meet you at the airport.")
	}
	return text
}

func (p *Pack) termsNow() string {
	if len(p.stays) == 0 {
		return ""
	}
	var lines []string
	for _, s := range p.stays {
		rows := s.pay.Rows(payment.ToGuest)
		lines = append(lines, "Your room: "+rows.Nights.String())
		if rows.Guest != (payment.Row{}) {
			lines = append(lines, rows.Rent.String())
		}
		for _, row := range rows.Payers() {
			lines = append(lines, row.String(), row.Note)
		}
		lines = append(lines, s.openPayment())
	}
	return join("\n", append(lines, p.cost(false)[2:]...)...) + "\n\nIf this is not what you expected, please reply and tell us."
}

// Mailto returns the email that goes with the pack, as a link and as text. A link cannot attach the files.
func (p *Pack) Mailto() (link, text string) {
	to, _ := marketplace.CheckEmail(p.Arrival.Email) // empty unless it is one address
	subject, body := p.coveringNote()
	return mailto.Link(to, mailto.Plain(subject), mailto.Plain(body)), body
}
