package intake

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"
	"sync"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// stepColumns is the columns of a journey's steps, in the order in which they are written.
var stepColumns = []Column{
	{Field: "key", Label: "Key", Aliases: []string{"id", "code", "step key"}},
	{Field: "step", Label: "Step", Aliases: []string{"title", "task", "what", "action"}},
	{Field: "phase", Label: "Phase", Aliases: []string{"stage"}},
	{Field: "who", Label: "Whose step", Aliases: []string{"owner", "responsible"}},
	{Field: "staff_groups", Label: "Staff groups", Aliases: []string{"staff group", "groups"}},
	{Field: "applies_if", Label: "Only if", Aliases: []string{"condition"}},
	{Field: "counted_from", Label: "Counted from", Aliases: []string{"from", "anchor"}},
	{Field: "due_day", Label: "Days", Aliases: []string{"day", "due", "due days"}},
	{Field: "in_template", Label: "In the journey", Aliases: []string{"included", "active"}},
	{Field: "private", Label: "Private", Aliases: []string{"sealed"}},
}

// StepsAs returns what writes steps to a file of this name: a workbook for .xlsx, else CSV. [ReadSteps] reads both.
func StepsAs(name string, steps arrivals.Template) func(io.Writer) error {
	return func(w io.Writer) error {
		text := written.AsText
		if isWorkbook(name) {
			text = strings.Clone
		}
		each := func(row func([]string)) {
			var header []string
			for _, c := range stepColumns {
				header = append(header, c.Field)
			}
			row(header)
			for _, s := range steps {
				private := "no"
				if s.Private {
					private = "yes"
				}
				row([]string{s.Key, text(s.Title), string(s.Phase), s.Who, text(strings.Join(s.Groups, ";")), s.If, s.From, strconv.Itoa(s.Days), s.InTemplate(), private})
			}
		}
		if isWorkbook(name) {
			return writeWorkbook(w, each)
		}
		out := written.NewCSV(w, written.CSVForm{Mark: true})
		each(out.Row)
		return out.Close()
	}
}

// ReadSteps reads a whole template, to replace the present one. A column that the file lacks changes nothing. One wrong row
// refuses the file, since a missing row takes its step out. The notes say what was not taken as written.
func ReadSteps(path string, present arrivals.Steps, ref *assets.Reference) (steps arrivals.Template, notes []string, err error) {
	t, err := ReadListFile(path, "", stepColumns)
	if err != nil {
		return nil, nil, err
	}
	m := mapSteps(t)
	if !m.has("step") && !m.has("key") || !m.has("due_day") || len(t.Rows) == 0 {
		return nil, nil, invalid("%s needs the columns “step” and “due_day”, and one row for each step. Its columns are: %s. Export the steps and edit that file.", t.Name, headingsFound(t.Header))
	}
	p := newPlan(t, Describe(t, m, Answers{}), stepColumns)
	var edited arrivals.Template
	for _, row := range p.screen() {
		r := stepReader{newReader(t, p.Reading, stepColumns, row), present.Template, ref}
		step, err := r.step()
		if err != nil {
			return nil, nil, invalid("There is a problem on line %d of %s. %s Nothing was changed.", row.Line, t.Name, core.Sentence(err))
		}
		for _, text := range r.remarks {
			p.remark(row, text)
		}
		edited = append(edited, step)
	}
	if steps, err = present.Revised(edited); err != nil {
		return nil, nil, err
	}
	for _, note := range p.Notes() {
		notes = append(notes, note.String())
	}
	for _, s := range steps {
		if e := edited.Step(s.Key); s.Floor && (e.Off || e.Key == "") {
			notes = append(notes, "“"+s.Title+"” has been kept because it is a required step.")
		}
	}
	return steps, notes, nil
}

type stepReader struct {
	reader
	present arrivals.Template
	ref     *assets.Reference
}

// stepSynonyms is other words for the values of a step, folded.
var stepSynonyms = map[string]string{
	"landing": "arrival", "newcomer": "arrival", "first working day": "start", "start date": "start", "end of stay": "stay ends",
	"arrival day": "first week", "recruitment lead": "lead", "line manager": "manager", "pastoral support": "pastoral", "buddy": "volunteer",
}

// allowedWord returns the allowed word that a cell means, else the cell.
func allowedWord[S ~string](cell string, allowed []S) S {
	folded := written.Fold(cell)
	for _, word := range allowed {
		if written.Fold(string(word)) == folded || string(word) == stepSynonyms[folded] {
			return word
		}
	}
	return S(cell)
}

// keyOf returns the key of the present step with that key or title, or "".
func (r *stepReader) keyOf(cell string) string {
	folded := written.Fold(cell)
	for _, s := range r.present {
		if folded == written.Fold(s.Key) || folded == written.Fold(s.Title) {
			return s.Key
		}
	}
	return rewordedSteps()[folded].Key
}

// rewordedSteps has the built-in steps by the folded titles that files from earlier versions give them.
var rewordedSteps = sync.OnceValue(func() map[string]assets.JourneyStep {
	steps := map[string]assets.JourneyStep{}
	for _, s := range assets.JourneySteps() {
		for _, title := range s.FormerTitles {
			steps[written.Fold(title)] = s
		}
	}
	return steps
})

func (r *stepReader) step() (s arrivals.JourneyStep, err error) {
	if r.reason != "" {
		return s, invalid("%s", r.reason)
	}
	cell := func(field string) string {
		text := strings.Join(strings.Fields(r.text(field)), " ")
		if slices.Contains([]string{"", "any", "all", "always", "n a", "na", "null", "none"}, written.Fold(text)) {
			return ""
		}
		return text
	}
	code := strings.NewReplacer(" ", "_", "-", "_").Replace
	key, title := code(strings.ToLower(cell("key"))), cell("step")
	if key == "" {
		key = cmp.Or(r.keyOf(title), r.present.NewKey(title))
	}
	s = r.present.Step(key)
	if builtin := rewordedSteps()[written.Fold(title)]; builtin.Key == key && title != s.Title {
		title = builtin.Title
	}
	s.Key, s.Title = key, cmp.Or(title, s.Title)
	s.Who = cmp.Or(allowedWord(cell("who"), arrivals.StepOwners), s.Who, "lead")
	var from string
	if s.Days, from, err = r.due(r.markup("due_day").AsCount(cell("due_day")), cell("counted_from")); err != nil {
		return s, err
	}
	s.From = cmp.Or(allowedWord(from, arrivals.StepAnchors), s.From, arrivals.StepAnchors[0])
	if !slices.Contains(arrivals.StepAnchors, s.From) {
		s.From = cmp.Or(r.keyOf(s.From), code(strings.ToLower(s.From)))
	}
	s.Phase = cmp.Or(allowedWord(cell("phase"), arrivals.Phases), s.Phase, s.LikelyPhase())
	if r.m.has("applies_if") {
		s.If = allowedWord(cell("applies_if"), arrivals.StepConditions)
	}
	if r.m.has("staff_groups") {
		if s.Groups, err = r.groups(cell("staff_groups")); err != nil {
			return s, err
		}
	}
	if text := cell("private"); text != "" {
		var ok bool
		if s.Private, ok = written.YesNo(text); !ok {
			return s, invalid("Settle cannot tell from “%s” whether the step is private. Enter “yes” or “no”.", spreadsheet.Short(text))
		}
	}
	switch word := written.Fold(cell("in_template")); word {
	case "":
		s.Off = s.Off && !r.m.has("in_template")
	case "floor", "minimum", "on", "off":
		s.Floor, s.Off = word == "floor" || word == "minimum", word == "off"
	default:
		on, ok := written.YesNo(word)
		if !ok {
			return s, invalid("Settle cannot tell from “%s” whether to include the step. Enter “on” or “off”.", spreadsheet.Short(word))
		}
		s.Off = !on
	}
	return s, s.Check()
}

func (r *stepReader) groups(cell string) (codes []string, err error) {
	known := r.ref.StaffGroups()
	for _, name := range strings.FieldsFunc(cell, func(c rune) bool { return strings.ContainsRune(";,/|", c) }) {
		i := slices.IndexFunc(known, func(g assets.StaffGroup) bool {
			return slices.Contains([]string{g.Code, g.Code + "s", written.Fold(g.Label)}, written.Fold(name))
		})
		if i < 0 {
			return nil, invalid("“%s” is not a staff group. Enter groups like “nurse;midwife”, or leave the cell empty if "+
				"the step is for everyone.", spreadsheet.Short(name))
		}
		codes = append(codes, known[i].Code)
	}
	return codes, nil
}
