package disk

import (
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// DecodeText returns the text of a file, with lines that end in \n. If the file is not Unicode, it assumes Windows-1252.
func DecodeText(file []byte) string {
	file = WithoutByteOrderMark(file)
	if !utf8.Valid(file) {
		file, _ = charmap.Windows1252.NewDecoder().Bytes(file) // every byte has a character
	}
	text := strings.TrimLeft(string(file), "\ufeff") // a pipe can add a second mark
	for _, lineEnd := range []string{"\r\r\n", "\r\n", "\r"} {
		text = strings.ReplaceAll(text, lineEnd, "\n")
	}
	return text
}

// WithoutByteOrderMark removes a byte-order mark, and converts marked UTF-16 to UTF-8. It changes no other file.
func WithoutByteOrderMark(file []byte) []byte {
	unmarked, _, _ := transform.Bytes(unicode.BOMOverride(transform.Nop), file) // bad UTF-16 becomes U+FFFD
	return unmarked
}
