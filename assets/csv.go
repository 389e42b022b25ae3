package assets

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"io/fs"
	"slices"
	"strings"
	"unicode/utf8"
)

// table is a parsed reference file: its notes, its heading and its rows.
type table struct {
	file    string
	notes   []string // leading # lines, without the #
	columns map[string]int
	rows    []row
}

// has reports whether the heading has the column.
func (t *table) has(column string) bool {
	_, ok := t.columns[column]
	return ok
}

// readTable reads a file of dir. If the file is unusable, it adds the reason to p and returns nil. Extra columns are
// kept. A row of the wrong length is reported and skipped.
func readTable(dir fs.FS, file string, required []string, p *Problems) *table {
	data, err := fs.ReadFile(dir, file)
	if err != nil || !utf8.Valid(data) {
		p.add(file, 0, "", "The file cannot be read as UTF-8 text")
		return nil
	}
	t := &table{file: file}
	skipped := 0
	for bytes.HasPrefix(data, []byte("#")) {
		note, rest, _ := bytes.Cut(data, []byte("\n"))
		t.notes = append(t.notes, strings.Trim(string(note), "#\", \r"))
		data = rest
		skipped++
	}
	t.rows = make([]row, 0, bytes.Count(data, []byte("\n")))
	r := csv.NewReader(bytes.NewReader(data))
	r.FieldsPerRecord = -1
	heading, err := r.Read()
	if err != nil {
		p.add(file, 0, "", "The file has no headings. The first line must contain these headings: %s", strings.Join(required, ","))
		return nil
	}
	if !t.setHeading(heading, skipped+1, required, p) {
		return nil
	}
	for {
		cells, err := r.Read()
		if err == io.EOF {
			return t
		}
		line := skipped
		if err != nil {
			if pe, ok := errors.AsType[*csv.ParseError](err); ok {
				line += pe.StartLine
			}
			p.add(file, line, "", "A quotation mark is missing or in the wrong place. "+
				"Correct it so that Settle can read the rest of the file")
			return t
		}
		first, _ := r.FieldPos(0)
		line += first
		if !slices.ContainsFunc(cells, func(c string) bool { return strings.TrimSpace(c) != "" }) {
			continue
		}
		if len(cells) != len(heading) {
			p.add(file, line, "", "This line has %d columns, but there are %d headings. "+
				"Put quotation marks around any text that contains a comma", len(cells), len(heading))
			continue
		}
		t.rows = append(t.rows, row{table: t, problems: p, line: line, cells: cells})
	}
}

// setHeading records each column's index and reports missing columns.
func (t *table) setHeading(heading []string, line int, required []string, p *Problems) bool {
	t.columns = make(map[string]int, len(heading))
	ok := true
	for i, h := range heading {
		h = strings.ToLower(strings.TrimSpace(h))
		if _, twice := t.columns[h]; twice && h != "" {
			p.add(t.file, line, clip(h), "This heading appears twice. Remove one of the columns")
			ok = false
		}
		t.columns[h] = i
	}
	for _, name := range required {
		if !t.has(name) {
			p.add(t.file, line, name, "This column is missing. Add its heading to the first line. The columns for this file are %s", strings.Join(required, ","))
			ok = false
		}
	}
	return ok
}
