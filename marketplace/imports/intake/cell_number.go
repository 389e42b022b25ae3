package intake

import (
	"regexp"
	"strconv"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

var (
	anyNumber = regexp.MustCompile(`^-?[0-9][0-9,]*(\.[0-9]*)?([eE][+-]?[0-9]{1,2})?$`)
	thousand  = regexp.MustCompile(`^-?[0-9]{1,3}(,[0-9]{3})+(\.[0-9]*)?$`)
	points    = regexp.MustCompile(`^[1-9][0-9]{0,2}(\.[0-9]{3})+$`)
	marks     = strings.NewReplacer("−", "-", "–", "-", "\u00a0", "", "\u202f", "", " ", "", "'", "")
)

// plainNumber returns a cell that holds a number and nothing else, as programs write it: 1125 for 1,125, 30 for 30.0
// and for 3.0E+01, -0.4557 for (0.4557), 51.2 for 51,2. Any other cell stays as it is.
func plainNumber(cell string) string {
	if len(cell) > 40 {
		return cell
	}
	s := marks.Replace(cell)
	if inner, ok := strings.CutPrefix(s, "("); ok && strings.HasSuffix(inner, ")") {
		s = "-" + strings.TrimSuffix(inner, ")")
	}
	if before, ok := strings.CutSuffix(s, "-"); ok {
		s = "-" + before
	}
	switch {
	case !anyNumber.MatchString(s):
		return cell
	case thousand.MatchString(s):
		s = strings.ReplaceAll(s, ",", "")
	case strings.Count(s, ",") == 1 && !strings.Contains(s, "."):
		s = strings.Replace(s, ",", ".", 1)
	}
	f, err := strconv.ParseFloat(s, 64)
	if err != nil {
		return cell
	}
	return strconv.FormatFloat(f, 'f', -1, 64)
}

// wholeNumber is plainNumber where only a whole number can be meant: 1.125 is 1125 then.
func wholeNumber(cell string) string {
	if s := marks.Replace(cell); points.MatchString(s) {
		return strings.ReplaceAll(s, ".", "")
	}
	return plainNumber(cell)
}

// isError reports whether a cell holds what a spreadsheet writes where a formula went wrong.
func isError(cell string) bool {
	switch strings.ToUpper(cell) {
	case "#N/A", "#REF!", "#VALUE!", "#NAME?", "#DIV/0!", "#NULL!", "#NUM!", "#SPILL!", "#CALC!":
		return true
	}
	return false
}

// saysUnits reports whether a line below the header only gives units: £, nights, (dd/mm/yyyy).
func saysUnits(l *spreadsheet.Line) bool {
	for _, c := range l.Cells {
		said := written.Fold(c)
		if said != "" && said != "gbp" && zoneNamed(c) == nil && !strings.HasPrefix(c, "(") && !strings.Contains(said, "yyyy") && !strings.Contains(said, "hh mm") &&
			(written.UnitIn(c) == written.Unsaid || len(strings.Fields(said)) > 2 || looksLikeData(c)) {
			return false
		}
	}
	return true
}
