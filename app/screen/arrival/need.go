package arrival

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// need is a row of the summary. It takes in the tasks, steps and travel checks that are about the same thing.
type need struct {
	icon   look.Icon
	label  string
	want   arrivals.Want
	status arrivals.Provided

	lines   []fyne.CanvasObject
	buttons []fyne.CanvasObject // beside the lines
	tasks   []fyne.CanvasObject // under them, each with its own buttons
	checks  []fyne.CanvasObject // last, each with the button that fixes it
	next    *xwidget.Button     // what to press if this is the first row that needs work

	searches bool // one of the tasks has a button that finds a room or a driver
	hasFold  bool
	warns    bool // among its lines or tasks
}

// stepsInRows are the steps that a row stands for, in the order in which they are done.
var stepsInRows = map[arrivals.Want][]string{
	arrivals.WantBed:    {"bed_booked", "bed_confirmed"},
	arrivals.WantPickup: {"pickup_arranged"},
	arrivals.WantBuddy:  {"buddy_named"},
	arrivals.WantPack:   {core.StepPack},
}

func hasRow(step string) bool {
	for _, keys := range stepsInRows {
		if slices.Contains(keys, step) {
			return true
		}
	}
	return false
}

func (n *need) isBlank() bool { return len(n.lines)+len(n.buttons)+len(n.tasks)+len(n.checks) == 0 }

func (n *need) isMet() bool { return n.status.State >= arrivals.ProvisionDone }

func (n *need) needsWork() bool { return n.warns || !n.isMet() || len(n.buttons)+len(n.checks) > 0 }

func (n *need) say(style xwidget.TextStyle, words string) {
	if words != "" {
		n.lines = append(n.lines, xwidget.NewText(style, words))
	}
}

func warning(words string) fyne.CanvasObject {
	text := xwidget.NewText(xwidget.Caption, words)
	text.Color = look.Danger.Figure()
	return text
}

// warn adds a problem that the row's own buttons deal with.
func (n *need) warn(words string) { n.lines, n.warns = append(n.lines, warning(words)), true }

// offer adds something that the user may want to do.
func (n *need) offer(label string, do func()) {
	n.buttons = append(n.buttons, ui.CompactButton(xwidget.Quiet, label, do))
}

// urge adds what has to be done next.
func (n *need) urge(label string, do func()) {
	button := ui.CompactButton(xwidget.Secondary, label, do)
	n.buttons = append(n.buttons, button)
	n.next = cmp.Or(n.next, button)
}

func (n *need) tag() *xwidget.Tag { return xwidget.NewTag(standing.NeedTag(n.want, n.status)) }

func (n *need) tagWidth() float32 { return n.tag().MinSize().Width + look.Space4 }

func (n *need) row(tagWidth float32) fyne.CanvasObject {
	const labelWidth, wordsLeast = 56, 170
	body := xwidget.WithActions(wordsLeast, xwidget.VBox(0, n.lines...), n.buttons...)
	under := slices.Concat(n.tasks, n.checks)
	switch {
	case len(under) == 0:
	case len(n.lines)+len(n.buttons) == 0:
		body = xwidget.VBox(look.Space8, under...)
	default:
		body = xwidget.VBox(look.Space8, slices.Insert(under, 0, body)...)
	}
	row := xwidget.Row(look.Space8,
		xwidget.NewGlyph(n.icon, look.ColorLink, 24),
		xwidget.Sized(labelWidth, xwidget.NewText(xwidget.Strong, n.label)),
		xwidget.Sized(tagWidth, xwidget.Row(0, n.tag())),
		xwidget.Grow(body))
	if n.hasFold {
		return row
	}
	return xwidget.Static(row)
}

// addDue says when the row's next step is due.
func (s *screen) addDue(n *need) {
	for _, key := range stepsInRows[n.want] {
		step := s.journey.Step(key)
		if step == nil || step.Answered() || step.Untracked || s.journey.Stopped {
			continue
		}
		due := step.Note(s.journey.Today)
		if n.status.State != arrivals.ProvisionMissing && step.Changed == "" { // or the host or volunteer would seem late
			due = "This step is " + strings.ToLower(due)
		}
		dueBeforeAdded := !step.Due.IsZero() && step.Due < s.journey.Today && step.Chased.IsZero()
		if step.Pressing() {
			n.warn(due)
		} else if n.status.State == arrivals.ProvisionMissing && !dueBeforeAdded {
			n.say(xwidget.Caption, due)
		}
		return
	}
}

func (s *screen) follow(w command.Way) func() { return ui.WayButton(s.desk, w).OnTapped }

// readiness is the state of a need that has no gaps.
func (s *screen) readiness(want arrivals.Want) arrivals.Provided {
	return s.journey.Readiness(nil, core.InstantOf(s.desk.Now()))[want]
}

func (s *screen) pack() *need {
	n := &need{icon: look.IconMail, label: "Pack", want: arrivals.WantPack, status: s.readiness(arrivals.WantPack)}
	step := s.journey.Step(core.StepPack)
	switch {
	case step == nil: // the trust does not use this step
		n.status = notRecorded
	case step.Confirmed:
		n.say(xwidget.Body, "Sent before Settle")
	case step.Status == arrivals.StatusDone:
		n.say(xwidget.Body, joined(" by ", "Sent on "+s.day(step.On), step.ByName))
	case !step.Answered() && step.Changed == "" && s.landed():
		n.status = notRecorded
	}
	s.addChecks(n)
	s.addDue(n)
	create := func() { s.desk.Go(ui.ToID(ui.PagePack, s.detail.Arrival)) }
	switch {
	case !s.mayArrange():
	case n.isMet():
		n.offer("Create pack", create)
	default:
		n.urge("Create pack", create)
	}
	return n
}

var (
	notRecorded = arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: "None recorded"}
	unavailable = arrivals.Provided{State: arrivals.ProvisionMissing, Label: standing.Word(standing.RequestUnavailable)}
)
