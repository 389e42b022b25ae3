package intake

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// headerWithin is how many lines from the top the header is looked for.
const headerWithin = 60

// Reasons for leaving out a line that may still say something about the rows.
const (
	whyTitle   = "is a title or a note"
	whyOneCell = "has only one cell filled in"
	whyUnits   = "only contains units, such as “£” or “nights”"
)

// A finder finds the table in what a file holds.
type finder struct {
	figures bool   // see ReadFigures
	rents   bool   // see ReadRents
	name    string // of the file, for messages
	lists   []*vocabulary
}

// skipComments drops the comments that start a file, but not headings such as "# of nights" or a row such as "#17".
func (f *finder) skipComments(lines []spreadsheet.Line) []spreadsheet.Line {
	for n := 0; len(lines) > 0 && spreadsheet.IsComment(&lines[0]); n++ {
		if l := &lines[0]; n < headerWithin && len(l.Cells) > 1 && len(l.Cells[0]) < 16 && (looksLikeData(l.Cells[0]) || f.points(l) > 2) {
			break
		}
		lines = lines[1:]
	}
	return lines
}

// fill fills the table from the lines of a file.
func (f *finder) fill(t *Table, read *spreadsheet.Contents) error {
	t.Separator, t.hidden, t.warnings = read.Separator, read.Hidden, append(t.warnings, read.Warnings...)
	lines := f.skipComments(read.Lines)
	if len(lines) == 0 {
		return f.noTable()
	}
	head, _ := f.heading(lines)
	body := lines[max(head, 0):]
	for _, l := range lines[:max(head, 0)] {
		t.leaveOut(&l, whyTitle)
	}
	if head >= 0 {
		body = t.readHeader(f, lines, head)
	}
	width := len(t.Header)
	if t.workbook || head < 0 {
		for _, l := range body {
			width = max(width, len(l.Cells))
		}
	}
	t.Header, t.upper, t.hidden = spreadsheet.Padded(t.Header, width), spreadsheet.Padded(t.upper, width), spreadsheet.Padded(t.hidden, width)[:width]
	if err := t.readBody(f, body); err != nil {
		return err
	}
	if t.dropEmptyColumns(); len(t.Header) == 0 {
		return f.noTable()
	}
	t.withholdNeverKept(f.lists)
	return nil
}

func (f *finder) noTable() error {
	return invalid("%s does not contain a table. Choose a file with headings and at least one row.", f.name)
}

// heading finds the header: the line with the most known headings and at most a fifth of cells that look like data, or
// else the first line of words above data. It returns the index, or -1 without a header, and the score.
func (f *finder) heading(lines []spreadsheet.Line) (at, points int) {
	at = -1
	if len(lines) > 0 && slices.ContainsFunc(f.lists, func(v *vocabulary) bool { return v.complete(lines[0].Cells) }) {
		return 0, f.points(&lines[0])
	}
	for i, l := range lines[:min(len(lines), headerWithin)] {
		if n := f.points(&l); n > points {
			at, points = i, n
		}
	}
	if at >= 0 {
		return at, points
	}
	top := lines[:min(len(lines), headerWithin)]
	for i := range top {
		if wordsOnly(&top[i]) && (i+1 == len(lines) || holdsData(&lines[i+1])) {
			return i, 0
		}
	}
	if len(top) > 0 && !holdsData(&top[0]) {
		return 0, 0
	}
	return -1, 0
}

// points scores a line as a header: the number of fields that it names, for the best-fitting kind of list. A key field
// counts three times. It returns 0 if the line is not a header.
func (f *finder) points(l *spreadsheet.Line) int {
	if f.figures {
		return figureHeaderPoints(l)
	}
	if f.rents {
		return rentHeaderPoints(l)
	}
	filled, data, best := 0, 0, 0
	for _, c := range l.Cells {
		if c == "" {
			continue
		}
		filled++
		if looksLikeData(c) && !f.knows(c) {
			data++
		}
	}
	if data*5 > filled {
		return 0
	}
	for _, v := range f.lists {
		fields := map[string]bool{}
		n := 0
		for _, c := range l.Cells {
			field, distinctive := v.named(c)
			if field == "" || fields[field] {
				continue
			}
			fields[field] = true
			n++
			if distinctive {
				n += 2
			}
		}
		if len(fields) > 1 {
			best = max(best, n)
		}
	}
	return best
}

// knows reports whether a cell is a known heading of any list.
func (f *finder) knows(cell string) bool {
	return slices.ContainsFunc(f.lists, func(v *vocabulary) bool { field, _ := v.named(cell); return field != "" })
}

// looksLikeData reports whether a cell is no heading: a date, a number, an address.
func looksLikeData(cell string) bool {
	digits, letters := 0, 0
	for _, r := range cell {
		switch {
		case unicode.IsDigit(r):
			digits++
		case unicode.IsLetter(r):
			letters++
		case r == '@':
			return true
		}
	}
	return digits > 0 && digits*4 >= digits+letters && (letters < len("rent") || !isDatedRentHeading(cell))
}

// isDatedRentHeading reports whether a cell names a rent before its first digit: "Weekly rent from 01/04/2027".
func isDatedRentHeading(cell string) bool {
	return hasWord(foldedWords(spreadsheet.Clip(cell[:max(0, strings.IndexFunc(cell, unicode.IsDigit))], spreadsheet.MaxHeading)), rentWords)
}

func holdsData(l *spreadsheet.Line) bool { return slices.ContainsFunc(l.Cells, looksLikeData) }

func wordsOnly(l *spreadsheet.Line) bool {
	n, _ := l.Filled()
	return n > 1 && !holdsData(l)
}

// readHeader reads the header from one line, or from two if the upper groups the lower. It returns the lines below.
func (t *Table) readHeader(f *finder, lines []spreadsheet.Line, head int) (body []spreadsheet.Line) {
	names, upper, next := &lines[head], (*spreadsheet.Line)(nil), head+1
	switch {
	case next < len(lines) && f.continuesHeader(names, &lines[next]):
		upper, names, next = names, &lines[next], next+1
	case head > 0 && groupsHeadings(&lines[head-1], names):
		upper = &lines[head-1]
		t.LeftOut = t.LeftOut[:len(t.LeftOut)-1]
	}
	t.HeaderLine = names.Number
	width := max(len(names.Cells), names.Wide)
	if upper != nil {
		width = max(width, len(upper.Cells))
	}
	width = min(width, spreadsheet.MaxColumns)
	t.Header, t.upper = make([]string, width), make([]string, width)
	group := ""
	for i := range width {
		name := names.Cell(i)
		if upper != nil {
			if u := upper.Cell(i); u != "" {
				group = u
			}
			switch {
			case name == "":
				name = upper.Cell(i)
			case written.Fold(group) != written.Fold(name):
				t.upper[i] = spreadsheet.Clip(group, spreadsheet.MaxHeading)
			}
		}
		t.Header[i] = spreadsheet.Clip(strings.Join(strings.Fields(name), " "), spreadsheet.MaxHeading)
	}
	for i, name := range t.Header {
		if t.upper[i] != "" && f.needsGroup(t.upper[i], name) {
			t.Header[i] = t.upper[i] + " " + name
		}
	}
	return lines[next:]
}

// needsGroup reports whether a heading means something else under its group: "Date" under "Arrival" or "Name" under
// "Next of kin", but not "Volunteer" under "Details".
func (f *finder) needsGroup(group, heading string) bool {
	both := unbracketed(group) + " " + heading
	if !f.knows(heading) {
		return f.knows(both) || f.knows(group) && len(foldedWords(heading)) < 3
	}
	if !slices.ContainsFunc(foldedWords(heading), func(w string) bool { return !fillers[w] }) || unbracketed(group) != group {
		return false
	}
	words := foldedWords(group)
	return slices.ContainsFunc(f.lists, func(v *vocabulary) bool {
		field, _ := v.named(heading)
		for key, m := range v.meanings(both) {
			if m.whole || m.sure >= partly && fieldOf(key) == field && !isPersonal(key) {
				return true
			}
		}
		return isPersonal(field) && hasWord(words, otherPeople) && !hasWord(words, v.words[field]) && !hasWord(words, wordSet("agency hr completed")) ||
			isSecondary(heading) && !isPersonal(field) && v.aboutOther(field, group)
	})
}

// continuesHeader reports whether the next line continues the header, with known headings under the ones that group them.
func (f *finder) continuesHeader(names, next *spreadsheet.Line) bool {
	filled, _ := next.Filled()
	if filled < 2 || next.Number != names.Number+1 || holdsData(next) {
		return false
	}
	under := 0
	for i, c := range next.Cells {
		if c == "" {
			continue
		}
		if !f.knows(c) && !strings.HasPrefix(c, "(") {
			return false
		}
		if names.Cell(i) == "" {
			under++
		}
	}
	return under > 0
}

// groupsHeadings reports whether the line above a header groups its headings: it has several cells, or one over a later column.
func groupsHeadings(above, names *spreadsheet.Line) bool {
	n, _ := above.Filled()
	long := func(cell string) bool {
		return len(cell) > 48 || strings.HasPrefix(cell, "#") || strings.HasSuffix(cell, ":")
	} // a note
	if n == 0 || above.Number != names.Number-1 || holdsData(above) || slices.ContainsFunc(above.Cells, long) {
		return false
	}
	return n > 1 || above.Cell(0) == "" && names.Cell(0) != ""
}

func (t *Table) leaveOut(l *spreadsheet.Line, why string) {
	_, first := l.Filled()
	t.LeftOut = append(t.LeftOut, LeftOut{l.Number, spreadsheet.Clip(first, spreadsheet.MaxCell), why})
}

// readBody reads the data rows and skips other lines.
func (t *Table) readBody(f *finder, body []spreadsheet.Line) error {
	heading := make([]string, len(t.Header))
	for i, h := range t.Header {
		heading[i] = written.Fold(h)
	}
	before, other, size := t.HeaderLine, "", 0
	for i := range body {
		l := &body[i]
		again, changed := t.repeats(f, l, heading)
		switch {
		case again:
			other = ""
			t.leaveOut(l, "repeats the headings")
		case other != "":
			t.leaveOut(l, other)
		case changed, l.Number > before+1 && before > 0 && wordsOnly(l) && f.points(l) > 2:
			other = "is part of another table"
			t.leaveOut(l, other)
		default:
			if why := t.noRow(l); why != "" {
				t.leaveOut(l, why)
				for i := 0; why == whyUnits && i < len(t.upper); i++ {
					t.upper[i] = spreadsheet.Clip(strings.TrimSpace(t.upper[i]+" "+l.Cell(i)), spreadsheet.MaxHeading)
				}
				break
			}
			if len(t.Rows) == spreadsheet.MaxRows {
				return spreadsheet.TooManyRows()
			}
			t.Rows, l.Cells = append(t.Rows, t.row(l)), nil
			for _, cell := range t.Rows[len(t.Rows)-1].Cells { // padding and ditto marks make a row grow
				size += spreadsheet.CellBytes + len(cell)
			}
			if size > spreadsheet.MaxTable {
				return spreadsheet.TooMuchData(t.Name)
			}
		}
		before = l.Number
	}
	return nil
}

// repeats reports whether a line has the headings again, as on each new page, or has them changed: in another order,
// or with "Rent pcm" for "Rent pw". The rows under changed headings cannot be read like those above.
func (t *Table) repeats(f *finder, l *spreadsheet.Line, heading []string) (again, changed bool) {
	filled, _ := l.Filled()
	known, others := 0, 0
	var moved []string
	for i, c := range l.Cells {
		if c == "" {
			continue
		}
		said := written.Fold(spreadsheet.Clip(c, spreadsheet.MaxHeading))
		if said != "" && slices.Contains(heading, said) {
			known++
		} else if others++; others*2 > filled || others > 4 || t.HeaderLine == 0 || looksLikeData(c) && known == 0 {
			return false, false
		}
		if i < len(heading) && heading[i] != "" && !strings.HasSuffix(heading[i], said) {
			moved = append(moved, c)
		}
	}
	if known < min(2, len(heading)) {
		return false, false
	}
	changed = !holdsData(l) && slices.ContainsFunc(moved, f.knows)
	return !changed && (filled-len(moved))*5 >= filled*4, changed
}

// Words with which a line of sums begins. Those of sums may be names: they count where numbers alone follow.
var (
	totals = []string{"total", "totals", "grand total", "sub total", "subtotal", "average", "averages"}
	sums   = []string{"sum", "mean", "median", "count", "number of", "min", "max", "minimum", "maximum"}
)

// noRow returns why a line is not a data row, or "" if it is one.
func (t *Table) noRow(l *spreadsheet.Line) string {
	filled, first := l.Filled()
	if utf8.RuneCountInString(first) <= 80 {
		said := written.Fold(first)
		begins := func(w string) bool { return said == w || strings.HasPrefix(said, w+" ") }
		if slices.ContainsFunc(totals, begins) && (filled*2 <= len(t.Header)+1 || numbersFollow(l)) || slices.ContainsFunc(sums, begins) && numbersFollow(l) {
			return "is a total"
		}
		if len(t.Rows) == 0 && (begins("e g") || begins("eg") || begins("example")) {
			return "is an example"
		}
	}
	if len(t.Rows) == 0 && t.HeaderLine > 0 && saysUnits(l) {
		return whyUnits
	}
	if filled == 1 && len(t.Header) > 2 {
		return whyOneCell
	}
	return ""
}

// numbersFollow reports whether a line holds numbers alone behind its first cell.
func numbersFollow(l *spreadsheet.Line) bool {
	words, numbers := 0, 0
	for _, c := range l.Cells {
		if _, err := strconv.ParseFloat(strings.Trim(c, "£ %"), 64); err == nil {
			numbers++
		} else if c != "" {
			words++
		}
	}
	return words == 1 && numbers > 0
}

// row converts a line to a row, expanding ditto marks.
func (t *Table) row(l *spreadsheet.Line) Row {
	r := Row{Line: l.Number, Cells: l.Cells, markup: l.Markup}
	width := len(t.Header)
	if len(r.Cells) > width {
		r.Problem = fmt.Sprintf("This row has %d cells, but the table has %d columns. "+
			"Check for an extra comma or other separator. Remove it, or put quotation marks around that text.", len(l.Cells), width)
	}
	if len(r.Cells) < width {
		r.Cells = make([]string, width)
		copy(r.Cells, l.Cells)
	}
	for i, c := range r.Cells {
		if n := utf8.RuneCountInString(c); n > spreadsheet.MaxCell {
			r.Cells[i] = spreadsheet.Clip(c, spreadsheet.MaxCell)
			r.Problem = fmt.Sprintf("The %s cell has %d characters, but the limit is %d. "+
				"Shorten the text, or check for a missing quotation mark.", plural.Ordinal(i+1), n, spreadsheet.MaxCell)
		}
		if above := len(t.Rows) - 1; above >= 0 && i < len(t.Rows[above].Cells) && isDitto(c) {
			r.repeatAbove(&t.Rows[above], i)
		}
	}
	return r
}

// isDitto reports whether a cell means "same as above".
func isDitto(cell string) bool {
	switch strings.ToLower(spreadsheet.Clip(cell, 14)) {
	case `"`, `''`, "”", "“", "〃", "ditto", "as above", "same as above":
		return true
	}
	return false
}

// dropEmptyColumns removes columns with neither a heading nor values.
func (t *Table) dropEmptyColumns() {
	var keep []int
	for i, h := range t.Header {
		if h != "" || slices.ContainsFunc(t.Rows, func(r Row) bool { return r.Cells[i] != "" }) {
			keep = append(keep, i)
		}
	}
	if len(keep) == len(t.Header) {
		return
	}
	width := len(t.Header)
	for i := range t.Rows {
		r := &t.Rows[i]
		r.Cells = spreadsheet.KeepColumns(r.Cells, keep, width)
		r.markup.KeepColumns(keep, width)
	}
	t.Header, t.upper, t.hidden = spreadsheet.KeepColumns(t.Header, keep, width), spreadsheet.KeepColumns(t.upper, keep, width), spreadsheet.KeepColumns(t.hidden, keep, width)
}
