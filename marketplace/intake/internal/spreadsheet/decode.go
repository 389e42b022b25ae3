package spreadsheet

import (
	"bytes"
	"errors"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

var errNotText = errors.New("the file is not a text file")

var utf8Mark = []byte("\xef\xbb\xbf")

// Decode converts a file to UTF-8. It follows a byte-order mark that matches the content. For text that is not Unicode
// it also returns the kind of computer whose code page it assumed.
func Decode(data []byte) (text []byte, assumed string, err error) {
	switch {
	case bytes.HasPrefix(data, []byte("\xff\xfe")), bytes.HasPrefix(data, []byte("\xfe\xff")),
		len(data) >= 4 && data[0] != 0 && data[1] == 0 && data[2] != 0 && data[3] == 0:
		text, err = decodeUTF16(data, unicode.LittleEndian)
		return text, "", err
	case len(data) >= 4 && data[0] == 0 && data[1] != 0 && data[2] == 0 && data[3] != 0:
		text, err = decodeUTF16(data, unicode.BigEndian)
		return text, "", err
	}
	data = bytes.TrimPrefix(data, utf8Mark)
	switch {
	case bytes.IndexByte(data, 0) >= 0:
		return nil, "", errNotText
	case utf8.Valid(data):
		return data, "", nil
	}
	right, wrong := countUTF8(data)
	if wrong > MaxBytes/8 { // no list has so many accents, and each may take 3 bytes
		return nil, "", errNotText
	}
	if right > wrong { // UTF-8 into which some text from Windows was pasted
		return fromCodePage(data, charmap.Windows1252, true), "Windows", nil
	}
	page, assumed := charmap.Windows1252, "Windows"
	if savedOnMac(data[:min(len(data), 1<<20)]) {
		page, assumed = charmap.Macintosh, "Mac"
	}
	text = fromCodePage(data, page, false)
	if word := foreign(string(text)); word != "" {
		return nil, "", OtherCodePage(word)
	}
	return text, assumed, nil
}

// savedOnMac recognises "CSV (Macintosh)" by its line ends, and by giving more small letters in Mac Roman.
func savedOnMac(data []byte) bool {
	return bytes.Count(data, []byte("\r")) > bytes.Count(data, []byte("\n")) &&
		plausibleLetters(fromCodePage(data, charmap.Macintosh, false)) > plausibleLetters(fromCodePage(data, charmap.Windows1252, false))
}

// countUTF8 counts the characters beyond ASCII that are valid UTF-8, and the bytes that are not.
func countUTF8(data []byte) (right, wrong int) {
	for len(data) > 0 {
		r, n := utf8.DecodeRune(data)
		if data = data[n:]; n > 1 {
			right++
		} else if r == utf8.RuneError {
			wrong++
		}
	}
	return right, wrong
}

func fromCodePage(data []byte, page *charmap.Charmap, keepUTF8 bool) []byte {
	text := make([]byte, 0, len(data)+len(data)/4)
	for len(data) > 0 {
		r, n := utf8.DecodeRune(data)
		if n == 1 || !keepUTF8 {
			r, n = page.DecodeByte(data[0]), 1
		}
		text, data = utf8.AppendRune(text, r), data[n:]
	}
	return text
}

func decodeUTF16(data []byte, order unicode.Endianness) ([]byte, error) {
	text, err := unicode.UTF16(order, unicode.UseBOM).NewDecoder().Bytes(data)
	if err != nil || bytes.IndexByte(text, 0) >= 0 {
		return nil, errNotText
	}
	return text, nil
}
