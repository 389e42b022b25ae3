package pack

import (
	"slices"

	"settle.example/settle/internal/email"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// whatChanged opens the email that goes with a newer pack. It also reports whether their own share has changed.
func (p *Pack) whatChanged() (words string, paysAnew bool) {
	var was core.Told
	sent, is := p.lastTick(), p.MarkSent().Told
	for _, e := range p.Facts.History {
		if tick, ok := e.Fact.(*core.StepTicked); ok && e.Clock == sent {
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
	paysAnew = p.Journey.NewBill || slices.ContainsFunc(p.stays, func(s stay) bool {
		corrected, _ := s.Fold.LastSurprise()
		_, share := s.pay.Parts()
		cameLate := s.ArrivedOn > s.booked.From+1 && s.ArrivedOn > sent.Instant().Date()
		return share.Rent > 0 && (was.InAll != is.InAll || cameLate) || s.pay.ChangedSince(sent) || max(s.Fold.RentChangedAt, corrected.At) > sent.Instant()
	})
	add(paysAnew, "what you pay")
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
	return join(" ", opening, p.replacedPlans(was, is)), paysAnew
}

// replacedPlans keeps a guest who has yet to travel from going to the old address, or waiting for the old driver.
func (p *Pack) replacedPlans(was, is core.Told) (text string) {
	if p.hasArrived() {
		return ""
	}
	if !was.Bed.IsZero() && was.Bed != is.Bed {
		text = "Do not rely on the address in your last pack."
	}
	if !was.Pickup.IsZero() && was.Pickup != is.Pickup && p.acceptedPickup() == nil {
		text = join(" ", text, "Do not wait for the driver who was named in your last pack.")
	}
	return text
}

// Mailto returns the email that goes with the pack, as a link and as text. A link cannot attach the files.
func (p *Pack) Mailto() (link, text string) {
	to, _ := members.CheckEmail(p.Arrival.Email) // empty unless it is one address
	subject, body := p.coveringNote()
	return email.MailtoLink(to, email.PlainSymbols(subject), email.PlainSymbols(body.Text())), body.Text()
}
