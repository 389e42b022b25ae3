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

// MaxShadowLine is the most bytes in a line of the Shadow List.
const MaxShadowLine = 4096

const (
	maxShadowLines  = 5_000_000
	maxShadowAreas  = 2000
	maxShadowPounds = 10_000 // a week
)

// shadowColumns holds the position of each heading, and how many there are.
type shadowColumns struct{ rent, period, area, category, width int }

func shadowColumnsOf(line string) (c shadowColumns, ok bool) {
	headings := shadowCellsOf(strings.ToUpper(strings.TrimPrefix(line, "\ufeff")))
	at := func(heading string) int { return slices.Index(headings, heading) }
	c = shadowColumns{at("NET_RENT"), at("PERIOD"), at("BRMA"), at("LHA_TYPE"), len(headings)}
	return c, min(c.rent, c.period, c.area, c.category) >= 0
}

func shadowCellsOf(line string) []string {
	cells := strings.Split(line, ",")
	if strings.Contains(line, `"`) {
		cells, _ = csv.NewReader(strings.NewReader(line)).Read() // a damaged line has too few cells
	}
	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
	return cells
}

// startsShadowList reports whether a file begins with the Shadow List's headings.
func startsShadowList(start []byte) bool {
	line, _, _ := strings.Cut(string(start), "\n")
	_, ok := shadowColumnsOf(line)
	return ok
}

type shadowArea struct {
	name  string
	line  int     // the first
	pence []int32 // the rents of rooms
}

func (a *shadowArea) median() core.Pence {
	slices.Sort(a.pence)
	n := len(a.pence)
	return core.Pence(a.pence[(n-1)/2]+a.pence[n/2]+1) / 2
}

// shadowLeftOut counts the rows with one problem.
type shadowLeftOut struct{ rows, first int }

func (l *shadowLeftOut) add(line int) { l.rows, l.first = l.rows+1, cmp.Or(l.first, line) }

func (l *shadowLeftOut) words(why string) []string {
	if l.rows == 0 {
		return nil
	}
	return []string{fmt.Sprintf("Settle has left out %s %s, starting at line %d.", plural.Of(l.rows, "row"), why, l.first)}
}

type shadowList struct {
	shadowColumns
	areas  []*shadowArea
	byName map[string]*shadowArea

	unreadable, notWeekly shadowLeftOut
}

// add reads a row, and reports whether it is complete.
func (l *shadowList) add(line int, cells []string) bool {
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

func (l *shadowList) addRoom(line int, cells []string) {
	pounds, err := strconv.ParseFloat(cells[l.rent], 64)
	plain := strings.Trim(cells[l.rent], "0123456789.") == ""
	switch name := written.Fold(cells[l.area]); {
	case !strings.EqualFold(cells[l.period], "week"):
		l.notWeekly.add(line)
	case err != nil, !plain, pounds < 1, pounds > maxShadowPounds, name == "":
		l.unreadable.add(line)
	default:
		a := l.byName[name]
		if a == nil {
			a = &shadowArea{name: cells[l.area], line: line}
			l.byName[name], l.areas = a, append(l.areas, a)
		}
		a.pence = append(a.pence, int32(math.Round(pounds*100)))
	}
}

// ReadShadowList returns a row for each area that has rooms, with the number of rents behind its median.
func ReadShadowList(name string, r io.Reader) (*rentcap.File, error) {
	refuse := func(problem string) error {
		return core.Errorf(core.Invalid, "%s %s. Download the Shadow List of Rents again from GOV.UK.", name, problem)
	}
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, MaxShadowLine)
	lines.Scan()
	headings, ok := shadowColumnsOf(lines.Text())
	if !ok {
		return nil, refuse("does not have the expected headings")
	}
	l, complete := shadowList{shadowColumns: headings, byName: map[string]*shadowArea{}}, true
	for line := 2; lines.Scan(); line++ {
		if line > maxShadowLines || len(l.areas) > maxShadowAreas {
			return nil, refuse("has too many rows or rental areas")
		}
		if text := lines.Text(); strings.Trim(text, ", \t") != "" {
			complete = l.add(line, shadowCellsOf(text))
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
