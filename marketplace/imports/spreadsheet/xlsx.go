package spreadsheet

import (
	"cmp"
	"errors"
	"slices"

	"settle.example/settle/marketplace/core"
)

// SheetNames returns the names of all sheets, hidden or not.
func (w *Workbook) SheetNames() (names []string) {
	for _, s := range w.Sheets {
		names = append(names, s.Name)
	}
	return names
}

// Read returns the rows of one of the workbook's sheets.
func (w *Workbook) Read(from Sheet) (*Contents, error) {
	s, err := w.readSheet(from, 0)
	if err == nil {
		s.addLinks(from.part)
		err = s.fillMerged()
	}
	if err != nil {
		return nil, notAWorkbook(w.name, err)
	}
	return &Contents{Lines: s.lines, Separator: ',', Hidden: slices.Clone(s.hidden[:]), Warnings: s.warnings()}, nil
}

// Preview returns the first lines of a sheet, without its links and merged cells.
func (w *Workbook) Preview(from Sheet, lines int) ([]Line, error) {
	s, err := w.readSheet(from, lines)
	if optional(err) != nil && !errors.Is(err, errPreviewed) {
		return nil, notAWorkbook(w.name, err)
	}
	return s.lines, nil
}

// ReadTexts reads the formats and texts that all sheets share. It comes before reading any of them. zoneIn finds the
// name of a time zone in a format's text.
func (w *Workbook) ReadTexts(zoneIn func(text string) string) error {
	if err := cmp.Or(optional(w.readStyles(zoneIn)), optional(w.readShared())); err != nil {
		return notAWorkbook(w.name, err)
	}
	return nil
}

func (w *Workbook) readSheet(from Sheet, preview int) (*sheetReader, error) {
	s := &sheetReader{grid: grid{name: w.name}, book: w, preview: preview}
	return s, w.scan(from.part, maxUnpacked, s.visit)
}

// otherFormats are zip files that are not XLSX workbooks, by a part that each has.
var otherFormats = []struct{ part, problem string }{
	{"xl/workbook.bin", "is an Excel binary workbook (.xlsb), which Settle cannot read. Open it in Excel, save it as .xlsx and try again."},
	{"content.xml", "is an OpenDocument file, such as .ods, which Settle cannot read. " +
		"Open it in LibreOffice or Excel, save it as .xlsx and try again."},
	{"index/document.iwa", "is an Apple Numbers or Pages file, which Settle cannot read. Export the table from Numbers as .xlsx and try again."},
	{"word/document.xml", "is a Word document. Copy its table into Excel, save it as .xlsx and try again."},
}

// checkFormat names a file that is in another format.
func (w *Workbook) checkFormat(name string) error {
	for _, other := range otherFormats {
		if w.files[other.part] != nil && w.files["xl/workbook.xml"] == nil {
			return invalid("%s %s", name, other.problem)
		}
	}
	return nil
}

// notAWorkbook explains why reading failed, unless the cause already does.
func notAWorkbook(name string, cause error) error {
	if _, explained := errors.AsType[*core.Error](cause); explained {
		return cause
	}
	if errors.Is(cause, errTooMuchData) {
		return TooMuchData(name)
	}
	e := invalid("%s is damaged or is not an Excel workbook. Save it as .xlsx or CSV and try again.", name)
	e.Err = cause
	return e
}
