package spreadsheet

import (
	"fmt"
	"slices"
	"strings"
)

// separators are those that a text file may have, the more usual first.
const separators = ",;\t|"

// ReadCSV splits a text, whose lines end in \n, into lines of cells. isData says whether a cell is a value rather than a
// heading, which helps to tell a stray quotation mark from a cell of several lines.
func ReadCSV(name, text string, isData func(cell string) bool) (*Contents, error) {
	r := csvReader{rest: strings.TrimSuffix(text, "\x1a"), isData: isData}
	if r.readDeclaration(); r.separator == "" {
		r.separator = separatorOf(r.rest, isData)
	}
	g := grid{name: name, text: len(text)}
	for r.rest != "" {
		l, ok := r.next()
		if !ok {
			return nil, tooManyColumns(name, l.Number)
		}
		if err := g.add(l); err != nil {
			return nil, err
		}
	}
	read := &Contents{Lines: g.lines, Separator: rune(r.separator[0])}
	if r.unclosed > 0 {
		read.Warnings = append(read.Warnings, fmt.Sprintf(
			"Line %d is missing a closing quotation mark. Settle has treated the lines below it as separate rows.", r.unclosed))
	}
	return read, nil
}

// A csvReader reads RFC 4180, and quotation marks as people type them: a stray one is text and never swallows rows.
type csvReader struct {
	rest      string
	separator string
	lines     int    // read so far
	width     int    // of the widest record so far
	first     string // the first line of the current record
	gaps      int    // the separators in that line
	unclosed  int    // the first line with an unclosed quotation mark
	cells     []string
	isData    func(cell string) bool
}

// readDeclaration reads a first line such as sep=; which spreadsheets write and obey.
func (r *csvReader) readDeclaration() {
	first, after, _ := strings.Cut(r.rest, "\n")
	first = strings.TrimPrefix(first, `"`)
	if len(first) > 4 && strings.EqualFold(first[:4], "sep=") && strings.Contains(separators, first[4:5]) {
		r.separator, r.rest, r.lines = first[4:5], after, 1
	}
}

// next returns a record, which is valid until the next call. It fails at a value beyond the last column allowed.
func (r *csvReader) next() (l Line, ok bool) {
	r.lines++
	l.Number, r.cells = r.lines, r.cells[:0]
	r.first, _, _ = strings.Cut(r.rest, "\n")
	r.gaps = strings.Count(r.first, r.separator)
	for more := true; more; {
		if cell := r.cell(); len(r.cells) < MaxColumns {
			r.cells = append(r.cells, cell)
		} else if strings.TrimSpace(cell) != "" {
			return l, false
		}
		r.rest, more = strings.CutPrefix(r.rest, r.separator)
	}
	r.rest = strings.TrimPrefix(r.rest, "\n")
	l.Cells, l.Wide = r.cells, len(r.cells)
	if !IsComment(&l) {
		r.width = max(r.width, l.Wide)
	}
	return l, true
}

func (r *csvReader) cell() string {
	r.rest = strings.TrimLeft(r.rest, " ")
	end := 0
	if body, quoted := strings.CutPrefix(r.rest, `"`); quoted && !r.isDitto(body) {
		closing := r.closingQuote(body)
		inner := body[:max(closing, 0)]
		switch {
		case closing >= 0 && r.endsCell(body[closing+1:]) && !r.swallowsRows(body, closing):
			r.lines += strings.Count(inner, "\n")
			r.rest = strings.TrimLeft(body[closing+1:], " ")
			return strings.ReplaceAll(inner, `""`, `"`)
		case closing >= 0 && !strings.Contains(inner, "\n") && r.countGaps(inner) == 0: // "Annie" to her friends
			end = closing + 1
		case r.unclosed == 0:
			r.unclosed = r.lines
		}
	}
	for end < len(r.rest) && r.rest[end] != '\n' && r.rest[end] != r.separator[0] {
		end++
	}
	cell := r.rest[:end]
	r.rest = r.rest[end:]
	return cell
}

// isDitto reports whether the quotation mark before body is a whole cell of a complete row.
func (r *csvReader) isDitto(body string) bool {
	return r.gaps == r.width-1 && strings.HasPrefix(body, r.separator)
}

func (r *csvReader) endsCell(rest string) bool {
	rest = strings.TrimLeft(rest, " ")
	return rest == "" || rest[0] == '\n' || rest[0] == r.separator[0]
}

// closingQuote returns the index of the mark that ends a quoted cell, or -1. It passes over doubled marks, and over a
// pair that should have been doubled: "known as "Annie" at work".
func (r *csvReader) closingQuote(body string) int {
	for at, nested := 0, false; ; at++ {
		i := strings.IndexByte(body[at:], '"')
		switch at += i; {
		case i < 0:
			return -1
		case nested:
			nested = false
		case strings.HasPrefix(body[at+1:], `"`):
			at++
		case at > 0 && at < len(r.first) && body[at-1] == ' ' && !r.endsCell(body[at+1:]):
			nested = true
		default:
			return at
		}
	}
}

// swallowsRows reports whether the marks around a text of several lines are two stray ones, because one of the further
// lines looks like a row of its own.
func (r *csvReader) swallowsRows(body string, closing int) bool {
	_, further, several := strings.Cut(body[:closing], "\n")
	if !several || r.width < 2 {
		return false
	}
	for text := range strings.Lines(body[closing-len(further):]) {
		if gaps := r.countGaps(text); gaps <= r.width && gaps >= max(r.width/2, min(2, r.width-1)) && r.looksLikeRow(text, gaps) {
			return true
		}
		if len(text) > len(further) {
			break
		}
		further = further[len(text):]
	}
	return false
}

// looksLikeRow compares a line with the first of the record: it must have a date or number in the same column.
func (r *csvReader) looksLikeRow(text string, gaps int) bool {
	if len(r.first) > MaxCell || r.countGaps(r.first)+gaps < r.width+min(1, r.width-2) { // together they are one row
		return false
	}
	above := strings.Split(r.first, r.separator)
	for i, cell := range strings.SplitN(text, r.separator, len(above)) {
		if r.isData(cell) && r.isData(above[i]) {
			return true
		}
	}
	return gaps == r.width-1 && gaps == r.gaps && gaps > 1 && !slices.ContainsFunc(above, r.isData)
}

// countGaps counts the separators in a text, but not the commas of prose, which have a space after them.
func (r *csvReader) countGaps(text string) int {
	return strings.Count(text, r.separator) - strings.Count(text, r.separator+" ")
}

// separatorOf returns the separator that gives the most lines of one width at the start of a text. Wide lines count
// more, because names and notes have commas too. It is a comma if none gives more than one cell.
func separatorOf(text string, isData func(cell string) bool) string {
	const lines, bytes = 200, 1 << 20
	best, most := ",", 0
	for separator := range strings.SplitSeq(separators, "") {
		widths := map[int]int{}
		r := csvReader{rest: strings.TrimLeft(text[:min(len(text), bytes)], "\n"), separator: separator, isData: isData}
		for n := 0; n < lines && r.rest != ""; n++ {
			l, ok := r.next()
			if !ok {
				widths[MaxColumns]++
			} else if l.Wide > 1 && !IsComment(&l) {
				widths[l.Wide]++
			}
		}
		for width, n := range widths {
			if score := n * n * min(width-1, 8); score > most {
				best, most = separator, score
			}
		}
	}
	return best
}
