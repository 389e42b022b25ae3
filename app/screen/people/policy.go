package people

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

var checkNames = map[safety.Checks]string{
	safety.CheckIdentity: "Identity", safety.CheckHome: "Home visit", safety.CheckHousehold: "Household agrees",
	safety.CheckReference: "Reference", safety.CheckDriving: "Licence and insurance", safety.CheckDBS: "DBS check",
}

// changePolicy lets a coordinator set the checks, and shows the effect of each choice before it is saved.
func (s *screen) changePolicy() {
	was := s.safety.policy
	required := xwidget.NewCheckBox("Require approval", nil)
	required.Hint, required.Checked = "If this is off, leads only see a warning about people who are not approved.", was.Required
	group := func(offered, needed safety.Checks) *xwidget.CheckGroup {
		g := newCheckGroup(offered|needed, func(c safety.Checks) string { return checkNames[c] })
		g.SetValues(needed.Codes()...)
		return g
	}
	hosts := group(safety.AllChecks&^safety.CheckDriving, was.Host)
	volunteers := group(safety.AllChecks&^hostChecks&^safety.CheckDriving, was.Volunteer)
	drivers := group(safety.AllChecks&^hostChecks, was.Driver)
	chosen := func() safety.Policy {
		return safety.Policy{Required: required.Checked, Host: checksIn(hosts), Volunteer: checksIn(volunteers), Driver: checksIn(drivers)}
	}

	effect, box := xwidget.NewBanner(xwidget.BannerInfo, "", "Counting the people who are not approved…"), xwidget.VBox(look.Space16)
	var counting ui.Latest
	count := func() {
		p := chosen()
		ui.Load(s.desk.Work(), &counting, func(ctx context.Context) (int, error) {
			return safety.Read(ctx, s.data, safety.UnapprovedUnder, p)
		}, func(n int, err error) {
			if err != nil {
				effect.Set(xwidget.BannerError, "", core.Sentence(err))
			} else {
				effect.Set(policyEffect(p, n))
			}
			box.Refresh()
		})
	}
	required.OnChanged = func(bool) { count() }
	for _, g := range []*xwidget.CheckGroup{hosts, volunteers, drivers} {
		g.OnChanged = func([]string) { count() }
	}
	columns := xwidget.Columns(3, 150, look.Space8, xwidget.NewField("Hosts need", "", hosts),
		xwidget.NewField("Volunteers need", "", volunteers), xwidget.NewField("Drivers need", "", drivers))
	ui.ActForm{
		Title: "Approval rules for all trusts", Verb: "Save rules", Cancel: "Cancel", Toast: "The approval rules have been saved.",
		Box: box, Content: []fyne.CanvasObject{required, columns, effect},
		Command: func() command.Command { return chosen() },
	}.Show(s.desk)
	count()
}

func policyEffect(p safety.Policy, unapproved int) (kind xwidget.BannerKind, title, message string) {
	title = "With these rules, " + plural.Count(unapproved, "person is", "people are") + " not approved"
	switch {
	case unapproved == 0:
		return xwidget.BannerInfo, "", "With these rules, all current hosts and volunteers are approved."
	case p.Required:
		return xwidget.BannerWarning, title, "Nobody can be placed with them until their checks have been recorded. " +
			"Stays and help that have already been agreed will continue."
	}
	return xwidget.BannerInfo, title, "Leads will see a warning, but can still place people with them."
}
