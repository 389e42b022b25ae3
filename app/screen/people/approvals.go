package people

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/safety"
)

// The values of the route's "show" on the Approvals tab.
const (
	showWaiting  = "waiting"
	showExpiring = "expiring"
	showApproved = "approved"
)

// expiringDays is how long before an approval expires it is listed for renewal.
const expiringDays = 60

func standingOptions() []xwidget.Option {
	return []xwidget.Option{
		{Label: "Everyone"},
		{Value: showWaiting, Label: "Not approved"},
		{Value: showExpiring, Label: "Expiring or expired"},
		{Value: showApproved, Label: "Approved"},
	}
}

// approvals is the tab of hosts and volunteers with their checks.
type approvals struct {
	s      *screen
	rows   []safety.Approval
	ticked map[core.ID]bool // only those who are shown count as selected
	grid   *xwidget.Grid
	all    *xwidget.CheckBox
	record *xwidget.Button
	tell   *xwidget.Button
	card   *xwidget.Card

	wasWaiting map[core.ID]bool // since the page was opened
}

func newApprovals(s *screen) *approvals {
	t := &approvals{s: s, ticked: map[core.ID]bool{}, wasWaiting: map[core.ID]bool{}}
	t.grid = xwidget.NewTwoLineGrid([]xwidget.Column[safety.Approval]{
		{Title: "Name", Flex: 2, Cell: t.nameCell},
		{Title: "Status", Width: 140, Cell: func(a safety.Approval) xwidget.Cell { return statusCells[s.safety.statuses[a.Person]] }},
		{Title: "Checks", Flex: 5, HideBelow: 520, Cell: func(a safety.Approval) xwidget.Cell {
			return xwidget.Cell{Text: a.Progress(), Secondary: approvedAs(a)}
		}},
	}, xwidget.RowsOf(&t.rows))
	t.grid.OnActivated = func(i int) {
		if i >= 0 && i < len(t.rows) {
			s.openChecks(t.rows[i])
		}
	}
	t.grid.AddTicks(func(i int) bool { return t.ticked[t.rows[i].Person] }, t.tick)
	t.all = xwidget.NewCheckBox("", func(on bool) {
		t.tick(0, len(t.rows)-1, on)
		t.grid.Reload()
	})
	t.record = ui.CompactButton(xwidget.Primary, "", func() {
		s.recordChecks(t.selected(), func() {
			clear(t.ticked)
			s.fill()
		})
	})
	t.tell = ui.CompactButton(xwidget.Secondary, "Email the people just approved", func() { forms.DraftThanks(s.desk, s.data, t.justApproved()...) })
	all := container.NewGridWrap(fyne.NewSize(170, look.InputHeight), t.all)
	t.card = xwidget.NewPlainCard(xwidget.Frame(xwidget.Edges{Top: xwidget.Bar(xwidget.Row(look.Space8, xwidget.Inset(0, 0, 0, -3, all), t.record, t.tell))}, t.grid)) // its box is above those of the rows
	return t
}

func (t *approvals) nameCell(a safety.Approval) xwidget.Cell {
	name := cmp.Or(a.Name, "Someone")
	if a.Person == t.s.desk.Me().Person {
		name += " (you)"
	}
	return xwidget.Cell{Text: name, Secondary: t.s.all.orgs.Name(a.Org), Bold: true}
}

// approvedAs names what someone needs approval as: "Host and driver".
func approvedAs(a safety.Approval) string {
	var as []string
	for i, is := range []bool{a.Host, a.Volunteer, a.Driver} {
		if is {
			as = append(as, []string{"host", "volunteer", "driver"}[i])
		}
	}
	return plural.Capital(plural.And(as))
}

func (t *approvals) subtitle() string {
	all, approved := t.s.safety.approvals, 0
	for _, a := range all {
		if a.State == safety.Approved {
			approved++
		}
	}
	rule := "Approval is not required, so leads only see a warning."
	if t.s.safety.policy.Required {
		rule = "Approval is required."
	}
	return plural.Number(approved) + " of " + plural.Number(len(all)) + " approved. " + rule
}

// show returns the people that match, with problems first and then the user's own trust.
func (t *approvals) show(text, standing string) fyne.CanvasObject {
	var own, others []safety.Approval
	for _, a := range t.s.safety.approvals {
		t.wasWaiting[a.Person] = t.wasWaiting[a.Person] || a.State != safety.Approved
		switch {
		case standing == showWaiting && a.State == safety.Approved, standing == showApproved && a.State != safety.Approved,
			standing == showExpiring && !isExpiring(a, t.s.today()),
			text != "" && !matches(text, a.Name, t.s.all.orgs.Name(a.Org), approvedAs(a)):
		case a.Org == t.s.desk.Me().Org:
			own = append(own, a)
		default:
			others = append(others, a)
		}
	}
	t.rows = slices.Concat(own, others)
	statuses := t.s.safety.statuses
	slices.SortStableFunc(t.rows, func(a, b safety.Approval) int { return cmp.Compare(statuses[b.Person], statuses[a.Person]) })
	t.grid.Reload()
	t.showBar()
	switch {
	case len(t.s.safety.approvals) == 0:
		return xwidget.Middle(xwidget.NewEmptyState(look.IconPeople, "There are no hosts or volunteers yet",
			"When they have been added, you can record their checks here.", nil))
	case len(t.rows) == 0 && standing == showWaiting && text == "":
		return xwidget.Middle(xwidget.NewEmptyState(look.IconCheck, "Nobody is waiting for approval", "Every host and volunteer has been approved.",
			xwidget.NewButton(xwidget.Secondary, "Show everyone", t.s.clearFilters)))
	case len(t.rows) == 0:
		return xwidget.Middle(xwidget.NewEmptyState(look.IconPeople, "No people found", "Check the name, or change the filter.",
			xwidget.NewButton(xwidget.Secondary, "Show everyone", t.s.clearFilters)))
	}
	return t.card
}

// selected leaves out anyone whom the search hides, so that nobody is approved out of sight.
func (t *approvals) selected() []safety.Approval {
	return slices.DeleteFunc(slices.Clone(t.rows), func(a safety.Approval) bool { return !t.ticked[a.Person] || !a.MayRecord })
}

func (t *approvals) tick(first, last int, on bool) {
	for _, a := range t.rows[first : last+1] {
		t.ticked[a.Person] = on && a.MayRecord
	}
	if a := t.rows[first]; on && first == last && !a.MayRecord {
		t.s.desk.Toast(t.s.whoRecords(a), nil)
	}
	t.showBar()
}

func (t *approvals) showBar() {
	n := len(t.selected())
	left := slices.ContainsFunc(t.rows, func(a safety.Approval) bool { return a.MayRecord && !t.ticked[a.Person] })
	t.all.Label, t.all.Checked, t.record.Text = "Select all shown", n > 0 && !left, "Record checks"
	if n == 0 {
		t.record.Disable()
	} else {
		t.record.Text += " for " + plural.Count(n, "person", "people")
		t.record.Enable()
	}
	t.tell.Hidden = n > 0 || t.justApproved() == nil
	t.card.Refresh()
}

func (t *approvals) justApproved() (all []forms.ThanksEmail) {
	for _, a := range t.s.safety.approvals {
		if a.State == safety.Approved && a.MayRecord && t.wasWaiting[a.Person] {
			all = append(all, forms.ThanksEmail{To: a.Person, Name: a.Name, Draft: thanks.Approved})
		}
	}
	return all
}
