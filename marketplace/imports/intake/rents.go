package intake

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/rentcap"
)

// Headings of a table of rents, folded.
var (
	areaHeading     = regexp.MustCompile(`\b(brma|area)\b`)
	rateHeading     = regexp.MustCompile(`\b(sar|shared|cat a|category a|room)\b`)
	weeklyHeading   = regexp.MustCompile(`\bcat a\b`) // the Valuation Office Agency's tables
	averageHeading  = regexp.MustCompile(`\b(average|avg|median|mean)\b`)
	rentHeading     = regexp.MustCompile(`\b(rent|price|amount)\b`)
	periodHeading   = regexp.MustCompile(`^(per|period|unit|frequency)$`)
	otherHeading    = regexp.MustCompile(`\b(code|id|count|number|sample|beds?|bedrooms?)\b`)
	categoryHeading = regexp.MustCompile(`^lha ?type$`) // the Shadow List of Rents
	rateYears       = regexp.MustCompile(`\b(?:20)?(\d\d) (?:to )?(?:20)?(\d\d)\b`)
)

const maxRentRows = 2000

// rentList asks for a table of rents. Its headings hold years and numbers, which the other lists take for data.
var rentList = []Column{{Field: "rental_area"}}

func isRentList(columns []Column) bool {
	return len(columns) == 1 && columns[0].Field == rentList[0].Field
}

// rentHeaderPoints scores a line that has a heading for areas, and another for rents.
func rentHeaderPoints(l *spreadsheet.Line) int {
	t := &Table{Header: l.Cells}
	areas := headingsLike(t, areaHeading)
	amounts := slices.Concat(headingsLike(t, rateHeading), headingsLike(t, averageHeading), headingsLike(t, rentHeading))
	if len(areas) == 0 || !slices.ContainsFunc(amounts, func(i int) bool { return i != areas[0] }) {
		return 0
	}
	return 6 // as for two key fields
}

// readRentTable reads a table with a row for each rental area.
func readRentTable(path string, data []byte, sheet string, rates bool) (*rentcap.File, error) {
	official := findPercentiles(path, data)
	t, err := ReadList(path, data, cmp.Or(sheet, official.sheet), rentList)
	if err != nil {
		return nil, err
	}
	if len(headingsLike(t, categoryHeading)) > 0 {
		return nil, invalid("%s has a row for each rent, but is not the CSV file as it was published.", t.Name)
	}
	rates = rates || official.sheet != "" && t.Sheet == official.sheet
	if len(t.Rows) > maxRentRows {
		return nil, invalid("%s has more than %s rows. Use a table with one row for each rental area.", t.Name, plural.Number(maxRentRows))
	}
	area, amount, err := rentColumns(t, rates)
	if err != nil {
		return nil, err
	}
	f := &rentcap.File{Name: t.Name, Sheet: t.Sheet, Rates: rates, Heading: t.Header[amount]}
	titles := t.upper[amount]
	for _, l := range t.LeftOut {
		if l.Line < t.HeaderLine {
			titles += " " + l.Text
		} else {
			f.Skipped = append(f.Skipped, fmt.Sprintf("Line %d (“%s”) was left out because it %s.", l.Line, spreadsheet.Short(l.Text), l.Why))
		}
	}
	if rates {
		// DWP has published new rates under the previous year's title, so the latest year counts.
		f.April = aprilIn(f.Heading + " and " + titles + " and " + t.Name)
		f.Percentiles = percentileTitle.MatchString(written.Fold(titles + " " + f.Heading + " " + t.Sheet))
	}
	if f.Percentiles {
		f.RentsTo = cmp.Or(official.rentsTo, rentsToIn(titles+" and "+t.Name))
	}
	tableUnit := cmp.Or(rentPeriod(f.Heading), rentPeriod(t.upper[amount]), rentPeriod(titles))
	if weeklyHeading.MatchString(written.Fold(f.Heading)) {
		tableUnit = cmp.Or(tableUnit, written.Week)
	}
	periods := headingsLike(t, periodHeading)
	for _, row := range t.Rows {
		pence, unit, ok := written.Money(row.amount(amount))
		switch {
		case row.markup.StrikeOf(area) != spreadsheet.NotStruck || row.markup.StrikeOf(amount) != spreadsheet.NotStruck:
			row.Problem = "The area or rent is crossed out."
		case row.Cells[area] == "":
			row.Problem = cmp.Or(row.Problem, "The rental area is missing.")
		}
		if !ok || row.Problem != "" {
			problem := fmt.Sprintf("The rent for %s, “%s”, is not an amount in pounds.", spreadsheet.Short(row.Cells[area]), spreadsheet.Short(row.Cells[amount]))
			f.Skipped = append(f.Skipped, fmt.Sprintf("Line %d: %s", row.Line, cmp.Or(row.Problem, problem)))
			continue
		}
		for _, i := range periods {
			unit = cmp.Or(unit, rentPeriod(row.Cells[i]))
		}
		name := strings.TrimSuffix(row.Cells[area], " BRMA")
		f.Rows = append(f.Rows, rentcap.Row{Line: row.Line, Area: name, Amount: core.Pence(pence), Unit: cmp.Or(unit, tableUnit)})
	}
	return f, nil
}

// rentPeriod ignores other units, because titles speak of years without meaning a yearly rent.
func rentPeriod(text string) written.Unit {
	if unit := written.UnitIn(text); unit == written.Week || unit == written.Month {
		return unit
	}
	return written.Unsaid
}

func rentColumns(t *Table, rates bool) (area, amount int, err error) {
	wanted, amounts := "SAR", headingsLike(t, rateHeading)
	if !rates {
		wanted, amounts = "Average rent a week", firstFound(headingsLike(t, averageHeading), headingsLike(t, rentHeading))
	}
	areas := slices.DeleteFunc(headingsLike(t, areaHeading), func(i int) bool { return slices.Contains(amounts, i) })
	switch {
	case len(areas) > 1:
		return 0, 0, invalid("%s has more than one column of areas.", t.Name)
	case len(areas) == 0:
		return 0, 0, invalid("%s needs one column of rental areas, with the heading “Area” or “BRMA”.", t.Name)
	case len(amounts) == 0:
		return 0, 0, invalid("%s does not have a column of room rents. Check that it is the right file, or change the "+
			"column’s heading to “%s”.", t.Name, wanted)
	case len(amounts) > 1:
		return 0, 0, invalid("Both “%s” and “%s” could be the rent. Remove the column you do not want.", t.Header[amounts[0]], t.Header[amounts[1]])
	}
	return areas[0], amounts[0], nil
}

func headingsLike(t *Table, pattern *regexp.Regexp) (columns []int) {
	for i, heading := range t.Header {
		if heading = written.Fold(heading); pattern.MatchString(heading) && !otherHeading.MatchString(heading) {
			columns = append(columns, i)
		}
	}
	return columns
}

// aprilIn returns the start of the latest year written like "2027 to 2028" or "27/28", or zero.
func aprilIn(text string) (april core.Date) {
	for _, years := range rateYears.FindAllStringSubmatch(written.Fold(text), -1) {
		first, _ := strconv.Atoi(years[1]) // two digits
		if years[2] == strconv.Itoa(first+1) && first >= 20 {
			april = max(april, core.NewDate(2000+first, time.April, 1))
		}
	}
	return april
}
