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
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/command"
)

// strip returns the four phases. Choosing one opens it.
func (s *screen) strip() fyne.CanvasObject {
	var steps []xwidget.JourneyStep
	for _, phase := range arrivals.Phases {
		p := s.journey.Progress(phase)
		step := xwidget.JourneyStep{Title: phase.Label(), Note: fmt.Sprintf("%d of %d done", p.Done, p.All-p.NotNeeded)}
		if p.NotNeeded > 0 {
			step.Note += fmt.Sprintf(", %d not needed", p.NotNeeded)
		}
		step.Note += notRecordedWords(p.NotRecorded)
		switch {
		case p.All == 0 && p.NotRecorded > 0:
			step.Note = "Not recorded"
		case p.All == 0:
			step.Note = "No steps"
		case p.Done+p.NotNeeded == p.All+p.NotRecorded:
			step.State = xwidget.StepDone
		case p.Late > 0:
			step.State, step.Note = xwidget.StepProblem, fmt.Sprintf("%s, %d late", step.Note, p.Late)
		case phase == s.journey.Pressing():
			step.State = xwidget.StepNow
		}
		steps = append(steps, step)
	}
	strip := xwidget.NewJourneyStrip()
	strip.Chosen = slices.Index(arrivals.Phases[:], s.phase)
	strip.OnChosen = func(i int) {
		s.phase, s.focus = arrivals.Phases[i], firstInPhase
		s.show()
	}
	strip.SetSteps(steps...)
	return strip
}

// The focus targets inside "All steps", which may repeat a step from above it.
const (
	inAllSteps   = "all steps: "
	firstInPhase = "first in phase"
)

// awaitedCall returns the first call if it is the user's to make now, or nil.
func (s *screen) awaitedCall() *arrivals.PlannedStep {
	if !s.journey.MayTick || s.journey.LeftToOthers || s.detail.Closed {
		return nil
	}
	return s.journey.AwaitedCall()
}

// firstCall goes above the guest's plans, because it is how a lead learns that they are safe.
func (s *screen) firstCall() fyne.CanvasObject {
	call := s.awaitedCall()
	if call == nil {
		return nil
	}
	who := cmp.Or(s.detail.Personal.Given, name(s.detail))
	return parts.Card(parts.Head("Phone "+who, ""), s.step(*call, call.Key))
}

// steps shows every step that is late, and the next few of the current phase. A step that was ticked on this visit keeps
// its row, so that the next does not slip under the pointer.
func (s *screen) steps() fyne.CanvasObject {
	const mostAhead = 4
	j, phase := &s.journey, s.journey.Pressing()
	homeIsATask := slices.ContainsFunc(s.stayLacks(), func(l arrivals.Lack) bool { return l.Want == arrivals.WantNextHome })
	var rows []fyne.CanvasObject
	ahead := 0
	for _, step := range j.Steps {
		isHomeTask := step.Key == "next_home" && homeIsATask
		isAwaitedCall := step.Key == catchup.First && s.awaitedCall() != nil
		isAbove := hasRow(step.Key) || isHomeTask || isAwaitedCall
		if isAbove || j.Stopped {
			continue
		}
		open := step.Phase == phase && !step.Answered() && !step.Untracked && !step.NotRecorded
		if open && !step.Pressing() && (step.Due.IsZero() || step.Due >= j.Today) {
			ahead++
		}
		if step.Pressing() || open && ahead <= mostAhead || s.seenOpen[step.Key] {
			s.seenOpen[step.Key] = true
			rows = append(rows, s.step(step, step.Key))
		}
	}
	if len(rows) > 0 {
		rows = slices.Insert(rows, 0, parts.Head("Next steps", ""))
	}
	return parts.Card(append(rows, s.folds.New("steps", "All steps: "+s.progress(), s.allSteps))...)
}

func (s *screen) progress() string {
	var done, needed, unknown int
	for _, phase := range arrivals.Phases {
		p := s.journey.Progress(phase)
		done += p.Done
		needed += p.All - p.NotNeeded
		unknown += p.NotRecorded
	}
	return fmt.Sprintf("%d of %d done", done, needed) + notRecordedWords(unknown)
}

func notRecordedWords(steps int) string {
	if steps == 0 {
		return ""
	}
	return fmt.Sprintf(", %d not recorded", steps)
}

func (s *screen) allSteps() fyne.CanvasObject {
	rows := []fyne.CanvasObject{s.strip(), xwidget.NewRule()}
	var optional []arrivals.PlannedStep
	for _, step := range s.journey.Steps {
		if step.Phase != s.phase {
			continue
		}
		if step.Untracked { // the phase's count leaves it out
			optional = append(optional, step)
			continue
		}
		if step.Floor && !s.journey.Short {
			step.Title += "\u00a0*"
		}
		rows = append(rows, s.step(step, inAllSteps+step.Key))
		s.targets[firstInPhase] = cmp.Or(s.targets[firstInPhase], s.targets[inAllSteps+step.Key])
	}
	if !s.journey.Short {
		rows = append(rows, xwidget.NewText(xwidget.Caption, "* This step is required at every trust."))
	}
	if len(optional) > 0 {
		rows = append(rows, s.folds.New("optional steps", "Optional steps", func() fyne.CanvasObject { return s.optionalSteps(optional) }))
	}
	return xwidget.VBox(12, rows...)
}

func (s *screen) optionalSteps(steps []arrivals.PlannedStep) fyne.CanvasObject {
	rows := xwidget.VBox(12)
	for _, step := range steps {
		rows.Add(s.step(step, inAllSteps+step.Key))
	}
	return rows
}

var ownerWords = map[string]string{"hr": "HR", "arrival": "the new colleague", "pastoral": "pastoral support"}

// step shows one step. Its last button becomes the focus target with that key.
func (s *screen) step(step arrivals.PlannedStep, target string) fyne.CanvasObject {
	j := &s.journey
	said := step.Note(j.Today)
	if !step.Answered() {
		said += " · " + cmp.Or(ownerWords[step.Who], step.Who)
	}
	if step.Private {
		said += " · private"
	}
	note, mark := xwidget.NewText(xwidget.Caption, said), xwidget.NewGlyph(look.IconClock, look.ColorSecondary, 20)
	switch {
	case step.Status == arrivals.StatusDone:
		mark = xwidget.NewGlyph(look.IconCheck, look.Success.Figure(), 20)
	case step.Answered(), step.NotRecorded:
		mark = xwidget.NewGlyph(look.IconInfo, look.ColorSecondary, 20)
	case step.Pressing():
		note.Color, mark = look.Danger.Figure(), xwidget.NewGlyph(look.IconWarning, look.ColorError, 20)
	}
	words := xwidget.VBox(0, xwidget.NewText(xwidget.Body, step.Title), note)
	row := xwidget.Row(look.Space8, mark, xwidget.Grow(words))
	if !j.MayTick || s.detail.Closed || step.Known {
		return xwidget.Static(row)
	}
	if way := j.WayTo(step.Key); way.Do != nil && !step.Answered() {
		row.Add(s.act(step, way, target))
	}
	offersHelp := strings.HasPrefix(target, inAllSteps) || step.Who == "volunteer" || slices.Contains(j.Answers.Help(), step.Helper)
	if kind, ok := optionalHelp(step); ok && offersHelp && j.Leads && !step.Answered() {
		words.Add(xwidget.NewLink("Find a volunteer", func() { s.find(kind) }))
	}
	if step.IsCheckIn() && step.Key == nextCheckIn(j) {
		words.Add(s.unansweredCalls())
	}
	s.targets[target] = ui.CompactButton(xwidget.Quiet, "Update", func() { s.askStep(step) })
	row.Add(s.targets[target])
	return xwidget.Static(row)
}

// nextCheckIn returns the key of the first check-in that is still to do, once the person may have landed.
func nextCheckIn(j *arrivals.Journey) string {
	for _, step := range j.Steps {
		if step.IsCheckIn() && !step.Answered() && !step.Untracked && !step.NotRecorded && j.Lands.Date() <= j.Today {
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
func (s *screen) act(step arrivals.PlannedStep, way command.Way, target string) fyne.CanvasObject {
	if catchup.IsCall(step.Key) && s.journey.Lands.Date() <= s.journey.Today {
		return ui.CompactButton(xwidget.Quiet, catchup.Label(step.Key), func() {
			s.focus = target
			forms.OpenGuestCall(s.desk, s.data, s.journey.Arrival, step.Key)
		})
	}
	var do func()
	switch c := way.Do.(type) {
	case arrivals.NameTeam:
		do = func() { s.askTeam(c.Role) }
	case arrivals.RecordAnswers:
		do = s.askQuestions
	case arrivals.PlanNextHome:
		do = s.askHome
	case arrivals.TickStep:
		do = func() {
			s.focus = target
			s.desk.Act(c, "The step has been marked as done.", nil)
		}
	}
	if do == nil || step.Key == "pack_sent" || step.Key == "pickup_arranged" {
		do = s.follow(way)
	}
	return ui.CompactButton(xwidget.Quiet, way.Label, do)
}
