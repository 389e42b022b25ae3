package intake

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/neverkept"
)

// This file applies package neverkept to a table, before any column is matched to a field.

// withholdNeverKept marks the columns that no field may read, and removes such details from the cells of the others.
func (t *Table) withholdNeverKept(lists []*vocabulary) {
	t.neverKept = make([]neverkept.Detail, len(t.Header))
	var vague []int
	for i, heading := range t.Header {
		t.neverKept[i] = neverkept.Under(heading)
		if t.neverKept[i] == "" && isVague(heading, lists) {
			vague = append(vague, i)
		}
	}
	for _, i := range vague {
		if i < len(t.upper) && t.upper[i] != "" { // "Number" under "Passport"
			t.neverKept[i] = neverkept.Under(t.upper[i] + " " + t.Header[i])
		}
		if neverkept.AreSortCodes(t.firstValues(i)) {
			t.neverKept[i] = neverkept.Bank
		}
	}
	for _, i := range vague {
		besideBank := t.NeverKept(i-1) == neverkept.Bank || t.NeverKept(i+1) == neverkept.Bank
		if besideBank && neverkept.MayBeAccounts(t.firstValues(i)) {
			t.neverKept[i] = neverkept.Bank
		}
	}
	for i := range t.Header {
		if t.neverKept[i] == "" {
			t.removeNeverKept(i)
		}
	}
}

// isVague reports whether a heading leaves it open what its column holds.
func isVague(heading string, lists []*vocabulary) bool {
	isKnown := slices.ContainsFunc(lists, func(v *vocabulary) bool {
		return slices.ContainsFunc(slices.Collect(maps.Values(v.meanings(heading))), func(m meaning) bool { return m.whole })
	})
	return !isKnown || isSecondary(heading)
}

func (t *Table) firstValues(column int) (values []string) {
	for _, row := range t.Rows[:min(len(t.Rows), sampled)] {
		if cell := row.Cells[column]; cell != "" && !isPlaceholder(cell) {
			values = append(values, cell)
		}
	}
	return values
}

func (t *Table) removeNeverKept(column int) {
	var lines []int
	for i := range t.Rows {
		row := &t.Rows[i]
		rest := neverkept.Remove(row.Cells[column])
		if rest == row.Cells[column] {
			continue
		}
		if rest == guests.RemovedMark {
			rest = ""
		}
		row.Cells[column] = rest
		row.hasRemoval = true
		lines = append(lines, row.Line)
	}
	if len(lines) > 0 {
		t.warnings = append(t.warnings, fmt.Sprintf("Settle never keeps %s. It has removed them from %s (%s).",
			neverkept.Any, t.columnName(column), linesNamed(lines)))
	}
}

// ownWords returns a cell without the marks that Settle has put in it, which would read as the status "removed".
func (r *Row) ownWords(column int) string {
	if !r.hasRemoval {
		return r.Cells[column]
	}
	return strings.ReplaceAll(r.Cells[column], guests.RemovedMark, "")
}

// NeverKept returns what a column holds, if that is something that Settle never keeps.
func (t *Table) NeverKept(column int) neverkept.Detail {
	if column < 0 || column >= len(t.neverKept) {
		return ""
	}
	return t.neverKept[column]
}

// MayRead reports whether a column may be read as a field. A check of a host only takes a date from its column, so the
// heading may name the document that was checked.
func (t *Table) MayRead(column int, field string) bool {
	switch t.NeverKept(column) {
	case "":
		return true
	case neverkept.Criminal, neverkept.Passport:
		return isApproval(Column{Field: field})
	}
	return false
}

// withoutNeverKept returns a mapping without the columns that its fields may not read. An earlier version may have saved it.
func (m Mapping) withoutNeverKept(t *Table) Mapping {
	allowed := maps.Clone(m)
	maps.DeleteFunc(allowed, func(key string, column int) bool { return !t.MayRead(column, fieldOf(key)) })
	if len(allowed) == len(m) {
		return m
	}
	return allowed
}

// checkNeverKept refuses a column that the user has chosen, or a value that they have given for all rows.
func (a *Answers) checkNeverKept(t *Table) error {
	for _, field := range slices.Sorted(maps.Keys(a.Columns)) {
		if i, err := t.ColumnNamed(a.Columns[field]); err == nil && !t.MayRead(i, field) {
			return invalid("Settle never keeps %s, so it cannot import %s. If that column contains something else, change its heading.",
				t.NeverKept(i), t.columnName(i))
		}
	}
	for _, value := range a.All {
		if neverkept.Remove(value) != value {
			return invalid("Settle never keeps %s. Remove them from the value for all rows.", neverkept.Any)
		}
	}
	return nil
}

// withoutNeverKept returns a row for a file that Settle writes.
func (t *Table) withoutNeverKept(cells []string, m Mapping) []string {
	cells = slices.Clone(cells)
	for i := range cells {
		if t.NeverKept(i) != "" && !m.uses(i) {
			cells[i] = ""
		}
	}
	return cells
}

// neverKeptRemark explains why some columns are not imported.
func (t *Table) neverKeptRemark(columns []int) Remark {
	var details, names []string
	for _, i := range columns {
		details = appendOnce(details, string(t.NeverKept(i)))
		names = append(names, t.columnName(i))
	}
	return Remark{Text: fmt.Sprintf("Settle has not imported %s, because it never keeps %s.", plural.And(names), plural.Or(details))}
}
