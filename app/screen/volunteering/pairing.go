package volunteering

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

const (
	week       = 7 // days
	buddyWeeks = volunteers.BuddyDays / week
)

// groupCard shows a request or arranged help, with buttons below it.
func (s *screen) groupCard(g group, latest news, buttons []fyne.CanvasObject) fyne.CanvasObject {
	p, job := g[0], ""
	if len(g) == 1 {
		job = p.Job
	}
	contents := []fyne.CanvasObject{parts.Head(g.title(), job, xwidget.NewTag(s.tag(g)))}
	if p.Clearance.Warning() != "" {
		contents = append(contents, forms.ClearanceWarning(p.Clearance))
	}
	contents = append(contents, standing.WarningBanners(s.desk, s.got.warnings[p.VolunteerID], p.Pairing)...)
	var changes []string
	for _, w := range slices.Concat(latest.changes, []string{s.flightWarning(p), s.awayWarning(p)}) {
		if w != "" && !slices.Contains(changes, w) {
			changes = append(changes, w)
		}
	}
	contents = append(contents, cards.WarningBanner(changes...))
	contents = append(contents, s.groupFacts(g, latest.lines)...)
	contents = append(contents, cards.OptionalText(xwidget.Muted, s.nextStep(g)))
	contents = append(contents, s.incidentRows(g)...)
	end := slices.IndexFunc(buttons, isMenu)
	if end < 0 {
		end = len(buttons)
	}
	buttons = slices.Insert(buttons, end, s.reportButton(g)...)
	return parts.Card(append(contents, xwidget.Flow(look.Space8, buttons...))...)
}

func isMenu(o fyne.CanvasObject) bool {
	b, ok := o.(*xwidget.Button)
	return ok && len(b.Menu()) > 0
}

// isPast reports whether the time of accepted one-off help has passed.
func (s *screen) isPast(p volunteers.PairingRow) bool {
	p.At = max(p.At, p.Lands) // a delayed flight is still to come
	return standing.HelpIsPast(&p, s.desk.Now())
}

// nextStep says what a request is waiting for, or what is in the guest's pack.
func (s *screen) nextStep(g group) string {
	p, now := g[0], s.desk.Now()
	switch {
	case p.Cover.Say != "":
		return "This request has been accepted but is not confirmed yet. " + p.Cover.Say
	case p.Consented:
		return "This request has been accepted but is not confirmed yet. " +
			"If there is still a place, it will be confirmed automatically when the computer that manages this offer connects."
	case p.State == core.PairingAsked:
		by, deadline := g.deadlines()
		if by == deadline || !p.At.IsZero() && by >= p.At {
			return ""
		}
		others := "If you have not answered in time, others may be asked too."
		if by < core.InstantOf(now) {
			others = "Other volunteers may also have been asked."
		}
		return others + " You can still answer until " + standing.By(now, deadline) + ", unless someone else accepts first."
	case p.State == core.PairingDeclined && p.Reason != core.ReasonOther:
		return "Reason: " + lower(reasonLabel(p.Reason))
	case p.State == core.PairingAccepted && p.Kind == core.OfferPickup && !s.isPast(p):
		if g.driverPhone() == "" {
			return s.askForPhone(p)
		}
		return "Driver’s number in the arrival pack: " + g.driverPhone()
	case !p.WantsToMove.IsZero():
		return "This person wants to move. This was reported to their recruitment lead in Settle on " + p.WantsToMove.Long() +
			". Their host will not be told."
	case p.State == core.PairingAccepted && len(p.Contacts) == 0 && isOwn(s.desk.Me(), p):
		return waiting.MakeContact(p.Kind)
	}
	return ""
}

func (s *screen) askForPhone(p volunteers.PairingRow) string {
	if isOwn(s.desk.Me(), p) {
		return "Add your phone number to their arrival pack, so that they can find you at the airport."
	}
	return "The driver has not given a phone number for the arrival pack."
}

func (s *screen) flightWarning(p volunteers.PairingRow) string {
	switch {
	case p.Lands.IsZero() || !isOpen(p):
		return ""
	case p.State == core.PairingAccepted && isOwn(s.desk.Me(), p):
		return coming.AdviceForDriver(p.At)
	case isOwn(s.desk.Me(), p):
		return coming.FlightChanged(p.Lands, p.Airport)
	}
	return "The flight now lands on " + core.LandingInFull(p.Lands) + ". This pickup was requested for " +
		p.Kind.When(p.At) + ", so the recruitment lead needs to rearrange it."
}

func (s *screen) awayWarning(p volunteers.PairingRow) string {
	day := p.Begins
	if p.Kind.OneOff() {
		day = cmp.Or(p.Lands, p.At).Date()
	}
	if w := s.got.workload; w == nil || !isOpen(p) || day < s.today() || !w.AwayOn(day) {
		return ""
	}
	return s.youOr("You are", s.got.name+" is") + " away on " + day.Long() + "."
}

// lastContact returns the latest contact, and the day of the latest attempt that had no reply.
func lastContact(p volunteers.PairingRow) (last core.ContactLogged, tried core.Date) {
	for _, c := range p.Contacts {
		if c.How == core.ContactMissed {
			tried = max(tried, c.On)
		} else if c.On >= last.On {
			last = c
		}
	}
	return last, tried
}

func (s *screen) isContactDue(p volunteers.PairingRow) bool {
	w := s.got.workload
	return standing.ContactIsDue(&p, s.today()) && (w == nil || !w.AwayOn(s.today()))
}

// tag returns the pairing's state, or the action that it needs.
func (s *screen) tag(g group) (look.Tone, string) {
	p, now := g[0], s.desk.Now()
	by, _ := g.deadlines()
	switch {
	case p.Clearance.Stopped:
		return look.Danger, "Not available"
	case p.Consented:
		return look.Neutral, "Not confirmed yet"
	case needsAnswer(p) && (by < core.InstantOf(now) || !p.At.IsZero() && by >= p.At):
		return look.Warning, "Answer as soon as you can"
	case needsAnswer(p):
		return look.Warning, "Answer by " + standing.By(now, by)
	case slices.ContainsFunc(g, s.hasFlightMoved):
		return look.Warning, "The flight has changed"
	case s.isPast(p):
		return look.Warning, "Did it take place?"
	case s.isContactDue(p):
		return look.Warning, "Time to get in touch"
	}
	return standing.Tag(p.State)
}
