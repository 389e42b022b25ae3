package people

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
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
	form{
		title: "Pass this incident to someone else", verb: "Pass incident", toast: "The incident has a new owner.",
		intro:  "They will get a task on their Home page. Phone them too if it is urgent.",
		fields: []field{{"owner", owner}},
		command: func() (marketplace.Command, bool) {
			id, err := marketplace.ParseID(choice.Value())
			if err != nil || id.IsZero() {
				owner.SetError("Select a person.")
				return nil, false
			}
			return safety.TakeIncident{Incident: p.id, Owner: id}, true
		},
	}.show(p.desk)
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
	p.desk.Try(safety.AddNote{Incident: p.id, Text: text}, "Your note has been saved.", func(marketplace.Receipt) {
		if p.note.Text() == text {
			p.note.SetText("")
		}
		finish("")
	}, func(err error) { finish(marketplace.Sentence(err)) })
}

func (p *incidentPage) close() {
	outcome := proseField(4)
	f := form{
		title: "Close this incident", verb: "Close incident", toast: "The incident has been closed.",
		fields: []field{{"text", xwidget.NewField("Outcome", "Describe what was found and what was done.", outcome)}},
		command: func() (marketplace.Command, bool) {
			return safety.CloseIncident{Incident: p.id, Outcome: outcome.Text()}, true
		},
	}
	if !p.x.Stopped.IsZero() {
		f.intro = "Closing the incident does not resume placements with " + p.x.About + ". " +
			"They stay stopped until a coordinator resumes them."
	}
	f.show(p.desk)
}

func (p *incidentPage) reopen() {
	why := proseField(3)
	form{
		title: "Reopen this incident", verb: "Reopen incident", toast: "The incident has been reopened.",
		intro:  "You will become its owner.",
		fields: []field{{"text", xwidget.NewField("Why are you reopening it?", "", why)}},
		command: func() (marketplace.Command, bool) {
			return safety.ReopenIncident{Incident: p.id, Text: why.Text()}, true
		},
	}.show(p.desk)
}
