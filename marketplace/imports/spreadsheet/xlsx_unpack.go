package spreadsheet

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"path"
	"strings"
)

// Limits on a workbook.
const (
	maxUnpacked = 256 << 20
	maxTags     = 32 << 20 // in all parts, which bounds the time that reading takes
	maxIndex    = 2 << 20  // bytes of a part that lists sheets or other parts
	maxStyles   = 32 << 20 // bytes
	maxShared   = 40 << 20 // bytes of memory for the texts that cells share
	maxFormats  = 1 << 16  // Excel allows no more cell formats
)

// A Workbook is an XLSX file, in the transitional or the strict form. Its parts are streamed, never unpacked whole.
type Workbook struct {
	name     string // of the file, for messages
	files    map[string]*zip.File
	unread   int64             // bytes that may still be unpacked, since many sheets can name one part
	tags     int               // read so far
	parts    map[string]string // paths, by the ID and by the type of their relationship
	Sheets   []Sheet
	From1904 bool
	styles   []cellStyle
	shared   []cellText
}

// A Sheet is one tab of a workbook.
type Sheet struct {
	Name, part string
	Hidden     bool
}

type cellStyle struct {
	format numberFormat
	struck bool
}

// OpenWorkbook checks a workbook's size and lists its sheets.
func OpenWorkbook(name string, data []byte) (*Workbook, error) {
	z, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, notAWorkbook(name, err)
	}
	w := &Workbook{name: name, files: map[string]*zip.File{}, parts: map[string]string{}, unread: 2 * maxUnpacked}
	total := uint64(0)
	for _, f := range z.File {
		if total += min(f.UncompressedSize64, maxUnpacked+1); total > maxUnpacked {
			return nil, TooMuchData(name)
		}
		w.files[partName(f.Name)] = f
	}
	if err := w.checkFormat(name); err != nil {
		return nil, err
	}
	if err := w.readIndex(); err != nil || len(w.Sheets) == 0 {
		return nil, notAWorkbook(name, err)
	}
	return w, nil
}

func partName(name string) string {
	return strings.ToLower(strings.TrimPrefix(strings.ReplaceAll(name, `\`, "/"), "/"))
}

// scan visits the tags of a part of at most limit bytes. The zip reader refuses a part that is longer than declared.
func (w *Workbook) scan(part string, limit uint64, visit func(*tag) error) error {
	f := w.files[partName(part)]
	if f == nil {
		return fs.ErrNotExist
	}
	if f.UncompressedSize64 > min(limit, uint64(w.unread)) {
		return errTooMuchData
	}
	r, err := f.Open()
	if err != nil {
		return err
	}
	counted := &io.LimitedReader{R: r, N: w.unread}
	err = eachTag(counted, func(t *tag) error {
		if w.tags++; w.tags > maxTags {
			return errTooMuchData
		}
		return visit(t)
	})
	w.unread = counted.N
	return cmp.Or(err, r.Close())
}

// optional ignores that a part is missing.
func optional(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// readLinks records the parts that a part refers to.
func (w *Workbook) readLinks(from string) error {
	folder, file := path.Split(from)
	return w.scan(folder+"_rels/"+file+".rels", maxIndex, func(t *tag) error {
		if t.starts("Relationship") {
			target := t.attr("Target")
			if !path.IsAbs(target) {
				target = path.Join(Clip(folder, MaxHeading), target)
			}
			w.parts[t.attr("Id")], w.parts[path.Base(t.attr("Type"))] = target, target
		}
		return nil
	})
}

func (w *Workbook) readIndex() error {
	if err := optional(w.readLinks("")); err != nil {
		return err
	}
	index := cmp.Or(w.parts["officeDocument"], "xl/workbook.xml")
	if err := w.readLinks(index); err != nil {
		return err
	}
	return w.scan(index, maxStyles, func(t *tag) error { // old workbooks gather megabytes of named ranges
		switch {
		case t.starts("workbookPr"):
			w.From1904 = w.From1904 || t.flag("date1904")
		case t.starts("sheet") && len(w.Sheets) < len(w.files):
			hidden := cmp.Or(t.attr("state"), "visible") != "visible"
			w.Sheets = append(w.Sheets, Sheet{Clip(t.attr("name"), MaxHeading), w.parts[t.attr("id")], hidden})
		}
		return nil
	})
}

func (w *Workbook) readStyles(zoneIn func(text string) string) error {
	formats, within := map[int]numberFormat{}, ""
	var struck []bool // by font
	return w.scan(cmp.Or(w.parts["styles"], "xl/styles.xml"), maxStyles, func(t *tag) error {
		switch {
		case max(len(formats), len(struck), len(w.styles)) > maxFormats:
			return errTooMuchData
		case t.ends(within):
			within = ""
		case t.starts("numFmts") || t.starts("fonts") || t.starts("cellXfs"):
			within = t.name
		case within == "numFmts" && t.starts("numFmt"):
			formats[t.number("numFmtId")] = parseFormat(t.attr("formatCode"), zoneIn)
		case within == "fonts" && t.starts("font"):
			struck = append(struck, false)
		case within == "fonts" && len(struck) > 0 && strikes(t):
			struck[len(struck)-1] = true
		case within == "cellXfs" && t.starts("xf"):
			id, font := t.number("numFmtId"), t.number("fontId")
			if formats[id] == nil {
				formats[id] = parseFormat(builtinFormat(id), zoneIn)
			}
			w.styles = append(w.styles, cellStyle{formats[id], font < len(struck) && struck[font]})
		}
		return nil
	})
}

func strikes(t *tag) bool { return t.starts("strike") && (t.attr("val") == "" || t.flag("val")) }

func (w *Workbook) readShared() error {
	var text richText
	size := 0
	return w.scan(cmp.Or(w.parts["sharedStrings"], "xl/sharedStrings.xml"), maxUnpacked, func(t *tag) error {
		if text.read(t); t.ends("si") {
			c := text.take()
			if size += len(c.text) + 2*CellBytes; size > maxShared {
				return errTooMuchData
			}
			w.shared = append(w.shared, c)
		}
		return nil
	})
}
