package progress

import (
	"cmp"
	"math"
	"regexp"
	"strconv"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

var (
	yearPattern    = regexp.MustCompile(`^(20\d\d)(?: (?:to )?(?:20)?(\d\d))?$`)
	countPattern   = regexp.MustCompile(`^(\d{1,7}|\d{1,3}(,\d{3}){1,2})$`)
	smallPattern   = regexp.MustCompile(`^< ?[2-8]$`)
	percentPattern = regexp.MustCompile(`^(\d{1,3}(?:[.,]\d{1,20})?)\pZ?(%?)$`)
)

// ParseYear returns the year in which 12 months ended: 2026 for both "2026" and "2025/26".
func ParseYear(text string) (int, error) {
	if m := yearPattern.FindStringSubmatch(written.Fold(text)); m != nil {
		first, _ := strconv.Atoi(m[1]) // four digits
		switch m[2] {
		case "":
			return first, nil
		case strconv.Itoa(first + 1)[2:]:
			return first + 1, nil
		}
	}
	return 0, invalid("year", "Enter the year in which the 12-month period ended, like 2026. "+
		"You can also enter a financial year, like 2025/26.")
}

// otherNames are what workforce reports call groups and reasons, folded.
var otherNames = map[string]string{
	AllStaff:        "total|everyone|whole trust|trust total",
	TrainedUK:       "uk trained|united kingdom|domestic",
	TrainedOverseas: "overseas trained|international|internationally educated|internationally trained|non uk|outside the uk",
	"unknown":       "not known|not stated|not recorded",
	"nursing":       "nurse|nurses|nurses and midwives|nursing and midwifery registered",
	"medical":       "doctor|doctors|doctors and dentists",
	"ahp":           "ahps|allied health",
	"support":       "support workers|healthcare support workers|additional clinical services",
	"pay":           "cost of living|better reward package|pay and reward|housing",
	"career":        "promotion|lack of opportunities|career progression|to undertake further education or training",
	"relocation":    "family|child dependants|adult dependants",
	"treatment":     "incompatible working relationships|bullying|harassment|discrimination",
	"other":         "other not known|retirement|retirement age|end of fixed term contract|health",
}

func parseChoice(field string, choices []Choice, text string) (string, error) {
	said := strings.TrimPrefix(written.Fold(strings.ReplaceAll(text, "&", " and ")), "voluntary resignation ")
	var keys []string
	for _, c := range choices {
		names := "|" + c.Key + "|" + written.Fold(c.Label) + "|" + otherNames[c.Key] + "|"
		if said != "" && strings.Contains(names, "|"+said+"|") {
			return c.Key, nil
		}
		keys = append(keys, c.Key)
	}
	return "", invalid(field, "Settle does not recognise the %s %.60q. Use one of these: %s.", field, text, strings.Join(keys, ", "))
}

// ParseGroup returns the key of one of [Groups].
func ParseGroup(text string) (string, error) { return parseChoice("group", Groups, text) }

// SetCount reads a number of people, or a star. Like the other setters, it ignores empty text.
func (y Year) SetCount(group, measure, text string) error {
	text = strings.TrimSpace(text)
	n, _ := strconv.Atoi(strings.ReplaceAll(text, ",", "")) // checked by the pattern
	switch {
	case text == "":
		return nil
	case text == report.Star, smallPattern.MatchString(text):
		n = core.FigureWithheld
	case !countPattern.MatchString(text), n > core.MaxFigure:
		return invalid(group+"."+measure, "The “%s” figure for “%s” must be a whole number or a star (*).", labelOf(Measures, measure), labelOf(Groups, group))
	}
	y.putCount(group, measure, n)
	return nil
}

func (y Year) putCount(group, measure string, n int) {
	g := y.Groups[group]
	if g.Counts == nil {
		g.Counts = map[string]int{}
	}
	g.Counts[measure] = n
	y.Groups[group] = g
}

// SetReason reads a group's main reason for leaving.
func (y Year) SetReason(group, text string) (err error) {
	if text = strings.TrimSpace(text); text == "" || text == report.Star {
		return nil
	}
	g := y.Groups[group]
	g.Reason, err = parseChoice("reason", Reasons, text)
	y.Groups[group] = g
	return err
}

// SetSurvey reads a group's percentage.
func (y Year) SetSurvey(group, question, text string) error {
	if text = strings.TrimSpace(text); text == "" {
		return nil
	}
	key, label := SurveyKey(group, question), cmp.Or(labelOf(SurveyQuestions, question), question)
	if m := percentPattern.FindStringSubmatch(text); m != nil {
		percent, _ := strconv.ParseFloat(strings.Replace(m[1], ",", ".", 1), 64) // checked by the pattern
		if percent > 0 && percent <= 1 && m[2] == "" {
			return invalid(key, "For “%s”, %s could mean %.3g%% or %.3g%%. Enter the figure with a %% sign.", label, text, percent, 100*percent)
		}
		if percent <= 100 {
			y.Survey[key] = int(math.Round(percent * 10))
			return nil
		}
	}
	return invalid(key, "The figure for “%s” must be a percentage from 0 to 100, like 23.5%%.", label)
}
