package intake

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/imports/spreadsheet"
)

// required describes the fields without which a list cannot be imported: a heading that always works, and a value.
var required = map[string]struct{ what, heading, example string }{
	"arrival_local": {"the landing date", "Landing date", "14 January 2027"},
	"rent_week":     {"the rent", "Weekly rent", "£110 a week"},
	"outcode":       {"the postcode", "Postcode", "LS2 9JT"},
	"kind":          {"the type of help", "Kind of offer", "buddy"},
	"volunteer":     {"the volunteer", "Volunteer", "Ann Example"},
	"name":          {"people’s names", "Full name", ""},
	"title":         {"the name of the service, group or event", "Name", "Welcome tea"},
	"ref":           {"the room’s reference", "Reference", ""},
	"from":          {"the first night", "From", ""},
	"to":            {"the leaving date", "To", ""},
}

// Example returns a value that could be given for all rows of a required field, or "" if each row needs its own.
func (c Column) Example() string { return required[c.Field].example }

// partsFor lists the keys that can replace a field.
var partsFor = map[string][]string{
	"volunteer": {"volunteer:given", "volunteer:family", "email"}, "to": {"to:last", "to:nights"}, "name": {"given_name", "family_name"},
	"rent_week": {"rent_total"},
}

// Missing returns the required fields that have no column.
func (m Mapping) Missing(columns []Column) []Column {
	return slices.DeleteFunc(slices.Clone(columns), func(c Column) bool {
		if c.Field == landingDate && m.has("first_day") && !slices.ContainsFunc(travelFields, m.has) {
			return true // a list of people who are already in the UK
		}
		return !c.Required || m.has(c.Field) || slices.ContainsFunc(partsFor[c.Field], m.has)
	})
}

// Check returns an error for the first missing required column. The message lists the file's columns.
func (m Mapping) Check(t *Table, columns []Column) error { return m.check(t, columns, nil) }

// check is Check where some fields have one answer for all rows.
func (m Mapping) check(t *Table, columns []Column, all map[string]string) error {
	for key, i := range m {
		if i < 0 || i >= len(t.Header) {
			return invalid("%s has no column %d, but that column was selected for “%s”. Select the columns again.", t.Name, i+1, labelOf(columns, fieldOf(key)))
		}
	}
	if m.has("first_day") && !m.has(landingDate) && all[landingDate] == "" {
		if err := m.unreadableColumn(t, listsOf(columns)[0], landingDate); err != nil {
			return err
		}
	}
	for _, c := range m.Missing(columns) {
		switch {
		case all[c.Field] != "":
		case c.Field == "rent_week" && listsOf(columns)[0].has("rent_total"):
			return invalidError("Settle cannot find a column for the rent in %s. Select the right column, or change its heading "+
				"to “Weekly rent” or “Total rent”. The file has these columns: %s.", t.Name, headingsFound(t.Header)).On(c.Field)
		default:
			return cmp.Or(m.unreadableColumn(t, listsOf(columns)[0], c.Field), missingColumn(t, c.Field))
		}
	}
	return nil
}

// unreadableColumn returns an error if a column has the heading of a missing field, but values of another kind.
func (m Mapping) unreadableColumn(t *Table, v *vocabulary, field string) error {
	r, used := required[field], slices.Collect(maps.Values(m))
	for i, heading := range t.Header {
		if meant := v.meanings(heading)[field]; !meant.whole || meant.maybe || isSecondary(heading) || slices.Contains(used, i) {
			continue
		}
		s := sampleOf(t, i, dayOf(time.Time{}), builtinNames())
		wrong := slices.IndexFunc(s.cells, func(cell string) bool { return !s.fits(kindOfKey[field], cell) })
		if wrong < 0 || s.share(isAnswer) >= 0.8 {
			continue
		}
		advice := "Correct that column"
		if r.example != "" {
			advice = fmt.Sprintf("Enter values like “%s”", r.example)
		}
		return invalidError("Settle cannot read “%s” as %s, in the “%s” column of %s. %s, or select another column.",
			spreadsheet.Short(s.cells[wrong]), r.what, spreadsheet.Short(heading), t.Name, advice).On(field)
	}
	return nil
}

func missingColumn(t *Table, field string) error {
	r := required[field]
	advice := fmt.Sprintf("Make sure the column has the heading “%s”.", r.heading)
	switch {
	case r.example != "":
		advice = fmt.Sprintf("Select the right column or change its heading to “%s”. You can also enter one value for all rows.", r.heading)
	case field == "name":
		advice = fmt.Sprintf("Select the right column or change its heading to “%s”.", r.heading)
	}
	if t.HeaderLine > 0 {
		advice += " The file has these columns: " + headingsFound(t.Header) + "."
	}
	return invalidError("Settle cannot find a column for %s in %s. %s", r.what, t.Name, advice).On(field)
}

// unreadColumn returns a column with an unfamiliar heading whose values pass a test, or -1.
func (r *Reading) unreadColumn(v *vocabulary, key string, test func(heading string, s *sample) bool) int {
	for i, c := range r.Columns {
		if c.Field == "" && !v.meanings(c.Heading)[notRead].whole && !v.aboutOther(key, c.Heading) && test(c.Heading, r.samples[i]) {
			return i
		}
	}
	return -1
}

// holdsFullNames reports whether a column looks like one person's full name in each row.
func (s *sample) holdsFullNames() bool {
	return s.share(isFullName) >= 0.6 && s.share(isReference) > 0.8 && s.share(isJob) < 0.5 && s.share(isTrust) < 0.5
}

// checkNames refuses a list of arrivals whose names may be in an unread column, unless references tell its rows apart.
func (r *Reading) checkNames(t *Table, chosen bool) error {
	i, fromAccount := r.Mapping["name"]
	fromAccount = fromAccount && !chosen && t.addedByForm(i)
	nameless := !r.hasNames() && (!r.says("ref") || r.rows)
	if !nameless && !fromAccount {
		return nil
	}
	if r.unreadColumn(listsOf(ArrivalColumns)[0], "name", func(heading string, s *sample) bool {
		words := foldedWords(heading)
		asksWho := (hasWord(words, subjectWords) || slices.Contains(words, "who")) && !hasWord(words, wordSet("you your"))
		return s.holdsFullNames() && (nameless || asksWho)
	}) >= 0 {
		return missingColumn(t, "name")
	}
	return nil
}

func (r *Reading) hasNames() bool {
	return r.says("name") || r.says("given_name") || r.says("family_name")
}

// checkAnswers refuses an answer for all rows that Settle would otherwise ignore.
func checkAnswers(all map[string]string) error {
	choices := map[string][]string{
		AskDates: {DatesDayFirst, DatesMonthFirst, DatesSwapped}, AskMarked: {MarkedImport, MarkedSkip}, AskPrivate: {"remove", "keep"},
		AskAgreed: {"yes", "no"}, AskReplace: {"yes", "no"}, AskRenew: {"yes", "no"}, AskSender: {"yes", "no"},
		AskDraft: {"yes", "no"}, AskChecked: {"yes", "no"}, AskRename: {"yes", "no"}, AskSamePerson: {"yes", "no"},
		AskSameRoom: {"yes", "no"}, AskSameEvent: {"yes", "no"}, AskMoved: {"yes", "no"}, AskGoBack: {"yes", "no"}, AskInUK: {"yes", "no"},
	}
	for question, said := range all {
		if allowed := choices[WithoutLine(question)]; allowed != nil && said != "" && !slices.Contains(allowed, said) {
			return invalid("You cannot use “%s” for the “%s” setting. Use one of these: %s.", spreadsheet.Short(said), question, strings.Join(allowed, ", "))
		}
	}
	if said := all[AskRentPeriod]; said != oneStay && periodNamed(said).unclear {
		return invalid("You cannot use “%s” for the “%s” setting. Use night, week, fortnight, month or year.", spreadsheet.Short(said), AskRentPeriod)
	}
	return nil
}
