package command

import (
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
)

// RuleOn returns the rule of assets/reference/uk_rules.csv that is in force on a day. Commands, queries and texts read
// rules. Folds must not, because devices of different versions must compute the same state.
func RuleOn(key string, on core.Date) assets.Rule { return assets.MustRule(key, on.Time()) }
