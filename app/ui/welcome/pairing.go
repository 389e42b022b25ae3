package welcome

import (
	"cmp"
	"fmt"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/safetyforms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/reach"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/coming"
)

const (
	week       = 7 // days
	buddyWeeks = marketplace.BuddyDays / week
)

// groupView shows a request or arranged help, with buttons below it.
func (s *screen) groupView(g group, buttons []fyne.CanvasObject) fyne.CanvasObject {
	p := g[0]
	lines := xwidget.VBox(2, xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Strong, g.title())), xwidget.NewTag(s.tag(p))))
	add := func(style xwidget.TextStyle, line string) {
		if line != "" {
			lines.Add(xwidget.NewText(style, line))
		}
	}
	add(xwidget.Body, joinFacts(s.timing(p), s.flight(g), s.contactSummary(p)))
	for _, person := range g {
		if len(g) > 1 {
			add(xwidget.Body, joinFacts(person.Guest, personDetails(person)))
		} else {
			add(xwidget.Body, personDetails(person))
		}
	}
	add(xwidget.Muted, g.leads())
	add(xwidget.Muted, s.nextStep(g))
	box := xwidget.VBox(look.Space8, lines)
	if p.Clearance.Warning() != "" {
		box.Add(safetyforms.Warning(p.Clearance))
	}
	for _, warning := range s.warnings(p) {
		box.Add(xwidget.NewBanner(xwidget.BannerWarning, "", warning))
	}
	box.Objects = append(box.Objects, s.incidentRows(g)...)
	box.Add(xwidget.Flow(look.Space8, append(buttons, s.reportButton(g)...)...))
	return box
}

// isPast reports whether the time of accepted one-off help has passed.
func (s *screen) isPast(p marketplace.PairingRow) bool {
	p.At = max(p.At, p.Lands) // a delayed flight is still to come
	return standing.HelpIsPast(&p, s.desk.Now())
}

// timing returns the time of one-off help, or the week of ongoing help. A pickup follows the landing, as its flight does.
func (s *screen) timing(p marketplace.PairingRow) string {
	switch n := p.Week(s.today()); {
	case p.Kind.OneOff():
		return p.Kind.When(cmp.Or(p.Lands, p.At))
	case p.Begins > s.today():
		return "Starts on " + p.Begins.Long()
	case n == 0:
		return ""
	case p.Kind == marketplace.OfferBuddy && n <= buddyWeeks:
		return fmt.Sprintf("Week %d of %d", n, buddyWeeks)
	default:
		return fmt.Sprintf("Week %d", n)
	}
}

func (s *screen) flight(g group) string {
	p := g[0]
	if p.Kind != marketplace.OfferPickup || !isOpen(p) {
		return ""
	}
	if airport, ok := s.desk.Reference().Airport(p.Airport); ok {
		p.Airport = airport.Name
	}
	seats := 0
	for _, person := range g {
		seats, p.Terminal = seats+max(person.Party, 1), cmp.Or(p.Terminal, person.Terminal)
	}
	passengers := xwidget.CountOf(seats, "passenger", "passengers")
	if seats > len(g) { // the number of children is not recorded
		passengers = "At least " + passengers
	}
	if len(g) > 1 {
		passengers += " in one car"
	}
	return joinFacts("Flight "+cmp.Or(p.Flight, "not known yet"), p.Airport, "Terminal "+cmp.Or(p.Terminal, "not known yet"), passengers)
}

func personDetails(p marketplace.PairingRow) string {
	place, family := labelled("Staying in ", p.Destination), ""
	if p.Kind == marketplace.OfferPickup && isOpen(p) {
		place = cmp.Or(labelled("Going to ", p.Destination), "Ask their lead where they are staying")
	}
	if p.Party > 1 {
		family = "Travelling with family"
	}
	facts := []string{p.Job, place, family}
	for _, l := range reach.Lines(p.Phone, p.Email, p.ContactBy) {
		facts = append(facts, l.String())
	}
	return joinFacts(append(facts, labelled("Note from their lead: ", p.Note))...)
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
	case p.State == marketplace.PairingAsked:
		for _, person := range g {
			p.Deadline = min(p.Deadline, person.Deadline)
			p.AnswerBy = min(cmp.Or(p.AnswerBy, p.Deadline), cmp.Or(person.AnswerBy, p.Deadline))
		}
		answer := "Answer by " + standing.By(now, p.AnswerBy) + "."
		if !p.At.IsZero() && p.AnswerBy >= p.At {
			return "Answer as soon as you can."
		}
		if p.AnswerBy == p.Deadline {
			return answer
		}
		if p.AnswerBy < marketplace.InstantOf(now) {
			answer = "Other volunteers may also have been asked."
		} else {
			answer += " After that, other volunteers may be asked too."
		}
		return answer + " You can still answer until " + standing.By(now, p.Deadline) + ", unless someone else accepts first."
	case p.State == marketplace.PairingDeclined && p.Reason != marketplace.ReasonOther:
		return "Reason: " + lower(p.Reason.Label())
	case p.State == marketplace.PairingAccepted && p.Kind == marketplace.OfferPickup && !s.isPast(p):
		phone := "Driver’s phone number for the arrival pack: " + cmp.Or(g.driverPhone(), "not given yet") + "."
		if p.Destination != "" {
			return "The full address will be in their arrival pack. " + phone
		}
		return phone
	case !p.WantsToMove.IsZero():
		return "This person wants to move. This was reported to their recruitment lead in Settle on " + p.WantsToMove.Long() +
			". Their host will not be told."
	}
	return ""
}

func (s *screen) warnings(p marketplace.PairingRow) (all []string) {
	if !isOpen(p) {
		return nil
	}
	switch {
	case p.Lands.IsZero():
	case p.State == marketplace.PairingAccepted && isOwn(s.desk.Me(), p):
		all = append(all, coming.AdviceForDriver(p.At))
	case isOwn(s.desk.Me(), p):
		all = append(all, coming.FlightChanged(p.Lands, p.Airport))
	default:
		all = append(all, "The flight now lands on "+marketplace.LandingInFull(p.Lands)+". This pickup was requested for "+
			p.Kind.When(p.At)+", so the recruitment lead needs to rearrange it.")
	}
	day := p.Begins
	if p.Kind.OneOff() {
		day = p.At.Date()
	}
	if w := s.got.workload; w != nil && day >= s.today() && w.AwayOn(day) {
		all = append(all, s.youOr("You are", s.got.name+" is")+" away on "+day.Long()+".")
	}
	return all
}

func (s *screen) contactSummary(p marketplace.PairingRow) string {
	if p.Kind.OneOff() || p.State != marketplace.PairingAccepted && p.State != marketplace.PairingEnded {
		return ""
	}
	last, tried := lastContact(p)
	summary := "No contact recorded yet"
	if !last.On.IsZero() {
		summary = "Last in touch " + standing.Day(s.today(), last.On) + " (" + strings.ToLower(last.How.Label()) + ")"
	}
	if tried > last.On {
		summary += " · Last attempt " + standing.Day(s.today(), tried)
	}
	return summary
}

// lastContact returns the latest contact, and the day of the latest attempt that had no reply.
func lastContact(p marketplace.PairingRow) (last marketplace.ContactLogged, tried marketplace.Date) {
	for _, c := range p.Contacts {
		if c.How == marketplace.ContactMissed {
			tried = max(tried, c.On)
		} else if c.On >= last.On {
			last = c
		}
	}
	return last, tried
}

func (s *screen) isContactDue(p marketplace.PairingRow) bool {
	w := s.got.workload
	return standing.ContactIsDue(&p, s.today()) && (w == nil || !w.AwayOn(s.today()))
}

// tag returns the pairing's state, or the action that it needs.
func (s *screen) tag(p marketplace.PairingRow) (look.Tone, string) {
	switch {
	case p.Clearance.Stopped:
		return look.Danger, "Not available"
	case p.Consented:
		return look.Neutral, "Not confirmed yet"
	case s.isPast(p):
		return look.Warning, "Did it take place?"
	case s.isContactDue(p):
		return look.Warning, "Time to get in touch"
	}
	return standing.Tag(p.State)
}
