package intake

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// Cause is one reason for rejecting rows, or one remark, with all the lines that it applies to.
type Cause struct {
	Lines []int // in the file; none for what is about the file as a whole
	Field string
	Code  core.Code // of a refusal; empty for a remark
	Text  string    // the text for the first line
	Same  bool      // all lines have the same text
}

// Refusals returns why rows are refused, each cause once, the most common first.
func (p *Plan) Refusals() []Cause {
	var all causes
	for _, r := range p.Rejected {
		all.add(r.Line, r.Field, r.Code, r.Reason)
	}
	return all.sorted()
}

// Notes returns the cautions and remarks, each once for all its rows, those about the file as a whole first.
func (p *Plan) Notes() []Cause {
	var all causes
	for _, text := range p.Cautions {
		all.add(0, "", "", text)
	}
	for _, r := range p.Remarks {
		all.add(r.Line, "", "", r.Text)
	}
	sorted := all.sorted()
	slices.SortStableFunc(sorted, func(a, b Cause) int { return cmp.Compare(min(len(a.Lines), 1), min(len(b.Lines), 1)) })
	return sorted
}

// String says the cause with its line, or with how many rows it is about: "599 rows: There is no cap …".
func (c Cause) String() string {
	switch n := len(c.Lines); {
	case n == 0:
		return c.Text
	case n == 1:
		return fmt.Sprintf("Line %d: %s", c.Lines[0], c.Text)
	case c.Same:
		return fmt.Sprintf("%s rows (the first is line %d): %s", plural.Number(n), c.Lines[0], c.Text)
	default:
		return fmt.Sprintf("%s rows (for example, line %d): %s", plural.Number(n), c.Lines[0], c.Text)
	}
}

// causes groups the messages about rows.
type causes struct {
	all []Cause
	at  map[string]int
}

// variablePart matches the parts of a message that vary by row: quoted cells and numbers.
var variablePart = regexp.MustCompile(`“[^”]*”|"(\\.|[^"\\])*"|£?[0-9][0-9.,:]*`)

func (c *causes) add(line int, field string, code core.Code, text string) {
	key := field + "\x00" + string(code) + "\x00" + variablePart.ReplaceAllString(text, "…")
	if line == 0 {
		key = "\x00" + text
	}
	i, ok := c.at[key]
	if !ok {
		if c.at == nil {
			c.at = map[string]int{}
		}
		i, c.at[key] = len(c.all), len(c.all)
		c.all = append(c.all, Cause{Field: field, Code: code, Text: text, Same: true})
	}
	if line > 0 {
		c.all[i].Lines = append(c.all[i].Lines, line)
	}
	c.all[i].Same = c.all[i].Same && strings.EqualFold(c.all[i].Text, text)
}

func (c *causes) sorted() []Cause {
	slices.SortStableFunc(c.all, func(a, b Cause) int { return cmp.Compare(len(b.Lines), len(a.Lines)) })
	return c.all
}
