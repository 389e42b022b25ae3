package intake

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/written"
)

// columnName returns what to call a column in a sentence.
func (t *Table) columnName(column int) string {
	if t.Header[column] == "" {
		return "the " + ordinal(column+1) + " column"
	}
	return "“" + t.Header[column] + "”"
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
		say("Only the sheet “%s” was read. These sheets also contain a table: %s.", t.Sheet, found(t.Others))
	}
	if r.Swapped && r.all[AskDates] == "" {
		say("Excel has probably swapped the day and month of dates up to the 12th. Check them, or set the date order to “swapped”.")
	}
	if r.Title != "" {
		say("There is no profession column, so Settle has used the profession in “%s”.", short(r.Title))
	}
	for i, c := range r.Columns {
		name, label := t.columnName(i), labelOf(columns, c.Field)
		switch {
		case c.Field == "":
		case r.all[c.Field] != "":
			say("Settle has used the value you entered for all rows instead of %s.", name)
		case t.addedByForm(i):
			say("%s refers to the person who filled in the form. Check that they filled it in for themselves.", name)
		case t.isHidden(i):
			say("Settle has read %s as “%s”, although the column is hidden. Check that this is right.", name, label)
		case !c.Sure:
			say("Settle has read %s as “%s”. Check that this is right.", name, label)
		}
		if c.Field == landingDate && r.formats[i].zone == nil && otherZone.MatchString(c.Heading) && !strings.Contains(c.Heading, "Local") {
			say("Times in %s were read as UK time. To use another time zone, add it to the heading, like UTC+8.", name)
		}
		switch f := r.formats[i]; {
		case f.order == written.MonthFirst && f.proof != "" && !f.borrowed:
			say("Dates in %s were read with the month first, because the column contains “%s”.", name, short(f.proof))
		case f.borrowed:
			say("Dates in %s were read with the %s, to match “%s” in another column. Check that this is right.", name, orderWords[f.order], short(f.proof))
		case f.order == written.Open && f.ambiguous:
			say("Dates in %s could have the day or the month first. They were read with the day first.", name)
		case f.note != "":
			say("Settle has taken the rent period for %s from the note “%s”.", name, f.note)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(r.alternatives)) {
		var names []string
		for _, i := range r.alternatives[key] {
			names = append(names, t.columnName(i))
		}
		say("Settle has used %s where it is filled in. For other rows, it has used %s.", names[0], strings.Join(names[1:], " or "))
	}
	return append(all, unreadColumns(t, r)...)
}

// unreadColumns names the columns that none of the readings uses, if there are any.
func unreadColumns(t *Table, readings ...*Reading) []Remark {
	var unread []string
	for i, heading := range t.Header {
		switch {
		case slices.ContainsFunc(readings, func(r *Reading) bool { return r.Columns[i].Field != "" }):
		case statusRoleOf(heading, "", readings[0].Mapping.has(landingDate)) >= rowStatus:
			unread = append(unread, t.columnName(i)+" (only checked for withdrawals)")
		default:
			unread = append(unread, t.columnName(i))
		}
	}
	if len(unread) == 0 {
		return nil
	}
	return []Remark{{Text: "These columns were not read: " + strings.Join(unread, ", ") + "."}}
}

var orderWords = map[written.DayOrder]string{written.DayFirst: DatesDayFirst, written.MonthFirst: DatesMonthFirst}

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
				names = append(names, thousands(len(byReason[why])-most)+" more")
				break
			}
			names = append(names, fmt.Sprintf("%d (“%s”)", l.Line, short(l.Text)))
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
