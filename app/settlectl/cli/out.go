package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/report"
)

// Paper writes human-readable output and keeps the first error.
type Paper struct {
	W   io.Writer
	Err error
}

// Printf writes as fmt.Fprintf does.
func (p *Paper) Printf(format string, args ...any) {
	if p.Err == nil {
		_, p.Err = fmt.Fprintf(p.W, format, args...)
	}
}

// Answer prints a value as JSON, or calls people to print it as text.
func (e *Env) Answer(value any, people func(p *Paper)) error {
	if !e.JSON {
		p := &Paper{W: e.Out}
		people(p)
		return p.Err
	}
	out := json.NewEncoder(e.Out)
	out.SetEscapeHTML(false)
	return out.Encode(value)
}

// Columns writes rows in aligned columns.
func (p *Paper) Columns(rows [][]string) {
	t := tabwriter.NewWriter(p.W, 0, 0, 2, ' ', 0)
	in := &Paper{W: t, Err: p.Err}
	for _, r := range rows {
		for i := range r {
			r[i] = OneLine(r[i])
		}
		in.Printf("%s\n", strings.Join(r, "\t"))
	}
	if p.Err = in.Err; p.Err == nil {
		p.Err = t.Flush()
	}
}

// Table writes rows under headings, which are separated by "|".
func Table(p *Paper, headings string, rows [][]string) {
	p.Columns(append([][]string{strings.Split(headings, "|")}, rows...))
}

// Pairs writes labels and values, leaving empty values out.
func Pairs(p *Paper, pairs ...string) {
	var rows [][]string
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			rows = append(rows, []string{pairs[i], pairs[i+1]})
		}
	}
	p.Columns(rows)
}

// OneLine puts a text on one line and removes control characters.
func OneLine(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r >= 0x7f && r < 0xa0 {
			return ' '
		}
		return r
	}, s)
}

// ShortID returns the id prefix that lists show.
func ShortID(id core.ID) string {
	if id.IsZero() {
		return ""
	}
	return id.String()[:ShortDigits]
}

// ShortDigits is how many digits of an id a list shows.
const ShortDigits = 10

// IDText returns an id in JSON; absent if there is none.
func IDText(id core.ID) string {
	if id.IsZero() {
		return ""
	}
	return id.String()
}

// InstantText returns a time in JSON; absent if there is none.
func InstantText(i core.Instant) string {
	b, _ := i.MarshalText() // it never fails
	return string(b)
}

// YesOrBlank says yes, or nothing.
func YesOrBlank(b bool) string {
	if b {
		return "yes"
	}
	return ""
}

// OrEmpty is never null in JSON.
func OrEmpty[T any](s []T) []T {
	if s == nil {
		return []T{}
	}
	return s
}

// ReadPages reads a list page by page: all rows, or as many as the limit says.
func ReadPages[T any](limit, offset int, read func(limit, offset int) ([]T, error)) ([]T, error) {
	var all []T
	for {
		want := PageRows
		if limit > 0 {
			want = min(want, limit-len(all))
		}
		if want <= 0 {
			return all, nil
		}
		rows, err := read(want, offset+len(all))
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
		if len(rows) < want {
			return all, nil
		}
	}
}

// Short names, because most commands use them.
var (
	If        = report.StringIf
	OrNothing = report.NumberOrBlank
	Pounds    = report.PlainPounds
	YesNo     = report.YesNo
)

// PrintedRows returns a table's headings, rows and total as text.
func PrintedRows(t *report.Table) [][]string {
	all := make([][]string, 1)
	for _, column := range t.Columns {
		all[0] = append(all[0], column.Title)
	}
	for _, cells := range append(slices.Clip(t.Rows), t.Total) {
		var row []string
		for _, cell := range cells {
			row = append(row, cell.String())
		}
		if row != nil {
			all = append(all, row)
		}
	}
	return all
}

// SayIfOwnRecords explains a short list or a low count to someone who does not see other people's records.
func (e *Env) SayIfOwnRecords(me command.Me) {
	if !e.JSON && !me.Person.IsZero() && !visibility.Published.OpenTo(me.Roles) {
		e.Say("This only covers your own records.")
	}
}
