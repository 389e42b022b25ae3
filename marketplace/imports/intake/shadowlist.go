package intake

import (
	"bufio"
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rentcap"
)

// The Valuation Office Agency's Shadow List of Rents gives each area's median room rent. It has half a million rows, so
// it is read as a stream.

// MaxLine is the most bytes in a line of the Shadow List.
const MaxLine = 4096

const (
	maxLines  = 5_000_000
	maxAreas  = 2000
	maxPounds = 10_000 // a week
)

// columns holds the position of each heading, and how many there are.
type columns struct{ rent, period, area, category, width int }

func columnsOf(line string) (c columns, ok bool) {
	headings := cellsOf(strings.ToUpper(strings.TrimPrefix(line, "\ufeff")))
	at := func(heading string) int { return slices.Index(headings, heading) }
	c = columns{at("NET_RENT"), at("PERIOD"), at("BRMA"), at("LHA_TYPE"), len(headings)}
	return c, min(c.rent, c.period, c.area, c.category) >= 0
}

func cellsOf(line string) []string {
	cells := strings.Split(line, ",")
	if strings.Contains(line, `"`) {
		cells, _ = csv.NewReader(strings.NewReader(line)).Read() // a damaged line has too few cells
	}
	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
	return cells
}

// Starts reports whether a file begins with the Shadow List's headings.
func Starts(start []byte) bool {
	line, _, _ := strings.Cut(string(start), "\n")
	_, ok := columnsOf(line)
	return ok
}

type area struct {
	name  string
	line  int     // the first
	pence []int32 // the rents of rooms
}

func (a *area) median() core.Pence {
	slices.Sort(a.pence)
	n := len(a.pence)
	return core.Pence(a.pence[(n-1)/2]+a.pence[n/2]+1) / 2
}

// shadowlistLeftOut counts the rows with one problem.
type shadowlistLeftOut struct{ rows, first int }

func (l *shadowlistLeftOut) add(line int) { l.rows, l.first = l.rows+1, cmp.Or(l.first, line) }

func (l *shadowlistLeftOut) words(why string) []string {
	if l.rows == 0 {
		return nil
	}
	return []string{fmt.Sprintf("Settle has left out %s %s, starting at line %d.", plural.Of(l.rows, "row"), why, l.first)}
}

type list struct {
	columns
	areas  []*area
	byName map[string]*area

	unreadable, notWeekly shadowlistLeftOut
}

// add reads a row, and reports whether it is complete.
func (l *list) add(line int, cells []string) bool {
	if len(cells) != l.width {
		return false
	}
	switch strings.ToUpper(cells[l.category]) {
	case "CAT A":
		l.addRoom(line, cells)
	case "CAT B", "CAT C", "CAT D", "CAT E": // whole homes
	default:
		return false
	}
	return true
}

func (l *list) addRoom(line int, cells []string) {
	pounds, err := strconv.ParseFloat(cells[l.rent], 64)
	plain := strings.Trim(cells[l.rent], "0123456789.") == ""
	switch name := written.Fold(cells[l.area]); {
	case !strings.EqualFold(cells[l.period], "week"):
		l.notWeekly.add(line)
	case err != nil, !plain, pounds < 1, pounds > maxPounds, name == "":
		l.unreadable.add(line)
	default:
		a := l.byName[name]
		if a == nil {
			a = &area{name: cells[l.area], line: line}
			l.byName[name], l.areas = a, append(l.areas, a)
		}
		a.pence = append(a.pence, int32(math.Round(pounds*100)))
	}
}

// ShadowlistRead returns a row for each area that has rooms, with the number of rents behind its median.
func ShadowlistRead(name string, r io.Reader) (*rentcap.File, error) {
	refuse := func(problem string) error {
		return core.Errorf(core.Invalid, "%s %s. Download the Shadow List of Rents again from GOV.UK.", name, problem)
	}
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, MaxLine)
	lines.Scan()
	headings, ok := columnsOf(lines.Text())
	if !ok {
		return nil, refuse("does not have the expected headings")
	}
	l, complete := list{columns: headings, byName: map[string]*area{}}, true
	for line := 2; lines.Scan(); line++ {
		if line > maxLines || len(l.areas) > maxAreas {
			return nil, refuse("has too many rows or rental areas")
		}
		if text := lines.Text(); strings.Trim(text, ", \t") != "" {
			complete = l.add(line, cellsOf(text))
			if !complete {
				l.unreadable.add(line)
			}
		}
	}
	if lines.Err() != nil || !complete { // the rents are in rising order, so half an area would give too low a median
		return nil, refuse("is damaged or incomplete")
	}
	f := &rentcap.File{Name: name, Measured: true}
	f.Skipped = append(l.unreadable.words("that it could not read"), l.notWeekly.words("whose period is not “Week”")...)
	for _, a := range l.areas {
		f.Rows = append(f.Rows, rentcap.Row{Line: a.line, Area: a.name, Amount: a.median(), Unit: written.Week, Sample: len(a.pence)})
	}
	return f, nil
}
