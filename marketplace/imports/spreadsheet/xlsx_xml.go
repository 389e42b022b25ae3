package spreadsheet

import (
	"encoding/xml"
	"errors"
	"io"
	"strconv"

	"golang.org/x/net/html/charset"
)

// maxTag bounds a tag with the text that follows it. Excel's longest cell has 32,767 characters.
const maxTag = 1 << 20

var errXML = errors.New("malformed XML")

// A tag is an XML tag and the text up to the next one. It is valid until the next tag is read.
type tag struct {
	name  string // without a namespace prefix
	opens bool   // otherwise it closes; <a/> gives one of each
	attrs []xml.Attr
	text  []byte
}

// eachTag streams the tags of a workbook's part until visit fails. It reads raw tokens, because the decoder would
// otherwise remember every open tag, however many there are.
func eachTag(r io.Reader, visit func(*tag) error) error {
	limited := &io.LimitedReader{R: r, N: maxTag}
	decoder := xml.NewDecoder(limited)
	decoder.CharsetReader = charset.NewReaderLabel
	var last tag
	for depth := 0; ; {
		token, err := decoder.RawToken()
		switch {
		case limited.N == 0:
			return errTooMuchData
		case errors.Is(err, io.EOF) && depth == 0:
			return visit(&last)
		case err != nil:
			return errors.Join(errXML, err)
		}
		next := tag{text: last.text[:0]}
		switch token := token.(type) {
		case xml.StartElement:
			next.name, next.opens, next.attrs = token.Name.Local, true, token.Attr
			depth++
		case xml.EndElement:
			next.name = token.Name.Local
			depth--
		case xml.CharData:
			if last.opens {
				last.text = append(last.text, token...)
			}
		}
		if next.name == "" {
			continue
		}
		if err := visit(&last); err != nil {
			return err
		}
		last, limited.N = next, maxTag
	}
}

func (t *tag) starts(name string) bool { return t.opens && t.name == name }
func (t *tag) ends(name string) bool   { return !t.opens && t.name == name }

// attr returns an attribute's value, whatever its namespace.
func (t *tag) attr(name string) string {
	for _, a := range t.attrs {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// number returns an attribute that counts something, or 0.
func (t *tag) number(name string) int {
	if text := t.attr(name); text != "" && len(text) < 10 {
		if n, err := strconv.Atoi(text); err == nil {
			return max(n, 0)
		}
	}
	return 0
}

func (t *tag) flag(name string) bool { return t.attr(name) == "1" || t.attr(name) == "true" }
