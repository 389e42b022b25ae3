package home_test

import (
	"context"
	"slices"
	"testing"

	"settle.example/settle/app/internal/ownpage"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/home"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
)

// cards is a section that covers the task about record 1.
type cards struct{ err error }

func (c cards) Read(context.Context, m.Me) (func(*ownpage.Page), error) {
	return func(p *ownpage.Page) {
		p.Requests = append(p.Requests, xwidget.NewText(xwidget.Body, "Ada’s card"))
		p.Cover(m.TaskAnswerRequest, m.ID{1})
	}, c.err
}

func (cards) Help() []ui.HelpSection { return nil }

type threeTasks struct{ data }

func (*threeTasks) Agenda(context.Context, today.Query) (a today.Agenda, _ error) {
	a.Tasks = []m.Task{
		{Kind: m.TaskAnswerRequest, About: m.ID{1}, Title: "Ada’s task"},
		{Kind: m.TaskAnswerRequest, About: m.ID{2}, Title: "Bea’s task"},
		{Kind: m.TaskAnswerRequest, About: m.ID{3}, Title: "Chi’s task"},
	}
	a.First, a.Urgent = a.Tasks[:2], 2
	a.Lines = []today.Line{{Kind: m.TaskAnswerRequest, Only: &a.Tasks[2]}}
	a.Counted = map[m.TaskKind][]m.ID{m.TaskAnswerRequest: {{1}, {2}, {3}}}
	return a, nil
}

func (d *threeTasks) Home(ctx context.Context, q today.Query) (roster.Home, error) {
	return homeOf(d.Agenda(ctx, q))
}

func TestEachTaskIsShownOnceAsACardOrARow(t *testing.T) {
	for name, c := range map[string]struct {
		roles m.Roles
		err   error
		once  []string
		never string
	}{
		"a host":                  {m.RoleHost, nil, []string{"Ada’s card", "Bea’s task", "Chi’s task"}, "Ada’s task"},
		"cards that fail to load": {m.RoleHost, m.Errorf(m.Damaged, "It is damaged."), []string{"It is damaged.", "Ada’s task"}, "Ada’s card"},
		"a lead who hosts":        {m.RoleHost | m.RoleLead, nil, []string{"Ada’s task"}, "Ada’s card"},
	} {
		desk := uitest.New(t)
		desk.Person.Roles = c.roles
		desk.Put(home.NewWith(desk, &threeTasks{data: data{Store: empty.Store}}, ui.To(ui.PageHome), cards{c.err}))
		for _, words := range c.once {
			texts := slices.DeleteFunc(uitest.All[*xwidget.Text](desk.Page()), func(x *xwidget.Text) bool { return x.Content != words })
			expect.Len(t, texts, 1, name, words)
		}
		uitest.Lacks(t, desk.Page(), c.never)
	}
}

type overpaid struct {
	threeTasks
	rent map[m.ID]rentpaid.Amounts
}

func (d *overpaid) HostRent(_ context.Context, host m.ID) (rentpaid.Amounts, error) {
	return d.rent[host], nil
}

func TestALeadWhoHostsIsWarnedUntilTheyRepay(t *testing.T) {
	desk := uitest.New(t)
	desk.Person.Roles = m.RoleLead | m.RoleHost
	d := &overpaid{threeTasks: threeTasks{data{Store: empty.Store}}, rent: map[m.ID]rentpaid.Amounts{desk.Person.Person: {{Pence: -70_00, State: rentpaid.Sent, Recovery: true}}}}
	page := home.NewWith(desk, d, ui.To(ui.PageHome), cards{})
	desk.Put(page)
	uitest.Wants(t, desk.Page(), "You have £70 to repay", "Ada’s task")
	d.rent = nil
	page.(ui.Reloader).Reload(m.Change{})
	uitest.Lacks(t, desk.Page(), "repay")
}
