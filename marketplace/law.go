package marketplace

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/assets"
)

// RuleOn is a rule of assets/reference/uk_rules.csv as it stands on a day. Commands, queries and texts read rules. A
// fold does not: machines of different versions must come to the same result.
func RuleOn(key string, on Date) assets.Rule { return assets.MustRule(key, on.Time()) }

// afterRule is the day that lies a rule's months or years after another.
func afterRule(from Date, key string) Date {
	rule := RuleOn(key, from)
	if rule.Unit == "years" {
		rule.Number *= 12
	}
	return addMonths(from, time.Month(rule.Number))
}

// RuleText is the sentences of some rules, then their sources, then the [StaleNote].
func RuleText(today Date, keys ...string) string {
	var sentences, sources []string
	for _, key := range keys {
		rule := RuleOn(key, today)
		sentences = append(sentences, rule.String())
		for source := range strings.SplitSeq(rule.Source, "; ") {
			if !slices.Contains(sources, source) {
				sources = append(sources, source)
			}
		}
	}
	text := strings.TrimSuffix(strings.Join(sentences, " "), ".") + " (" + strings.Join(sources, "; ") + ")."
	return strings.TrimSpace(text + " " + StaleNote(today, keys...))
}

// StaleNote warns that one of the rules was last checked before the present tax year; it is empty where none was.
func StaleNote(today Date, keys ...string) string {
	oldest := today
	for _, key := range keys {
		oldest = min(oldest, DateOf(RuleOn(key, today).Checked))
	}
	if oldest >= taxYearOf(today).From {
		return ""
	}
	return "This was last checked on " + oldest.Long() + ", before this tax year, and may be out of date."
}

// RulesInForce is every rule once, as it stands on a day.
func RulesInForce(on Date) []assets.Rule {
	return slices.DeleteFunc(assets.Rules(), func(r assets.Rule) bool { return !r.From.Equal(RuleOn(r.Key, on).From) })
}

// RuleSource says where a rule comes from and when it was checked.
func RuleSource(today Date, key string) string {
	rule := RuleOn(key, today)
	checked := cmp.Or(StaleNote(today, key), "Checked on "+DateOf(rule.Checked).Long()+".")
	return "Source: " + rule.Source + " (" + rule.Confidence + "). " + checked
}
