package written_test

import (
	"errors"
	"strings"
	"testing"

	"settle.example/settle/internal/written"
)

func TestTextStaysText(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "Ada": "Ada", "'tis": "'tis", "O'Brien": "O'Brien", "'": "'",
		"+44 7700 900123": "'+44 7700 900123", "=1+1": "'=1+1", "-": "'-", "@ada": "'@ada", "＝1": "'＝1", "'=1": "''=1", "\t=1": "'\t=1",
	} {
		if got := written.AsText(text); got != want {
			t.Errorf("%q is written %q", text, got)
		}
		if got := written.FromText(want); got != text {
			t.Errorf("%q comes back as %q", text, got)
		}
	}
}

func TestATableOpensInASpreadsheet(t *testing.T) {
	var b strings.Builder
	out := written.NewCSV(&b, written.CSVForm{Separator: ';', Mark: true, CRLF: true})
	out.Text([]string{"Rent (£)", "=1+1", "a;b"})
	out.Row([]string{"-5", ""})
	if err := out.Close(); err != nil || b.String() != "\ufeffRent (£);'=1+1;\"a;b\"\r\n-5;\r\n" {
		t.Errorf("it writes %q, %v", b.String(), err)
	}
	out = written.NewCSV(full{}, written.CSVForm{})
	out.Text([]string{"a"})
	if !errors.Is(out.Close(), errFull) {
		t.Error("a full disk is not said")
	}
}

var errFull = errors.New("the disk is full")

type full struct{}

func (full) Write([]byte) (int, error) { return 0, errFull }
