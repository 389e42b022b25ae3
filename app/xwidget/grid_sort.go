package xwidget

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// sortInMemory lets a grid sort its owner's slice by any titled column, unless the owner does the sorting. A row's index
// is still its index in that slice.
func sortInMemory[T any](g *Grid, rows *[]T) {
	if slices.ContainsFunc(g.columns, func(c gridColumn) bool { return c.sort != "" }) {
		return
	}
	for i := range g.columns {
		g.columns[i].sort = g.columns[i].title
	}
	g.reorder = func(order []int) {
		sorted := make([]T, len(order)) // other code may share the old slice
		for to, from := range order {
			sorted[to] = (*rows)[from]
		}
		*rows = sorted
	}
}

// KeepOrder stops the user from sorting rows whose order has a meaning, such as steps or a table with totals.
func (g *Grid) KeepOrder() {
	if g.reorder == nil {
		return
	}
	g.reorder = nil
	for i := range g.columns {
		g.columns[i].sort = ""
	}
}

// sortRows applies the user's order again, because the owner may have replaced the rows.
func (g *Grid) sortRows() {
	column := g.sortColumn()
	if g.reorder == nil || column < 0 {
		return
	}
	keys, order := make([]string, g.Len()), make([]int, g.Len())
	for i := range order {
		cell := g.Cells(i)[column]
		keys[i], order[i] = sortKey(cmp.Or(cell.Order, cell.words())), i
	}
	slices.SortStableFunc(order, func(a, b int) int {
		if g.SortDescending || keys[a] == "" || keys[b] == "" { // empty cells come last either way
			a, b = b, a
		}
		return cmp.Compare(keys[a], keys[b])
	})
	g.reorder(order)
}

var (
	writtenDate   = regexp.MustCompile(`\b(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]* )?(\d\d? )?([A-Z][a-z]{2})[a-z]* (\d{4})\b`)
	writtenNumber = regexp.MustCompile(`\d+(?:,\d{3})*`)
)

// sortKey rewrites a cell so that dates and numbers compare by value.
func sortKey(text string) string {
	text = writtenDate.ReplaceAllStringFunc(text, func(date string) string {
		parts := writtenDate.FindStringSubmatch(date)
		day, err := time.Parse("2 Jan 2006", cmp.Or(parts[1], "1 ")+parts[2]+" "+parts[3])
		if err != nil {
			return date
		}
		return day.Format("20060102")
	})
	return writtenNumber.ReplaceAllStringFunc(strings.ToLower(text), func(number string) string {
		return fmt.Sprintf("%012s", strings.ReplaceAll(number, ",", ""))
	})
}
