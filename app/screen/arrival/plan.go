package arrival

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// tasksInRows says which row shows a kind of task. The others have a card of their own.
var tasksInRows = map[core.TaskKind]arrivals.Want{
	command.TaskPlaceArrival: arrivals.WantBed,
	command.TaskTwoBeds:      arrivals.WantBed,
	command.TaskCorrectStay:  arrivals.WantBed,
	command.TaskMeetArrival:  arrivals.WantPickup,
}

// addTasks adds a row's tasks. If nothing was ever arranged, the tag says it all and only the buttons are needed.
func (s *screen) addTasks(n *need, neverArranged bool) {
	for _, t := range s.detail.Tasks {
		if tasksInRows[t.Kind] != n.want {
			continue
		}
		ways := t.Ways()
		if neverArranged && len(ways) > 0 && isSearch(ways[0]) {
			for _, w := range ways[1:] {
				if !arrangesPickup(w) { // the row asks who will meet them
					n.offer(w.Label, s.follow(w))
				}
			}
			continue
		}
		if t.Kind == command.TaskPlaceArrival && s.awaitsFirstHost() {
			t.Title = "" // it would only repeat the landing and the tag
		}
		if slices.Contains(s.travel.Codes(), "host_not_told") && s.hostCall() != nil && slices.ContainsFunc(ways, proposesDates) {
			ways, t.Detail, n.searches = nil, "", true // the call to the host has them all
		}
		buttons := ui.WayButtons(s.desk, ways)
		for i, w := range ways {
			if _, opensThisPage := w.Do.(arrivals.ChangeArrival); opensThisPage {
				buttons[i] = ui.CompactButton(xwidget.Secondary, "Change arrival date", func() { s.editAt("date") })
			} else if arrangesPickup(w) {
				buttons[i] = ui.CompactButton(xwidget.Secondary, forms.PickupLabel, s.askPickup)
			}
		}
		// The main action has the focus, so it must not be one that a stray Enter would carry out.
		if n.next == nil && len(ways) > 0 && ways[0].Open && n.status.State != arrivals.ProvisionAsked {
			n.next, _ = buttons[0].(*xwidget.Button)
		}
		n.hasFold = n.hasFold || t.Why != ""
		n.searches = n.searches || slices.ContainsFunc(ways, isSearch)
		n.tasks, n.warns = append(n.tasks, task(t, buttons)), true
	}
}

func (s *screen) awaitsFirstHost() bool {
	d := &s.detail
	return len(d.Bookings) == 1 && d.BedState == core.StateRequested && d.BedGap.All && d.BedGap.Cause == command.CauseNone
}

// isSearch reports whether a way only opens the search for a room or a volunteer.
func isSearch(w command.Way) bool {
	switch c := w.Do.(type) {
	case bookings.RequestBooking:
		return c.Room.IsZero() && c.Booking.IsZero() && c.Instead.IsZero()
	case volunteers.AskVolunteer:
		return c.Offer.IsZero() && c.Instead.IsZero()
	}
	return false
}

func proposesDates(w command.Way) bool {
	_, ok := w.Do.(bookings.ProposeChange)
	return ok
}

func task(t command.Task, buttons []fyne.CanvasObject) fyne.CanvasObject {
	title := xwidget.NewText(xwidget.Strong, t.Title)
	detail := xwidget.NewText(xwidget.Muted, t.Detail)
	title.Hidden, detail.Hidden = t.Title == "", t.Detail == ""
	return xwidget.VBox(look.Space4,
		title,
		detail,
		ui.TaskWhy(t),
		xwidget.Flow(look.Space8, buttons...))
}

// otherTasks shows what is wrong and belongs to no row.
func (s *screen) otherTasks() fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, t := range s.detail.Tasks {
		if tasksInRows[t.Kind] == "" {
			rows = append(rows, task(t, ui.WayButtons(s.desk, t.Ways())))
		}
	}
	for _, lack := range s.stayLacks() {
		title, ways := lack.Title(), []command.Way{lack.Way}
		if lack.Want == arrivals.WantContact {
			title = joined(". ", title, s.journey.Tries.Words(s.journey.Today))
			ways = append(ways, s.journey.NoAnswerWays()...)
		}
		rows = append(rows, parts.Line(xwidget.NewText(xwidget.Strong, title), ui.WayButtons(s.desk, ways)...))
	}
	for i, row := range rows {
		rows[i] = xwidget.Row(look.Space8, xwidget.NewGlyph(look.IconWarning, look.ColorError, 24), xwidget.Grow(row))
	}
	return parts.Card(rows...)
}

func (s *screen) stayLacks() []arrivals.Lack {
	if !s.journey.MayTick {
		return nil
	}
	return s.journey.StayLacks()
}

// addArranged adds the bed or pickup that was arranged outside Settle.
func (s *screen) addArranged(n *need) {
	for _, a := range s.detail.Arranged {
		if (a.Gap == core.GapPickup) == (n.want == arrivals.WantPickup) {
			n.tasks = append(n.tasks, s.arranged(a))
		}
	}
}

func (s *screen) arranged(a core.Arrangement) fyne.CanvasObject {
	d := &s.detail
	words := xwidget.VBox(0, xwidget.NewText(xwidget.Body, d.ArrangedWords(a)))
	remove := command.Way{Label: "Remove", Do: arrivals.Unarrange{Arrival: d.Arrival, Gap: a.Gap, Said: a.Said}}
	if price := d.PlaceOf(a.Said).Price(); price != "" {
		words.Add(xwidget.NewText(xwidget.Caption, price))
	}
	buttons := []fyne.CanvasObject{s.changeStayButton(a)}
	if a.Gap == core.GapPickup && a.Days.From == d.At.Date() {
		if who := s.whoMeets(); who != "" {
			words.Add(xwidget.NewText(xwidget.Body, who))
		}
		remove.Do = command.Batch{Commands: []command.Command{remove.Do, arrivals.RemoveTaxi(d.Arrival)}}
		if d.Mine {
			buttons = append(buttons, ui.CompactButton(xwidget.Quiet, "Edit pickup", s.askPickup))
		}
	}
	if d.Mine {
		buttons = append(buttons, ui.CompactButton(xwidget.Quiet, remove.Label, s.removing(a, s.follow(remove))))
	}
	return parts.Line(words, buttons...)
}

// removing first says who is still expecting to meet the guest, because their details go with the arrangement.
func (s *screen) removing(a core.Arrangement, remove func()) func() {
	p := &s.detail.Personal
	if a.Gap != core.GapPickup || p.MakesOwnWay() || p.TaxiWords()+p.MeeterWords() == "" || s.landed() {
		return remove
	}
	body := "Tell " + cmp.Or(p.TaxiWords(), p.MeeterWords()) + " that they are no longer needed. Settle does not contact them."
	question := ui.Question{Title: "Remove this pickup?", Body: body, Verb: "Remove pickup", Keep: "Go back", Destructive: true}
	return func() { s.desk.Ask(question, remove) }
}

func (s *screen) whoMeets() string {
	p := &s.detail.Personal
	switch {
	case p.TaxiWords() != "":
		return "Taxi: " + p.TaxiWords()
	case p.MakesOwnWay():
		return "Making their own way"
	case p.MeeterWords() != "":
		return "Met by " + p.MeeterWords()
	case s.detail.At.Date() < core.DateOf(s.desk.Now()):
		return ""
	}
	return "Their pack does not say who will meet them"
}

func arrangesPickup(w command.Way) bool {
	c, ok := w.Do.(arrivals.Arrange)
	return ok && c.Gap == core.GapPickup
}

func (s *screen) askPickup() {
	dialog := forms.Pickup{Arrival: s.detail.Arrival}
	if !s.detail.PickupArranged { // a search finds nobody until that is removed
		dialog.FindVolunteer = func() { s.find(core.OfferPickup) }
	}
	dialog.Open(s.desk, s.data)
}
