package progressreport

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/progress/recorded"
)

// usualDays is how far ahead a new pledge is due, unless the date is changed.
const usualDays = 91

func (s *screen) mayPledge() bool {
	return s.progress.System.MayOwnPledge(s.desk.Me().Person, s.org, s.progress.Today)
}

func (s *screen) planParts() []fyne.CanvasObject {
	var rows, actions, suggested []fyne.CanvasObject
	for _, p := range s.progress.Plan(s.org) {
		rows = append(rows, s.pledgeRow(p))
	}
	if rows == nil {
		rows = append(rows, muted("There are no pledges yet. Settle suggests pledges for any red or amber answers in the "+
			"self-assessment."))
	}
	if s.mayPledge() {
		actions = append(actions, ui.CompactButton(xwidget.Secondary, "Add a pledge", func() { s.addPledge(progress.Item{}) }))
		for _, a := range s.progress.Suggestions(s.org) {
			words := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Body, a.Suggestion), muted(a.Label))
			suggested = append(suggested, xwidget.Row(look.Space16, xwidget.Grow(words),
				ui.CompactButton(xwidget.Secondary, "Make this pledge", func() { s.addPledge(a.Item) })))
		}
	}
	parts := []fyne.CanvasObject{choiceRow(s.orgField()), xwidget.NewTitledCard("Pledges", xwidget.Ruled(rows...), actions...)}
	if suggested != nil {
		parts = append(parts, xwidget.NewTitledCard("Suggested pledges", xwidget.Ruled(suggested...)))
	}
	return parts
}

func (s *screen) pledgeRow(p recorded.Pledge) fyne.CanvasObject {
	tone := map[core.PledgeState]look.Tone{core.PledgeOpen: look.Warning, core.PledgeDone: look.Success}[p.State]
	if p.Overdue(s.progress.Today) {
		tone = look.Danger
	}
	words := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, p.Text), xwidget.Row(look.Space8,
		xwidget.NewTag(tone, s.progress.Status(p)), xwidget.Grow(muted(progress.OwnerOf(p)+", due on "+p.Due.Long()))))
	if !p.MayChange(s.progress.System, s.desk.Me().Actor, s.progress.Today) {
		return words
	}
	move := func(to core.PledgeState, toast string) func() {
		return func() { s.desk.Act(progress.ChangePledge{Pledge: p.ID, State: to}, toast, nil) }
	}
	buttons := []fyne.CanvasObject{ui.CompactButton(xwidget.Quiet, "Reopen", move(core.PledgeOpen, "The pledge has been reopened."))}
	if p.State == core.PledgeOpen {
		buttons = []fyne.CanvasObject{
			ui.CompactButton(xwidget.Secondary, "Mark as done", move(core.PledgeDone, "The pledge has been marked as done.")),
			ui.CompactButton(xwidget.Quiet, "Edit", func() { s.editPledge("Edit pledge", p) }),
			ui.CompactButton(xwidget.Quiet, "Drop", move(core.PledgeDropped, "The pledge has been dropped.")),
		}
	}
	return xwidget.MainAside(280, 300, look.Space16, words, xwidget.Flow(look.Space8, buttons...))
}

func (s *screen) addPledge(item progress.Item) {
	made := core.PledgeMade{Owner: s.desk.Me().Person, Due: s.progress.Today + usualDays, Item: item.Key}
	s.editPledge("Make a pledge", recorded.Pledge{PledgeMade: made, Text: item.Pledge})
}

// editPledge changes a pledge, or makes one that has no ID yet.
func (s *screen) editPledge(title string, p recorded.Pledge) {
	var owners []progress.Choice
	for _, m := range s.members {
		if id := m.Person.ID; id == p.Owner || !m.AlwaysOn && s.progress.Leads(s.org) && s.progress.System.MayOwnPledge(id, s.org, s.progress.Today) {
			owners = append(owners, progress.Choice{Key: id.String(), Label: m.Name})
		}
	}
	text, owner, due := xwidget.NewTextArea(3, core.MaxLine), selectOf("", owners, p.Owner.String()), xwidget.NewDateField(nil)
	due.Ahead = true
	text.SetText(p.Text)
	due.Now = s.desk.Now
	due.SetValue(ui.DayOf(p.Due))
	content := xwidget.VBox(look.Space16,
		xwidget.NewField("Pledge", "Start with “I will” or “We will”. The pledge and its owner will appear in the board paper.", text).WithKey("text"),
		xwidget.NewField("Owner", "", owner).WithKey("owner"), xwidget.NewField("Due date", "", due).WithKey("due"))
	ui.ActForm{
		Title: title, Verb: "Save pledge", Cancel: "Cancel", Content: []fyne.CanvasObject{content},
		Run: ui.BuildAndTry(s.desk, "The pledge has been saved.", func() (command.Command, error) {
			if _, err := due.Value(); err != nil {
				return nil, refusalOn("due", err.Error())
			}
			if text.Text() == "" {
				return nil, refusalOn("text", "Enter the pledge.")
			}
			person, _ := core.ParseID(owner.Value()) // zero keeps the owner
			if p.ID.IsZero() {
				return progress.MakePledge{Org: s.org, Item: p.Item, Text: text.Text(), Owner: person, Due: ui.DateIn(due)}, nil
			}
			return progress.ChangePledge{Pledge: p.ID, Text: text.Text(), Owner: person, Due: ui.DateIn(due)}, nil
		}),
	}.Show(s.desk)
}
