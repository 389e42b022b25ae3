package report_test

import (
	"bytes"
	"compress/zlib"
	"io"
	"regexp"
	"strconv"
	"testing"
	"unicode/utf16"

	"settle.example/settle/marketplace/report"
)

// pages returns what is drawn on each page of a PDF, as its operators.
func pages(t *testing.T, r report.Report) (pdf []byte, drawn [][]byte) {
	t.Helper()
	var b bytes.Buffer
	if err := report.WritePDF(&b, r); err != nil {
		t.Fatal(err)
	}
	pdf = b.Bytes()
	for _, m := range regexp.MustCompile(`(?s)<</Filter /FlateDecode /Length (\d+)>>\nstream\n`).FindAllSubmatchIndex(pdf, -1) {
		n, err := strconv.Atoi(string(pdf[m[2]:m[3]]))
		if err != nil {
			t.Fatal(err)
		}
		z, err := zlib.NewReader(bytes.NewReader(pdf[m[1] : m[1]+n]))
		if err != nil {
			t.Fatal(err)
		}
		content, err := io.ReadAll(z)
		if err != nil {
			t.Fatal(err)
		}
		if bytes.Contains(content, []byte(" Tf ET\n")) {
			drawn = append(drawn, content)
		}
	}
	return pdf, drawn
}

// drawnText is a text as the operators of a page hold it.
func drawnText(s string) []byte {
	var b []byte
	for _, u := range utf16.Encode([]rune(s)) {
		b = append(b, byte(u>>8), byte(u))
	}
	return b
}

func TestPDFPages(t *testing.T) {
	pdf, drawn := pages(t, long())
	if !bytes.HasPrefix(pdf, []byte("%PDF-")) || !bytes.HasSuffix(bytes.TrimSpace(pdf), []byte("%%EOF")) {
		t.Error("the file does not begin or end as a PDF does")
	}
	if len(drawn) < 4 {
		t.Fatalf("%d pages are drawn, want at least 4", len(drawn))
	}
	if want := "/Count " + strconv.Itoa(len(drawn)); !bytes.Contains(pdf, []byte(want)) {
		t.Errorf("the PDF lacks %q", want)
	}
	withHeadings := 0
	for i, page := range drawn {
		if !bytes.Contains(page, drawnText(report.InternalMark)) {
			t.Errorf("page %d does not carry the mark", i+1)
		}
		if want := "Page " + strconv.Itoa(i+1) + " of " + strconv.Itoa(len(drawn)); !bytes.Contains(page, drawnText(want)) {
			t.Errorf("page %d lacks %q", i+1, want)
		}
		if bytes.Contains(page, drawnText("Last stay")) {
			withHeadings++
		}
	}
	if withHeadings < len(drawn)-1 {
		t.Errorf("the headings stand on %d of %d pages", withHeadings, len(drawn))
	}
	if !regexp.MustCompile(`/MediaBox \[0 0 841\.89 595\.28\]`).Match(pdf) {
		t.Error("a wide table is not printed lying")
	}
}

func TestPDFOfAPublishedReportIsUprightAndUnmarked(t *testing.T) {
	pdf, drawn := pages(t, nightsReport())
	if len(drawn) != 1 {
		t.Fatalf("%d pages are drawn, want 1", len(drawn))
	}
	if bytes.Contains(drawn[0], drawnText("Internal")) {
		t.Error("a published report carries the mark")
	}
	if !regexp.MustCompile(`/MediaBox \[0 0 595\.28 841\.89\]`).Match(pdf) {
		t.Error("a narrow table is not printed upright")
	}
	for _, want := range []string{"Nights provided", "£16,933.33", "30 November 2026", "Page 1 of 1"} {
		if !bytes.Contains(drawn[0], drawnText(want)) {
			t.Errorf("the page lacks %q", want)
		}
	}
}

func TestPDFIsTheSameForTheSameReport(t *testing.T) {
	first, _ := pages(t, long())
	second, _ := pages(t, long())
	if !bytes.Equal(first, second) {
		t.Error("two writings of one report differ")
	}
}

func TestPDFShowsAQuestionMarkForLettersThatItsFontLacks(t *testing.T) {
	_, drawn := pages(t, single("Zoë Łukasz Иван", "東京 😀", "{nb}"))
	for _, want := range []string{"Zoë Łukasz Иван", "?? ?", "Question marks replace letters"} {
		if !bytes.Contains(drawn[0], drawnText(want)) {
			t.Errorf("the page lacks %q", want)
		}
	}
	if !bytes.Contains(drawn[0], drawnText("nb")) {
		t.Error("a text that looks like the sign for the number of pages is lost")
	}
	if _, drawn = pages(t, single("Zoë?")); bytes.Contains(drawn[0], drawnText("Question marks")) {
		t.Error("the note is printed although nothing was replaced")
	}
}
