package offer

import (
	"context"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// backgroundChoice asks whether the user also came from abroad. The answer belongs to their profile, but it is the
// second strongest reason for a match, so the form asks too.
type backgroundChoice struct {
	loaded, stored bool
	latest         ui.Latest
	tick           *xwidget.CheckBox
	field          *xwidget.Field
}

func newBackgroundChoice() *backgroundChoice {
	c := &backgroundChoice{tick: xwidget.NewCheckBox("I also moved to the UK from overseas", nil)}
	c.field = xwidget.NewField("Background (optional)", "Some people ask for a volunteer who has also moved to the UK. "+
		"Your answer is stored without encryption on the computers of the people who run the scheme.", c.tick)
	c.field.Hidden = true
	return c
}

func (c *backgroundChoice) load(desk ui.Desk, data Data, loaded func()) {
	me := desk.Me().Person
	read := func(ctx context.Context) (match.Workload, error) {
		return match.Read(ctx, data, match.WorkloadOf, me)
	}
	ui.Load(desk.Work(), &c.latest, read, func(w match.Workload, err error) {
		c.loaded, c.stored = err == nil, w.FromAbroad // the offer can be saved without this question
		c.tick.SetChecked(c.stored)
		loaded()
	})
}

// showFor hides the question while a lead makes an offer for someone else.
func (c *backgroundChoice) showFor(own bool) {
	c.field.Hidden = !c.loaded || !own
}

// before returns a command that saves a changed answer, then the offer.
func (c *backgroundChoice) before(offer command.Command, me core.ID) command.Command {
	answer := c.tick.Checked
	if c.field.Hidden || answer == c.stored {
		return offer
	}
	edit := match.EditProfile{Person: me, Edit: func(p *volunteers.VolunteerProfile) { p.FromAbroad = answer }}
	return command.Batch{Commands: []command.Command{edit, offer}}
}
