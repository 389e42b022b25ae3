package reimport

import (
	"unicode/utf8"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// pooled is the history of an arrival's note and needs. Leads, forms and lists each know only a part of these, so a row
// must not replace them.
type pooled struct {
	notes    []string
	needs    core.Needs // as they last were
	fromList core.Needs // those of them that the row's list added
}

func (p *pooled) add(cells *arrivalCells, byList bool) {
	if byList {
		p.fromList |= cells.Needs &^ p.needs
	}
	p.fromList &= cells.Needs
	p.needs = cells.Needs
	p.notes = append(p.notes, cells.Note)
}

// pool gives a row the needs that others recorded, and leaves it only the lines that the note has never had.
func (r *Row) pool(past *pooled, row, current *arrivalCells) {
	if row.Needs != 0 {
		r.OthersNeeds = current.Needs &^ past.fromList &^ row.Needs
		row.Needs |= r.OthersNeeds
	}
	lacking := written.LinesNotIn(current.Note, row.Note)
	row.Note = lacking
	for _, earlier := range past.notes {
		row.Note = written.LinesNotIn(earlier, row.Note)
	}
	if row.Note != lacking {
		r.note("note")
	}
	if current.Note != "" && utf8.RuneCountInString(written.AddLines(current.Note, row.Note)) > core.MaxProse {
		row.Note, r.NoteIsFull = "", true // or the row would be refused, with any new flight
	}
}
