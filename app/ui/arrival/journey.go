package arrival

import (
	"cmp"
	"fmt"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/pack"
)

// strip returns the four phases. Choosing one opens it.
func (s *screen) strip() fyne.CanvasObject {
	var steps []xwidget.JourneyStep
	for _, phase := range marketplace.Phases {
		p := s.journey.Progress(phase)
		step := xwidget.JourneyStep{Title: phase.Label(), Note: fmt.Sprintf("%d of %d done", p.Done, p.All-p.NotNeeded)}
		if p.NotNeeded > 0 {
			step.Note += fmt.Sprintf(", %d not needed", p.NotNeeded)
		}
		switch {
		case p.All == 0:
			step.Note = "No steps"
		case p.Done+p.NotNeeded == p.All:
			step.State = xwidget.StepDone
		case p.Late > 0:
			step.State, step.Note = xwidget.StepProblem, fmt.Sprintf("%s, %d late", step.Note, p.Late)
		case phase == s.journey.Pressing():
			step.State = xwidget.StepNow
		}
		steps = append(steps, step)
	}
	strip := xwidget.NewJourneyStrip()
	strip.Chosen = slices.Index(marketplace.Phases[:], s.phase)
	strip.OnChosen = func(i int) {
		s.phase, s.focus = marketplace.Phases[i], toggleKey
		s.show()
	}
	strip.SetSteps(steps...)
	return xwidget.NewCard(strip)
}

const toggleKey = "toggle"

// steps returns the open phase. A step that was ticked on this visit keeps its row, so that the next does not slip
// under the pointer.
func (s *screen) steps() fyne.CanvasObject {
	var rows, waived []fyne.CanvasObject
	for _, step := range s.journey.Steps {
		switch {
		case step.Phase != s.phase, step.Untracked && !s.showAll:
		case !step.Answered() || s.seenOpen[step.Key]:
			s.seenOpen[step.Key] = true
			rows = append(rows, s.step(step))
		case step.Status == marketplace.StatusNotNeeded:
			waived = append(waived, s.step(step))
		case s.showAll:
			rows = append(rows, s.step(step))
		}
	}
	if len(rows) == 0 {
		rows = append(rows, xwidget.NewText(xwidget.Muted, "There are no steps left in this phase."))
	}
	toggle := xwidget.NewChip(look.Icon{}, "Show all steps", func(on bool) {
		s.showAll, s.focus = on, toggleKey
		s.show()
	})
	toggle.On, s.targets[toggleKey] = s.showAll, toggle
	rows = append(rows, waived...)
	if !s.journey.Short {
		rows = append(rows, xwidget.NewText(xwidget.Caption, "* This step is required at every trust."))
	}
	return xwidget.NewTitledCard(s.phase.Label(), xwidget.Ruled(rows...), toggle)
}

var ownerWords = map[string]string{"hr": "HR", "arrival": "the new colleague", "pastoral": "pastoral support"}

func (s *screen) step(step marketplace.PlannedStep) fyne.CanvasObject {
	j, title := &s.journey, step.Title
	if step.Floor && !j.Short {
		title += "\u00a0*"
	}
	said := step.Note(j.Today)
	if !step.Answered() {
		said += " · " + cmp.Or(ownerWords[step.Who], step.Who)
	}
	if step.Private {
		said += " · private"
	}
	note, mark := xwidget.NewText(xwidget.Caption, said), xwidget.NewGlyph(look.IconClock, look.ColorSecondary, 20)
	switch {
	case step.Status == marketplace.StatusDone:
		mark = xwidget.NewGlyph(look.IconCheck, look.Success.Figure(), 20)
	case step.Answered():
		mark = xwidget.NewGlyph(look.IconInfo, look.ColorSecondary, 20)
	case step.Pressing():
		note.Color, mark = look.Danger.Figure(), xwidget.NewGlyph(look.IconWarning, look.ColorError, 20)
	}
	words := xwidget.VBox(0, xwidget.NewText(xwidget.Body, title), note)
	row := xwidget.Row(look.Space8, mark, xwidget.Grow(words))
	if !j.MayTick || s.detail.Closed || step.Known {
		return row
	}
	if way := j.WayTo(step.Key); way.Do != nil && !step.Answered() && !s.repeatsMainButton(way) {
		row.Add(s.act(step, way))
	}
	if kind, ok := optionalHelp(step); ok && j.Leads && !step.Answered() {
		find := ui.FindVolunteer(match.Need{Arrival: j.Arrival, Kind: kind})
		words.Add(xwidget.Row(0, xwidget.NewLink("Find a volunteer", func() { s.desk.Go(find) })))
	}
	if step.IsCheckIn() && step.Key == nextCheckIn(j) {
		words.Add(s.unansweredCalls())
	}
	more := compact(xwidget.Quiet, "More", func() { s.askStep(step) })
	s.targets[step.Key] = more
	row.Add(more)
	return row
}

// nextCheckIn returns the key of the first check-in that is still to do, once the person may have landed.
func nextCheckIn(j *marketplace.Journey) string {
	for _, step := range j.Steps {
		if step.IsCheckIn() && !step.Answered() && !step.Untracked && j.Lands.Date() <= j.Today {
			return step.Key
		}
	}
	return ""
}

func (s *screen) unansweredCalls() fyne.CanvasObject {
	box := xwidget.VBox(look.Space4)
	if tries := s.journey.Tries.Words(s.journey.Today); tries != "" {
		box.Add(xwidget.NewText(xwidget.Caption, tries))
	}
	box.Add(xwidget.Flow(look.Space8, ui.WayButtons(s.desk, s.journey.NoAnswerWays())...))
	return box
}

// act returns the button that gets a step done.
func (s *screen) act(step marketplace.PlannedStep, way marketplace.Way) fyne.CanvasObject {
	var do func()
	switch c := way.Do.(type) {
	case marketplace.NameTeam:
		do = func() { s.askTeam(c.Role) }
	case marketplace.RecordAnswers:
		do = s.askQuestions
	case marketplace.PlanNextHome:
		do = s.askHome
	case marketplace.TickStep:
		do = func() {
			s.focus = step.Key
			s.desk.Act(c, "The step has been marked as done.", nil)
		}
	}
	if do == nil || step.Key == "pack_sent" || step.Key == "pickup_arranged" {
		return ui.WayButtons(s.desk, []marketplace.Way{way})[0]
	}
	return compact(xwidget.Secondary, way.Label, do)
}

func compact(kind xwidget.ButtonKind, text string, do func()) *xwidget.Button {
	b := xwidget.NewButton(kind, text, do)
	b.Compact = true
	return b
}

func labelled(label, value string) fyne.CanvasObject {
	return xwidget.VBox(0, xwidget.NewText(xwidget.Caption, label), xwidget.NewText(xwidget.Body, value))
}

// team returns who answers for them.
func (s *screen) team() fyne.CanvasObject {
	rows := xwidget.VBox(look.Space16)
	for i, m := range s.journey.Team {
		role, verb := marketplace.TeamRole(i), "Add"
		if m.Named {
			verb = "Edit"
		}
		row := xwidget.Row(look.Space8, xwidget.Grow(labelled(role.Label(), m.Label())))
		if s.journey.Leads || s.journey.MayTick && role > marketplace.TeamPastoral {
			row.Add(compact(xwidget.Quiet, verb, func() { s.askTeam(role) }))
		}
		rows.Add(row)
	}
	if s.journey.PassOn {
		rows.Add(compact(xwidget.Secondary, "Share with new trust", func() {
			s.desk.Ask(ui.Question{
				Title: "Has this person agreed to share their information with their new trust?", Body: "The leads at their new trust will be " +
					"able to see this person’s questionnaire answers and private steps.", Verb: "Share information", Keep: "Not now",
			}, func() {
				s.desk.Act(marketplace.PassOnJourney{Arrival: s.journey.Arrival},
					s.desk.Sharing().WithDelay("You have given their new trust access to the information."), nil)
			})
		}))
	}
	for _, m := range s.journey.NotShared {
		rows.Add(xwidget.NewText(xwidget.Muted, marketplace.NotSharedWords(m, s.desk.Me().Person)))
		if s.journey.MayShareWith(m, s.desk.Me().Actor) {
			rows.Add(compact(xwidget.Secondary, "Share private answers", func() { s.askToShare(m) }))
		}
	}
	return xwidget.NewTitledCard("Their team", rows)
}

func (s *screen) askToShare(m marketplace.TeamMember) {
	s.desk.Ask(ui.Question{
		Title: "Share private answers with " + m.Name + "?", Verb: "Share answers", Keep: "Not now",
		Body: "They will be able to see this person’s worries and private steps. You cannot undo this.",
	}, func() {
		s.desk.Act(marketplace.ShareConfidences{Arrival: s.journey.Arrival, With: m.Person},
			s.desk.Sharing().WithDelay("You have given "+m.Name+" access to the private answers and steps."), nil)
	})
}

// asides returns the cards beside the steps. Answers, days and next home are for those who look after the newcomer.
func (s *screen) asides() []fyne.CanvasObject {
	j, cards := &s.journey, []fyne.CanvasObject{s.team()}
	card := func(title, verb string, edit func(), pairs ...string) *fyne.Container {
		rows := xwidget.VBox(look.Space16)
		for pair := range slices.Chunk(pairs, 2) {
			if pair[1] != "" {
				rows.Add(labelled(pair[0], pair[1]))
			}
		}
		cards = append(cards, xwidget.NewTitledCard(title, rows, compact(xwidget.Quiet, verb, edit)))
		return rows
	}
	if !j.MayTick {
		return cards
	}
	card("Questionnaire", "Edit answers", s.askQuestions, j.Answers.Pairs()...)
	var days []string
	for _, key := range marketplace.JourneyDays {
		days = append(days, marketplace.DayLabel(key), long(j.Days[key]))
	}
	days[1] = cmp.Or(days[1], "Not recorded (assumed to be a week after landing)")
	card("Key dates", "Edit dates", s.askDays, days...)
	if j.HasStages() {
		card("Registration", "Edit stage", s.askStage, "Stage", j.Stage.Label())
	}
	stayEnds := long(j.StayEnds)
	if j.Home.State == marketplace.HomeNotNeeded && len(s.detail.Bookings) == 0 { // their own home has no last day
		stayEnds = ""
	}
	home := card("Next home", "Edit plan", s.askHome, "Current stay ends", stayEnds, "Status", j.Home.State.Label(), "Moving date", long(j.Home.From),
		"Guarantor", j.Home.Guarantor.Label(), "Organisation", s.desk.Reference().OrganisationName(j.Home.Org))
	if !j.Leads || s.detail.Closed {
		return cards
	}
	if j.Home.State < marketplace.HomeFound || s.needsRoom() {
		home.Add(compact(xwidget.Secondary, "Has their own home", s.askOwnHome))
	}
	if src, ok := s.data.(pack.LetterSource); ok {
		home.Add(compact(xwidget.Secondary, "Save letter for an agent or bank", func() { s.createLetter(src) }))
	}
	return cards
}

// long returns a date in words; empty for none.
func long(d marketplace.Date) string {
	if d.IsZero() {
		return ""
	}
	return d.Long()
}
