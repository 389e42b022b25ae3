package intake

import (
	"cmp"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/internal/written"
)

// WriteRejects writes the refused rows, with all their columns and a column that says why, in the order of the file. It
// is CSV with the separator of the file, in UTF-8 with a byte-order mark, so that a spreadsheet opens it as it is; once
// it is corrected it can be imported like the file itself. What begins like a formula stays text there and comes back as it
// was.
func (p *Plan) WriteRejects(w io.Writer) error {
	out := written.NewCSV(w, written.CSVForm{Separator: p.table.Separator, Mark: true})
	p.eachReject(out.Text)
	return out.Close()
}

// RejectsAs returns the writer of refused rows for a file name: a workbook of texts for .xlsx, else WriteRejects.
func (p *Plan) RejectsAs(name string) func(io.Writer) error {
	if !isWorkbook(name) {
		return p.WriteRejects
	}
	return func(w io.Writer) error { return writeWorkbook(w, p.eachReject) }
}

func isWorkbook(name string) bool { return strings.EqualFold(filepath.Ext(name), ".xlsx") }

// writeWorkbook writes rows of text, in columns as wide as they need.
func writeWorkbook(w io.Writer, each func(row func([]string))) (err error) {
	book, line, widths := excelize.NewFile(), 0, map[int]int{}
	sheet := book.GetSheetName(0)
	each(func(cells []string) {
		line++
		err = cmp.Or(err, book.SetSheetRow(sheet, "A"+strconv.Itoa(line), &cells))
		for i, cell := range cells {
			widths[i] = max(widths[i], min(len(cell), 70))
		}
	})
	for i := range len(widths) {
		column, wrong := excelize.ColumnNumberToName(i + 1)
		err = cmp.Or(err, wrong, book.SetColWidth(sheet, column, column, float64(widths[i]+2)))
	}
	return errors.Join(err, book.Write(w), book.Close())
}

// eachReject goes over the headings and the refused rows.
func (p *Plan) eachReject(row func([]string)) {
	// An earlier rejects file already has the column.
	old := slices.IndexFunc(p.table.Header, func(h string) bool { return written.Fold(h) == ReasonColumn })
	row(withReason(p.withProfession(p.table.Header, "Profession"), old, ReasonColumn))
	rows := slices.Clone(p.Rejected)
	slices.SortStableFunc(rows, func(a, b Reject) int { return a.Line - b.Line })
	for _, r := range rows {
		cells := p.table.withoutNeverKept(p.spelledOut(r.Line, p.written(r)), p.mapping)
		row(withReason(p.withProfession(cells, p.Reading.Title), old, r.Reason))
	}
}

// withProfession adds a cell if the list's title gave everyone's profession, because the file has no title.
func (p *Plan) withProfession(cells []string, cell string) []string {
	if p.Reading.Title == "" {
		return cells
	}
	return append(slices.Clip(cells), cell)
}

// written returns a row as text: a workbook's dates and numbers, so that they mean the same when they are read as typed.
func (p *Plan) written(r Reject) []string {
	if !p.table.workbook {
		return r.Cells
	}
	cells := slices.Clone(r.Cells)
	if at, ok := slices.BinarySearchFunc(p.table.Rows, r.Line, func(row Row, line int) int { return row.Line - line }); ok {
		for key, i := range p.mapping {
			key, _, _ = strings.Cut(key, ":else")
			switch cell := p.table.Rows[at].markup.Of(i); {
			case kindOfKey[key] == isMoney:
				cells[i] = cell.AsAmount(cells[i])
			case kindOfKey[key] == isNights, key == "max_guests", fieldOf(key) == "capacity":
				cells[i] = cell.AsCount(cells[i])
			}
		}
	}
	for _, field := range []string{"arrival_local", "from", "to"} {
		i, ok := p.mapping[field]
		if !ok {
			continue
		}
		at, timed, ok := fromDays(cells[i], p.table.dates1904)
		switch {
		case ok && timed:
			cells[i] = at.Format("2006-01-02T15:04")
		case ok:
			cells[i] = at.Format(time.DateOnly)
		}
	}
	return cells
}

// spelledOut adds to a row's cells what the list's titles, other rows and answers said of them, because the file has none of those.
func (p *Plan) spelledOut(line int, cells []string) []string {
	at, ok := slices.BinarySearchFunc(p.table.Rows, line, func(row Row, line int) int { return row.Line - line })
	if !ok {
		return cells
	}
	cells = slices.Clone(cells)
	r := newReader(p.table, p.Reading, nil, &p.table.Rows[at])
	for key := range p.mapping {
		i, ok := r.column(key)
		if !ok || r.read.all[key] != "" || r.text(key) == "" {
			continue
		}
		switch field, _, _ := strings.Cut(key, ":else"); {
		case kindOfKey[field] == isMoment:
			cells[i] = cmp.Or(r.dateInWords(key, field == landingDate), cells[i])
		case field == landingTime && r.listsZone() != nil:
			if clock, ok := clockIn(cells[i]); ok && clock.zone == nil && splitTime(r.text(landingDate)).zone == nil {
				cells[i] += " " + r.listsZone().String()
			}
		case (field == "rent_week" || field == "budget_week") && saysNothing(r.text(field+":unit")):
			pence, unit, ok := written.Money(cells[i])
			_, own := cutPeriod(cells[i])
			if per := r.format(key).period; ok && pence > 0 && unit == written.Unsaid && own == (period{}) && per != periodIn(p.table.Header[i]) {
				cells[i] += periodWords[per]
			}
		}
	}
	return cells
}

var periodWords = map[period]string{
	{unit: written.Night, count: 1}: " a night", {unit: written.Week, count: 1}: " a week", {unit: written.Week, count: 2}: " a fortnight",
	{unit: written.Week, count: 4}: " every 4 weeks", {unit: written.Month, count: 1}: " a month", {unit: written.Week, count: 13}: " a quarter",
	{unit: written.Year, count: 1}: " a year",
}

// listsZone returns the time zone that a heading or title gives the row's landing, or nil.
func (r *reader) listsZone() *time.Location {
	if r.answer(landingDate+":zone") != "" {
		return nil
	}
	return cmp.Or(r.format(landingTime).zone, r.format(landingDate).zone)
}

// dateInWords returns a date so that it can only be read in one way. It is empty if the date needs no change, or is not understood.
func (r *reader) dateInWords(key string, isLanding bool) string {
	m, ok := r.moment(key, r.recently())
	if !ok {
		return ""
	}
	var own dateOrder
	own.vote(r.text(key), r.read.today)
	needsZone := isLanding && m.zone == nil && r.listsZone() != nil
	needsOrder := own.order == written.MonthFirst || own.ambiguous && r.orderInRow(key) != written.Open
	if !needsZone && !needsOrder && r.read.all[AskDates] != DatesSwapped {
		return ""
	}
	words := []string{m.at.Format("2 January")}
	if !m.yearless {
		words = append(words, m.at.Format("2006"))
	}
	if m.at.Hour()+m.at.Minute() > 0 || m.timed && !r.format(key).midnight {
		words = append(words, m.at.Format("15:04"))
	}
	if m.later > 0 {
		words = append(words, "+"+strconv.Itoa(m.later))
	}
	if needsZone {
		m.zone = r.listsZone()
	}
	if m.zone != nil {
		words = append(words, m.zone.String())
	}
	return strings.TrimSpace(strings.Join(append(words, m.flight), " "))
}

// withReason puts the reason into the old column for it, or behind the others.
func withReason(cells []string, old int, reason string) []string {
	if old < 0 {
		return append(slices.Clip(cells), reason)
	}
	cells = slices.Clone(cells)
	cells[old] = reason
	return cells
}
