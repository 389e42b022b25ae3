package ui

import (
	"context"
	"slices"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// withChoices returns nil for a command that does not merge records.
func withChoices(c command.Command, choices *amend.MergeChoices) command.Command {
	switch c := c.(type) {
	case amend.SamePerson:
		c.Choices = choices
		return c
	case merge.Merge:
		c.Choices = choices
		return c
	case merge.KeepListing:
		c.Choices = choices
		return c
	}
	return nil
}

// merging asks which values to keep before a merge, from whichever page it began.
type merging struct {
	shell   *Shell
	source  caution.Source
	command command.Command
	run     func(command.Command)
	failed  func(error)
}

// compare runs the merge once all its differences have been shown. A colleague may change a record while they are.
func (m merging) compare(shown []amend.MergeDifference, keep map[string]string) {
	work := m.shell.o.Work
	work.Start(func(ctx context.Context) {
		var trial amend.MergeChoices
		err := m.source.WithView(ctx, func(v command.View) error {
			_, err := withChoices(m.command, &trial).Decide(v)
			return err
		})
		work.Deliver(func() {
			switch {
			case err != nil:
				m.failed(err)
			case len(trial.Found) == 0 || slices.Equal(trial.Found, shown):
				m.run(withChoices(m.command, &amend.MergeChoices{Keep: keep}))
			default:
				m.ask(trial.Found)
			}
		})
	})
}

func (m merging) ask(all []amend.MergeDifference) {
	title, keep := "Check the details that are different", map[string]string{}
	content := xwidget.VBox(look.Space16)
	for _, d := range all {
		if d.Fixed {
			continue
		}
		title = "Which details do you want to keep?"
		options := []xwidget.Option{{Value: d.Kept, Label: d.Kept}, {Value: d.Dropped, Label: d.Dropped}}
		choice := xwidget.NewRadioGroup(options, func(o xwidget.Option) { keep[d.Label] = o.Value })
		choice.SetValue(d.Kept)
		content.Add(xwidget.NewField(d.Label, "", choice))
	}
	for _, d := range all {
		if d.Fixed {
			content.Add(xwidget.NewText(xwidget.Body, d.Label+": Settle will keep “"+d.Kept+"”, not “"+d.Dropped+"”."))
		}
	}
	agreed := false
	dialog := xwidget.NewDialog(title, content,
		xwidget.Verb{Text: "Not now", Kind: xwidget.Secondary},
		xwidget.Verb{Text: "Merge with these details", Kind: xwidget.Primary, Do: func() bool {
			agreed = true
			m.compare(all, keep)
			return true
		}})
	dialog.OnClosed = func() {
		if !agreed {
			m.failed(core.Errorf(core.Unavailable, "Nothing has been changed."))
		}
	}
	dialog.ShowIn(m.shell.over.canvas())
}
