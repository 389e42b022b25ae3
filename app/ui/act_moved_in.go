package ui

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// pendingAct is a command on its way through [Shell.Try].
type pendingAct struct {
	command command.Command
	toast   string
	done    func(command.Receipt)
	failed  func(error)
}

// withQuestions reads which stays a command would change although nobody has recorded whether they began.
func (s *Shell) withQuestions(c command.Command, next func([]probable.Question)) {
	plain := caution.Plain(c)
	if !probable.RaisesQuestions(plain) {
		next(nil)
		return
	}
	s.o.Work.Start(func(ctx context.Context) {
		questions, err := probable.Questions(ctx, s.o.Store, plain)
		LogFailure(plain, err) // the command goes ahead, and a task asks instead
		s.o.Work.Deliver(func() { next(questions) })
	})
}

// askIfMovedIn is for a command that has no form in which to ask.
func (s *Shell) askIfMovedIn(a pendingAct, questions []probable.Question) {
	part := newMovedInPart(s)
	part.show(questions)
	answered := false
	proceed := func() bool {
		var plan probable.AnswerPlan
		if plan, answered = part.plan(a.command); answered {
			s.carryOut(a, plan)
		}
		return answered
	}
	d := xwidget.NewDialog("Before you continue", part.box,
		xwidget.Verb{Text: "Not now", Kind: xwidget.Secondary}, xwidget.Verb{Text: "Continue", Kind: xwidget.Primary, Do: proceed})
	d.OnClosed = func() {
		if !answered {
			a.failed(core.Errorf(core.Unavailable, "Nothing has been changed."))
		}
	}
	d.ShowIn(s.over.canvas())
}

// carryOut saves the answers around the command.
func (s *Shell) carryOut(a pendingAct, plan probable.AnswerPlan) {
	const recorded = "The arrival has been recorded."
	if plan.Instead != nil {
		a.command = caution.Instead(a.command, plan.Instead)
	}
	finish := func(r command.Receipt) {
		if len(plan.Last) > 0 {
			s.try(command.Batch{Commands: plan.Last}, "", nil, s.Fail)
		}
		if a.done != nil {
			a.done(r)
		}
	}
	run := func(command.Receipt) { s.tryWithCautions(a.command, a.toast, finish, a.failed) }
	first := command.Batch{Commands: plan.First}
	switch {
	case plan.Dropped:
		s.tryWithCautions(first, recorded+" The booking continues until you record the departure.", a.done, a.failed)
	case len(plan.First) > 0:
		s.tryWithCautions(first, recorded, run, a.failed)
	default:
		run(command.Receipt{})
	}
}

// movedInPart is the part of a dialog that asks whether guests moved in. It is hidden until it has a question.
type movedInPart struct {
	shell *Shell
	box   *fyne.Container
	rows  []*movedInRow

	optional bool // the command turned out not to need the answers, but a yes is still saved
}

func newMovedInPart(s *Shell) *movedInPart {
	p := &movedInPart{shell: s, box: xwidget.VBox(look.Space24)}
	p.box.Hidden = true
	return p
}

// show keeps the answers to any questions that are already shown. It returns the first new row, or nil.
func (p *movedInPart) show(questions []probable.Question) (added *movedInRow) {
	p.optional = len(questions) == 0
	if p.optional {
		return nil
	}
	earlier := p.rows
	p.rows, p.box.Objects, p.box.Hidden = nil, nil, false
	for _, q := range questions {
		var row *movedInRow
		if i := slices.IndexFunc(earlier, func(r *movedInRow) bool { return r.question.Booking == q.Booking }); i >= 0 {
			row = earlier[i]
		} else {
			row = newMovedInRow(p.shell, q)
			added = cmp.Or(added, row)
		}
		row.question = q
		p.rows = append(p.rows, row)
		p.box.Add(row.box)
	}
	return added
}

// plan returns false after it has set an error on a field.
func (p *movedInPart) plan(c command.Command) (probable.AnswerPlan, bool) {
	var answers []probable.Answer
	for _, row := range p.rows {
		if p.optional && !row.isYes() {
			continue
		}
		answer, ok := row.read()
		if !ok {
			return probable.AnswerPlan{}, false
		}
		answers = append(answers, answer)
	}
	plan, err := probable.PlanAnswers(caution.Plain(c), answers)
	if err != nil {
		showError(p.rows[0].field, core.Sentence(err))
	}
	return plan, err == nil
}

func showError(f *xwidget.Field, sentence string) {
	f.SetError(sentence)
	f.Focus()
}

const (
	cameAsBooked   = "yes"
	cameAnotherDay = "another day"
	neverCame      = "no"
	notKnown       = "not known"
)

type movedInRow struct {
	question   probable.Question
	box        *fyne.Container
	choice     *xwidget.RadioGroup
	field      *xwidget.Field
	came, left pastDay
	outcome    *xwidget.Text
}

func newMovedInRow(desk Desk, q probable.Question) *movedInRow {
	options := []xwidget.Option{
		{Value: cameAsBooked, Label: "Yes, on " + q.Nights.From.Long()},
		{Value: cameAnotherDay, Label: "Yes, on another day"},
		{Value: neverCame, Label: "No"},
	}
	if q.AsAgreed != "" {
		options[0].Label, options[0].Note, options[1].Label = "Yes", q.AsAgreed, "Yes, but count from another night"
	}
	if q.CanWait() {
		options = append(options, xwidget.Option{Value: notKnown, Label: "I do not know yet"})
	}
	r := &movedInRow{question: q, outcome: xwidget.NewLiveText(xwidget.Strong, "")}
	r.choice = xwidget.NewRadioGroup(options, func(xwidget.Option) { r.update() })
	r.field = xwidget.NewField(q.Words(), q.Stake(), r.choice)
	r.came = newPastDay(desk, "First night", "", q.Nights.From)
	r.left = newPastDay(desk, "When did they leave?", "Only continue once they have left, because the host will see this.", 0)
	r.box = xwidget.VBox(look.Space16, r.field, r.came.field, r.left.field, r.outcome)
	r.update()
	return r
}

func (r *movedInRow) isYes() bool {
	return r.choice.Value() == cameAsBooked || r.choice.Value() == cameAnotherDay
}

func (r *movedInRow) update() {
	chosen, yes := r.choice.Value(), r.isYes()
	outcome := ""
	switch {
	case yes:
		outcome = r.question.IfYes()
	case chosen == neverCame:
		outcome = r.question.IfNo()
	case chosen == notKnown:
		outcome = "Home will ask about these nights."
	}
	r.came.field.Hidden = chosen != cameAnotherDay
	r.left.field.Hidden = !yes || !r.question.NeedsLeavingDate()
	r.outcome.Hidden = outcome == ""
	r.outcome.SetContent(outcome)
	r.field.SetError("")
	r.box.Refresh()
}

func (r *movedInRow) read() (_ probable.Answer, ok bool) {
	a := probable.Answer{Question: r.question}
	ok = true
	r.field.SetError("")
	switch r.choice.Value() {
	case "":
		showError(r.field, "Select whether they moved in.")
		return a, false
	case cameAsBooked:
		a.Came = r.question.Nights.From
	case cameAnotherDay:
		a.Came, ok = r.came.read()
	case neverCame:
		a.No = true
	}
	if ok && !r.left.field.Hidden {
		a.Left, ok = r.left.read()
	}
	return a, ok
}

// pastDay is a field for today or an earlier date.
type pastDay struct {
	input *xwidget.DateField
	field *xwidget.Field
}

func newPastDay(desk Desk, label, hint string, suggested core.Date) pastDay {
	input := xwidget.NewDateField(nil)
	input.Now, input.Max = desk.Now, core.DateOf(desk.Now()).Time()
	if !suggested.IsZero() {
		input.SetValue(suggested.Time())
	}
	return pastDay{input, xwidget.NewField(label, hint, input)}
}

func (d pastDay) read() (core.Date, bool) {
	day, err := d.input.Value()
	if err == nil && day.IsZero() {
		err = xwidget.ErrNoDay
	}
	return DateOf(day), d.field.Check(err)
}

func stayedForm(desk Desk, c probable.Stayed) ActForm {
	came := newPastDay(desk, "First night", "", c.Nights.From)
	left := newPastDay(desk, "When did they leave?", "The night before this date counts as their last night.", c.Nights.To)
	return ActForm{
		Title: "Record the nights they stayed", Verb: "Record nights", Toast: "The nights have been recorded.",
		Body: "These nights will count in reports and rent owed, and the host will see them. " +
			"If the guest is still there, open the booking and only record the arrival.",
		Fields: []*xwidget.Field{came.field, left.field},
		Command: func() command.Command { // a field with an error stops the form
			c.Nights.From, _ = came.read()
			c.Nights.To, _ = left.read()
			return c
		},
	}
}

func arrivalForm(desk Desk, c bookings.MarkArrived) ActForm {
	c.On = cmp.Or(c.On, core.DateOf(desk.Now()))
	return ActForm{
		Title: "Record that the guest moved in", Verb: "Record arrival", Toast: "The arrival has been recorded.",
		Body: "Their nights and rent will count from this date. This does not end the booking.",
	}.withDay(desk, "First night", "", c.On, func(on core.Date) command.Command {
		c.On = on
		return c
	})
}
