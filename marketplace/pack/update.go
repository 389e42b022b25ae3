package pack

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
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
		return s.pay.ChangedSince(sent) || max(s.Fold.RentChangedAt, s.Fold.GuestsChanged.At, s.Fold.Corrected.NightsAt) > sent.Instant()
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
	return join("\n\n", opening, p.termsNow())
}

func (p *Pack) termsNow() string {
	if len(p.stays) == 0 {
		return ""
	}
	var lines []string
	for _, s := range p.stays {
		lines = append(lines, "Your room: "+s.pay.Rows(payment.ToGuest).Nights.String())
	}
	cost, between := p.cost(false), " "
	if slices.ContainsFunc(p.stays, func(s stay) bool { return !s.pay.Recorded() }) {
		between = ". "
	}
	lines = append(lines, "You pay: "+join(between, cost[:2]...))
	return join("\n", append(lines, cost[2:]...)...) + "\n\nIf this is not what you expected, please reply and tell us."
}
