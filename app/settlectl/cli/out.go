package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"settle.example/settle/marketplace/core"
)

// Paper writes human-readable output and keeps the first error.
type Paper struct {
	W   io.Writer
	Err error
}

// F writes as fmt.Fprintf does.
func (p *Paper) F(format string, args ...any) {
	if p.Err == nil {
		_, p.Err = fmt.Fprintf(p.W, format, args...)
	}
}

// Answer prints a value as JSON, or calls people to print it as text.
func (e *Env) Answer(value any, people func(p *Paper)) error {
	if !e.Json {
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
			r[i] = Line(r[i])
		}
		in.F("%s\n", strings.Join(r, "\t"))
	}
	if p.Err = in.Err; p.Err == nil {
		p.Err = t.Flush()
	}
}

// Table writes rows under headings, which are separated by "|".
func Table(p *Paper, headings string, rows [][]string) {
	p.Columns(append([][]string{strings.Split(headings, "|")}, rows...))
}

// Lines writes labels and values, leaving empty values out.
func Lines(p *Paper, pairs ...string) {
	var rows [][]string
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			rows = append(rows, []string{pairs[i], pairs[i+1]})
		}
	}
	p.Columns(rows)
}

// Line puts a text on one line and removes control characters.
func Line(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r >= 0x7f && r < 0xa0 {
			return ' '
		}
		return r
	}, s)
}

// Short returns the id prefix that lists show.
func Short(id core.ID) string {
	if id.IsZero() {
		return ""
	}
	return id.String()[:ShortDigits]
}

// ShortDigits is how many digits of an id a list shows.
const ShortDigits = 10

// IdText returns an id in JSON; absent if there is none.
func IdText(id core.ID) string {
	if id.IsZero() {
		return ""
	}
	return id.String()
}

// Instant returns a time in JSON; absent if there is none.
func Instant(i core.Instant) string {
	b, _ := i.MarshalText() // it never fails
	return string(b)
}

// Yes says yes, or nothing.
func Yes(b bool) string {
	if b {
		return "yes"
	}
	return ""
}

// List is never null in JSON.
func List[T any](s []T) []T {
	if s == nil {
		return []T{}
	}
	return s
}

// Pages reads a list page by page: all rows, or as many as the limit says.
func Pages[T any](limit, offset int, read func(limit, offset int) ([]T, error)) ([]T, error) {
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
