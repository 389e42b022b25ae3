package rooms

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// IsAverageFrozen reports whether the average rests on the allowance that was set in 2024, or on an earlier one.
func IsAverageFrozen(a core.CapArea) bool {
	return fromAllowance(a) && a.Effective <= core.DateOf(command.RuleOn("average_age", core.MaxDate).Checked)
}

func fromAllowance(a core.CapArea) bool {
	_, month, day := a.Effective.Time().Date()
	return a.Base > 0 && !a.Effective.IsZero() && (month != time.September || day != 30)
}

// AverageRentsTo returns the latest date of the rents behind the average, or zero if that is not known.
func AverageRentsTo(a core.CapArea) core.Date {
	if !fromAllowance(a) {
		return a.Effective
	}
	set := a.Effective
	if IsAverageFrozen(a) {
		set = min(set, core.DateOf(command.RuleOn("average_age", core.MaxDate).From))
	}
	return core.NewDate(set.Time().Year()-1, time.September, 30)
}

// AverageOrigin names the figures behind the average with their true age; empty for an average that was entered.
func AverageOrigin(a core.CapArea) string {
	period := "an unknown year"
	if !a.Effective.IsZero() {
		period = "the year to " + a.Effective.Time().Format("January 2006")
	}
	switch frozen := command.RuleOn("average_age", core.MaxDate); {
	case IsAverageFrozen(a) && a.Effective >= core.DateOf(frozen.From):
		return frozen.Value
	case fromAllowance(a):
		return "Local Housing Allowance of " + a.Effective.Long()
	case a.Base > 0:
		return "estimate from the official 30th percentile of rents in " + period
	case a.Measured():
		return "median of the Shadow List of Rents for " + period
	case !a.Effective.IsZero():
		return "Settle’s estimate for " + period
	}
	return ""
}

// CapBasis explains an area's cap: "90% of an estimated average rent of £154.07 (…)".
func CapBasis(c *core.Cap, area string, in core.Included) string {
	a := c.Areas[area]
	source := cmp.Or(AverageOrigin(a), "entered by your coordinator for the rent cap from "+c.From.Long())
	if a.Sample > 0 && (a.Base == 0 || fromAllowance(a)) { // otherwise it only counts the rents behind the factor
		source += ", based on " + plural.Of(a.Sample, "rent")
	}
	sum := c.Services.For(in)
	if with := strings.Join((in & PricedServices).Names(), " and "); sum > 0 {
		source += ", with " + sum.String() + " added for " + with
	} else if with != "" && c.Services == (core.Services{}) {
		source += ", with nothing added for " + with + " until a coordinator saves the cap again"
	}
	average := "an estimated average rent"
	if AverageOrigin(a) == "" || a.Measured() {
		average = "an average rent"
	}
	return fmt.Sprintf("%d%% of %s of %s (%s)", c.Percent, average, a.Average+sum, source)
}

// AveragesAge says how old the figures behind the averages are; empty where all were entered.
func AveragesAge(c *core.Cap, today core.Date) string {
	var origins []string
	stale := ""
	for _, a := range c.Areas {
		origins = append(origins, AverageOrigin(a))
		if IsAverageFrozen(a) {
			stale = StaleRuleNote(today, "average_age")
		}
	}
	all := JoinAverageOrigins(origins)
	if all == "" {
		return ""
	}
	return strings.TrimSpace("Source of the averages: " + all + ". Rents today are likely to be higher. " + stale)
}

// JoinAverageOrigins names each origin once.
func JoinAverageOrigins(origins []string) string {
	origins = slices.DeleteFunc(origins, func(origin string) bool { return origin == "" })
	slices.Sort(origins)
	return strings.Join(slices.Compact(origins), "; ")
}
