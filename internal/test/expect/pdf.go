package expect

import (
	"compress/zlib"
	"io"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

// PDFPages returns the words of each page, in the order in which they were drawn.
func PDFPages(t testing.TB, pdf string) (pages []string) {
	t.Helper()
	drawn := regexp.MustCompile(`(?s)\(((?:\\.|[^\\)])*)\) ?Tj`)
	unescape := strings.NewReplacer(`\\`, `\`, `\(`, "(", `\)`, ")", `\r`, "\r")
	for _, page := range strings.Split(pdf, "/Type /Page\n")[1:] {
		_, stream, _ := strings.Cut(page, "stream\n")
		r, err := zlib.NewReader(strings.NewReader(stream))
		NoError(t, err)
		content, err := io.ReadAll(r)
		NoError(t, err)
		var lines []string
		for _, match := range drawn.FindAllStringSubmatch(string(content), -1) {
			line, err := unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM).NewDecoder().String(unescape.Replace(match[1]))
			NoError(t, err)
			lines = append(lines, line)
		}
		pages = append(pages, strings.Join(lines, " "))
	}
	return pages
}
