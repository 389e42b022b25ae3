package myrooms

import (
	"cmp"
	"context"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// subsets are the parts of the table that can be shown, by their values in the route.
var subsets = [...]struct {
	value, label string
	filter       rooms.RoomFilter
}{
	{"", "All", rooms.RoomFilter{Mine: true}},
	{"incomplete", "Incomplete", rooms.RoomFilter{Mine: true, Pending: true}},
	{"no-address", "No address", rooms.RoomFilter{Mine: true, NoAddress: true}},
	{"over-cap", "Over the cap", rooms.RoomFilter{Mine: true, Reprice: true}},
}

// allRooms is a position in subsets.
const allRooms = 0

// table shows many rooms, for the leads who manage them.
type table struct {
	s        *list
	search   *xwidget.TextField
	chips    [len(subsets)]*xwidget.Chip
	notices  *fyne.Container
	requests *xwidget.Button
	grid     *xwidget.Grid
	none     fyne.CanvasObject
	root     fyne.CanvasObject

	pages, pending *ui.Pages[rooms.RoomRow] // pending replaces pages once its first rows are here
}

func newTable(s *list) *table {
	t := &table{s: s, notices: xwidget.VBox(look.Space8), search: xwidget.NewSearchField("Reference, host, title or postcode")}
	t.search.MaxLength = core.MaxName
	t.search.SetText(s.route.Get("text"))
	t.search.OnChanged = func(text string) { t.choose(s.route.Set("text", text)) }
	filters := xwidget.Flow(look.Space8, container.NewGridWrap(fyne.NewSize(320, look.InputHeight), t.search))
	for i, subset := range subsets {
		t.chips[i] = xwidget.NewChip(look.Icon{}, subset.label, func(bool) { t.choose(s.route.Set("show", subset.value)) })
		filters.Add(t.chips[i])
	}
	_, requests := cards.BackToOwnPage(s.desk.Me(), "", ui.To(ui.PageCallSheet))
	t.requests = buttonTo(s.desk, xwidget.Secondary, "", requests)
	filters.Add(t.requests)
	t.grid = xwidget.NewTwoLineGrid(columns, t)
	t.grid.OnActivated = func(i int) {
		if r, ok := t.At(i); ok {
			s.desk.Go(ui.ToID(ui.PageMyRooms, r.Room))
		}
	}
	t.none = xwidget.Middle(xwidget.NewEmptyState(look.IconRooms, "No rooms found", "Check your search, or select “All”.", nil))
	t.none.Hide()
	t.root = xwidget.NewTablePage(s.header, nil, container.NewStack(xwidget.NewPlainCard(t.grid), t.none), t.notices, filters)
	return t
}

var columns = []xwidget.Column[rooms.RoomRow]{
	{Title: "Room", Flex: 2.2, Cell: func(r rooms.RoomRow) xwidget.Cell {
		return xwidget.Cell{Text: r.Title, Secondary: strings.TrimPrefix(r.Ref+" · "+r.Outcode, " · "), Bold: true}
	}},
	{Title: "Host", Flex: 1.3, HideBelow: 560, Text: func(r rooms.RoomRow) string {
		if r.Supply != core.SupplyHome {
			return r.Supply.Label()
		}
		return cmp.Or(r.HostName, r.ListedHost, "No host added")
	}},
	{Title: "Weekly rent", Width: 120, Right: true, HideBelow: 700, Text: func(r rooms.RoomRow) string { return r.Week.String() }},
	{Title: "Status", Width: 140, Cell: func(r rooms.RoomRow) xwidget.Cell {
		if r.Reprice {
			return xwidget.TagCell(look.Danger, "Over the cap")
		}
		return xwidget.TagCell(standing.Tag(r.State))
	}},
	{Title: "Missing", Flex: 1.4, HideBelow: 820, Text: missing},
}

func missing(r rooms.RoomRow) string {
	switch {
	case r.Lacks.Address && r.Lacks.SafetyDates:
		return "Address, safety dates"
	case r.Lacks.Address:
		return "Address"
	case r.Lacks.SafetyDates:
		return "Safety dates"
	case r.Pending:
		return "Other details"
	}
	return ""
}

// Len implements xwidget.Rows.
func (t *table) Len() int {
	if t.pages == nil {
		return 0
	}
	return t.pages.Len()
}

// At implements xwidget.Rows.
func (t *table) At(i int) (rooms.RoomRow, bool) {
	if t.pages == nil {
		return rooms.RoomRow{}, false
	}
	return t.pages.At(i)
}

func (t *table) choose(r ui.Route) {
	t.s.route = r
	t.s.desk.Replace(r)
	t.grid.ScrollToTop()
	t.load()
}

// show updates the counts and notices.
func (t *table) show(m listData) {
	for i, chip := range t.chips {
		chip.Text = subsets[i].label + " " + plural.Number(m.counts[i])
		chip.Refresh()
	}
	t.notices.Objects = cards.Repayments(t.s.desk, m.money.rent)
	n := waiting(m.requests)
	t.requests.Text, t.requests.Hidden = plural.Count(n, "request", "requests")+" to answer", n == 0
	if m.approval.Host {
		t.notices.Add(forms.ApprovalProgress(m.approval))
	}
	t.notices.Hidden = len(t.notices.Objects) == 0
	t.root.Refresh()
}

func (t *table) load() {
	f := subsets[allRooms].filter
	for i, subset := range subsets {
		if t.chips[i].SetOn(subset.value == t.s.route.Get("show")); t.chips[i].On {
			f = subset.filter
		}
	}
	f.Text = t.search.Text()
	next := ui.NewPages(t.s.desk.Work(), func(ctx context.Context) (int, error) { return t.s.data.CountRooms(ctx, f) },
		func(ctx context.Context, offset, limit int) ([]rooms.RoomRow, error) {
			page := f
			page.Offset, page.Limit = offset, limit
			return t.s.data.Rooms(ctx, page)
		})
	next.Failed = t.s.desk.Fail
	next.Changed = func() {
		if t.pending != next {
			return
		}
		t.pages = next
		t.grid.Reload()
		if t.none.Hide(); next.Len() == 0 {
			t.none.Show()
		}
	}
	t.pending = next
	next.Reset()
}
