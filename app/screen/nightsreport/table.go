package nightsreport

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// table shows the ledger in the chosen grouping.
type table struct {
	s    *screen
	grid *xwidget.Grid
	hold *fyne.Container
	root fyne.CanvasObject
}

// tableRows is how many rows of the table are seen before it scrolls.
const tableRows = 12

func newTable(s *screen) *table {
	t := &table{s: s, hold: container.NewStack()}
	options := []xwidget.Option{}
	for _, w := range groupings {
		if !s.mayGroup(w.by) {
			continue
		}
		if w.by == nights.ByHostOrg && s.showsHelp() {
			w.label = "Volunteer’s organisation"
		}
		options = append(options, xwidget.Option{Value: w.name, Label: w.label})
	}
	choose := xwidget.Named("Group by", xwidget.NewSelect("", options, func(o xwidget.Option) {
		s.by = groupingNamed(o.Value).by
		s.desk.SetSetting(ui.SettingNightsBy, o.Value)
		s.saveRoute()
		s.load()
	}))
	choose.SetValue(groupingOf(s.by).name)
	t.build()
	t.root = xwidget.NewPlainCard(xwidget.VBox(0,
		xwidget.Inset(look.Space16, look.Space16, look.Space8, look.Space16,
			xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Heading, "Breakdown")), xwidget.NewText(xwidget.Muted, "Group by"), choose)),
		t.hold))
	return t
}

// build makes the grid. Its first column's title depends on the grouping.
func (t *table) build() {
	if t.s.showsHelp() {
		t.hold.Objects = []fyne.CanvasObject{reportGrid(t.s.helpReport(t.s.exact()).Table()).Tall(2, tableRows)}
		return
	}
	if !t.s.exact() {
		t.hold.Objects = []fyne.CanvasObject{reportGrid(report.Nights(t.s.ledger(false)).Sections[0].Table).Tall(2, tableRows)}
		return
	}
	t.grid = xwidget.NewGrid([]xwidget.Column[nights.Row]{
		{Title: groupingOf(t.s.by).label, Flex: 2, Bold: true, Text: t.s.keyOf},
		{Title: "Provided", Width: 100, Right: true, Text: func(r nights.Row) string { return plural.Number(r.Nights) }},
		{Title: "Planned", Width: 100, Right: true, Text: func(r nights.Row) string { return plural.Number(r.Planned) }},
		{Title: "People", Width: 90, Right: true, HideBelow: 700, Text: func(r nights.Row) string { return plural.Number(r.People) }},
		{Title: "Rent agreed", Width: 130, Right: true, HideBelow: 620, Text: func(r nights.Row) string { return r.Rent.String() }},
		{Title: "Saved", Width: 130, Right: true, Text: func(r nights.Row) string { return saved(r.Saving, r.SavingUnknown()) }},
	}, xwidget.RowsOf(&t.s.got.rows))
	t.grid.OnActivated = func(i int) {
		if i < len(t.s.got.rows) {
			t.s.openRow(t.s.got.rows[i])
		}
	}
	t.hold.Objects = []fyne.CanvasObject{t.grid.Tall(2, tableRows)}
}

func (t *table) reload() {
	t.build()
	t.hold.Refresh()
}

// keyOf names a group.
func (s *screen) keyOf(r nights.Row) string {
	switch s.by {
	case nights.ByHostOrg:
		return s.orgs.Name(r.HostOrg)
	case nights.ByGuestOrg:
		return s.orgs.Name(r.GuestOrg)
	case nights.ByArea:
		return r.Area
	case nights.ByGroup:
		return s.desk.Reference().StaffGroupLabel(r.Group)
	case nights.BySupply:
		return report.SupplyLabel(r.Supply)
	}
	return r.Month.Time().Format("January 2006")
}
