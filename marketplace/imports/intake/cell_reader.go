package intake

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// A reader reads the cells of one row and keeps the first thing that is wrong with it.
type reader struct {
	t       *Table
	m       Mapping
	read    *Reading
	columns []Column
	row     *Row
	field   string // that is wrong
	reason  string // in a sentence; empty while all is well
	remarks []string
	kept    []string // what is not understood, for the note

	leftOut   string                                // why the row is not for this kind of list, if it is not
	same      string                                // of the rows with the same value here, only the last counts
	recognise func(command.Command) command.Command // finds the stored record, if the row counts
	titled    *titledRow                            // nil unless a title names the room within its host
	offered   core.Range                            // see offeredNights

	person      string  // the name of the row's volunteer
	answerer    string  // who filled in the form, if a later answer can replace this row
	wholeAnswer bool    // the row replaces all their earlier ones, even if it is rejected
	about       core.ID // the member who gave that answer
	namesake    string  // see mayBeNamesake

	formerKeys [][16]byte // under which earlier versions may have imported the row
	oldOrg     string     // the merged trust whose name the row uses

	followUps []followUp
	cautions  []string // for the top of the preview, each with a place for the lines

	hasNoFlight bool // the row leaves it open whether an arrival is in the UK; see askIfInUK

	newHost   bool // the room's host is not a member, and the user could add them
	gainsHost bool // the same pass adds the room's host first, which a dry run cannot show
}

func newReader(t *Table, read *Reading, columns []Column, row *Row) reader {
	return reader{t: t, m: read.Mapping, read: read, columns: columns, row: row, reason: row.Problem}
}

// text returns the row's value for a field, or the answer for all rows.
func (r *reader) text(key string) string {
	if all := r.read.all[key]; all != "" {
		return all
	}
	i, ok := r.column(key)
	if !ok {
		return ""
	}
	s := r.row.Cells[i]
	if r.row.markup.StrikeOf(i) == spreadsheet.PartlyStruck {
		r.warn("Settle has ignored the crossed-out text in %s.", r.t.columnName(i))
	}
	switch {
	case r.row.markup.StrikeOf(i) == spreadsheet.WhollyStruck:
		r.warn("Settle has ignored “%s” in %s because it is crossed out.", spreadsheet.Short(s), r.t.columnName(i))
		return ""
	case isError(s):
		r.warn("Settle has ignored “%s” in %s because it is a spreadsheet error.", s, r.t.columnName(i))
		return ""
	case strings.ContainsAny(s, "\n\r\t") && !paragraphs[fieldOf(key)]:
		return strings.Join(strings.Fields(s), " ")
	}
	return s
}

// heading returns the heading of the column that this row takes a key's value from.
func (r *reader) heading(key string) string {
	if i, ok := r.column(key); ok {
		return r.t.Header[i]
	}
	return ""
}

// warn adds a remark about the row, once.
func (r *reader) warn(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(r.remarks[:min(len(r.remarks), spreadsheet.MaxColumns)], text) {
		r.remarks = append(r.remarks, text)
	}
}

// paragraphs are the fields that may contain line breaks.
var paragraphs = map[string]bool{"note": true, "need": true, "description": true, "house_rules": true, "address": true}

// texts joins the values of all columns of a field.
func (r *reader) texts(field string) string {
	text := r.text(field)
	for n := 2; ; n++ {
		key := keyOf(field, strconv.Itoa(n))
		if !r.m.has(key) {
			return text
		}
		if more := r.text(key); more != "" {
			text = strings.TrimPrefix(text+"\n"+more, "\n")
		}
	}
}

// fail notes what is wrong with a field, unless something was before.
func (r *reader) fail(field, format string, args ...any) {
	if r.reason == "" {
		r.field, r.reason = field, fmt.Sprintf(format, args...)
	}
}

// keep puts a value that is not understood into the note and says so. A room has no private note.
func (r *reader) keep(field, value string) {
	label := labelOf(r.columns, field)
	if !listsOf(r.columns)[0].has("note") {
		r.warn("Settle does not recognise %[2]q in the “%[1]s” column and has left it out.", label, spreadsheet.Short(value))
		return
	}
	r.kept = append(r.kept, storedLabel(r.columns, field)+": "+value)
	r.warn("Settle does not recognise %[2]q in the “%[1]s” column and has added it to the notes.", label, spreadsheet.Short(value))
}

// needed reads a cell that must not be empty.
func (r *reader) needed(field string) string {
	s := r.text(field)
	if s != "" {
		return s
	}
	label := labelOf(r.columns, field)
	switch i, ok := r.column(field); {
	case !ok || r.row.Cells[i] == "":
		r.fail(field, "The “%s” column is empty in this row. Enter the missing details.", label)
	case r.row.markup.StrikeOf(i) == spreadsheet.WhollyStruck:
		r.fail(field, "In the “%s” column, “%s” is crossed out. Enter the correct details.", label, spreadsheet.Short(r.row.Cells[i]))
	default:
		r.fail(field, "The “%s” column shows the spreadsheet error “%s”. Replace it with the correct details.", label, spreadsheet.Short(r.row.Cells[i]))
	}
	return ""
}

var workplaceWords = wordSet("hospital facility")

// org returns the code of the row's organisation, or the importer's if the list has none. An unrecognised name never
// falls back to the importer's.
func (r *reader) org(field, fallback string, trust func(string) (string, bool)) string {
	if !r.read.says(field) && fallback != "" {
		return fallback
	}
	s := r.needed(field)
	if trust != nil && s != "" {
		if code, ok := trust(s); ok {
			r.oldOrg = cmp.Or(r.oldOrg, namesIn(r.read.reference).oldTrust(s, code))
			return code
		}
	}
	if s != "" && !looksLikeACode(s) {
		if heading := foldedWords(r.heading(field)); r.read.all[field] == "" && hasWord(heading, workplaceWords) {
			r.fail(field, "Settle does not recognise the hospital “%s”, so it cannot work out the trust. "+
				"Enter the hospital’s full name, or add a “Trust” column to your list.", spreadsheet.Short(s))
		}
		r.fail(field, "Settle does not recognise the organisation “%s”. Enter the full name of the employer or hospital, "+
			"or ask your coordinator to add it.", spreadsheet.Short(s))
	}
	return strings.ToUpper(s)
}

// importKey returns a row's import key, or zero without a reference. An empty source defaults to the organisation.
func importKey(of core.AggregateKind, source, org, ref string) [16]byte {
	if ref == "" {
		return [16]byte{}
	}
	if source == "" {
		source = org
	}
	return core.ImportKey(of, source, ref)
}

// countWords may accompany a number of people or things.
var countWords = wordSet("person persons people guest guests adult adults bed beds max maximum up to only no of colleagues")

// whole returns a whole number from low to high; 0 where the cell is empty.
func (r *reader) whole(field string, low, high int) int {
	s := r.text(field)
	if s == "" {
		return 0
	}
	f, err := strconv.ParseFloat(wholeNumber(withoutWords(r.count(field), countWords)), 64)
	if err != nil || f != math.Trunc(f) || f < float64(low) || f > float64(high) {
		r.fail(field, "In the “%s” column, %q is not a whole number from %d to %d. Correct it, or leave the cell empty.", labelOf(r.columns, field), spreadsheet.Short(s), low, high)
		return 0
	}
	return int(f)
}

// nights returns a length of stay in nights, up to high; 0 where the cell is empty.
func (r *reader) nights(field string, from time.Time, high int) int {
	s := r.text(field)
	if s == "" {
		return 0
	}
	unit, known := r.unit(field)
	n, ok := written.Nights(wholeNumber(r.count(field)), unit, from)
	if !ok || !known || n < 0 || n > high {
		r.fail(field, "In the “%s” column, “%s” is not a length of stay. Enter a length like 28 nights or 3 months.", labelOf(r.columns, field), spreadsheet.Short(s))
		return 0
	}
	return n
}

// degrees returns a number of degrees within ±bound; ok is false where the cell is empty.
func (r *reader) degrees(field string, bound float64) (f float64, ok bool) {
	s := r.text(field)
	if s == "" {
		return 0, false
	}
	f, err := strconv.ParseFloat(plainNumber(s), 64)
	if err != nil || math.IsNaN(f) || math.Abs(f) > bound {
		r.fail(field, "In the “%s” column, %q is not a valid latitude or longitude. "+
			"Enter a number like 51.2362, or leave the cell empty.", labelOf(r.columns, field), spreadsheet.Short(s))
		return 0, false
	}
	return f, true
}

// reliedOn are the fields for which "Yes, but…" is not a yes.
var reliedOn = wordSet("step_free lock women_only smoke_alarm co_alarm")

// flag returns a yes or no; said is false where the cell is empty, or says something else.
func (r *reader) flag(field string) (yes, said bool) {
	s := r.text(field)
	if s == "" {
		return false, false
	}
	if yes, ok := written.YesNo(plainNumber(s)); ok {
		return yes, true
	}
	first, rest, _ := strings.Cut(strings.NewReplacer(",", " ", "(", " ", ";", " ", "-", " ", "–", " ").Replace(s), " ")
	if yes, ok := written.YesNo(first); ok && len(first) > 1 && strings.TrimSpace(rest) != "" && (!yes || !reliedOn[field]) {
		r.warn("Settle has only used the first word of “%s” in the “%s” column.", spreadsheet.Short(s), labelOf(r.columns, field))
		return yes, true
	}
	r.keep(field, s)
	return false, false
}
