package assets

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"settle.example/settle/internal/plural"
)

var ruleColumns = []string{"key", "about", "value", "unit", "applies_from", "confidence", "source", "checked"}

// Rule is a rule or figure of law, tax or practice, from a day on.
type Rule struct {
	Key        string // as "rent_a_room_limit"
	About      string // a heading for people
	Value      string // as written; for a sentence, the sentence with its figures
	Number     int64  // the value of a counted unit; 0 for text and month_day
	Unit       string // pence, weeks, months, years, days, people, percent, month_day (MM-DD) or text
	From       time.Time
	Confidence string // official, secondary, recalled or policy: see uk_rules.csv
	Source     string
	Checked    time.Time // when it was last compared with its source

	day time.Time // of a month_day, in the year 0
}

var (
	countedUnits = []string{"pence", "weeks", "months", "years", "days", "people", "percent"}
	confidences  = []string{"official", "secondary", "recalled", "policy"}
	placeholder  = regexp.MustCompile(`\{\w+\}`)
)

// builtinRules reads the rules alone, which is much quicker than Builtin.
var builtinRules = sync.OnceValue(func() *Reference {
	r, p := &Reference{}, &Problems{}
	if t := readTable(embedded, "reference/"+rulesFile, ruleColumns, p); t != nil {
		r.readRules(t)
	}
	if err := p.err(); err != nil {
		panic(err) // the file is part of the program
	}
	return r
})

// Rules returns every rule in the order of the file.
func Rules() []Rule { return builtinRules().Rules() }

// MustRule returns the rule in force on the day, or its first version for a day
// before that. Keys are constants of the program: an unknown one panics.
func MustRule(key string, day time.Time) Rule {
	r := builtinRules()
	if rule, ok := r.Rule(key, day); ok {
		return rule
	}
	i := slices.IndexFunc(r.rules, func(x Rule) bool { return x.Key == key })
	if i < 0 {
		panic("assets: no rule " + key)
	}
	return r.rules[i]
}

// Rules returns every rule in the order of the file.
func (r *Reference) Rules() []Rule { return slices.Clone(r.rules) }

// Rule returns the rule of that key in force on the day: the latest that has
// begun.
func (r *Reference) Rule(key string, day time.Time) (Rule, bool) {
	found, ok := Rule{}, false
	for i := range r.rules {
		if x := &r.rules[i]; x.Key == key && !x.From.After(day) && (!ok || x.From.After(found.From)) {
			found, ok = *x, true
		}
	}
	return found, ok
}

// In returns the day of a month_day rule in a year.
func (u Rule) In(year int) time.Time { return u.day.AddDate(year, 0, 0) }

// String returns the value as people read it: £7,500, 28 days, 6 April.
func (u Rule) String() string {
	switch u.Unit {
	case "text":
		return u.Value
	case "month_day":
		return u.day.Format("2 January")
	case "people":
		return u.Value
	case "percent":
		return u.Value + " %"
	case "pence":
		return strings.TrimSuffix(plural.Pounds(u.Number), ".00")
	}
	if u.Number == 1 {
		return "1 " + strings.TrimSuffix(u.Unit, "s")
	}
	return u.Value + " " + u.Unit
}

// readRules fills rules.
func (r *Reference) readRules(t *table) {
	seen := make(map[string]int, len(t.rows))
	for _, x := range t.rows {
		u := Rule{
			Key: x.text("key"), About: x.text("about"), Value: x.text("value"), Unit: x.text("unit"),
			From: x.date("applies_from"), Confidence: x.text("confidence"), Source: x.text("source"), Checked: x.date("checked"),
		}
		if u.Checked.IsZero() {
			x.bad("checked", "This cell is empty. Enter the date the source was checked")
		}
		u.Value = placeholder.ReplaceAllStringFunc(u.Value, func(key string) string {
			figure, ok := r.Rule(strings.Trim(key, "{}"), slices.MaxFunc([]time.Time{u.From, u.Checked}, time.Time.Compare))
			if !ok {
				x.bad("value", "The text refers to %s, which is not in any earlier row", key)
			}
			return figure.String()
		})
		switch {
		case slices.Contains(countedUnits, u.Unit):
			u.Number = x.number("value", 0, 1_000_000_000)
		case u.Unit == "month_day":
			var err error
			if u.day, err = time.Parse("01-02", u.Value); err != nil {
				x.bad("value", "%q is not valid. Enter a month and day, like 04-06", clip(u.Value))
			}
		case u.Unit != "text":
			x.bad("unit", "%q is not recognised. Enter one of these units: %s, month_day, text", clip(u.Unit), strings.Join(countedUnits, ", "))
		}
		if u.Confidence != "" && !slices.Contains(confidences, u.Confidence) {
			x.bad("confidence", "%q is not recognised. Enter one of these values: %s", clip(u.Confidence), strings.Join(confidences, ", "))
		}
		key := u.Key + " " + u.From.Format(time.DateOnly)
		if x.unique("key", key, seen) {
			seen[key] = x.line
			r.rules = append(r.rules, u)
		}
	}
}
