package written

import "strconv"

// A clock is a time of day as it is written.
type clock struct {
	hour, minute int
	seconds      bool   // they are written too
	zone         string // "utc", "gmt" or none
}

// Clock reads a time of day: 20:35, 20.35, 2035hrs, 8.35pm, noon, and 605 where a zero was lost.
func Clock(text string) (hour, minute int, ok bool) {
	c, ok := readClock(tokens(text), true)
	return c.hour, c.minute, ok && c.zone == ""
}

// clockWords are the words allowed next to a time of day. Those that map to "" are ignored. The others give the half of
// the day, mark a number as hours, or name a zone.
var clockWords = map[string]string{
	"at": "", "um": "", "t": "", "about": "", "eta": "", "arr": "", "arrival": "", "arrives": "", "arriving": "", "landing": "", "lands": "",
	"local": "", "local time": "", "lt": "", "uk": "", "uk time": "", "bst": "", "the": "", "time": "",
	"am": "am", "a": "am", "in the morning": "am", "morning": "am", "pm": "pm", "p": "pm", "in the afternoon": "pm", "afternoon": "pm",
	"in the evening": "pm", "evening": "pm",
	"h": "h", "hr": "h", "hrs": "h", "hours": "h", "hour": "h", "uhr": "h", "oclock": "h",
	"noon": "noon", "midday": "noon", "mittag": "noon", "midnight": "midnight", "mitternacht": "midnight",
	"z": "utc", "utc": "utc", "gmt": "gmt",
}

// readClock parses a time and must consume all tokens. alone means that only a time is possible, so a bare 8 is eight
// o'clock.
func readClock(all []token, alone bool) (c clock, ok bool) {
	var numbers []string
	rest := ""
	for i, t := range all {
		switch {
		case t.number:
			numbers = append(numbers, t.text)
			if len(numbers) > 1 && (t.spaced || i == 0 || !all[i-1].is(":") && !all[i-1].is(".") && !all[i-1].is("h")) {
				return c, false
			}
		case t.is(":") || t.is("."):
			if between := i > 0 && i+1 < len(all) && all[i-1].number && all[i+1].number && !t.spaced; !between && (t.is(":") || i == 0) {
				return c, false
			}
		case t.is("@") || t.is(",") || t.is("(") || t.is(")") || t.is("-") && len(numbers) == 0:
		case t.mark:
			return c, false
		case t.is("h") && i > 0 && all[i-1].number && i+1 < len(all) && all[i+1].number && !all[i+1].spaced: // 20h35
		default:
			rest += " " + t.text
		}
	}
	said, ok := known(rest, clockWords)
	if !ok {
		return c, false
	}
	half, hours := "", false
	for _, s := range said {
		switch s {
		case "h":
			hours = true
		case "utc", "gmt":
			c.zone = s
		default:
			if half != "" && half != s {
				return c, false
			}
			half = s
		}
	}
	return c.read(numbers, half, alone || hours)
}

// read builds a time from its numbers. hours means that one or two digits may be an hour.
func (c clock) read(numbers []string, half string, hours bool) (clock, bool) {
	switch len(numbers) {
	case 0:
		c.hour = map[string]int{"noon": 12}[half]
		return c, half == "noon" || half == "midnight"
	case 1:
		n := numbers[0]
		switch {
		case len(n) <= 2 && (hours || half != ""):
			numbers = []string{n, "00"}
		case len(n) == 3 || len(n) == 4:
			numbers = []string{n[:len(n)-2], n[len(n)-2:]}
		case len(n) == 6:
			numbers = []string{n[:2], n[2:4], n[4:]}
		default:
			return c, false
		}
	}
	if len(numbers) > 4 || len(numbers[0]) > 2 || len(numbers[1]) != 2 || len(numbers) > 2 && (len(numbers[2]) != 2 || numbers[2] > "59") {
		return c, false
	}
	c.seconds = len(numbers) > 2
	c.hour, _ = strconv.Atoi(numbers[0])
	c.minute, _ = strconv.Atoi(numbers[1])
	switch {
	case half == "pm" && c.hour < 12:
		c.hour += 12
	case half == "am" && c.hour == 12, half == "midnight" && c.hour == 12 && c.minute == 0:
		c.hour = 0
	case half == "am" && c.hour > 12, half == "noon" && (c.hour != 12 || c.minute != 0), half == "midnight" && (c.hour != 0 || c.minute != 0):
		return c, false
	}
	return c, c.hour < 24 && c.minute < 60
}
