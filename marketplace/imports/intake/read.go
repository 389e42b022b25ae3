package intake

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"unicode/utf8"

	"settle.example/settle/internal/disk"
	"settle.example/settle/internal/mailfile"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/privacy/neverkept"
	"settle.example/settle/marketplace/signup"
)

// Table is a file as rows of text.
type Table struct {
	Name       string // of the file, for messages
	Sheet      string // of a workbook
	Separator  rune   // of a CSV file; a comma for a workbook
	Header     []string
	HeaderLine int // in the file, from 1; 0 where no line names the columns
	Rows       []Row
	LeftOut    []LeftOut // lines beneath and above the table that are no rows, in the order of the file
	Others     []string  // other sheets that hold tables too

	upper     []string // the upper line of a two-line header
	dates1904 bool     // days in the workbook count from 1904
	workbook  bool
	emailed   bool
	hidden    []bool   // by column
	warnings  []string // about how the file was read

	neverKept []neverkept.Detail // by column

	assumedWindows bool // the file is not Unicode, so its accents may be wrong

	offers map[int]signup.Row // of emails, by line
	quotes []string           // the warnings that give their other words
}

// Row is one row beneath the header. It has as many cells as the header.
type Row struct {
	Line    int // in the file, from 1
	Cells   []string
	Problem string // why the row is rejected, if it is
	markup  spreadsheet.Markup

	hasRemoval bool          // a detail that is never kept has been taken out of a cell
	tracked    *trackedGuest // if the row stands for a guest in a tracker
}

// fromText takes the marks away by which cells stay text in a spreadsheet.
func (r *Row) fromText() {
	for i, c := range r.Cells {
		r.Cells[i] = written.FromText(c)
	}
}

// LeftOut is a line that is not read as a row.
type LeftOut struct {
	Line int
	Text string // its first non-empty cell
	Why  string // as "is a total"
}

// ReadList parses a file as CSV (UTF-8, UTF-16 or Windows-1252, with comma, semicolon or tab) or XLSX, detected by content.
// The table may be anywhere in it. Of several tables it takes the one with these columns, such as [ArrivalColumns]. From
// a workbook it reads the named sheet or, without a name, the one with the most known headings. Other files fail with ErrInvalid.
func ReadList(name string, data []byte, sheet string, columns []Column) (*Table, error) {
	name = filepath.Base(name)
	f := finder{name: name, lists: listsOf(columns), rents: isRentList(columns), figures: isFigureList(columns)}
	isEmail := strings.EqualFold(filepath.Ext(name), ".msg") || strings.EqualFold(filepath.Ext(name), ".eml")
	switch {
	case len(data) > spreadsheet.MaxBytes && !isEmail:
		return nil, tooLarge(name)
	case len(bytes.TrimSpace(data)) == 0:
		return nil, invalid("%s is empty. Choose a file with headings and at least one row.", name)
	case isEmail:
		text, err := mailfile.Text(data)
		if err == nil {
			data = []byte(text + "\n")
		} else if len(data) > mailfile.MaxBytes || mailfile.IsOutlook(data) || !signup.IsEmail(string(data)) { // plain text can have either name
			return nil, invalid("%s %v", name, err)
		}
		if !signup.IsEmail(string(data)) {
			return nil, invalid("Settle cannot find an offer in %s. If it is a reply, import it on the Requests page.", name)
		}
	case bytes.HasPrefix(data, []byte("PK\x03\x04")):
		return f.readWorkbook(data, sheet)
	case bytes.HasPrefix(data, []byte("\xd0\xcf\x11\xe0")):
		return nil, invalid("%s is an old Excel file or is protected by a password. "+
			"Save it as .xlsx or CSV without a password, and try again.", name)
	case bytes.HasPrefix(data, []byte("%PDF")):
		return nil, invalid("%s is a PDF. Ask for the original spreadsheet as .xlsx or CSV.", name)
	}
	return f.readText(disk.WithoutByteOrderMark(data), columns)
}

func (f *finder) readText(data []byte, columns []Column) (*Table, error) {
	if bytes.IndexByte(data, 0) >= 0 {
		return nil, invalid("%s is not a type of file that Settle can read. Save it as CSV (UTF-8) or .xlsx, and try again.", f.name)
	}
	t, text := &Table{Name: f.name, assumedWindows: !utf8.Valid(data)}, disk.DecodeText(data)
	if t.assumedWindows {
		t.warnings = spellingToCheck(text)
	}
	if signup.IsEmail(text) {
		if err := t.readEmails(text, columns); err != nil {
			return nil, err
		}
		return t, nil
	}
	if markupLanguage.MatchString(text[:min(len(text), 1024)]) {
		return nil, invalid("%s is not a spreadsheet. It may be a web page or an XML file. "+
			"Open it in Excel, save it as .xlsx or CSV and try again.", f.name)
	}
	read, err := spreadsheet.ReadCSV(f.name, text, looksLikeData)
	if err == nil {
		err = f.fill(t, read)
	}
	if err != nil {
		return nil, err
	}
	return t, nil
}

// markupLanguage matches the start of what some systems "export to Excel": HTML, XML, MHTML, RTF, SYLK or JSON.
var markupLanguage = regexp.MustCompile(`(?i)^\s*(<[?!]|<(\w+:)?(html|head|body|meta|table|style|div|link|workbook)\b|` +
	`<\w+[^>]*>[^<]*</?\w|mime-version:|\{\\rtf|id;p(wxl|calc)|\[?\s*\{\s*")`)

// ReadListFile is ReadList for a file on disk.
func ReadListFile(path, sheet string, columns []Column) (*Table, error) {
	data, err := readFile(path)
	if err != nil {
		return nil, err
	}
	return ReadList(path, data, sheet, columns)
}

// readFile reads one byte more than the limit, so that [ReadList] can refuse a file that is too large.
func readFile(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, cannotOpen(path, err)
	}
	defer func() { _ = f.Close() }() // it was only read
	data, err := io.ReadAll(io.LimitReader(f, spreadsheet.MaxBytes+1))
	if err != nil {
		return nil, cannotOpen(path, err)
	}
	return data, nil
}

func cannotOpen(path string, err error) error {
	e := core.Errorf(core.NotFound, "%s cannot be opened. Check that the file exists and is not open in "+
		"another program.", filepath.Base(path))
	e.Err = err
	return e
}

func tooLarge(name string) error {
	return invalid("%s is larger than %d MB. Split it into smaller files and import each one separately.", name, spreadsheet.MaxBytes>>20)
}

func invalid(format string, args ...any) error { return invalidError(format, args...) }

func invalidError(format string, args ...any) *core.Error {
	return core.Errorf(core.Invalid, format, args...)
}
