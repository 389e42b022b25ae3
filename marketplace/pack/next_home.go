package pack

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

const topicNextHome = "next_home"

func (p *Pack) needsNextHome() bool { return p.Journey.Home.State != core.HomeNotNeeded }

func (d *document) nextHome() {
	if !d.needsNextHome() {
		return
	}
	d.topic(topicNextHome, d.lastDay())
	switch home := d.Journey.Home; {
	case home.Org != "" && home.Guarantor == core.GuarantorAgreed:
		d.say(d.guarantor() + " has agreed to be your guarantor.")
	case home.Org != "" && home.Guarantor == core.GuarantorRefused:
		d.say(d.guarantor() + " cannot be your guarantor.")
	case home.Org != "":
		d.say(d.guarantor() + " has been asked to be your guarantor, and has not decided yet.")
	case d.written(topicNextHome) == nil:
		d.say("Ask your recruitment lead whether your trust can be your guarantor.")
	}
}

func (p *Pack) guarantor() string {
	if p.Journey.Home.Org == p.Arrival.Org {
		return p.Facts.OrgName
	}
	return cmp.Or(p.ref.OrganisationName(p.Journey.Home.Org), p.Journey.Home.Org)
}

// lastDay says when the last bed that the pack gives ends. It is empty without one.
func (p *Pack) lastDay() string {
	for _, run := range slices.Backward(p.Journey.Plan().Runs()) {
		if p.isElsewhere(run) && !run.OwnHome || slices.ContainsFunc(p.stays, func(s stay) bool { return s.provides(run) }) {
			return "Your accommodation is arranged until " + fullDay(run.Nights.To) + "."
		}
	}
	return ""
}

// isElsewhere reports whether a run is in a bed outside Settle that the pack has to describe.
func (p *Pack) isElsewhere(run arrivals.Run) bool {
	atHome := run.OwnHome || !p.flies() && !p.needsNextHome()
	return run.Outside != nil && (!atHome || p.Arrival.PlaceOf(run.Outside.Said).Address != "")
}

// hasNoHost reports whether the person lives in their own home, and has no other bed to come.
func (p *Pack) hasNoHost() bool {
	today := p.Journey.Today
	movedIn := p.Journey.Plan().Destination(max(p.Arrival.At, core.LandingOn(today))).OwnHome
	if p.needsNextHome() && !movedIn || len(p.stays) > 0 || len(p.bedless()) > 0 {
		return false
	}
	return !slices.ContainsFunc(p.elsewhere(), func(a core.Arrangement) bool { return a.Days.To > today })
}

// ifHosted chooses the words for someone who has a host or may get one, or else those for someone in their own home.
func (p *Pack) ifHosted(hosted, atHome string) string {
	if p.hasNoHost() {
		return atHome
	}
	return hosted
}

func (p *Pack) rightsPage() string { return p.ifHosted(pageRoom, "Your rights") }

func (p *Pack) freeToLeave() string {
	return p.ifHosted("You can leave at any time, without telling your host.", "")
}

// rentOnLeaving promises nothing, because the guest's agreement may not allow notice.
func (p *Pack) rentOnLeaving() string {
	return p.ifHosted("Once you are safe, ask "+p.rolesToAsk()[0]+" about any rent for the rest of your stay.", "")
}
