package command

import (
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
)

// TaxYearOf returns the tax year of a date.
func TaxYearOf(d core.Date) core.Range {
	starts, y := RuleOn("tax_year_starts", d), d.Time().Year()
	if d < core.DateOf(starts.In(y)) {
		y--
	}
	return core.Range{From: core.DateOf(starts.In(y)), To: core.DateOf(starts.In(y + 1))}
}

// RuleOn returns the rule of assets/reference/uk_rules.csv that is in force on a day. Commands, queries and texts read
// rules. Folds must not, because devices of different versions must compute the same state.
func RuleOn(key string, on core.Date) assets.Rule { return assets.MustRule(key, on.Time()) }
