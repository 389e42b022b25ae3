package intake

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// A numberFormat is how a cell shows its number. It has a section for each range of values.
type numberFormat []formatSection

type formatSection struct {
	test          string // of a condition such as [>=200]
	bound         float64
	dateCodes     string // the letters d, m, y, h and s that it has
	before, after string // literal text
	digits        string // placeholders before the decimal point, and the text between them
	decimals      int
}

// builtinFormat returns the code of a format that workbooks name only by number, as far as it affects the meaning.
func builtinFormat(id int) string {
	switch {
	case id == 2 || id == 4 || id == 39 || id == 40 || id == 43:
		return "0.00"
	case id == 17:
		return "mmm-yy"
	case id >= 18 && id <= 21, id == 32, id == 33, id >= 45 && id <= 47:
		return "hh:mm"
	case id >= 14 && id <= 22, id >= 27 && id <= 36, id >= 50 && id <= 58:
		return "dd/mm/yyyy"
	}
	return "General"
}

var (
	formatToken     = regexp.MustCompile(`(?i)"[^"]*"|[\\_*].|\[[^\]]*\]|general|am/pm|a/p|e[+-]0+|\.[0#?]+|p[cp]?[mw]\b|per [a-z]+|.`)
	formatCondition = regexp.MustCompile(`^\[([<>=]+)([0-9.]+)\]$`)
)

func parseFormat(code string) numberFormat {
	const longest, sections = 255, 4 // Excel's limits
	format := numberFormat{{}}
	for _, token := range formatToken.FindAllString(clip(code, longest), -1) {
		if token != ";" {
			format[len(format)-1].add(token)
		} else if len(format) < sections {
			format = append(format, formatSection{})
		}
	}
	return format
}

func (s *formatSection) add(token string) {
	switch lower := strings.ToLower(token); {
	case token[0] == '"' || token[0] == '\\':
		s.after += strings.Trim(token, `"\`)
	case strings.HasPrefix(token, "[$"):
		currency, _, _ := strings.Cut(token[2:len(token)-1], "-")
		s.after += currency
	case strings.Trim(lower, "[dmyhs]") == "":
		s.dateCodes += lower
	case token[0] == '[':
		if m := formatCondition.FindStringSubmatch(token); m != nil {
			s.test = m[1]
			s.bound, _ = strconv.ParseFloat(m[2], 64) // 0 if it is malformed
		}
	case token[0] == '.' && len(token) > 1:
		s.digits, s.decimals = cmp.Or(s.digits, "#"), strings.Count(token, "0")
	case lower == "general" || strings.Contains("0#?@", token):
		if s.digits == "" {
			s.before, s.after = s.after, ""
		}
		if token != "0" {
			token = "#"
		}
		s.digits, s.after = s.digits+s.after+token, ""
	case token[0] == '_' || token[0] == '*' || token == "," || token == "%" || lower[0] == 'e' && len(token) > 1:
	default:
		s.after += token
	}
}

// show writes a number with what its format adds to its meaning: 2027-01-14, 20:35, 00123, 425 pcm. It never rounds.
func (f numberFormat) show(cell string, from1904 bool) string {
	n, err := strconv.ParseFloat(cell, 64)
	if err != nil {
		return cell
	}
	for _, s := range f {
		switch {
		case n < 0 || s.test != "" && strings.IndexByte(s.test, "<=>"[cmp.Compare(n, s.bound)+1]) < 0:
		case s.dateCodes != "":
			return s.showMoment(cell, n, from1904)
		default:
			return s.showNumber(exactNumber(cell, n))
		}
	}
	return exactNumber(cell, n)
}

// unshownDay starts a date of which only the month is shown. Excel adds the 1st when somebody types a month.
const unshownDay = "(1) "

func (s *formatSection) showMoment(cell string, days float64, from1904 bool) string {
	zone := ""
	if name := zoneName.FindString(s.after); name != "" {
		zone = " " + name
	}
	at, timed, ok := fromDays(cell, from1904)
	switch {
	case days < 2 && strings.ContainsAny(s.dateCodes, "hs"):
		minutes := int(math.Round(days * 24 * 60))
		return fmt.Sprintf("%02d:%02d%s", minutes/60%24, minutes%60, strings.Repeat(" +1", minutes/(24*60))+zone)
	case !ok || days < 2400: // 2035 typed into a cell for times
		return exactNumber(cell, days)
	case at.Day() == 1 && !strings.ContainsAny(s.dateCodes, "dh"):
		return unshownDay + at.Format("January 2006")
	}
	return writtenDay(at, timed) + zone
}

func (s *formatSection) showNumber(number string) string {
	if s.digits == "" || strings.ContainsAny(number, "eE") {
		return number
	}
	whole, fraction, _ := strings.Cut(number, ".")
	shown := ""
	if fraction != "" {
		shown = "." + fraction + strings.Repeat("0", max(0, s.decimals-len(fraction)))
	}
	for i := len(s.digits) - 1; i >= 0 && !strings.Contains(s.digits, "#/"); i-- { // a fraction stays decimal
		switch c := s.digits[i : i+1]; {
		case (c == "0" || c == "#") && whole != "":
			whole, shown = whole[:len(whole)-1], whole[len(whole)-1:]+shown
		case c != "#" && (whole != "" || strings.Contains(s.digits[:i+1], "0")):
			shown = c + shown
		}
	}
	return strings.ReplaceAll(s.before, "£", "") + whole + shown + s.after
}

// isoMoment writes a date of a strict workbook like any other. Excel shows it as written, even with a final Z.
func isoMoment(cell string) string {
	for _, layout := range []string{"2006-01-02T15:04:05", time.TimeOnly} {
		at, err := time.Parse(layout, strings.Trim(cell, "TZ"))
		if err != nil {
			continue
		}
		if at = at.Round(time.Minute); at.Year() <= 1904 {
			return at.Format("15:04")
		}
		return writtenDay(at, at.Hour()+at.Minute() > 0)
	}
	return cell
}

// exactNumber formats a number without floating-point noise, and without an exponent if no digits are lost.
func exactNumber(cell string, f float64) string {
	digits := strings.TrimLeft(cell, "-0.")
	mantissa, _, exponent := strings.Cut(strings.ToUpper(digits), "E")
	if len(mantissa) < 12 || !exponent && !strings.Contains(cell, ".") {
		return cell
	}
	return strconv.FormatFloat(roundTo15(f), 'f', -1, 64)
}

// roundTo15 rounds to the 15 digits that a spreadsheet keeps.
func roundTo15(f float64) float64 {
	r, err := strconv.ParseFloat(strconv.FormatFloat(f, 'g', 15, 64), 64)
	if err != nil {
		return f
	}
	return r
}

func writtenDay(at time.Time, timed bool) string {
	if timed {
		return at.Format("2006-01-02T15:04")
	}
	return at.Format(time.DateOnly)
}
