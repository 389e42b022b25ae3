package intake

import (
	"slices"

	"settle.example/settle/marketplace/imports/spreadsheet"
)

// maxSheets is how many sheets are searched for a table.
const maxSheets = 50

func (f *finder) readWorkbook(data []byte, name string) (*Table, error) {
	w, err := spreadsheet.OpenWorkbook(f.name, data)
	if err != nil {
		return nil, err
	}
	if err := w.ReadTexts(zoneName.FindString); err != nil {
		return nil, err
	}
	t := &Table{Name: f.name, Sheet: name, workbook: true, dates1904: w.From1904}
	if name == "" {
		if t.Sheet, t.Others, err = f.chooseSheet(w); err != nil {
			return nil, err
		}
	}
	i := slices.Index(w.SheetNames(), t.Sheet)
	if i < 0 {
		return nil, invalid("%s has no sheet called %q. The sheets are: %s.", f.name, name, headingsFound(w.SheetNames()))
	}
	read, err := w.Read(w.Sheets[i])
	if err != nil {
		return nil, err
	}
	return t, f.fill(t, read)
}

// chooseSheet finds the visible sheet with the most known headings, or else the first with more than one line. It also
// returns the other sheets that have a table, or that were not searched.
func (f *finder) chooseSheet(w *spreadsheet.Workbook) (name string, others []string, err error) {
	name, best := w.Sheets[0].Name, -2
	for i, candidate := range w.Sheets {
		if candidate.Hidden || len(w.Sheets) == 1 {
			continue
		}
		if i >= maxSheets {
			others = append(others, candidate.Name)
			continue
		}
		lines, err := w.Preview(candidate, headerWithin)
		if err != nil {
			return "", nil, err
		}
		_, points := f.heading(lines)
		if points > 0 {
			others = append(others, candidate.Name)
		} else if len(lines) < 2 {
			points = -1
		}
		if points > best {
			name, best = candidate.Name, points
		}
	}
	return name, slices.DeleteFunc(others, func(other string) bool { return other == name }), nil
}
