package volunteering

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

var contactLabels = [...]string{
	core.ContactInPerson: "We met",
	core.ContactCall:     "We spoke",
	core.ContactMessage:  "We messaged",
	core.ContactMissed:   "I tried but got no reply",
}

type buttonRow []fyne.CanvasObject

func (r *buttonRow) add(kind xwidget.ButtonKind, label string, pressed func()) {
	*r = append(*r, ui.CompactButton(kind, label, pressed))
}

// hasFlightMoved reports whether a driver has yet to say if they can meet a new landing.
func (s *screen) hasFlightMoved(p volunteers.PairingRow) bool {
	return p.State == core.PairingAccepted && !p.Lands.IsZero() && core.LandedBy(p.Lands) > core.InstantOf(s.desk.Now())
}

// volunteerButtons returns what a volunteer can do, or a lead on their behalf.
func (s *screen) volunteerButtons(g group, accept xwidget.ButtonKind) (row buttonRow) {
	for _, p := range g {
		if !s.hasFlightMoved(p) {
			continue
		}
		label := "I can still go"
		if !isOwn(s.desk.Me(), p) {
			label = "Driver can still go"
		}
		if len(g) > 1 {
			label += " for " + p.Guest
		}
		row.add(xwidget.Secondary, label, func() {
			s.act(volunteers.StillGo{Pairing: p.Pairing, Lands: p.Lands, Airport: p.Airport}, "The pickup has been moved to the new landing.")
		})
	}
	row = append(row, s.coverButton(g[0])...)
	switch p := g[0]; {
	case !isOpen(p):
		row.add(xwidget.Secondary, "View offer", func() { s.desk.Go(ui.ToID(ui.PageOffer, p.Offer)) })
	case needsAnswer(p):
		row.add(accept, "Accept", func() { s.accept(g) })
		row.add(xwidget.Secondary, "Decline", func() { s.decline(g) })
	case s.isPast(p):
		row.add(xwidget.Secondary, "Record what happened", func() { s.recordOutcome(g) })
	case p.Kind != core.OfferPickup && !p.Consented && len(g) == 1:
		row = s.supportButtons(p)
	default:
		switch {
		case p.Kind == core.OfferPickup && g.driverPhone() == "":
			row.add(xwidget.Secondary, "Add phone number", func() { s.givePhone(g) })
		case p.Kind == core.OfferPickup:
			row.add(xwidget.Quiet, "Change phone number", func() { s.givePhone(g) })
		}
		row.add(xwidget.Quiet, "Stop helping", func() { s.stop(g) })
	}
	return append(row, s.separateButton(g)...)
}

func (s *screen) separateButton(g group) (row buttonRow) {
	if len(g) > 1 {
		row.add(xwidget.Quiet, "Show separately", func() {
			for _, p := range g {
				s.separate[p.Pairing] = true
			}
			s.reload()
		})
	}
	return row
}

// coverButton lets a lead confirm a match that is waiting for a colleague's computer.
func (s *screen) coverButton(p volunteers.PairingRow) buttonRow {
	if p.Cover.Do == nil {
		return nil
	}
	return ui.WayButtons(s.desk, []command.Way{p.Cover})
}

func (s *screen) supportButtons(p volunteers.PairingRow) (row buttonRow) {
	var other *xwidget.Button
	if !p.Kind.OneOff() {
		// The button names the way they were last in touch, so that one press records nothing unseen.
		last, _ := lastContact(p)
		if last.On.IsZero() {
			last.How = core.ContactCall
		}
		if last.On != s.today() {
			row.add(xwidget.Secondary, contactLabels[last.How]+" today", func() {
				s.act(volunteers.LogContact{Pairing: p.Pairing, How: last.How}, "The contact has been recorded.")
			})
		}
		if s.isContactDue(p) {
			row.add(xwidget.Quiet, "I had no reply", func() {
				s.act(volunteers.LogContact{Pairing: p.Pairing, How: core.ContactMissed}, "You have recorded that you had no reply.")
			})
		}
		other = xwidget.NewButton(xwidget.Quiet, "Record other contact", func() { s.logContact(p) })
	}
	move := xwidget.NewButton(xwidget.Quiet, "Request a room move", func() { s.noteWishToMove(p) })
	if !p.WantsToMove.IsZero() {
		move = xwidget.NewButton(xwidget.Quiet, "Withdraw move request", func() {
			s.act(volunteers.NoteWishToMove{Pairing: p.Pairing, Settled: true}, "You have recorded that they no longer want to move.")
		})
	}
	var finish *xwidget.Button
	// A buddy who ends early is replaced, which is what Stop says.
	if n := p.Week(s.today()); n > buddyWeeks || n > 0 && p.Kind != core.OfferBuddy {
		finish = xwidget.NewButton(xwidget.Quiet, "Mark as finished", func() { s.finish(p) })
	}
	row.add(xwidget.Quiet, "Stop helping", func() { s.stop(group{p}) })
	more := xwidget.NewMoreButton(other, move, finish)
	more.Compact = true
	return append(row, more)
}

// leadButtons returns what a lead can do with arranged help.
func (s *screen) leadButtons(g group) (row buttonRow) {
	p := g[0]
	row = s.coverButton(p)
	if thanks.Helped(p.State) && isLead(s.desk.Me()) && !isOwn(s.desk.Me(), p) {
		row.add(xwidget.Primary, "Thank the volunteer", forms.Thank(s.desk, func(ctx context.Context) (thanks.Email, error) {
			return thanks.Volunteer(ctx, s.data, p.Pairing)
		}))
	}
	switch {
	case p.Side == core.SideGuest && p.State == core.PairingDone && len(g) == 1:
		row.add(xwidget.Secondary, "It did not take place", func() { s.correctOutcome(p) })
	case p.Side != core.SideGuest || !isOpen(p):
	case p.State == core.PairingAsked:
		row.add(xwidget.Secondary, "Withdraw request", func() { s.withdraw(g, "Withdraw this request?", "Withdraw request") })
	case s.isPast(p):
		row.add(xwidget.Secondary, "Record what happened", func() { s.recordOutcome(g) })
	default:
		if !p.Kind.OneOff() {
			row.add(xwidget.Secondary, "Record contact", func() { s.logContact(p) })
		}
		if p.Week(s.today()) > 0 {
			row.add(xwidget.Secondary, "Mark as finished", func() { s.finish(p) })
		}
		row.add(xwidget.Secondary, "Cancel help", func() { s.withdraw(g, "Cancel this help?", "Cancel help") })
	}
	if p.Side == core.SideGuest && waiting.IsOuting(p.Kind) && isOpen(p) && !s.isPast(p) {
		row.add(xwidget.Secondary, "Change time", func() { s.changeTime(g) })
	}
	row = append(row, s.separateButton(g)...)
	if p.MayAnswer && isOpen(p) {
		row.add(xwidget.Secondary, "Act on their behalf", func() { s.desk.Go(ui.ToID(ui.PageWelcome, p.Pairing).Set("view", viewMine)) })
	}
	if p.Side == core.SideGuest && len(g) == 1 {
		row.add(xwidget.Quiet, "View arrival", func() { s.desk.Go(ui.ToID(ui.PageArrival, p.Arrival)) })
	}
	row.add(xwidget.Quiet, "View offer", func() { s.desk.Go(ui.ToID(ui.PageOffer, p.Offer)) })
	return row
}

func (s *screen) stop(g group) {
	s.desk.Ask(ui.Question{
		Title: "Stop helping " + g.names() + "?", Verb: "Stop helping", Keep: "Go back", Destructive: true,
		Body: "You do not need to give a reason. Settle will look for another volunteer if one is still needed.",
	}, func() {
		s.act(g.command(func(id core.ID) command.Command { return volunteers.StopHelping{Pairing: id} }),
			"You have stopped helping. Thank you for letting us know.")
	})
}

func (s *screen) noteWishToMove(p volunteers.PairingRow) {
	s.desk.Ask(ui.Question{
		Title: "Does " + p.Guest + " want to move to another room?", Verb: "Tell their lead", Keep: "Go back",
		Body: "Their recruitment lead will see this in Settle. Their host will not be told, and no reason is recorded. " +
			"If it is urgent, phone their lead as well.",
	}, func() {
		s.act(volunteers.NoteWishToMove{Pairing: p.Pairing}, "Their recruitment lead will see that they want to move. "+
			"Their host will not be told.")
	})
}

// reasonLabel rewords the reason whose usual label is about a room.
func reasonLabel(r core.Reason) string {
	if r == core.ReasonNotSuitable {
		return "Not the right match, so another volunteer is needed"
	}
	return r.Label()
}

func (s *screen) withdraw(g group, title, verb string) {
	reasons := []core.Reason{
		core.ReasonPlansChanged, core.ReasonArrivalDelayed, core.ReasonArrivalCancelled,
		core.ReasonNotSuitable, core.ReasonAddedByMistake, core.ReasonOther,
	}
	var labels []string
	for _, r := range reasons {
		labels = append(labels, reasonLabel(r))
	}
	reason := radioButtons(labels...)
	body := g.title() + ". The volunteer will no longer be expected to help."
	if g.isOuting() {
		body += " To remove only one person, go back and select “Show separately”."
	}
	ui.ActForm{
		Title: title, Body: body, Verb: verb,
		Toast: "This help has been cancelled. Check Home in case you need to tell the volunteer.", Fields: []*xwidget.Field{xwidget.NewField("Reason", "", reason)},
		Command: func() command.Command {
			return g.command(func(id core.ID) command.Command {
				if reasons[reason.Selected] == core.ReasonNotSuitable {
					return waiting.Replace{Pairing: id, Unsuited: true}
				}
				return volunteers.TakeBackPairing{Pairing: id, Reason: reasons[reason.Selected]}
			})
		},
	}.Show(s.desk)
}

func (s *screen) recordOutcome(g group) {
	outcomes := []core.PairingState{core.PairingDone, core.PairingNotDone}
	outcome := radioButtons("Yes", "No")
	fields := []*xwidget.Field{xwidget.NewField("Did the help take place?", "", outcome)}
	who, came := g.attendance()
	if g.isOuting() {
		fields = append(fields, who)
	}
	s.showWithDate(ui.ActForm{
		Title: "Record what happened", Body: g.title() + ".", Verb: "Save", Toast: "Thank you. This has been saved.",
		Fields: fields,
	}, g[0].At.Date(), func(on core.Date) command.Command {
		return g.command(func(id core.ID) command.Command {
			if !came(id) {
				return volunteers.FinishPairing{Pairing: id, To: core.PairingNotDone, On: on}
			}
			return volunteers.FinishPairing{Pairing: id, To: outcomes[outcome.Selected], On: on}
		})
	})
}

func (s *screen) correctOutcome(p volunteers.PairingRow) {
	s.desk.Ask(ui.Question{
		Title: "Record that this help did not take place?", Verb: "Save correction", Keep: "Go back", Destructive: true,
		Body: group{p}.title() + ". Reports will no longer count this help. You cannot undo this.",
	}, func() {
		on := min(p.At.Date(), s.today())
		s.act(volunteers.FinishPairing{Pairing: p.Pairing, To: core.PairingNotDone, On: on}, "The correction has been saved.")
	})
}

func (s *screen) finish(p volunteers.PairingRow) {
	s.showWithDate(ui.ActForm{
		Title: "Mark this help as finished?", Verb: "Mark as finished", Toast: "Thank you. This has been marked as finished.",
		Body: "Only continue if " + p.Guest + " no longer needs this help. Settle will not look for another volunteer.",
	}, s.today(), func(on core.Date) command.Command {
		return volunteers.FinishPairing{Pairing: p.Pairing, To: core.PairingEnded, On: on}
	})
}

func (s *screen) logContact(p volunteers.PairingRow) {
	how := radioButtons(contactLabels[:]...)
	s.showWithDate(ui.ActForm{
		Title: "Record contact with " + p.Guest, Verb: "Record contact", Toast: "The contact has been recorded.",
		Body:   "Settle never records what you talked about.",
		Fields: []*xwidget.Field{xwidget.NewField("How were you in touch?", "", how)},
	}, s.today(), func(on core.Date) command.Command {
		return volunteers.LogContact{Pairing: p.Pairing, On: on, How: core.ContactKind(how.Selected)}
	})
}

// showWithDate shows a form that ends with a date no later than today.
func (s *screen) showWithDate(form ui.ActForm, proposed core.Date, commandFor func(core.Date) command.Command) {
	date := xwidget.NewDateField(nil)
	date.Max, date.Now = s.today().Time(), s.desk.Now
	date.SetValue(proposed.Time())
	field := xwidget.NewField("Date", "Enter today’s date or an earlier date", date)
	form.Fields = append(form.Fields, field)
	form.Command = func() command.Command {
		if on, err := date.Value(); field.Check(err) {
			return commandFor(ui.DateOf(on))
		}
		return nil
	}
	form.Show(s.desk)
}

// radioButtons returns a choice with the first label selected.
func radioButtons(labels ...string) *xwidget.RadioGroup {
	choice := xwidget.NewRadioGroup(xwidget.Options(labels...), nil)
	choice.SetValue(choice.Options[0].Value)
	return choice
}

// act runs a command and reloads.
func (s *screen) act(c command.Command, toast string) {
	s.desk.Act(c, toast, func(command.Receipt) { s.reload() })
}
