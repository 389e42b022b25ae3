package arrival

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// questionnaire is the questions, worded to be read out on the telephone.
type questionnaire struct {
	was   guests.Answers
	buddy *xwidget.RadioGroup
	help  *xwidget.CheckGroup
	texts map[core.Field]*xwidget.TextField

	matchBy   string
	seen      *arrivals.ArrivalSeen // languages are part of the arrival, not of the answers
	languages []string
	inputs    parts.FormInputs
	saving    bool // so that a second press saves nothing
}

// changes holds only what the person changed, so that a colleague's answers of the meantime stay.
func (q *questionnaire) changes() arrivals.RecordAnswers {
	c := arrivals.RecordAnswers{Texts: map[core.Field]string{}}
	if wish := core.Wish(q.buddy.Selected + 1); wish != q.was.Buddy {
		c.Buddy = wish
	}
	if help := q.help.Values(); !slices.Equal(help, q.was.Help()) {
		c.Texts[core.FieldHelp] = strings.Join(help, ",")
	}
	if q.matchBy != q.was.Texts[core.FieldMatchBy] {
		c.Texts[core.FieldMatchBy] = q.matchBy
	}
	for field, input := range q.texts {
		if input.Text() != q.was.Texts[field] {
			c.Texts[field] = input.Text()
		}
	}
	return c
}

func (q *questionnaire) commands(arrival core.ID) []command.Command {
	answers := q.changes()
	answers.Arrival = arrival
	if slices.Equal(q.languages, q.seen.Facts.Languages) {
		return []command.Command{answers}
	}
	change := arrivals.ChangeArrival{Arrival: arrival, Facts: q.seen.Facts, Personal: &q.seen.Personal, Was: q.seen}
	change.Facts.Languages = q.languages
	return []command.Command{answers, change}
}

func (q *questionnaire) text(field core.Field, question string, input *xwidget.TextField) *xwidget.Field {
	input.SetText(q.was.Texts[field])
	q.inputs.Text(input)
	q.texts[field] = input
	return xwidget.NewField(question, "", input)
}

// askQuestions shows the questionnaire instead of the page.
func (s *screen) askQuestions() {
	j := s.journey
	var kinds []xwidget.Option
	for _, kind := range arrivals.HelpKinds {
		kinds = append(kinds, xwidget.Option{Value: kind, Label: guests.HelpLabel(kind)})
	}
	q := &questionnaire{
		was: j.Answers, buddy: radios(choices(core.WishNo)[1:], int(j.Answers.Buddy)-1), help: xwidget.NewCheckGroup(kinds, true, nil),
		texts: map[core.Field]*xwidget.TextField{}, seen: s.detail.Seen(),
	}
	if s.questions != nil {
		q.inputs = s.questions.inputs.Next()
	}
	q.buddy.Selected = parts.RefillValue(&q.inputs, q.buddy.Selected, func() int { return q.buddy.Selected })
	q.matchBy = parts.RefillValue(&q.inputs, q.was.Texts[core.FieldMatchBy], func() string { return q.matchBy })
	q.languages = parts.RefillList(&q.inputs, s.detail.Languages, func() []string { return q.languages })
	q.help.SetValues(q.was.Help()...)
	q.inputs.Ticks(q.help)
	called, wrong := xwidget.NewCheckBox("Mark the welcome call as done", nil), xwidget.NewErrorSummary()
	called.Checked = parts.RefillValue(&q.inputs, false, func() bool { return called.Checked })
	if call := j.Step("welcome_call"); call == nil || call.Answered() {
		called.Hide()
	}
	leave := func() {
		s.questions = nil
		s.load()
	}
	save := func() {
		if q.saving {
			return
		}
		q.saving = true
		all := command.Batch{Commands: q.commands(j.Arrival)}
		if called.Checked {
			all.Commands = append(all.Commands, j.Tick("welcome_call", core.StepDone, 0))
		}
		s.desk.Try(all, "The answers have been saved.", func(command.Receipt) { leave() }, func(err error) {
			q.saving = false
			wrong.Update(core.Sentence(err))
		})
	}
	first := q.text(core.FieldContactBy, "How and when should we contact you?", xwidget.NewTextField("For example, by phone after 6pm"))
	practical := xwidget.VBox(look.Space16, first, xwidget.NewField("Would you like a buddy?", "A buddy is a colleague who "+
		"will keep in touch with you every week for 12 weeks", q.buddy),
		forms.MatchByField("Would you like a volunteer who…", &q.matchBy))
	if s.detail.Mine {
		practical.Add(listing.LanguagesField(s.desk.Reference(), "Which languages do you speak?", &q.languages))
	} else {
		spoken := cmp.Or(s.desk.Reference().LanguageNames(q.languages...), "None recorded")
		practical.Add(parts.List(parts.Fact{Label: "Languages (their recruitment lead can change these)", Value: spoken}))
	}
	personal := xwidget.VBox(look.Space16,
		q.text(core.FieldCompanions, "Is anyone coming with you, now or later?", xwidget.NewTextField("")),
		q.text(core.FieldMotives, "What made you decide to come?", xwidget.NewTextArea(3, core.MaxProse)),
		q.text(core.FieldWorries, "Is anything worrying you?", xwidget.NewTextArea(3, core.MaxProse)), called)
	all := xwidget.VBox(look.Space16, xwidget.Columns(2, 320, look.Space32, practical, personal), xwidget.NewField("What would you like help with?", "", q.help))
	s.questions = q
	page := xwidget.NewPage(
		xwidget.NewPageHeader("Questions for "+name(s.detail),
			strings.TrimPrefix(s.detail.Phone+" · All questions are optional. Answers about their worries, their reasons "+
				"for coming and who is coming with them are private. Only their trust’s leads and the person giving "+
				"pastoral support can see these answers. Coordinators can see the other answers. "+
				"Volunteers can see how and when to contact them.", " · ")),
		xwidget.NewForm(save, xwidget.VBox(look.Space16, wrong, xwidget.NewCard(all))))
	cancel := xwidget.NewButton(xwidget.Secondary, "Cancel", func() { s.askToDiscard(leave) })
	s.put(xwidget.WithButtons(page, xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "Save answers", save), cancel)))
	first.Focus()
}
