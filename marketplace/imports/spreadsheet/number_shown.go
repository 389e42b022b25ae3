package spreadsheet

import (
	"cmp"
	"math"
	"regexp"
	"slices"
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
	zone          string // a time zone in that text, after a space
	digits        string // placeholders before the decimal point, and the text between them
	decimals      int    // places that are always shown
	places        int    // places that are shown at most
	percent       bool
	general       bool // it shows a number as it is, or as a fraction or a power of ten
	scaled        bool // it shows thousands or millions: 5.2k
}

var unformatted = &formatSection{}

// generalPlaces is the most decimal places that a cell without a format shows.
const generalPlaces = 9

// builtinFormat returns the code of a format that workbooks name only by number, as far as it affects the meaning.
func builtinFormat(id int) string {
	switch {
	case slices.Contains([]int{1, 3, 5, 6, 37, 38, 41, 42}, id):
		return "0"
	case slices.Contains([]int{2, 4, 7, 8, 39, 40, 43, 44}, id):
		return "0.00"
	case id == 9:
		return "0%"
	case id == 10:
		return "0.00%"
	case id == 22:
		return "dd/mm/yyyy hh:mm"
	case id == 17:
		return "mmm-yy"
	case id >= 18 && id <= 21, id == 32, id == 33, id >= 45 && id <= 47:
		return "hh:mm"
	case id >= 14 && id <= 16, id >= 27 && id <= 36, id >= 50 && id <= 58:
		return "dd/mm/yyyy"
	}
	return "General"
}

var (
	formatToken     = regexp.MustCompile(`(?i)"[^"]*"|[\\_*].|\[[^\]]*\]|general|am/pm|a/p|e[+-]0+|\.[0#?]+|p[cp]?[mw]\b|per [a-z]+|.`)
	formatCondition = regexp.MustCompile(`^\[([<>=]+)([0-9.]+)\]$`)
	scalingComma    = regexp.MustCompile(`[0#],+($|[^0#?,])`)
)

func parseFormat(code string, zoneIn func(text string) string) numberFormat {
	const longest, sections = 255, 4 // Excel's limits
	format := numberFormat{{}}
	for _, token := range formatToken.FindAllString(Clip(code, longest), -1) {
		if token != ";" {
			format[len(format)-1].add(token)
		} else if len(format) < sections {
			format = append(format, formatSection{})
		}
	}
	scaled := scalingComma.MatchString(Clip(code, longest))
	for i := range format {
		format[i].scaled = scaled
		if zone := zoneIn(format[i].after); zone != "" {
			format[i].zone = " " + zone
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
		s.digits, s.decimals, s.places = cmp.Or(s.digits, "#"), strings.Count(token, "0"), len(token)-1
	case lower == "general" || strings.Contains("0#?@", token):
		if s.digits == "" {
			s.before, s.after = s.after, ""
		}
		s.general = s.general || lower == "general" || token == "@" || strings.HasSuffix(s.after, "/")
		if token != "0" {
			token = "#"
		}
		s.digits, s.after = s.digits+s.after+token, ""
	case token == "%":
		s.percent, s.after = true, s.after+token
	case lower[0] == 'e' && len(token) > 1:
		s.general = true
	case token[0] == '_' || token[0] == '*' || token == ",":
	default:
		s.after += token
	}
}

// show writes a number with what its format adds to its meaning: 2027-01-14, 20:35, 00123, 25.3%, 425 pcm. It never
// rounds, because only the column can say whether the digits that are not shown matter. See number_stored.go.
func (f numberFormat) show(cell string, from1904 bool) (text string, c CellMarkup) {
	n, err := strconv.ParseFloat(cell, 64)
	if err != nil || math.IsNaN(n) || math.IsInf(n, 0) {
		return cell, c
	}
	s, number := f.sectionFor(n), exactNumber(cell, n)
	c.IsNumber, c.places = true, generalPlaces
	if s.dateCodes != "" {
		if text, c.HiddenTime = s.showMoment(n, from1904); text != "" {
			return text, c
		}
		s = unformatted
	}
	if s.digits != "" && !s.general && !s.scaled {
		c.places = uint8(min(s.places, generalPlaces))
	}
	if s.percent {
		number = exactNumber("", n*100)
	}
	if n < 0 {
		return number + s.unit(), c
	}
	text = s.showNumber(number)
	c.Former = s.formerText(cell, number, text)
	return text, c
}

// sectionFor returns the section that shows a number. Zero counts as positive, because its own section is often a dash.
func (f numberFormat) sectionFor(n float64) *formatSection {
	if n < 0 && len(f) > 1 && f[0].test == "" {
		return &f[1]
	}
	for i := range f {
		if s := &f[i]; s.test == "" || strings.IndexByte(s.test, "<=>"[cmp.Compare(n, s.bound)+1]) >= 0 {
			return s
		}
	}
	return unformatted
}

// unit returns the words after a negative number, without the marks that stand for its sign.
func (s *formatSection) unit() string {
	if s.digits == "" || s.scaled {
		return ""
	}
	return strings.TrimRight(strings.TrimLeft(s.after, ")-"), ")- ")
}

// UnshownDay starts a date of which only the month is shown. Excel adds the 1st when somebody types a month.
const UnshownDay = "(1) "

// showMoment returns "" for a number that cannot be a date or time, such as 2035 typed into a cell for times.
func (s *formatSection) showMoment(days float64, from1904 bool) (text string, hiddenTime bool) {
	switch {
	case days >= 0 && days < 2 && s.showsTime():
		at := minuteShown(dayZero.Add(time.Duration(days * float64(24*time.Hour))))
		return at.Format("15:04") + strings.Repeat(" +1", int(at.Sub(dayZero).Hours())/24) + s.zone, false
	case days < 2400 || days > MaxDays:
		return "", false
	}
	return s.showDay(AfterDays(days, from1904))
}

func (s *formatSection) showDay(exact time.Time) (text string, hiddenTime bool) {
	at := minuteShown(exact)
	timed := at.Hour()+at.Minute() > 0
	if s.dateCodes != "" && !s.showsTime() {
		if at.Day() == 1 && !strings.Contains(s.dateCodes, "d") {
			return UnshownDay + at.Format("January 2006"), false
		}
		timed = timed && at.Format("15:04") != "23:59" // exports store a day as its last second
		hiddenTime = timed
	}
	return writtenDay(at, timed) + s.zone, hiddenTime
}

func (s *formatSection) showsTime() bool { return strings.ContainsAny(s.dateCodes, "hs") }

// minuteShown rounds to the second and drops the seconds, as spreadsheets do. 23:59:59.999 stays in its day.
func minuteShown(at time.Time) time.Time {
	at = at.Round(time.Millisecond)
	if rounded := at.Round(time.Second); rounded.Day() == at.Day() {
		at = rounded
	}
	return at.Truncate(time.Minute)
}

func (s *formatSection) showNumber(number string) string {
	if s.digits == "" || s.scaled || strings.ContainsAny(number, "eE") {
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

// showISO writes a date of a strict workbook like any other. Excel shows it as written, even with a final Z.
func (f numberFormat) showISO(cell string) (text string, c CellMarkup) {
	for _, layout := range []string{"2006-01-02T15:04:05", time.TimeOnly} {
		at, err := time.Parse(layout, strings.Trim(cell, "TZ"))
		if err != nil {
			continue
		}
		if at.Year() <= 1904 {
			return minuteShown(at).Format("15:04"), c
		}
		c.IsNumber = true
		text, c.HiddenTime = f.sectionFor(0).showDay(at)
		return text, c
	}
	return cell, c
}

// exactNumber writes a number in one way, however it is stored: 1 for 1.0, 7700900123 for 7.700900123E9, and 0.3 for
// 0.30000000000000004. Plain digits stay as they are, since some exports store a phone number with its 0 or +.
func exactNumber(cell string, f float64) string {
	switch size := math.Abs(f); {
	case cell != "" && onlyDigits(strings.TrimPrefix(cell, "+")):
		return cell
	case size < 1e-12: // what is left of a subtraction
		return "0"
	case size >= 1e21:
		return strconv.FormatFloat(roundTo15(f), 'E', -1, 64)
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
