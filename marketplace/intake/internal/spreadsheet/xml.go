package spreadsheet

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"html"
	"io"
	"strconv"
)

// maxTag bounds a tag with the text that follows it. Excel's longest cell has 32,767 characters.
const maxTag = 1 << 20

var errXML = errors.New("malformed XML")

// A tag is an XML tag and the text up to the next one. Its bytes are valid until the next tag is read.
type tag struct {
	name          []byte // without a namespace prefix
	attrs, after  []byte
	opens, closes bool // both for <a/>
}

// eachTag streams the tags of a workbook's part until visit fails. Unlike encoding/xml it allocates nothing for a tag
// and bounds its size, so the largest part that is allowed takes seconds.
func eachTag(r io.Reader, visit func(*tag) error) error {
	s := bufio.NewScanner(r)
	s.Buffer(make([]byte, 64<<10), maxTag)
	s.Split(splitTags)
	var t tag
	depth := 0
	for s.Scan() {
		b := s.Bytes()
		if len(b) < 2 || b[0] != '<' || b[1] == '?' || b[1] == '!' {
			continue
		}
		if !t.parse(b[1:]) {
			return errXML
		}
		if t.opens {
			depth++
		}
		if t.closes {
			depth--
		}
		if err := visit(&t); err != nil {
			return err
		}
	}
	if depth != 0 {
		return cmp.Or(s.Err(), errXML)
	}
	return s.Err()
}

const cdata = "<![CDATA["

// splitTags splits before each tag. Comments and CDATA sections stay with the text around them.
func splitTags(data []byte, atEOF bool) (advance int, token []byte, err error) {
	for at := 1; at < len(data); {
		i := bytes.IndexByte(data[at:], '<')
		if at += i; i < 0 || at+1 == len(data) {
			break
		}
		if data[at+1] != '!' {
			return at, data[:at], nil
		}
		end := "-->"
		if bytes.HasPrefix(data[at:], []byte(cdata)) {
			end = "]]>"
		}
		if i = bytes.Index(data[at:], []byte(end)); i < 0 {
			break
		}
		at += i
	}
	if atEOF && len(data) > 0 {
		return len(data), data, nil
	}
	return 0, nil, nil
}

func (t *tag) parse(b []byte) bool {
	t.opens = b[0] != '/'
	if !t.opens {
		b = b[1:]
	}
	from, to := 0, 0
	for ; to < len(b) && b[to] > ' ' && b[to] != '/' && b[to] != '>'; to++ {
		if b[to] == ':' {
			from = to + 1
		}
	}
	var quote byte
	for i := to; i < len(b) && to > 0; i++ {
		switch c := b[i]; {
		case c == quote:
			quote = 0
		case quote != 0:
		case c == '"' || c == '\'':
			quote = c
		case c == '>':
			t.name, t.attrs, t.after, t.closes = b[from:to], b[to:i], b[i+1:], !t.opens || b[i-1] == '/'
			return true
		}
	}
	return false
}

func (t *tag) starts(name string) bool { return t.opens && string(t.name) == name }
func (t *tag) ends(name string) bool   { return t.closes && string(t.name) == name }

// raw returns an attribute's value, still escaped, whatever its namespace.
func (t *tag) raw(name string) []byte {
	for rest := t.attrs; len(rest) > 0; {
		key, after, _ := bytes.Cut(rest, []byte("="))
		if after = bytes.TrimSpace(after); len(after) == 0 {
			break
		}
		var value []byte
		value, rest, _ = bytes.Cut(after[1:], after[:1])
		if string(bytes.TrimSpace(key[bytes.IndexByte(key, ':')+1:])) == name {
			return value
		}
	}
	return nil
}

func (t *tag) attr(name string) string { return html.UnescapeString(string(t.raw(name))) }

// number returns an attribute that counts something, or 0.
func (t *tag) number(name string) int {
	if raw := t.raw(name); len(raw) > 0 && len(raw) < 10 {
		if n, err := strconv.Atoi(string(raw)); err == nil {
			return max(n, 0)
		}
	}
	return 0
}

func (t *tag) flag(name string) bool {
	raw := t.raw(name)
	return string(raw) == "1" || string(raw) == "true"
}

// appendText appends the unescaped text that follows the tag.
func (t *tag) appendText(to []byte) []byte {
	for rest := t.after; len(rest) > 0 && !t.closes; {
		var text []byte
		text, rest, _ = bytes.Cut(rest, []byte("<"))
		if bytes.IndexByte(text, '&') >= 0 {
			text = []byte(html.UnescapeString(string(text)))
		}
		to = append(to, text...)
		if literal, ok := bytes.CutPrefix(rest, []byte(cdata[1:])); ok {
			text, rest, _ = bytes.Cut(literal, []byte("]]>"))
			to = append(to, text...)
		} else {
			_, rest, _ = bytes.Cut(rest, []byte("-->"))
		}
	}
	return to
}
