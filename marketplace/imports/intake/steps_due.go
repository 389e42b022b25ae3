package intake

import (
	"cmp"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

var (
	dueHeading = regexp.MustCompile(`^(due )?(in |by |within |after )?(day|week|month)s?( due| (before|after|from|since)\b.*)?$`)
	dueCell    = regexp.MustCompile(`^([-−–(+]?) ?(\d{1,4}(?:[.,]\d{1,2})?)\)? ?([a-z]*?) ?(-|(?:before|after)\b.*)?$`)
	unitFirst  = regexp.MustCompile(`^(day|week|month) (\d+)$`)
	dueAnchor  = regexp.MustCompile(`\b(before|after|from|since)\b(?: the)? ?(.*)`)
	// unevenUnit matches units that are not a number of calendar days.
	unevenUnit = regexp.MustCompile(`\b((working|business|work) ?days|weekdays|hours|hrs|shifts|fortnights|quarters)\b`)
)

// mapSteps finds the columns of steps by their headings alone.
func mapSteps(t *Table) Mapping {
	m := mapByName(t.Header, stepColumns)
	samples := samplesOf(t, time.Time{}, nil)
	for i, heading := range t.Header {
		switch said := written.Fold(heading); {
		case slices.Contains(slices.Collect(maps.Values(m)), i):
		case qualifierOf(heading, samples[i]) == "unit" || said == "unit" && m.has("due_day") && m["due_day"] == i-1:
			m["due_day:unit"] = i
		case said == "before after" || said == "before or after":
			m["due_day:direction"] = i
		case !m.has("due_day") && dueHeading.MatchString(said):
			m["due_day"] = i
		}
	}
	return m
}

// due reads -14, (14), "2 weeks before" or "Week 6" as days, and what they are counted from. The unit, direction and
// starting point are those of the cell, or else of their own column, or else of the heading.
func (r *stepReader) due(cell, countedFrom string) (days int, from string, err error) {
	m := dueCell.FindStringSubmatch(unitFirst.ReplaceAllString(strings.ToLower(cell), "$2 $1"))
	if m == nil {
		problem := "The due day is missing."
		if spreadsheet.Short(cell) != "" {
			problem = "Settle cannot read the due day “" + spreadsheet.Short(cell) + "”."
		}
		return 0, "", invalid("%s Enter a number of days, like 5 for 5 days after or -14 for 2 weeks before.", problem)
	}
	heading := written.Fold(r.heading("due_day"))
	unit, known := r.unit("due_day")
	switch {
	case m[3] != "":
		unit = unitNamed(m[3])
		known = unit != written.Unsaid
	case r.text("due_day:unit") == "":
		_, bracketed, _ := strings.Cut(r.heading("due_day"), "(") // "Due day (weeks)"
		unit = cmp.Or(written.UnitIn(bracketed), written.UnitIn(dueAnchor.ReplaceAllString(heading, "")), unit)
		known = !unevenUnit.MatchString(heading)
	}
	count, err := strconv.ParseFloat(strings.Replace(m[2], ",", ".", 1), 64)
	if err != nil || !known || count != math.Trunc(count) && unit <= written.Night {
		return 0, "", invalid("Settle cannot read “%s” in the “%s” column as calendar days, weeks or months. "+
			"Enter a period like 5 days or 6 weeks.",
			spreadsheet.Short(cell), r.heading("due_day"))
	}
	days = int(math.Round(count * cmp.Or(map[written.Unit]float64{written.Week: 7, written.Month: 365.0 / 12, written.Year: 365}[unit], 1)))
	if unit == written.Month {
		r.warn("Settle has converted “%s” to %d days.", spreadsheet.Short(cell), days)
	}
	ownWay, ownFrom := directionIn(m[4])
	columnWay, _ := directionIn(written.Fold(r.text("due_day:direction")))
	headingWay, headingFrom := directionIn(heading)
	if m[1] != "+" && (m[1] != "" || m[4] == "-" || cmp.Or(ownWay, columnWay, headingWay) == "before") {
		days = -days
	}
	return days, cmp.Or(ownFrom, countedFrom, headingFrom), nil
}

// directionIn finds "before" and "arrival" in "days before arrival". "Before or after" and "minus is before" give nothing.
func directionIn(text string) (way, from string) {
	m := dueAnchor.FindStringSubmatch(text)
	if m == nil || dueAnchor.MatchString(m[2]) || hasWord(strings.Fields(text), wordSet("minus negative")) {
		return "", ""
	}
	return m[1], withoutWords(m[2], wordSet("in days weeks months"))
}
