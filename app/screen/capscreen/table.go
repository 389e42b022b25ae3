package capscreen

import (
	"fmt"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rooms"
)

// tableRows is how many areas are seen before the table scrolls.
const tableRows = 10

// areaCap is the cap of one area.
type areaCap struct {
	area  string
	limit core.Pence
}

// bounds returns the areas with the lowest and the highest cap.
func bounds(p rooms.CapPolicy, areas []string) (lowest, highest areaCap) {
	for _, name := range areas {
		limit, _, _ := p.Limit(name)
		if lowest.area == "" || limit < lowest.limit {
			lowest = areaCap{name, limit}
		}
		if limit > highest.limit {
			highest = areaCap{name, limit}
		}
	}
	return lowest, highest
}

// areaRow is the figures of one area, as text.
type areaRow struct{ name, kind, rentsTo, base, sample, factor, average, limit, withBills string }

func areaRows(p rooms.CapPolicy, areas []string) (rows []areaRow) {
	for _, name := range areas {
		limit, area, _ := p.Limit(name)
		withBills, _ := p.LimitWith(name, core.IncludesBills)
		r := areaRow{name: name, average: area.Average.String(), limit: limit.String(), withBills: withBills.String()}
		r.kind = "Estimated"
		if area.Measured() {
			r.kind = "Measured"
		} else if rooms.AverageOrigin(area) == "" {
			r.kind = "Entered"
		}
		if to := rooms.AverageRentsTo(area); !to.IsZero() {
			r.rentsTo = to.Time().Format("Jan 2006")
		}
		if area.Sample > 0 {
			r.sample = plural.Number(area.Sample)
		}
		if area.Base > 0 {
			r.base, r.factor = area.Base.String(), fmt.Sprintf("%.4f", float64(area.Factor)/10000)
		}
		rows = append(rows, r)
	}
	return rows
}

// table builds the card of a policy's areas with the figures behind every cap.
func (s *screen) table(p rooms.CapPolicy, areas []string) fyne.CanvasObject {
	var rows []areaRow
	columns := []xwidget.Column[areaRow]{
		{Title: "Area", Flex: 2, Bold: true, Text: func(r areaRow) string { return r.name }},
		{Title: "Source", Width: 100, HideBelow: 700, Text: func(r areaRow) string { return r.kind }},
		{Title: "Rents up to", Width: 104, Right: true, Text: func(r areaRow) string { return r.rentsTo }},
		{Title: "Rents", Width: 64, Right: true, HideBelow: 800, Text: func(r areaRow) string { return r.sample }},
		{Title: "Base rate", Width: 88, Right: true, HideBelow: 940, Text: func(r areaRow) string { return r.base }},
		{Title: "Factor", Width: 76, Right: true, HideBelow: 1060, Text: func(r areaRow) string { return r.factor }},
		{Title: "Average", Width: 92, Right: true, Text: func(r areaRow) string { return r.average }},
		{Title: "Weekly cap", Width: 104, Right: true, Bold: true, Text: func(r areaRow) string { return r.limit }},
		{Title: "With bills", Width: 96, Right: true, Bold: true, Text: func(r areaRow) string { return r.withBills }},
	}
	all := areaRows(p, areas)
	unused := func(c xwidget.Column[areaRow]) bool {
		return !slices.ContainsFunc(all, func(r areaRow) bool { return c.Text(r) != "" })
	}
	grid := xwidget.NewGrid(slices.DeleteFunc(columns, unused), xwidget.RowsOf(&rows))
	s.search.OnChanged = func(typed string) {
		byPostcode, _ := s.desk.Reference().MappedArea(typed)
		rows = areaRows(p, slices.DeleteFunc(slices.Clone(areas), func(area string) bool {
			return area != byPostcode.Area && !written.Holds(written.Fold(area), typed)
		}))
		grid.Reload()
		s.searchNote.SetContent(s.describeSearch(typed, len(rows)))
		s.page.Refresh()
	}
	s.search.OnChanged(s.search.Text())
	title := "Rental areas"
	switch {
	case p.From > s.today():
		title += " (cap starting " + p.From.Long() + ")"
	case !p.Now:
		title += " (previous cap, started " + p.From.Long() + ")"
	}
	return xwidget.NewPlainCard(xwidget.VBox(0,
		xwidget.Inset(look.Space16, look.Space16, look.Space8, look.Space16,
			xwidget.VBox(look.Space8, xwidget.Columns(2, 280, look.Space16, xwidget.NewText(xwidget.Heading, title), s.search), s.searchNote)),
		grid.Tall(1, tableRows)))
}

func (s *screen) describeSearch(typed string, found int) string {
	if outcode, ok := assets.Outcode(typed); ok {
		if _, warning, err := region.AreaFor(s.desk.Reference(), outcode, ""); err != nil {
			return core.Sentence(err)
		} else if warning != "" {
			return warning
		}
	}
	if found == 0 {
		return "No areas found. Try a postcode instead."
	}
	return "These are weekly rents for a room in a shared home. Local areas are listed first."
}
