package report_test

import (
	"bytes"
	"strings"
	"testing"
	"unicode"

	"settle.example/settle/marketplace/report"
)

func TestTextForATerminalHoldsNoControlCharacters(t *testing.T) {
	r := single("\x1b[2Jgone", "\u202eturned round", "a\tb\x07", "e\u0301", "bad \xff byte")
	r.Title, r.System, r.Notes = "A\x1b]0;title\x07B", "C\u2066D", []string{"\x00", "note\u0085"}
	var b bytes.Buffer
	if err := report.WriteTable(&b, r); err != nil {
		t.Fatal(err)
	}
	for _, c := range b.String() {
		if c != '\n' && (unicode.IsControl(c) || c == '\u202e' || c == '\u2066') {
			t.Errorf("holds %U", c)
		}
	}
	for _, want := range []string{"\né\n", "\nbad ? byte\n", "\n[2Jgone\n", "\na b\n", "- note\n"} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("%q lacks %q", b.String(), want)
		}
	}
}

func TestTextAlignsWideLetters(t *testing.T) {
	r := single()
	r.Sections[0].Table = &report.Table{
		Columns: []report.Column{{Title: "Name"}, {Title: "Nights", Align: report.AlignRight}},
		Rows:    [][]report.Cell{{report.Text("東京"), report.Int(7)}, {report.Text("Zoë"), report.Int(30)}},
	}
	var b bytes.Buffer
	if err := report.WriteTable(&b, r); err != nil {
		t.Fatal(err)
	}
	if want := "東京       7\nZoë       30\n"; !strings.HasSuffix(b.String(), want) {
		t.Errorf("%q, want it to end %q", b.String(), want)
	}
}
