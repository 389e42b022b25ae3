package spreadsheet

import (
	"path"
	"regexp"
	"strings"
)

// Limits on a sheet's links. Further links are ignored, because the cells' texts can still be read.
const (
	maxLinks     = 1 << 16 // Excel allows no more
	maxLink      = 2100    // bytes; Excel allows no more
	maxLinkBytes = 16 << 20
)

// sheetLinks gathers the addresses that a sheet's cells lead to.
type sheetLinks struct {
	areas []linkedArea
	bytes int
}

// A linkedArea is one or more cells with the same link. Columns and rows count from 1.
type linkedArea struct {
	left, top, right, bottom int
	id, fragment             string
}

// afford reports whether the limit allows this much more memory or work.
func (l *sheetLinks) afford(bytes int) bool {
	if l.bytes > maxLinkBytes || bytes > maxLink {
		return false
	}
	l.bytes += bytes + 3*CellBytes
	return true
}

func (l *sheetLinks) read(t *tag) {
	id, fragment := t.attr("id"), t.attr("location")
	if id == "" || len(l.areas) == maxLinks || !l.afford(len(id)+len(fragment)) { // no ID: a place in the workbook
		return
	}
	a := linkedArea{id: id, fragment: fragment}
	from, to, isRange := strings.Cut(t.attr("ref"), ":")
	if !isRange {
		to = from
	}
	a.left, a.top = coordinates(from)
	a.right, a.bottom = coordinates(to)
	l.areas = append(l.areas, a)
}

var linkFormula = regexp.MustCompile(`(?i)^=?\s*HYPERLINK\(\s*"([^"]+)"\s*[,;)]`)

// inFormula returns the address in =HYPERLINK("https://example.org", "Register here").
func (l *sheetLinks) inFormula(t *tag) string {
	if m := linkFormula.FindSubmatch(t.text); m != nil && l.afford(len(m[1])) {
		return string(m[1])
	}
	return ""
}

// addLinks gives the cells their links, whose addresses are in another part of the workbook.
func (s *sheetReader) addLinks(part string) {
	if len(s.links.areas) == 0 {
		return
	}
	folder, file := path.Split(part)
	addresses := map[string]string{}
	// If that part is damaged, the import says that the cells' texts are not addresses.
	_ = s.book.scan(folder+"_rels/"+file+".rels", maxStyles, func(t *tag) error {
		if t.starts("Relationship") && s.links.afford(len(t.attr("Id"))+len(t.attr("Target"))) {
			addresses[t.attr("Id")] = t.attr("Target")
		}
		return nil
	})
	for _, a := range s.links.areas {
		address := addresses[a.id]
		if address != "" && a.fragment != "" && s.links.afford(len(address)) {
			address += "#" + a.fragment
		}
		for i, _ := s.lineAt(a.top); i < len(s.lines) && s.lines[i].Number <= a.bottom && s.links.afford(0); i++ {
			l := &s.lines[i]
			for column := max(a.left, 1) - 1; column < min(a.right, len(l.Cells)) && s.links.afford(0); column++ {
				c := l.Markup.Of(column)
				c.Link = address
				l.Markup.Set(column, c)
			}
		}
	}
}
