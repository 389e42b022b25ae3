package intake

import (
	"fmt"
	"regexp"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// Question is about a column that Settle will not read on a guess. To answer yes, choose that column for the field.
type Question struct {
	Column      int
	Field, Text string
}

// These match folded headings.
var (
	aboutMainHome = regexp.MustCompile(`\bmain (home|residence)\b`)
	aboutApproval = regexp.MustCompile(`\b(approved|approval|vetted|dbs|home visit)\b`)
	aboutPayer    = regexp.MustCompile(`\b(pays|paying|payer|paid by)\b`)
)

// likelyColumns only lead to questions, so their headings can be loose.
var likelyColumns = []struct {
	list, field string
	heading     *regexp.Regexp
	holds       string
}{
	{"rooms", "gas_checked", regexp.MustCompile(`\bgas\b`), "the date of the last gas check, not its expiry"},
	{"rooms", "smoke_tested", regexp.MustCompile(`\bsmoke\b`), "the date of the last smoke alarm test"},
	{"rooms", "co_tested", regexp.MustCompile(`\b(co|monoxide)\b`), "the date of the last carbon monoxide alarm test"},
	{"rooms", "wiring_checked", regexp.MustCompile(`\b(electric|eicr)`), "the date of the last electrical check, not its expiry"},
	{"rooms", "dbs_checked", regexp.MustCompile(`\bdbs\b`), "when the DBS check was done"},
	{"rooms", "home_visited", regexp.MustCompile(`\bvisit`), "when the home was visited"},
	{"rooms", "identity_checked", regexp.MustCompile(`\b(id|identity)\b`), "when the host’s identity was checked"},
	{"rooms", "reference_received", regexp.MustCompile(`\bref(erence)?s?\b`), "when the host’s reference was received"},
	{"rooms", "approved", regexp.MustCompile(`\b(approved|vetted)\b`), "when the host had passed all their checks"},
	{"rooms", "premises", aboutMainHome, "whether the room is in the host’s main home"},
	{"rooms", "from", regexp.MustCompile(`\b(available|free|vacant) from\b|^date available$`), "the first night that the room is free"},
	{"rooms", "until", regexp.MustCompile(`\b(available|free) (until|till|to)\b`), "the day that the room stops being free"},
	{"rooms", "when_free", regexp.MustCompile(`^(available|free)( from| until)?$`), "when the room is free, for leads to read"},
	{
		"arrivals", "womens_room", regexp.MustCompile(`^(sex|gender|m f|f m|male (or )?female)( m f)?$`),
		"who can have a room for women (Settle would store an encrypted yes or no)",
	},
	{"arrivals", "rent_payer", aboutPayer, "who pays the rent"},
	{"arrivals", "taxi", regexp.MustCompile(`\b(taxi|pick ?up|transport|transfer)\b`), "a taxi firm, for the arrival pack"},
}

// askAboutColumns points out the unread columns that the user would otherwise expect Settle to know.
func (p *Plan) askAboutColumns(list string) {
	for i, c := range p.Reading.Columns {
		isAlarm := c.Field == "smoke_alarm" || c.Field == "co_alarm" // which only take a yes or no
		if c.Field != "" && !isAlarm || !p.Reading.samples[i].filled {
			continue
		}
		heading, name := written.Fold(c.Heading), p.table.columnName(i)
		asked := len(p.Questions)
		for _, likely := range likelyColumns {
			if likely.list == list && likely.heading.MatchString(heading) && p.mayHold(i, likely.field) {
				p.Questions = append(p.Questions, Question{i, likely.field, fmt.Sprintf("Does %s show %s?", name, likely.holds)})
				break
			}
		}
		switch {
		case len(p.Questions) > asked:
		case list == "rooms" && aboutApproval.MatchString(heading):
			p.caution("Settle has left out %s, because it needs the date on which each check was made. "+
				"Add the dates, or select “Record checks” under People, then Approvals.", name)
		case (list == "rooms" || list == "arrivals") && aboutPayer.MatchString(heading):
			p.caution("Settle has left out %s. Record who usually pays the rent in Settings, under “Scheme details”. "+
				"For an exception, select “More”, then “Change who pays” on the booking.", name)
		}
	}
}

// mayHold reports whether a column's values suit a field that has no column yet.
func (p *Plan) mayHold(column int, field string) bool {
	values, heading := p.Reading.samples[column], p.table.upper[column]+" "+p.table.Header[column]
	switch {
	case p.Reading.says(field), !p.table.MayRead(column, field):
		return false
	case field == "when_free":
		return values.share(isAnswer) < 1
	case field == "womens_room":
		return slices.ContainsFunc(values.cells, func(cell string) bool { return womensRoomIn(cell) != "" })
	case field == "premises":
		return values.share(isAnswer) > 0
	case field == "rent_payer":
		return slices.ContainsFunc(values.cells, func(cell string) bool { return payerIn(cell) != core.PayerUnset })
	case field == "taxi":
		return slices.ContainsFunc(values.cells, firmAndPhone.MatchString)
	}
	return values.share(isMoment) > 0 && !hasWord(foldedWords(heading), dueWords)
}
