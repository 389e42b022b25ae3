package marketplace

import (
	"fmt"
	"slices"
)

// Services is what a cap policy adds to an area's weekly average for a rent that includes them. The average itself
// holds none.
type Services struct {
	Bills     Pence `cbor:"1,keyasint,omitzero"`
	Breakfast Pence `cbor:"2,keyasint,omitzero"`
	Meals     Pence `cbor:"3,keyasint,omitzero"` // in place of Breakfast
}

// PricedServices is the part of [Included] that [Services] has sums for.
const PricedServices = IncludesBills | IncludesBreakfast | IncludesMeals

// PublishedServices is the sums of the reference data.
func PublishedServices(on Date) Services {
	sum := func(key string) Pence { return Pence(RuleOn(key, on).Number) }
	return Services{Bills: sum("services_bills"), Breakfast: sum("services_breakfast"), Meals: sum("services_meals")}
}

// For is the sum for what a rent includes.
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

// Note says how rents that include services are compared.
func (s Services) Note(today Date) string {
	bare := RuleText(today, "average_bare")
	if s == (Services{}) {
		return bare + " This version of the cap adds nothing for them, so cap and savings are too low for rents that include them. A coordinator mends both by setting the cap again."
	}
	return fmt.Sprintf("%s Where a rent includes them, the weekly average is raised by %s for bills, and by %s for breakfast or %s for meals: in the cap, the meter and the savings.",
		bare, s.Bills, s.Breakfast, s.Meals)
}

func (s Services) valid() bool {
	return s.Bills >= 0 && s.Bills <= maxWeek && s.Breakfast >= 0 && s.Breakfast <= s.Meals && s.Meals <= maxWeek
}

// CapServiced gives a version of the cap policy its sums for services. It is attached to the system.
//
// Every version of Settle voids a rent above the plain limit of the CapSet that it names. So a rent that needs the sums
// names Ceiling: a second CapSet, never in force, whose limits are those with all services.
type CapServiced struct {
	System   ID       `cbor:"1,keyasint"`
	Cap      Ref      `cbor:"2,keyasint"`
	Ceiling  Ref      `cbor:"3,keyasint"`
	Services Services `cbor:"4,keyasint"`
}

// Record implements [Attached].
func (f *CapServiced) Record() ID { return f.System }

// Kind implements [Fact].
func (CapServiced) Kind() string { return "cap.serviced" }

// Version implements [Fact].
func (CapServiced) Version() uint { return 1 }

func (s *System) serviceCap(actor Actor, m *CapServiced) (Outcome, string) {
	policy, _ := s.CapByRef(m.Cap)
	ceiling, _ := s.CapByRef(m.Ceiling)
	switch {
	case !actor.Roles.Has(RoleCoordinator):
		return Void, "not_allowed"
	case policy == nil || ceiling == nil:
		return Waiting, "cap"
	case !m.Services.valid(), policy == ceiling, ceiling.From != MinDate, policy.paired(), ceiling.paired():
		return Void, "invalid"
	}
	policy.Services, policy.Ceiling, ceiling.CeilingOf = m.Services, m.Ceiling, m.Cap
	return Applied, ""
}

func (c *Cap) paired() bool { return !c.Ceiling.IsZero() || !c.CeilingOf.IsZero() }

// drafts is the version, written at first, then its ceiling and its sums where it has any.
func (c SetCap) drafts(system ID, first Ref) []Draft {
	if c.Services == (Services{}) {
		return []Draft{c.draft(system)}
	}
	ceiling := SetCap{Percent: 100, From: MinDate, Source: "The greatest rents with bills and meals under the cap of " + c.From.Long() + "."}
	for _, a := range c.Areas {
		most := (a.Average + c.Services.For(PricedServices)) * Pence(c.Percent) / 100
		ceiling.Areas = append(ceiling.Areas, CapArea{Area: a.Area, Average: max(1, min(most, maxWeek))})
	}
	sums := &CapServiced{System: system, Cap: first, Ceiling: Ref{Device: first.Device, Seq: first.Seq + 1}, Services: c.Services}
	return []Draft{c.draft(system), ceiling.draft(system), {Fact: sums}}
}

// LimitWith is the highest weekly rent that may include these services in an area, and the average that it is compared
// with. Both are zero for an area that the policy does not name.
func (c *Cap) LimitWith(area string, in Included) (limit, average Pence) {
	a, ok := c.Areas[area]
	if !ok {
		return 0, 0
	}
	average = a.Average + c.Services.For(in)
	return average * Pence(c.Percent) / 100, average
}

// AverageUnder is what a rent set under a version of the cap policy is compared with; zero where that is not known. A
// version without sums for services takes the first that the system set.
func (s *System) AverageUnder(version Ref, area string, in Included) Pence {
	policy, ok := s.CapByRef(version)
	if ok && !policy.CeilingOf.IsZero() {
		policy, ok = s.CapByRef(policy.CeilingOf)
	}
	if !ok {
		return 0
	}
	_, average := policy.LimitWith(area, in)
	if average > 0 && policy.Ceiling.IsZero() {
		if i := slices.IndexFunc(s.Caps, func(c Cap) bool { return !c.Ceiling.IsZero() }); i >= 0 {
			average += s.Caps[i].Services.For(in)
		}
	}
	return average
}
