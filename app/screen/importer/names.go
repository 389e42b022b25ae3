package importer

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/imports/intake"
)

// possibleNames returns the unused columns of text in a list of arrivals that would be imported without names. The
// import waits while there are any. A list with headings and references may leave names out on purpose.
func (s *screen) possibleNames() (columns []xwidget.Option) {
	if s.kind.Name != intake.Arrivals.Name || s.plan == nil || s.b.table == nil || s.nameless == s.b.table {
		return nil
	}
	for i, column := range s.b.read.Columns {
		switch field, _, _ := strings.Cut(column.Field, ":"); {
		case field == "name", field == "given_name", field == "family_name", field == "ref" && s.b.table.HeaderLine > 0:
			return nil
		case field == "" && s.b.table.MayRead(i, "name") && hasWords(s.b.table, i):
			columns = append(columns, xwidget.Option{Value: strconv.Itoa(i), Label: s.columnLabel(i) + ": " + first(s.b.table, i)})
		}
	}
	return columns
}

func hasWords(t *intake.Table, column int) bool {
	return slices.ContainsFunc(t.Rows, func(r intake.Row) bool {
		return column < len(r.Cells) && strings.ContainsFunc(r.Cells[column], unicode.IsLetter) && !strings.ContainsAny(r.Cells[column], "@0123456789")
	})
}

// namesCard asks which of those columns have the names.
func (s *screen) namesCard(columns []xwidget.Option) fyne.CanvasObject {
	given := xwidget.NewSelect("Select a column", columns, nil)
	family := xwidget.NewSelect("", append([]xwidget.Option{{Label: "No separate column"}}, columns...), nil)
	family.SetValue("")
	field := xwidget.NewField("Full name or given name", "", given)
	use := xwidget.NewButton(xwidget.Primary, "Use these names", func() {
		column, err := strconv.Atoi(given.Value())
		if err != nil {
			field.SetError("Select the column that has the names")
			s.root.Refresh()
			return
		}
		s.useNames(column, family.Value())
	})
	none := xwidget.NewButton(xwidget.Secondary, "This list has no names", func() {
		s.nameless = s.b.table
		s.show(nil)
	})
	fields := xwidget.Columns(2, 220, look.Space16, field, xwidget.NewField("Family name", "", family))
	return xwidget.NewTitledCard("Which column has the names?",
		xwidget.VBox(look.Space16, xwidget.FormColumn(680, fields), xwidget.Flow(look.Space16, use, none)))
}

func (s *screen) useNames(given int, familyChoice string) {
	family, err := strconv.Atoi(familyChoice)
	if err != nil || family == given {
		s.mapColumn(given, "name")
		return
	}
	s.pinColumn(given, "given_name")
	s.mapColumn(family, "family_name")
}
