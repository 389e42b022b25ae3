package intake

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/progress"
)

const maxFigureRows = 500

// figureList asks for a table of workforce figures.
var figureList = []Column{{Field: "workforce"}}

func isFigureList(columns []Column) bool {
	return len(columns) == 1 && columns[0].Field == figureList[0].Field
}

// figureHeadings must match a whole folded heading, so that "Leavers FTE" is never read as people.
var figureHeadings = map[string]string{
	"year":             `(financial |reporting )?(year|period)( end| ending| ending in)?`,
	"group":            `(main )?(staff )?group|category`,
	"trained":          `(where )?trained|(place|country) of training`,
	progress.Headcount: `(average |avg |total )?headcount|(staff )?in post|(number of )?staff`,
	progress.Leavers:   `(number of |no of |total )?leavers( headcount)?|left`,
	progress.Promoted:  `(number |number of |staff )?(promoted|promotions|progressed)`,
	"reason":           `(main |top )?(leaving )?reason( for leaving)?`,
	"harassment":       `(experienced )?(bullying (and |or )?)?harassment( from (other )?colleagues)?`,
	"discrimination":   `(experienced )?discrimination`,
	"progression":      `fair (career )?progression|think progression is fair`,
	"speak_up":         `((feel|felt|feeling) )?(safe (to )?)?speak(ing)? up`,
	"source":           `(survey )?source`,
}

var figurePatterns = sync.OnceValue(func() map[string]*regexp.Regexp {
	all := map[string]*regexp.Regexp{}
	for field, pattern := range figureHeadings {
		all[field] = regexp.MustCompile("^(" + strings.ReplaceAll(pattern, " ", "") + ")$")
	}
	return all
})

func figureField(heading string) string {
	said := strings.ReplaceAll(written.Fold(spreadsheet.Clip(heading, spreadsheet.MaxHeading)), " ", "")
	for field, pattern := range figurePatterns() {
		isCount := field == progress.Headcount || field == progress.Leavers || field == progress.Promoted
		isPercent := strings.Contains(heading, "%")
		mayBeScore := field == "speak_up" && !isPercent && !strings.Contains(said, "safe") // the survey also has one out of 10
		if pattern.MatchString(said) && (!isCount || !isPercent) && !mayBeScore {
			return field
		}
	}
	return ""
}

func figureHeaderPoints(l *spreadsheet.Line) (points int) {
	for _, cell := range l.Cells {
		if figureField(cell) != "" {
			points += 3
		}
	}
	return max(0, points-3) // one heading alone could be a title
}

// groupParts are the staff groups of the Electronic Staff Record that are added together into one of Settle's.
var groupParts = map[string]string{
	"allied health professionals": "ahp", "healthcare scientists": "ahp", "add prof scientific and technic": "ahp",
	"administrative and clerical": "other", "estates and ancillary": "other", "students": "other",
}

type figureReader struct {
	columns map[string]int
	year    int // for rows that have none
	years   map[int]*progress.Year
	lines   map[figureRowKey]int
	notes   []string
}

type figureRowKey struct {
	year        int
	group, part string
}

// ReadFigures reads one organisation's workforce figures, with a row for each year and group. year, unless zero, is for
// rows without one. One wrong row refuses the file. The counts are exact, and the notes say what was not read.
func ReadFigures(path, sheet string, year int) (years []progress.Year, notes []string, err error) {
	t, err := ReadListFile(path, sheet, figureList)
	if err != nil {
		return nil, nil, err
	}
	if len(t.Rows) > maxFigureRows {
		return nil, nil, invalid("%s has more than %d rows. Use totals for each group, not a list of people.", t.Name, maxFigureRows)
	}
	r := figureReader{columns: map[string]int{}, year: year, years: map[int]*progress.Year{}, lines: map[figureRowKey]int{}}
	if err := r.readHeadings(t); err != nil {
		return nil, nil, err
	}
	for i := range t.Rows {
		if err := r.readRow(&t.Rows[i]); err != nil {
			return nil, nil, invalid("%s, line %d: %s", t.Name, t.Rows[i].Line, core.Sentence(err))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(r.years)) {
		r.dropRepeatedSurvey(r.years[key])
		if y := r.years[key]; !y.Empty() {
			years = append(years, *y)
		}
	}
	if len(years) == 0 {
		return nil, nil, invalid("%s has no figures. Enter them under the headings Headcount, Leavers and Promoted.", t.Name)
	}
	for _, l := range t.LeftOut {
		if l.Line > t.HeaderLine {
			r.notes = append(r.notes, fmt.Sprintf("Line %d (“%s”) was left out because it %s.", l.Line, spreadsheet.Short(l.Text), l.Why))
		}
	}
	for _, other := range t.Others {
		r.notes = append(r.notes, fmt.Sprintf("Settle has ignored the sheet “%s”.", spreadsheet.Short(other)))
	}
	return years, r.notes, nil
}

func (r *figureReader) has(field string) bool {
	_, found := r.columns[field]
	return found
}

func (r *figureReader) readHeadings(t *Table) error {
	for i, heading := range t.Header {
		switch field := figureField(heading); {
		case field == "":
			r.notes = append(r.notes, fmt.Sprintf("Settle has ignored the %s column, “%s”.", plural.Ordinal(i+1), spreadsheet.Short(heading)))
		case r.has(field):
			return invalid("The columns “%s” and “%s” mean the same thing. Remove one of them.", t.Header[r.columns[field]], heading)
		default:
			r.columns[field] = i
		}
	}
	if !r.has("group") && !r.has("trained") {
		return invalid("%s needs a column with the heading “Group”. Check that it is the right file, or use the template.", t.Name)
	}
	if !r.has("year") && r.year == 0 {
		return invalidError("%s has no “Year” column. Enter the year in which the 12-month period ended.", t.Name).On("year")
	}
	return nil
}

func (r *figureReader) cell(row *Row, field string) string {
	if !r.has(field) {
		return ""
	}
	text := spreadsheet.Narrow(written.FromText(row.Cells[r.columns[field]]))
	if slices.Contains([]string{"-", "–", "—", "n/a", "na", "null"}, strings.ToLower(text)) {
		return ""
	}
	return text
}

func (r *figureReader) count(row *Row, field string) string {
	return wholeNumber(row.markup.Of(r.columns[field]).AsCount(r.cell(row, field)))
}

func (r *figureReader) readRow(row *Row) error {
	if row.Problem != "" {
		return invalid("%s", row.Problem)
	}
	for _, column := range r.columns {
		if row.markup.StrikeOf(column) != spreadsheet.NotStruck {
			return invalid("This row has crossed-out text. Correct the text or remove the row.")
		}
	}
	key, err := r.keyOf(row)
	if err != nil {
		return err
	}
	for other, line := range r.lines {
		if other == key || other.year == key.year && other.group == key.group && (other.part == "") != (key.part == "") {
			return invalid("Line %d already covers this group and year. Use one row for each group and year, and one file "+
				"for each organisation.", line)
		}
	}
	r.lines[key] = row.Line
	read := progress.NewYear(key.year)
	read.Source = r.cell(row, "source")
	for _, m := range progress.Measures {
		err = cmp.Or(err, read.SetCount(key.group, m.Key, r.count(row, m.Key)))
	}
	for _, q := range progress.SurveyQuestions {
		err = cmp.Or(err, read.SetSurvey(key.group, q.Key, plainNumber(r.cell(row, q.Key))))
	}
	if err := cmp.Or(err, read.SetReason(key.group, r.cell(row, "reason"))); err != nil {
		return err
	}
	if r.years[key.year] == nil {
		r.years[key.year] = &read
		return nil
	}
	if err := addSurvey(r.years[key.year], read); err != nil {
		return err
	}
	return r.addGroup(key, read, row.Line)
}

func (r *figureReader) keyOf(row *Row) (key figureRowKey, err error) {
	key.year = r.year
	if text := r.cell(row, "year"); text != "" || r.year == 0 {
		if key.year, err = progress.ParseYear(r.count(row, "year")); err != nil {
			return key, err
		}
	}
	for _, text := range []string{r.cell(row, "group"), r.cell(row, "trained")} {
		said := written.Fold(strings.ReplaceAll(text, "&", " and "))
		group := groupParts[said]
		if group != "" {
			key.part = said
		} else if text != "" {
			group, err = progress.ParseGroup(text)
		}
		switch {
		case err != nil:
			return key, err
		case key.group == "" || key.group == progress.AllStaff:
			key.group = cmp.Or(group, key.group)
		case group != "" && group != progress.AllStaff:
			return key, invalid("This row has both a staff group and a place of training. Use a separate row for each.")
		}
	}
	if key.group == "" {
		return key, invalid("Enter the group, like “All staff” or “Trained overseas”.")
	}
	return key, nil
}

func (r *figureReader) addGroup(key figureRowKey, read progress.Year, line int) error {
	groups := r.years[key.year].Groups
	part, given := read.Groups[key.group]
	sum, started := groups[key.group]
	if !given || !started {
		maps.Copy(groups, read.Groups)
		return nil
	}
	exact := func(a, b int) bool { return min(a, b) >= 0 && a+b <= core.MaxFigure }
	if !maps.EqualFunc(sum.Counts, part.Counts, exact) {
		return invalid("This row and an earlier row both count towards the group “%s”. "+
			"Fill in the same columns in both rows so that Settle can add them up.", key.group)
	}
	for measure, n := range part.Counts {
		sum.Counts[measure] += n
	}
	note := fmt.Sprintf("Settle has added the figures on line %d to an earlier row, because both are in the group “%s”.", line, key.group)
	if sum.Reason != part.Reason {
		sum.Reason, note = "", note+" The rows have different main reasons for leaving, so no reason was imported."
	}
	groups[key.group], r.notes = sum, append(r.notes, note)
	return nil
}

// FiguresTemplate writes an empty table for a year, as a workbook or CSV according to the file's name.
func FiguresTemplate(name string, year int) func(io.Writer) error {
	header := []string{
		"Year ending", "Group", "Headcount", "Leavers", "Main reason", "Promoted",
		"Harassment %", "Discrimination %", "Fair progression %", "Survey source", "Feel safe to speak up %",
	}
	each := func(row func([]string)) {
		row(header)
		for _, g := range progress.Groups {
			row(spreadsheet.Padded([]string{strconv.Itoa(year), g.Label}, len(header)))
		}
	}
	return func(w io.Writer) error {
		if isWorkbook(name) {
			return writeWorkbook(w, each)
		}
		out := written.NewCSV(w, written.CSVForm{Mark: true})
		each(out.Row)
		return out.Close()
	}
}
