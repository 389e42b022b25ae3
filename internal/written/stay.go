package written

import (
	"math"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/measure"
)

// maxNights is the longest stay that is read: ten years.
const maxNights = 3660

// stayUnits are the words in which people count a stay.
var stayUnits = map[string]Unit{
	"night": Night, "nights": Night, "nts": Night, "nt": Night, "n": Night, "day": Night, "days": Night, "d": Night, "nacht": Night, "nachte": Night,
	"week": Week, "weeks": Week, "wk": Week, "wks": Week, "w": Week, "woche": Week, "wochen": Week,
	"month": Month, "months": Month, "mth": Month, "mths": Month, "mnth": Month, "mnths": Month, "mo": Month, "mos": Month, "m": Month, "monat": Month, "monate": Month,
	"year": Year, "years": Year, "yr": Year, "yrs": Year, "y": Year, "jahr": Year, "jahre": Year,
}

// stayWords are the words that are ignored next to a length of stay.
var stayWords = map[string]bool{
	"about": true, "approx": true, "approximately": true, "around": true, "ca": true, "circa": true, "roughly": true, "initially": true, "initial": true,
	"first": true, "the": true, "for": true, "of": true, "and": true, "up": true, "to": true, "max": true, "maximum": true, "min": true, "minimum": true,
	"at": true, "least": true, "total": true, "in": true, "stay": true, "accommodation": true, "needed": true, "required": true, "only": true, "calendar": true,
	"from": true, "arrival": true, "landing": true, "s": true,
}

// numberWords are the numbers that people write as words.
var numberWords = map[string]float64{
	"a": 1, "an": 1, "one": 1, "two": 2, "three": 3, "four": 4, "five": 5, "six": 6, "seven": 7, "eight": 8, "nine": 9, "ten": 10, "eleven": 11, "twelve": 12, "half": 0.5, "couple": 2,
}

// clinical maps the denominators of clinical shorthand to units: 6/52 is six weeks.
var clinical = map[string]Unit{"7": Night, "52": Week, "12": Month}

// A length is a part of a stay: 2 weeks and 3 days have two.
type length struct {
	count float64
	unit  Unit
}

// Nights reads a length of stay: "12 weeks", "3 months" by the calendar from the first night, "6/52", "a fortnight", or
// the last day, day first. A bare number is in the unit given, or in nights if that is Unsaid. Without a first night a
// month is a twelfth of a year, and a last day is not read.
func Nights(text string, unit Unit, from time.Time) (nights int, ok bool) {
	if open := strings.IndexByte(text, '('); open > 0 && len(text) <= maxValue && strings.HasSuffix(text, ")") {
		outside, ok := Nights(text[:open], unit, from)
		if inside, said := Nights(text[open+1:len(text)-1], unit, from); ok && said { // 4 weeks (28 nights)
			return outside, inside == outside
		}
	}
	all := tokens(text)
	if lengths, ok := lengths(all, unit); ok {
		return nightsOf(lengths, from)
	}
	// "4-6" is a range, not 4 June. So is "4/6" where a number of weeks is expected.
	isRange := len(all) == 3 && all[0].number && all[2].number && (!all[1].is("/") || unit != Unsaid)
	if from.IsZero() || isRange {
		return 0, false
	}
	last, _, err := Moment(text, Open, from)
	if err != nil {
		return 0, false
	}
	n := daysBetween(from, last)
	return n, n > 0 && n <= maxNights
}

// lengths parses the parts of a stay and must consume all tokens.
func lengths(all []token, unit Unit) (found []length, ok bool) {
	count := -1.0
	for i := 0; i < len(all); i++ {
		t := all[i]
		word, named := numberWords[t.text]
		u, isUnit := stayUnits[t.text]
		switch {
		case t.number && i+2 < len(all) && all[i+1].is("/") && clinical[all[i+2].text] != Unsaid && count < 0:
			found = append(found, length{float64(number(t.text)), clinical[all[i+2].text]})
			i += 2
		case t.number && count < 0 && len(t.text) <= 4:
			count = float64(number(t.text))
			if i+2 < len(all) && (all[i+1].is(".") || all[i+1].is(",")) && all[i+2].number && !all[i+2].spaced && !all[i+1].spaced {
				count, _ = strconv.ParseFloat(t.text+"."+all[i+2].text, 64) // 1.5 months, and the 84.0 of a spreadsheet
				i += 2
			}
		case named && t.is("half") && count >= 0: // two and a half
			return nil, false
		case named && (count < 0 || count == 1):
			count = word // a couple, half a year
			if t.is("half") && i+1 < len(all) && all[i+1].is("a") {
				i++
			}
		case t.is("fortnight") || t.is("fortnights"):
			if count < 0 {
				count = 1
			}
			found, count = append(found, length{2 * count, Week}), -1
		case isUnit && count >= 0:
			found, count = append(found, length{count, u}), -1
		case t.is(",") || t.is(".") && i > 0 && !all[i-1].number || t.is("-") && count >= 0 && i+1 < len(all) && !all[i+1].number || t.is("~") && i == 0:
		case t.mark || !stayWords[t.text]:
			return nil, false
		}
	}
	if count >= 0 { // a bare number, alone
		if len(found) > 0 {
			return nil, false
		}
		if unit == Unsaid {
			unit = Night
		}
		found = append(found, length{count, unit})
	}
	return found, len(found) > 0
}

// nightsOf adds the parts up, months and years by the calendar.
func nightsOf(all []length, from time.Time) (int, bool) {
	months, days := 0.0, 0.0
	for _, l := range all {
		switch l.unit {
		case Year:
			months += 12 * l.count
		case Month:
			months += l.count
		case Week:
			days += 7 * l.count
		default:
			days += l.count
		}
	}
	if months > 12*maxNights/365 || days > maxNights {
		return 0, false
	}
	if from.IsZero() {
		return int(math.Round(months*365.25/12 + days)), true
	}
	whole, part := math.Modf(months)
	return daysBetween(from, measure.AddMonths(from, int(whole))) + int(math.Ceil(30*part+days)), true
}

func daysBetween(from, to time.Time) int {
	midnight := func(t time.Time) time.Time {
		y, m, d := t.Date()
		return time.Date(y, m, d, 0, 0, 0, 0, time.UTC)
	}
	return int(midnight(to).Sub(midnight(from)) / (24 * time.Hour))
}
