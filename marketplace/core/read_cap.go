package core

import "slices"

// For returns the sum for what a rent includes.
func (s Services) For(in Included) (sum Pence) {
	if in&IncludesMeals != 0 {
		sum = s.Meals
	} else if in&IncludesBreakfast != 0 {
		sum = s.Breakfast
	}
	if in&IncludesBills != 0 {
		sum += s.Bills
	}
	return sum
}

// Reprice reports whether the listing's rent is over the cap in force on a date.
func (r *Room) Reprice(sys *System, on Date) bool {
	policy, ok := sys.CapOn(on)
	return ok && policy.Forbids(r.Week, &r.Facts)
}

// CapOn returns the policy in force on a date: the one with the latest From up to it, and of those the latest entry.
func (s *System) CapOn(d Date) (*Cap, bool) {
	var found *Cap
	for i := range s.Caps {
		if c := &s.Caps[i]; c.CeilingOf.IsZero() && c.From <= d && (found == nil || c.From >= found.From) {
			found = c
		}
	}
	return found, found != nil
}

// LimitWith returns the highest weekly rent that may include these services in an area, and the average that it is
// compared with. Both are zero for an area that the policy does not name.
func (c *Cap) LimitWith(area string, in Included) (limit, average Pence) {
	a, ok := c.Areas[area]
	if !ok {
		return 0, 0
	}
	average = a.Average + c.Services.For(in)
	return average * Pence(c.Percent) / 100, average
}

// CapFor returns the policy in force on a date and its limit for a rental area. It fails if either is missing.
func (s *System) CapFor(area string, on Date) (*Cap, Pence, CapArea, error) {
	policy, ok := s.CapOn(on)
	if !ok {
		return nil, 0, CapArea{}, Errorf(Refused, "No rent cap applies on %s, so you cannot set a rent. "+
			"Ask your coordinator to set a cap.", on.Long())
	}
	limit, a, ok := policy.Limit(area)
	if !ok {
		return nil, 0, CapArea{}, Errorf(Refused, "There is no rent cap for the rental area %q. Check the name, or ask your coordinator to add the area to the cap.", Excerpt(area)).On("area")
	}
	return policy, limit, a, nil
}

// Exempts reports whether a room is not capped. A room in someone's home always is.
func (c *Cap) Exempts(f *RoomFacts) bool { return c.HomesOnly && f.OfOrganisation() }

// Forbids reports whether a rent is too high for a room. The store's overCap asks the same in SQL.
func (c *Cap) Forbids(week Pence, f *RoomFacts) bool {
	limit, average := c.LimitWith(f.Area, f.Included)
	return average > 0 && week > limit && !c.Exempts(f)
}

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

// CapVersionOf returns the version of the cap that a rent names, directly or through its ceiling.
func (s *System) CapVersionOf(ref Ref) (*Cap, bool) {
	policy, ok := s.CapByRef(ref)
	if ok && !policy.CeilingOf.IsZero() {
		return s.CapByRef(policy.CeilingOf)
	}
	return policy, ok
}

// AverageUnder returns what a rent set under a version of the cap policy is compared with; zero where that is not
// known. A version without sums for services takes the first that the system set.
func (s *System) AverageUnder(version Ref, area string, in Included) Pence {
	policy, ok := s.CapVersionOf(version)
	if !ok {
		return 0
	}
	_, average := policy.LimitWith(area, in)
	if average > 0 && policy.Services == (Services{}) {
		if i := slices.IndexFunc(s.Caps, func(c Cap) bool { return c.Services != Services{} }); i >= 0 {
			average += s.Caps[i].Services.For(in)
		}
	}
	return average
}
