package marketplace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// A CapArea cannot gain a field, so its figures say where its average comes from:
//
//	                         Base   Percentile   Effective
//	entered                  0      0            zero
//	Settle's estimate        0      0            30 September, the end of the year of rents
//	measured median          0      50           the same, or zero
//	30th percentile          rate   30           the same, or zero
//	Local Housing Allowance  rate   30           the day that the rate starts
//
// Earlier versions take an average without a Base as entered, and so never replace it with their older one.

// Measured reports whether the average is the median of an official list of rents.
func (a CapArea) Measured() bool { return a.Base == 0 && a.Percentile == 50 }

// Frozen reports whether the average rests on the allowance that was set in 2024, or on an earlier one.
func (a CapArea) Frozen() bool {
	return a.fromAllowance() && a.Effective <= DateOf(RuleOn("average_age", MaxDate).Checked)
}

func (a CapArea) fromAllowance() bool {
	_, month, day := a.Effective.Time().Date()
	return a.Base > 0 && !a.Effective.IsZero() && (month != time.September || day != 30)
}

// RentsTo returns the latest date of the rents behind the average, or zero if that is not known.
func (a CapArea) RentsTo() Date {
	if !a.fromAllowance() {
		return a.Effective
	}
	set := a.Effective
	if a.Frozen() {
		set = min(set, DateOf(RuleOn("average_age", MaxDate).From))
	}
	return NewDate(set.Time().Year()-1, time.September, 30)
}

// Origin names the figures behind the average with their true age; empty for an average that was entered.
func (a CapArea) Origin() string {
	period := "an unknown year"
	if !a.Effective.IsZero() {
		period = "the year to " + a.Effective.Time().Format("January 2006")
	}
	switch frozen := RuleOn("average_age", MaxDate); {
	case a.Frozen() && a.Effective >= DateOf(frozen.From):
		return frozen.Value
	case a.fromAllowance():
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

// Basis explains an area's cap: "90% of an estimated average rent of £154.07 (…)".
func (c *Cap) Basis(area string, in Included) string {
	a := c.Areas[area]
	source := cmp.Or(a.Origin(), "entered by your coordinator for the rent cap from "+c.From.Long())
	if a.Sample > 0 && (a.Base == 0 || a.fromAllowance()) { // otherwise it only counts the rents behind the factor
		source += ", based on " + count(a.Sample, "rent")
	}
	sum := c.Services.For(in)
	if with := strings.Join((in & PricedServices).Names(), " and "); sum > 0 {
		source += ", with " + sum.String() + " added for " + with
	} else if with != "" && c.Services == (Services{}) {
		source += ", with nothing added for " + with + " until a coordinator saves the cap again"
	}
	average := "an estimated average rent"
	if a.Origin() == "" || a.Measured() {
		average = "an average rent"
	}
	return fmt.Sprintf("%d%% of %s of %s (%s)", c.Percent, average, a.Average+sum, source)
}

// Age says how old the figures behind the averages are; empty where all were entered.
func (c *Cap) Age(today Date) string {
	var origins []string
	stale := ""
	for _, a := range c.Areas {
		origins = append(origins, a.Origin())
		if a.Frozen() {
			stale = StaleNote(today, "average_age")
		}
	}
	all := joinOrigins(origins)
	if all == "" {
		return ""
	}
	return strings.TrimSpace("Source of the averages: " + all + ". Rents today are likely to be higher. " + stale)
}

// joinOrigins names each origin once.
func joinOrigins(origins []string) string {
	origins = slices.DeleteFunc(origins, func(origin string) bool { return origin == "" })
	slices.Sort(origins)
	return strings.Join(slices.Compact(origins), "; ")
}
