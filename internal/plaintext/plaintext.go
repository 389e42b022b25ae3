// Package plaintext reads a text file, whichever program saved it.
package plaintext

import (
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Decode returns the text of a file. Without a byte-order mark it is UTF-8 or, failing that, Windows-1252.
func Decode(file []byte) string {
	unmarked := unicode.UTF8
	if !utf8.Valid(file) {
		unmarked = charmap.Windows1252
	}
	text, _, _ := transform.Bytes(unicode.BOMOverride(unmarked.NewDecoder()), file) // bad bytes become U+FFFD
	return string(text)
}
