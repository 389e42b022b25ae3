package nightsreport

import (
	"slices"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/report"
)

const starsExplained = "A star (*) replaces a figure that could identify someone, for example because it covers fewer than " +
	"8 people. Only recruitment leads and coordinators can see every figure."

// exact reports whether the user may see small figures. Other members see what a shared report would show.
func (s *screen) exact() bool { return visibility.Figures.OpenTo(s.desk.Me().Roles) }

func (s *screen) mayGroup(by nights.By) bool {
	if by == nights.BySupply {
		return !s.showsHelp()
	}
	return by != nights.ByArea || visibility.Areas.OpenTo(s.desk.Me().Roles)
}

// showShared shows the table of a shared report, which does not lead to any stays.
func (s *screen) showShared() {
	if len(s.got.rows) == 0 {
		s.put(s.empty())
		return
	}
	s.table.reload()
	s.put(xwidget.VBox(look.PageGap, xwidget.NewInsetText(starsExplained), s.table.root))
}

// reportGrid shows a report's table, with its total as the last row.
func reportGrid(t *report.Table) *xwidget.Grid {
	var columns []xwidget.Column[[]report.Cell]
	for i, c := range t.Columns {
		columns = append(columns, xwidget.Column[[]report.Cell]{
			Title: c.Title, Flex: 1, Right: c.Align == report.AlignRight, Text: func(row []report.Cell) string { return row[i].String() },
		})
	}
	columns[0].Flex, columns[0].Bold = 2, true
	rows := slices.Clone(t.Rows)
	if len(t.Total) > 0 {
		rows = append(rows, t.Total)
	}
	return xwidget.NewGrid(columns, xwidget.RowsOf(&rows))
}
