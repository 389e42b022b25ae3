package marketplace

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

// CapFor is the policy in force on a date with its limit for a rental area; an error says in a sentence what is missing.
func (s *System) CapFor(area string, on Date) (*Cap, Pence, CapArea, error) {
	policy, ok := s.CapOn(on)
	if !ok {
		return nil, 0, CapArea{}, Errorf(Refused, "There is no cap on rents in force on %s, so no room can be priced. Ask your coordinator to set one.", on.Long())
	}
	limit, a, ok := policy.Limit(area)
	if !ok {
		return nil, 0, CapArea{}, Errorf(Refused, "The cap policy has no figure for the rental area %q. Choose another area, or ask your coordinator to add it.", clip(area)).On("area")
	}
	return policy, limit, a, nil
}

// checkRent answers the policy version under which a rent may be set for a room on a date.
func (s *System) checkRent(week Pence, f *RoomFacts, on Date) (Ref, error) {
	if week <= 0 || week > maxWeek {
		return Ref{}, Errorf(Invalid, "%s is not a rent. Give the rent for a week, for example £110.00.", week).On("rent")
	}
	policy, plain, _, err := s.CapFor(f.Area, on)
	if err != nil {
		return Ref{}, err
	}
	if err := policy.Check(week, f.Area, f.Included); err != nil {
		return Ref{}, err
	}
	if week > plain {
		return policy.Ceiling, nil
	}
	return policy.Ref, nil
}

// Check refuses a rent over the cap: it says what the cap is, where it comes from and which rent would pass.
func (c *Cap) Check(week Pence, area string, in Included) error {
	limit, _ := c.LimitWith(area, in)
	if week <= limit {
		return nil
	}
	hint := ""
	if withBills, _ := c.LimitWith(area, in|IncludesBills); week <= withBills {
		hint = " If the rent includes bills, say so: the cap is then " + withBills.String() + "."
	}
	return Errorf(OverCap, "%s is over the cap for %s: %s, which is %s. List it at %s or less.%s",
		week.Week(), area, limit.Week(), c.Basis(area, in), limit, hint).On("rent")
}

// Basis says how an area's cap comes about: "90 % of an estimated average of £130.79 (…)".
func (c *Cap) Basis(area string, in Included) string {
	a := c.Areas[area]
	source := cmp.Or(a.Origin(), "the cap policy of "+c.From.Long())
	if a.Sample > 0 {
		source += "; " + count(a.Sample, "rent")
	}
	sum := c.Services.For(in)
	if with := strings.Join((in & PricedServices).Names(), " and "); sum > 0 {
		source += "; with " + sum.String() + " added for " + with
	} else if with != "" {
		source += "; nothing is added for " + with + " until a coordinator sets the cap again"
	}
	return fmt.Sprintf("%d %% of an estimated average of %s (%s)", c.Percent, a.Average+sum, source)
}

// Origin names the published rate behind the average with its true age; empty for an average that was entered.
func (a CapArea) Origin() string {
	if a.Base <= 0 || a.Effective.IsZero() {
		return ""
	}
	if frozen := RuleOn("average_age", a.Effective); DateOf(frozen.From) <= a.Effective && a.Effective <= DateOf(frozen.Checked) {
		return frozen.Value
	}
	return "Local Housing Allowance of " + a.Effective.Long()
}

// Age says how old the rates behind the averages are; empty where all were entered.
func (c *Cap) Age(today Date) string {
	var newest CapArea
	for _, a := range c.Areas {
		if a.Origin() != "" && a.Effective > newest.Effective {
			newest = a
		}
	}
	if newest.Origin() == "" {
		return ""
	}
	return strings.TrimSpace("The base rates are the " + newest.Origin() + ". Rents today are likely to be higher. " + StaleNote(today, "average_age"))
}

// Reprice tells whether the listing's rent is over the cap in force on a date.
func (r *Room) Reprice(sys *System, on Date) bool {
	policy, ok := sys.CapOn(on)
	if !ok {
		return false
	}
	limit, average := policy.LimitWith(r.Facts.Area, r.Facts.Included)
	return average > 0 && r.Week > limit
}

// thousands writes a count as people do: 1,204.
func thousands(n int) string {
	s := strconv.Itoa(n)
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}
