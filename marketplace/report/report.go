package report

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// InternalMark appears on every page, sheet and row of a report whose small numbers are not suppressed.
const InternalMark = "Internal: for the scheme’s managers. No host should read this."

// InternalHasAll tells the reader of a report with stars where the figures are.
const InternalHasAll = "An internal report has all the figures. It is for the scheme’s managers, and no host should read it."

// AskForInternal follows [InternalHasAll] for someone who may not create one.
const AskForInternal = "Ask a coordinator if you need one."

// SuppressionNote explains the stars and the rounding of a published report.
const SuppressionNote = "A star (*) replaces a figure that could identify someone. " +
	"Counts of 1 to 7 people are hidden, as are nights and amounts of money that cover fewer than 8 people. " +
	"Some other figures are also hidden, to make it harder to work out the small numbers. " +
	"All other counts of people are rounded to the nearest 5."

// CompareNote goes with every published report, because each one is protected separately.
const CompareNote = "Comparing reports whose dates or groups overlap can reveal a hidden figure. " +
	"Before you share this report, check it against those already shared. " +
	"Use the same groups each time, and dates that do not overlap."

// withCompareNote makes [CompareNote] the last of the notes, and includes it only once.
func withCompareNote(notes []string) []string {
	return append(slices.DeleteFunc(slices.Clone(notes), func(n string) bool { return n == CompareNote }), CompareNote)
}

// Report is a document of figures, the same for every format.
type Report struct {
	Title    string // as "Nights provided"
	Subtitle string // as "1 April to 30 November 2026, by month"; may be empty
	System   string // whose figures they are
	Made     time.Time
	Internal bool     // small numbers are not suppressed: every page is marked
	Notes    []string // sources and how to read the figures, a paragraph each
	Sections []Section
	// Handout, when above 0, is the type size in points of a document for one reader. Its
	// phone numbers, web addresses and email addresses are links.
	Handout float64
	// Front is how many of the first sections make up a summary of the rest, on a page or sheet of its own.
	Front int
	// From names the sender of a handout, and gives it a banner and colour. Other handouts are black on white.
	From string

	Practice bool // a PDF or web page carries [PracticeMark]
	Private  bool // a PDF or web page says that it is for a private meeting. An internal report has [InternalMark] instead
	Pages    int  // if above 0, a PDF that would be longer has closer rows, and splits its tables
}

// Section is one part of a report. A part may be missing.
type Section struct {
	Heading    string
	Paragraphs []string
	Table      *Table
	Chart      *Chart
	Bullets    bool // on the front page: the paragraphs are a list

	Minor    bool   // in a handout: part of the section before it
	Strong   bool   // in a handout: the paragraphs are bold
	Language string // in a handout: BCP 47 code of paragraphs that are not English

	Picture *Picture // in a handout: shown before the paragraphs

	Buttons []Button // in a handout's web page: shown after the paragraphs

	// The rest are for handouts. On a front page, Lead numbers a list in a panel, and Beside makes a narrow second column.
	// Its PDF and web page also show Rows, which are large figures above their labels in a [Glance].
	Layout  Layout // of a section that is not minor
	Summary string // says what is inside a [Folded] section
	Tone    Tone   // of a card or panel: Red for safety, Amber for something to do, Green for the main button
	Lead    bool   // the first paragraph is large
	Beside  bool   // in a [Glance]: this panel is next to the one before
	Rows    []Row  // shown after the paragraphs
	Calls   []Call // shown after the rows
	Anchor  string // names a [Folded] section for links in the web page
	LeadsTo string // makes the paragraphs a link to that anchor
}

// Button is a link that starts an email, or else leads to a [Section.Anchor].
type Button struct{ Text, Mailto, LeadsTo string }

// Align is the alignment of a column.
type Align int

// The alignments. Figures are right-aligned.
const (
	AlignLeft Align = iota
	AlignRight
)

// Column is the heading of a column.
type Column struct {
	Title string
	Align Align
	Unit  string // as "nights"; written after the title, in brackets
}

// heading returns the title with its unit.
func (c Column) heading() string {
	if c.Unit == "" {
		return c.Title
	}
	return c.Title + " (" + c.Unit + ")"
}

// Table is rows under headings. Every row, and Total, has a cell a column.
type Table struct {
	Caption string
	Columns []Column
	Rows    [][]Cell
	Total   []Cell // the last row, set apart; none when empty
	// Shares, if there is one for each column, divides the width of a PDF page. Such a table stays on one page if it fits.
	Shares []float64
}

// Chart is a bar for each label, drawn where the format can draw and written
// as label and value where it cannot.
type Chart struct {
	Title string
	Unit  string // of the values, as "nights"
	Bars  []Bar
}

// Bar is one bar of a chart. A suppressed value has no length and shows a star.
type Bar struct {
	Label string
	Value Cell

	Unrecorded int // drawn as a lighter bar after Value. It must be safe to publish
}

// length returns the number to draw; below zero nothing is drawn.
func (b Bar) length() int64 {
	n, _ := b.Value.Number()
	return max(n, 0)
}

// fullLength includes the lighter bar.
func (b Bar) fullLength() int64 { return b.length() + int64(b.Unrecorded) }

// longest returns the greatest length of a chart's bars, at least 1.
func (c Chart) longest() int64 {
	most := int64(1)
	for _, b := range c.Bars {
		most = max(most, b.fullLength())
	}
	return most
}

// maxText is the longest text that is written, in runes: less than a
// spreadsheet cell may hold.
const maxText = 8000

// ready checks a report and returns a copy of it with every text made safe to
// print: one line, composed characters, no control characters and no marks
// that turn the direction of writing.
func (r Report) ready() (Report, error) {
	r.Title, r.Subtitle, r.System = line(r.Title), line(r.Subtitle), line(r.System)
	r.From = line(r.From)
	if r.Title == "" {
		return r, errors.New("the report needs a title")
	}
	r.Notes, r.Front = lines(r.Notes), min(max(r.Front, 0), len(r.Sections))
	sections := make([]Section, len(r.Sections))
	for i, s := range r.Sections {
		s.Heading, s.Paragraphs = line(s.Heading), lines(s.Paragraphs)
		if s.Table != nil {
			t, err := s.Table.ready()
			if err != nil {
				return r, err
			}
			s.Table = t
		}
		if s.Chart != nil {
			c := Chart{Title: line(s.Chart.Title), Unit: line(s.Chart.Unit)}
			for _, b := range s.Chart.Bars {
				c.Bars = append(c.Bars, Bar{Label: line(b.Label), Value: b.Value.ready(), Unrecorded: max(0, b.Unrecorded)})
			}
			s.Chart = &c
		}
		sections[i] = s.withCardTexts(line)
	}
	r.Sections = sections
	return r, nil
}

// ready returns a safe copy of the table; see Report.ready.
func (t *Table) ready() (*Table, error) {
	if len(t.Columns) == 0 {
		return nil, fmt.Errorf("the table %q needs at least one column", t.Caption)
	}
	out := &Table{Caption: line(t.Caption)}
	if len(t.Shares) == len(t.Columns) && slices.Min(t.Shares) > 0 {
		out.Shares = t.Shares
	}
	for _, c := range t.Columns {
		out.Columns = append(out.Columns, Column{Title: line(c.Title), Align: c.Align, Unit: line(c.Unit)})
	}
	for i, row := range t.Rows {
		if len(row) != len(t.Columns) {
			return nil, fmt.Errorf("row %d of the table %q has %d cells, but the table has %d columns. Each column needs one cell", i+1, t.Caption, len(row), len(t.Columns))
		}
		out.Rows = append(out.Rows, readyRow(row))
	}
	if n := len(t.Total); n > 0 {
		if n != len(t.Columns) {
			return nil, fmt.Errorf("the total row of the table %q has %d cells, but the table has %d columns. "+
				"Each column needs one cell", t.Caption, n, len(t.Columns))
		}
		out.Total = readyRow(t.Total)
	}
	return out, nil
}

func readyRow(row []Cell) []Cell {
	out := make([]Cell, len(row))
	for i, c := range row {
		out[i] = c.ready()
	}
	return out
}

// ready returns the cell with its text made safe.
func (c Cell) ready() Cell {
	if c.kind == KindText {
		c.text = line(c.text)
	}
	return c
}

func lines(list []string) []string {
	out := make([]string, 0, len(list))
	for _, s := range list {
		if s = line(s); s != "" {
			out = append(out, s)
		}
	}
	return out
}

// line makes one safe line of a text; see Report.ready.
func line(s string) string {
	if s == "" || isTidy(s) {
		return s
	}
	s = strings.Map(func(c rune) rune {
		switch {
		case unicode.IsSpace(c) || unicode.IsControl(c):
			return ' '
		case c == '\u200e' || c == '\u200f' || c == '\ufeff' || c >= '\u202a' && c <= '\u202e' || c >= '\u2066' && c <= '\u2069':
			return -1
		}
		return c
	}, strings.ToValidUTF8(s, "?"))
	s = norm.NFC.String(strings.Join(strings.Fields(s), " "))
	if n := []rune(s); len(n) > maxText {
		s = string(n[:maxText]) + "…"
	}
	return s
}

// isTidy recognises ordinary English that [line] would not change, which is most of a pack.
func isTidy(s string) bool {
	last := ' '
	for _, c := range s {
		if c < ' ' || c == ' ' && last == ' ' || c > '~' && !strings.ContainsRune("’“”£", c) {
			return false
		}
		last = c
	}
	return last != ' ' && len(s) <= maxText
}

// byline says whose figures these are and when they were made. A handout's reader does not know the system's name.
func (r Report) byline() string {
	parts := make([]string, 0, 2)
	if r.System != "" && r.Handout == 0 {
		parts = append(parts, r.System)
	}
	if !r.Made.IsZero() {
		parts = append(parts, "Created on "+longDate(r.Made)+" at "+r.Made.Format("15:04"))
	}
	return strings.Join(parts, " · ")
}

// withTexts passes every text of a ready report through text.
func (r Report) withTexts(text func(string) string) Report {
	row := func(cells []Cell) {
		for i := range cells {
			cells[i].text = text(cells[i].text)
		}
	}
	r.Title, r.Subtitle, r.System = text(r.Title), text(r.Subtitle), text(r.System)
	r.From = text(r.From)
	for i := range r.Notes {
		r.Notes[i] = text(r.Notes[i])
	}
	for i, s := range r.Sections {
		r.Sections[i] = s.withCardTexts(text)
		r.Sections[i].Heading = text(s.Heading)
		for j := range s.Paragraphs {
			s.Paragraphs[j] = text(s.Paragraphs[j])
		}
		if t := s.Table; t != nil {
			t.Caption = text(t.Caption)
			for j, c := range t.Columns {
				t.Columns[j].Title, t.Columns[j].Unit = text(c.Title), text(c.Unit)
			}
			for _, cells := range t.all() {
				row(cells)
			}
		}
		if c := s.Chart; c != nil {
			c.Title, c.Unit = text(c.Title), text(c.Unit)
			for j, b := range c.Bars {
				c.Bars[j].Label, c.Bars[j].Value.text = text(b.Label), text(b.Value.text)
			}
		}
	}
	return r
}
