package intake

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/signup"
)

// columnName returns what to call a column in a sentence.
func (t *Table) columnName(column int) string {
	if t.Header[column] == "" {
		return "the " + plural.Ordinal(column+1) + " column"
	}
	return "“" + t.Header[column] + "”"
}

// ungrouped returns a column's folded heading, without brackets or the heading of its group.
func (t *Table) ungrouped(column int) string {
	return strings.TrimPrefix(written.Fold(unbracketed(t.Header[column])), written.Fold(t.upper[column])+" ")
}

func (t *Table) isHidden(column int) bool { return column < len(t.hidden) && t.hidden[column] }

// remarks says what was assumed about the whole list, and what was not read.
func (r *Reading) remarks(t *Table, columns []Column) []Remark {
	var all []Remark
	say := func(format string, args ...any) { all = append(all, Remark{Text: fmt.Sprintf(format, args...)}) }
	for _, warning := range t.warnings {
		say("%s", warning)
	}
	if len(t.Others) > 0 {
		say("Settle has only used the sheet “%s”. There are also tables on these sheets: %s.", t.Sheet, headingsFound(t.Others))
	}
	if r.Swapped && r.all[AskDates] == "" {
		say("Excel has probably swapped the day and month in dates from the 1st to the 12th. Check these dates. " +
			"If they are wrong, select “Correct swapped dates” under “Date order”. In settlectl, set the date order to “swapped”.")
	}
	if r.Title != "" {
		say("There is no profession column, so Settle has taken the profession from “%s”.", spreadsheet.Short(r.Title))
	}
	for i, c := range r.Columns {
		name, label := t.columnName(i), labelOf(columns, c.Field)
		switch {
		case c.Field == "":
		case r.all[c.Field] != "":
			say("Settle has ignored %s, because you entered one value for all rows.", name)
		case t.addedByForm(i):
			say("The details in %s belong to the person who filled in the form. "+
				"Check that they did not fill it in for someone else.", name)
		case t.isHidden(i):
			say("Settle has matched %s to the “%s” field, although that column is hidden. Check that this is right.", name, label)
		case !c.Sure:
			say("Settle has matched %s to the “%s” field. Check that this is right.", name, label)
		}
		if c.Field == landingDate && r.formats[i].zone == nil && otherZone.MatchString(c.Heading) && !strings.Contains(c.Heading, "Local") {
			say("Settle has assumed that the times in %s are UK times. If they are not, add the time zone to the heading, "+
				"like UTC+8.", name)
		}
		switch f := r.formats[i]; {
		case f.order == written.MonthFirst && f.proof != "" && !f.borrowed:
			say("Settle has assumed that the dates in %s have the month first, because the column contains “%s”.", name, spreadsheet.Short(f.proof))
		case f.borrowed:
			say("Settle has assumed that the dates in %s have the %s, like “%s” in another column. Check that this is right.", name, orderWords[f.order], spreadsheet.Short(f.proof))
		case f.order == written.Open && f.ambiguous:
			say("The dates in %s could have the day or the month first. Settle has assumed that the day comes first.", name)
		case f.note != "":
			say("Settle has worked out the rent period for %s from the note “%s”.", name, f.note)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(r.alternatives)) {
		var names []string
		for _, i := range r.alternatives[key] {
			names = append(names, t.columnName(i))
		}
		say("Settle has used %s for rows where that column is filled in. For the other rows, it has used %s.", names[0], strings.Join(names[1:], " or "))
	}
	return append(all, unreadColumns(t, r)...)
}

// unreadColumns names the columns that none of the readings uses, if there are any.
func unreadColumns(t *Table, readings ...*Reading) (all []Remark) {
	var unread []string
	var withheld []int
	ofArrivals := readings[0].Mapping.has(landingDate)
	for i, heading := range t.Header {
		switch {
		case slices.ContainsFunc(readings, func(r *Reading) bool { return r.Columns[i].Field != "" }):
		case t.NeverKept(i) != "":
			withheld = append(withheld, i)
		case i == t.stampColumn(ofArrivals): // it orders the answers
		case readings[0].IsConsent(t, i): // it decides who is left out
		case t.emailed && signup.IsHelpQuestion(heading): // it decides the roles, even if only a room is offered
		case statusRoleOf(heading, "", ofArrivals) >= rowStatus:
			unread = append(unread, t.columnName(i)+" (only used to check whether a row has been withdrawn)")
		default:
			unread = append(unread, t.columnName(i))
		}
	}
	if len(unread) > 0 {
		all = append(all, Remark{Text: "Settle has not imported these columns: " + strings.Join(unread, ", ") + "."})
	}
	if len(withheld) > 0 {
		all = append(all, t.neverKeptRemark(withheld))
	}
	return all
}

var orderWords = map[written.DayOrder]string{written.DayFirst: DatesDayFirst, written.MonthFirst: DatesMonthFirst}

// The room or offer on such a line is still imported.
const (
	whyNewHost      = "is about a new host. A coordinator adds them after you have saved their room"
	whyNewVolunteer = "is about a new volunteer. A coordinator adds them after you have saved their offers"
)

// describeLines names lines in one sentence for each reason. what is what happened to them, such as "left out".
func describeLines(lines []LeftOut, what string) (all []Remark) {
	const most, other = 20, "for other reasons"
	var reasons []string
	byReason := map[string][]LeftOut{}
	for _, l := range lines {
		if byReason[l.Why] == nil && len(reasons) >= most {
			l.Why = other
		}
		if byReason[l.Why] == nil {
			reasons = append(reasons, l.Why)
		}
		byReason[l.Why] = append(byReason[l.Why], l)
	}
	for _, why := range reasons {
		var names []string
		for i, l := range byReason[why] {
			if i == most {
				names = append(names, plural.Number(len(byReason[why])-most)+" more")
				break
			}
			names = append(names, fmt.Sprintf("%d (“%s”)", l.Line, spreadsheet.Short(l.Text)))
		}
		what := what
		if why == whyNewHost || why == whyNewVolunteer {
			what = "kept for a coordinator"
		}
		ofOne, ofSeveral := "because it "+why, "because each one "+why
		if why == other {
			ofOne, ofSeveral = other, other
		}
		text := fmt.Sprintf("Line %s was %s %s.", names[0], what, ofOne)
		if last := len(names) - 1; last > 0 {
			text = fmt.Sprintf("Lines %s and %s were %s %s.", strings.Join(names[:last], ", "), names[last], what, ofSeveral)
		}
		all = append(all, Remark{Text: text})
	}
	return all
}

// linesNamed returns "line 2", "lines 2 and 5", or a count if there are many.
func linesNamed(lines []int) string {
	const most = 10
	switch {
	case len(lines) == 1:
		return fmt.Sprint("line ", lines[0])
	case len(lines) > most:
		return plural.Of(len(lines), "row")
	}
	var numbers []string
	for _, line := range lines {
		numbers = append(numbers, fmt.Sprint(line))
	}
	return "lines " + plural.And(numbers)
}
