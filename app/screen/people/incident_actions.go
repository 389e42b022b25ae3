package people

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func (p *incidentPage) take() {
	p.desk.Act(safety.TakeIncident{Incident: p.id}, "You now own this incident.", nil)
}

// otherOwners returns the readers that the incident can be passed to.
func (p *incidentPage) otherOwners() (options []xwidget.Option) {
	for _, r := range p.x.Readers {
		if r.Person != p.x.Owner && r.Person != p.desk.Me().Person {
			options = append(options, xwidget.Option{Value: r.Person.String(), Label: r.Name})
		}
	}
	return options
}

func (p *incidentPage) pass() {
	choice := xwidget.NewSelect("Select a person", p.otherOwners(), nil)
	owner := xwidget.NewField("New owner", "Only people who can read the incident are listed.", choice)
	ui.ActForm{
		Title: "Pass this incident to someone else", Verb: "Pass incident", Cancel: "Cancel", Toast: "The incident has a new owner.",
		Body:   "They will get a task on their Home page. Phone them too if it is urgent.",
		Fields: []*xwidget.Field{owner.WithKey("owner")},
		Command: func() command.Command {
			id, err := core.ParseID(choice.Value())
			if err != nil || id.IsZero() {
				owner.SetError("Select a person.")
				return nil
			}
			return safety.TakeIncident{Incident: p.id, Owner: id}
		},
	}.Show(p.desk)
}

func (p *incidentPage) share(with safety.Reader) {
	p.desk.Ask(ui.Question{
		Title: "Share this incident with " + with.Name + "?", Verb: "Share incident", Keep: "Not now",
		Body: "They will be able to read the report and all its notes. You cannot undo this.",
	}, func() {
		p.desk.Act(safety.ShareIncident{Incident: p.id, With: with.Person},
			p.desk.Sharing().WithDelay("You have given "+with.Name+" access to the incident."), nil)
	})
}

func (p *incidentPage) saveNote() {
	if p.saving {
		return
	}
	p.saving = true
	text := p.note.Text()
	finish := func(problem string) {
		p.saving = false
		p.noteField.SetError(problem)
		p.page.Refresh()
	}
	p.desk.Try(safety.AddNote{Incident: p.id, Text: text}, "Your note has been saved.", func(command.Receipt) {
		if p.note.Text() == text {
			p.note.SetText("")
		}
		finish("")
	}, func(err error) { finish(core.Sentence(err)) })
}

func (p *incidentPage) close() {
	outcome := proseField(4)
	f := ui.ActForm{
		Title: "Close this incident", Verb: "Close incident", Cancel: "Cancel", Toast: "The incident has been closed.",
		Fields: []*xwidget.Field{xwidget.NewField("Outcome", "Describe what was found and what was done.", outcome).WithKey("text")},
		Command: func() command.Command {
			return safety.CloseIncident{Incident: p.id, Outcome: outcome.Text()}
		},
	}
	if !p.x.Stopped.IsZero() {
		f.Body = "Closing the incident does not resume placements with " + p.x.About + ". " +
			"They stay stopped until a coordinator resumes them."
	}
	f.Show(p.desk)
}

func (p *incidentPage) reopen() {
	why := proseField(3)
	ui.ActForm{
		Title: "Reopen this incident", Verb: "Reopen incident", Cancel: "Cancel", Toast: "The incident has been reopened.",
		Body:   "You will become its owner.",
		Fields: []*xwidget.Field{xwidget.NewField("Why are you reopening it?", "", why).WithKey("text")},
		Command: func() command.Command {
			return safety.ReopenIncident{Incident: p.id, Text: why.Text()}
		},
	}.Show(p.desk)
}
