package report

import (
	"testing"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// SuppressionNote is a constant, so the figures that it names are held to the reference data here.
func TestSuppressionFollowsTheReferenceRules(t *testing.T) {
	for key, used := range map[string]int64{"small_number_max": smallest - 1, "small_number_rounding": roundTo} {
		if rule := command.RuleOn(key, core.MaxDate); rule.Number != used {
			t.Errorf("%s is %d, and reports use %d", key, rule.Number, used)
		}
	}
}
