package report_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

func TestSmallNumbersOfHelpAreHidden(t *testing.T) {
	for name, c := range map[string]struct {
		rows [][3]int // given, people, volunteers; the last is the total
		want string
	}{
		"rounded":                {[][3]int{{8, 8, 2}, {0, 0, 0}, {21, 21, 4}, {29, 29, 5}}, "10 0 20 30"},
		"a second row is hidden": {[][3]int{{3, 3, 2}, {9, 9, 2}, {21, 21, 4}, {33, 33, 5}}, "* * 20 35"},
		"one volunteer":          {[][3]int{{12, 12, 1}, {12, 12, 1}}, "* *"},
		"few people, often":      {[][3]int{{20, 7, 3}, {20, 7, 3}}, "* *"},
	} {
		var h report.Help
		for _, n := range c.rows {
			h.Whole.Of[nights.HelpBuddies] = nights.HelpFigure{Given: n[0], People: n[1], Volunteers: n[2]}
			h.Rows = append(h.Rows, h.Whole)
		}
		h.Rows = h.Rows[:len(h.Rows)-1]
		rows, total, _ := h.Published()
		var got []string
		for _, row := range append(rows, total) {
			got = append(got, row[nights.HelpBuddies].String())
		}
		expect.Equal(t, strings.Join(got, " "), c.want, name)
		expect.Equal(t, h.Withheld(), c.want == "* *", name)
	}
}
