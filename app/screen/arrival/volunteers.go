package arrival

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// findVolunteer starts with the help that the arrival needs next.
func (s *screen) findVolunteer() {
	d, kind := s.detail, core.OfferMentor
	switch unmet := !d.HasPickup || d.PickupGap.Kind == core.GapPickup; {
	case unmet && !d.PickupArranged && d.Airport != "" && !s.landed():
		kind = core.OfferPickup
	case !d.HasBuddy && s.journey.Answers.Buddy != core.WishNo:
		kind = core.OfferBuddy
	}
	s.find(kind)
}

func (s *screen) find(kind core.OfferKind) {
	s.desk.Go(ui.FindVolunteer(match.Need{Arrival: s.detail.Arrival, Kind: kind}))
}

func (s *screen) pickup() *need {
	d := &s.detail
	n := &need{icon: look.IconPlane, label: "Pickup", want: arrivals.WantPickup, status: standing.PickupOf(&d.ArrivalRow, s.desk.Now())}
	s.addVolunteers(n, core.OfferPickup)
	if s.landed() && n.isBlank() && !d.PickupArranged && d.Airport != "" { // it is too late to warn anyone
		n.status = notRecorded
		s.addArranged(n)
		return n
	}
	s.addTasks(n, d.PickupGap.Kind == core.GapPickup && d.PickupGap.Cause == command.CauseNone)
	s.addArranged(n)
	missing := n.status.State == arrivals.ProvisionMissing
	switch {
	case len(n.tasks) > 0:
	case !missing || len(n.lines) > 0:
		n.say(xwidget.Caption, n.status.Note)
	case d.Personal.Taxi != "":
		n.say(xwidget.Body, "The taxi with "+d.Personal.Taxi+" is not marked as arranged")
	default:
		n.say(xwidget.Body, "No driver or taxi yet")
	}
	s.addChecks(n)
	s.addDue(n)
	switch {
	case !s.mayArrange() || n.searches:
	case missing:
		n.urge(forms.PickupLabel, s.askPickup)
	case s.journey.LacksAirport():
		n.urge("Add flight", s.addFlight)
	case s.isMetAtUnknownAirport():
		n.say(xwidget.Body, "No airport is recorded")
		n.offer("Add flight", s.addFlight)
	}
	return n
}

func (s *screen) addFlight() { s.editAt("airport") }

func (s *screen) isMetAtUnknownAirport() bool {
	return s.detail.PickupArranged && s.detail.Airport == "" && !s.journey.InUK && !s.landed()
}

func (s *screen) buddy() *need {
	n := &need{icon: look.IconWelcome, label: "Buddy", want: arrivals.WantBuddy, status: s.readiness(arrivals.WantBuddy)}
	s.addVolunteers(n, core.OfferBuddy)
	if s.addNamed(n, core.OfferBuddy) {
		return n
	}
	missing := n.status.State == arrivals.ProvisionMissing && !s.detail.Closed
	if missing && s.journey.MayTick {
		n.say(xwidget.Body, s.buddyWanted())
	}
	s.addDue(n)
	find := func() { s.find(core.OfferBuddy) }
	switch {
	case !missing || !s.mayArrange():
	case over(s.detail.BedState):
		n.offer("Find a buddy", find)
	default:
		n.urge("Find a buddy", find)
	}
	return n
}

// addNamed shows a helper who has been named but not matched, with the next step. It reports whether there is one.
func (s *screen) addNamed(n *need, kind core.OfferKind) bool {
	i := slices.IndexFunc(s.helpers, func(h match.Helper) bool { return h.Kind == kind })
	if i < 0 {
		return false
	}
	h := s.helpers[i]
	if n.status = (arrivals.Provided{State: arrivals.ProvisionToCheck, Label: "Named"}); h.IsDoubtful() {
		n.status = unavailable
	}
	next, ways := h.Next(s.desk.Me().Actor)
	edit := ui.CompactButton(xwidget.Quiet, "Edit name", func() {
		forms.AskForHelper(s.desk, match.NoteHelper{Guest: h.Guest, Kind: kind, Name: h.Name, Phone: h.Phone}, nil)
	})
	n.tasks = append(n.tasks, task(command.Task{Title: h.Words(), Detail: next + "."}, append(ui.WayButtons(s.desk, ways), edit)))
	return true
}

func (s *screen) buddyWanted() string {
	answers := s.journey.Answers
	switch wish := s.detail.Personal.VolunteerWish(); {
	case wish != "":
		return "Their wish: “" + wish + "”"
	case answers.Buddy != core.WishYes:
		return "Ask if they would like one"
	case strings.Contains(answers.Texts[core.FieldMatchBy], guests.MatchByLanguage):
		return "Would like one who speaks their language"
	}
	return "Would like one"
}

// otherHelp gives a row to each mentor or other volunteer who has been asked or is helping, and to each wish that has none.
func (s *screen) otherHelp() (all []*need) {
	awaited := s.journey.AwaitedHelp()
	if mentor := (&need{icon: look.IconPeople, label: "Mentor", want: arrivals.WantHelp}); s.addNamed(mentor, core.OfferMentor) {
		all = append(all, mentor)
		awaited = slices.DeleteFunc(awaited, func(h arrivals.WantedHelp) bool {
			return h.Kind == core.OfferMentor && h.State == arrivals.HelpNeeded
		})
	}
	slices.SortStableFunc(awaited, func(x, y arrivals.WantedHelp) int { return cmp.Compare(x.Due, y.Due) })
	for _, p := range s.detail.Pairings {
		if p.Kind == core.OfferPickup || p.Kind == core.OfferBuddy || !isOpen(p) {
			continue
		}
		n := &need{icon: look.IconPeople, label: "Help", status: arrivals.Provided{Label: pairingWord(p)}}
		if p.Clearance.Stopped {
			n.status = unavailable
		}
		n.lines = append(n.lines, s.pairingLink(p))
		n.say(xwidget.Caption, dotted(helpWords(p), p.VolunteerPhone))
		for _, h := range awaited {
			if h.Pairing == p.Pairing && h.State == arrivals.HelpSilent {
				s.addAwaited(n, h)
			}
		}
		all = append(all, n)
	}
	for _, h := range awaited {
		if h.State == arrivals.HelpNeeded && h.Kind != core.OfferBuddy {
			n := &need{icon: look.IconPeople, label: "Help"}
			n.say(xwidget.Body, h.Label())
			s.addAwaited(n, h)
			all = append(all, n)
		}
	}
	return all
}

func (s *screen) addAwaited(n *need, h arrivals.WantedHelp) {
	n.want, n.status = arrivals.WantHelp, arrivals.Provided{State: arrivals.ProvisionMissing, Label: waiting.Status(h)}
	n.say(xwidget.Caption, waiting.Detail(h))
	ways := waiting.Ways(&s.journey, h)
	if !s.landed() { // the bed and pickup need the attention, and the questionnaire can still remove a wish
		ways = ways[:min(len(ways), 1)]
	}
	n.buttons = ui.WayButtons(s.desk, ways)
}

func isOpen(p volunteers.PairingRow) bool {
	return p.State == core.PairingAsked || p.State == core.PairingAccepted
}

func helpWords(p volunteers.PairingRow) string {
	if p.At.IsZero() {
		return p.Kind.Label()
	}
	return dotted(p.Kind.Label(), p.Kind.When(p.At))
}

// addVolunteers names the drivers or buddies, apart from those who never agreed or have withdrawn.
func (s *screen) addVolunteers(n *need, kind core.OfferKind) {
	shown := slices.DeleteFunc(slices.Clone(s.detail.Pairings), func(p volunteers.PairingRow) bool {
		finished := []core.PairingState{core.PairingDone, core.PairingNotDone, core.PairingEnded}
		return p.Kind != kind || !isOpen(p) && !slices.Contains(finished, p.State)
	})
	for _, p := range shown {
		if p.Clearance.Stopped && (isOpen(p) || len(shown) == 1) {
			n.status = unavailable
		}
		n.lines = append(n.lines, s.pairingLink(p))
		n.say(xwidget.Body, p.VolunteerPhone)
		if kind == core.OfferPickup && isOpen(p) && !p.At.IsZero() && p.At != s.detail.At {
			n.say(xwidget.Caption, kind.When(p.At))
		}
		if p.Consented && !p.Clearance.Stopped {
			n.say(xwidget.Caption, "Accepted, but not confirmed yet")
		} else if word := pairingWord(p); word != n.status.Label || len(shown) > 1 {
			n.say(xwidget.Caption, word)
		}
		if !s.detail.Mine || p.State != core.PairingAccepted || p.Clearance.Stopped {
			continue
		}
		verb, whose := "Edit", ""
		if p.VolunteerPhone == "" {
			if kind == core.OfferPickup && slices.Contains(s.travel.Codes(), "driver_phone") {
				continue // its warning has the button
			}
			verb = "Add"
		}
		if len(shown) > 1 {
			whose = " " + cmp.Or(p.Volunteer, "the volunteer") + "’s"
		}
		n.offer(verb+whose+" number", func() { s.askDriversPhone(p) })
	}
	if kind != core.OfferPickup || len(shown) != 1 || !s.mayArrange() || s.landed() {
		return
	}
	if p := shown[0]; isOpen(p) && !p.Clearance.Stopped {
		n.offer("Change driver", func() { s.changeDriver(p) })
	}
}

// pairingLink opens the request for those who manage it, and the volunteer's offer for anyone else.
func (s *screen) pairingLink(p volunteers.PairingRow) fyne.CanvasObject {
	to := ui.ToID(ui.PageOffer, p.Offer)
	if s.detail.Mine && p.Side == core.SideGuest {
		to = ui.ToID(ui.PageWelcome, p.Pairing)
	}
	return xwidget.NewLink(cmp.Or(p.Volunteer, "A volunteer"), func() { s.desk.Go(to) })
}

func (s *screen) changeDriver(p volunteers.PairingRow) {
	driver := cmp.Or(p.Volunteer, "The driver")
	verb, effect, done := "Cancel pickup", " will no longer be expected at the airport", "The pickup has been cancelled."
	if p.State == core.PairingAsked {
		verb, effect, done = "Withdraw request", " will no longer be able to accept", "The request has been withdrawn."
	}
	s.desk.Ask(ui.Question{
		Title: "Change the driver for " + name(s.detail) + "?", Verb: verb + " and find a driver", Keep: "Go back", Destructive: true,
		Body: driver + effect + ", so make sure that they know. " +
			"There will be no pickup until another driver accepts, or you arrange a taxi.",
	}, func() {
		cancel := volunteers.TakeBackPairing{Pairing: p.Pairing, Reason: core.ReasonPlansChanged}
		s.desk.Act(cancel, done, func(command.Receipt) { s.find(core.OfferPickup) })
	})
}

func (s *screen) askDriversPhone(p volunteers.PairingRow) {
	phone := textOf(p.VolunteerPhone)
	ui.ActForm{
		Title: "Volunteer’s phone number", Body: "Check that they are happy for their number to be printed in the arrival pack.",
		Verb: "Save", Toast: "The number has been saved.", Fields: []*xwidget.Field{xwidget.NewField("Phone", "", phone)},
		Command: func() command.Command { return volunteers.GivePhone{Pairing: p.Pairing, Phone: phone.Text()} },
	}.Show(s.desk)
}

// wishesToMove returns a banner for each wish that has not been followed up.
func (s *screen) wishesToMove(d arrivals.ArrivalDetail) (banners []fyne.CanvasObject) {
	for _, p := range d.Pairings {
		if p.WantsToMove.IsZero() || !d.Mine {
			continue
		}
		told := fmt.Sprintf("They mentioned this to %s on %s. The host has not been told. Speak to the guest in private first.",
			cmp.Or(p.Volunteer, "their volunteer"), p.WantsToMove.Long())
		banners = append(banners, xwidget.NewBanner(xwidget.BannerWarning, name(d)+" wants to move", told,
			ui.CompactButton(xwidget.Secondary, "Mark as followed up", func() {
				s.desk.Act(volunteers.NoteWishToMove{Pairing: p.Pairing, Settled: true}, "This has been marked as followed up.", nil)
			})))
	}
	return banners
}

// optionalHelp returns the help for a step that can also be done without a volunteer. A private step has none, because
// every full computer can see a pairing.
func optionalHelp(step arrivals.PlannedStep) (core.OfferKind, bool) {
	kind, err := core.ParseOfferKind(step.Helper)
	required := kind == core.OfferPickup || kind == core.OfferBuddy
	return kind, err == nil && !step.Private && !required && slices.Contains(match.Kinds(), kind)
}
