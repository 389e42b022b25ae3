package guests

import (
	"encoding/json"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// A lead's own columns are sealed in a step that no fold knows, so hosts' computers never get them. Each entry holds only
// the cells that it changes, so that 2 leads can change different cells while they are offline.
const (
	StepOwnColumns             = "own_columns"
	FieldOwnColumns core.Field = 313
)

// Cell is a guest's value in one of the lead's own columns.
type Cell struct {
	Heading string `json:"heading"`
	Text    string `json:"text"`
}

// OwnColumns is what a lead keeps about a guest under her own headings, in the order in which she added them.
type OwnColumns []Cell

// IsOwnColumns reports whether an entry changes a guest's own columns.
func IsOwnColumns(e *core.Entry) bool {
	step, isStep := e.Fact.(*core.ArrivalStep)
	return isStep && step.Step == StepOwnColumns
}

// OwnColumnsIn returns the changes in an entry's opened fields. There are none if it is erased, unreadable or malformed.
func OwnColumnsIn(fields map[core.Field]string) OwnColumns {
	var cells OwnColumns
	if json.Unmarshal([]byte(fields[FieldOwnColumns]), &cells) != nil {
		return nil
	}
	return cells
}

// HeadingKey is equal for headings that only differ in case or spacing.
func HeadingKey(heading string) string {
	return strings.ToLower(strings.Join(strings.Fields(heading), " "))
}

func (c OwnColumns) index(heading string) int {
	key := HeadingKey(heading)
	return slices.IndexFunc(c, func(cell Cell) bool { return HeadingKey(cell.Heading) == key })
}

// Text returns the value under a heading, or "".
func (c OwnColumns) Text(heading string) string {
	if i := c.index(heading); i >= 0 {
		return c[i].Text
	}
	return ""
}

// With returns the columns after some changes. An empty text removes its cell.
func (c OwnColumns) With(changes OwnColumns) OwnColumns {
	all := slices.Clone(c)
	for _, change := range changes {
		if i := all.index(change.Heading); i >= 0 {
			all[i].Text = change.Text
		} else {
			all = append(all, change)
		}
	}
	return slices.DeleteFunc(all, func(cell Cell) bool { return cell.Text == "" })
}

// Matches reports whether one of the cells has all the words of a search.
func (c OwnColumns) Matches(search string) bool {
	return slices.ContainsFunc(c, func(cell Cell) bool { return written.Holds(written.Fold(cell.Text), search) })
}

// OwnHeadings returns every heading that some guests have, once each.
func OwnHeadings(rows []ArrivalRow) []string {
	var headings []string
	seen := map[string]bool{}
	for i := range rows {
		for _, cell := range rows[i].Own {
			if key := HeadingKey(cell.Heading); !seen[key] {
				seen[key] = true
				headings = append(headings, cell.Heading)
			}
		}
	}
	return headings
}
