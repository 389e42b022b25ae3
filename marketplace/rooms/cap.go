package rooms

import (
	"fmt"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// PricedServices is the part of [core.Included] that [core.Services] has sums for.
const PricedServices = core.IncludesBills | core.IncludesBreakfast | core.IncludesMeals

// PublishedServices returns the sums of the reference data.
func PublishedServices(on core.Date) core.Services {
	sum := func(key string) core.Pence { return core.Pence(command.RuleOn(key, on).Number) }
	return core.Services{Bills: sum("services_bills"), Breakfast: sum("services_breakfast"), Meals: sum("services_meals")}
}

// ServicesNote says how rents that include services are compared.
func ServicesNote(s core.Services, today core.Date) string {
	bare := RuleText(today, "average_bare")
	if s == (core.Services{}) {
		return bare + " The cap does not include an amount for bills or meals yet. " +
			"This makes it too low for rents that include them. A coordinator can fix this by saving the cap again."
	}
	estimate := ""
	if rule := command.RuleOn("services_bills", today); rule.Confidence == "policy" {
		estimate = " Settle’s own estimate for bills is " + core.Pence(rule.Number).Week() + ". This is not an official figure, " +
			"and a coordinator can change the amount."
	}
	return fmt.Sprintf("%s If a rent includes these, Settle increases the average weekly rent that it is compared with. "+
		"It adds %s for bills, and %s for breakfast or %s for meals. This affects both the cap and the savings shown in reports.",
		bare, s.Bills, s.Breakfast, s.Meals) + estimate
}

// drafts returns the policy's entry, whose ref will be first, followed by its ceiling and services if it has any.
func (c SetCap) drafts(system core.ID, first core.Ref) []core.Draft {
	if c.Services == (core.Services{}) && !c.HomesOnly {
		return []core.Draft{c.draft(system)}
	}
	ceiling := SetCap{Percent: 100, From: core.MinDate, Source: "The highest rents, including bills and meals, allowed by the " +
		"cap from " + c.From.Long() + "."}
	for _, a := range c.Areas {
		most := (a.Average + c.Services.For(PricedServices)) * core.Pence(c.Percent) / 100
		if c.HomesOnly {
			most = core.MaxWeek
		}
		ceiling.Areas = append(ceiling.Areas, core.CapArea{Area: a.Area, Average: max(1, min(most, core.MaxWeek))})
	}
	sums := &core.CapServiced{System: system, Cap: first, Ceiling: core.Ref{Device: first.Device, Seq: first.Seq + 1}, Services: c.Services}
	return []core.Draft{c.draft(system), ceiling.draft(system), {Fact: sums}}
}

// CheckRent returns the policy version under which a rent may be set for a room on a date.
func CheckRent(s *core.System, week core.Pence, f *core.RoomFacts, on core.Date) (core.Ref, error) {
	if week <= 0 || week > core.MaxWeek {
		return core.Ref{}, core.Errorf(core.Invalid, "%s is not a valid rent. Enter the weekly rent, like £110.00.", week).On("rent")
	}
	policy, plain, _, err := s.CapFor(f.Area, on)
	if err != nil {
		return core.Ref{}, err
	}
	if err := checkRoomRent(policy, week, f); err != nil {
		return core.Ref{}, err
	}
	if week > plain {
		return policy.Ceiling, nil
	}
	return policy.Ref, nil
}

// HomesOnlyAdvice is for someone whose university or trust room is over the cap.
const HomesOnlyAdvice = "A coordinator can allow higher rents for university and trust rooms by selecting “Cap homes only” " +
	"on the Rent cap page (settlectl cap set --homes-only)."

// checkRoomRent refuses a rent that the policy forbids, and says who can change that.
func checkRoomRent(c *core.Cap, week core.Pence, f *core.RoomFacts) error {
	if !c.Forbids(week, f) {
		return nil
	}
	advice := "If the cap seems too low for your area, ask your coordinator, who can change it."
	if f.OfOrganisation() {
		advice = HomesOnlyAdvice
	}
	return core.Errorf(core.OverCap, "%s %s", core.Sentence(checkUnderCap(c, week, f.Area, f.Included)), advice).On("rent")
}

// checkUnderCap refuses a rent over the cap: it says what the cap is, where it comes from and which rent would pass.
func checkUnderCap(c *core.Cap, week core.Pence, area string, in core.Included) error {
	limit, _ := c.LimitWith(area, in)
	if week <= limit {
		return nil
	}
	hint := ""
	if withBills, _ := c.LimitWith(area, in|core.IncludesBills); week <= withBills {
		hint = " If the rent includes bills, say so in the listing. The cap will then be " + withBills.String() + "."
	}
	return core.Errorf(core.OverCap, "%s is over the rent cap for %s. The cap is %s, which is %s. Enter a rent of %s or less.%s",
		week.Week(), area, limit.Week(), CapBasis(c, area, in), limit, hint).On("rent")
}

// SetCap sets the cap policy from a date on, as a percentage of each area's estimated average rent. Agreed bookings
// keep their rent; listings over the new cap are marked for repricing. Only coordinators may do it.
type SetCap struct {
	Percent int // 1 to 100
	From    core.Date
	Areas   []core.CapArea
	Source  string // where the figures come from

	Services  core.Services // zero adds nothing for bills and meals
	HomesOnly bool          // leaves the rooms of universities and trusts uncapped
}

// Decide implements [command.Command].
func (c SetCap) Decide(v command.View) ([]core.Draft, error) {
	sys, today := v.System(), core.DateOf(v.Now())
	if !v.Actor().Roles.Has(core.RoleCoordinator) {
		return nil, core.Errorf(core.NotAllowed, "Only a coordinator can set the rent cap. Ask your coordinator.")
	}
	if c.Percent < 1 || c.Percent > 100 {
		return nil, core.Errorf(core.Invalid, "The cap must be between 1%% and 100%% of the area’s average rent. You entered %d%%.", c.Percent).On("percent")
	}
	if !c.From.Valid() {
		return nil, core.Errorf(core.Invalid, "Enter the date the cap starts.").On("from")
	}
	if c.From < today && len(sys.Caps) > 0 {
		return nil, core.Errorf(core.Refused, "The start date (%s) is in the past. Choose %s or later.", c.From.Long(), today.Long()).On("from")
	}
	source, err := command.TidyRequired("source of the figures", c.Source, core.MaxProse)
	if err != nil {
		return nil, err
	}
	c.Source = source
	if err := c.checkAreas(); err != nil {
		return nil, err
	}
	if !c.Services.Valid() {
		return nil, core.Errorf(core.Invalid, "Enter the weekly amounts for bills, breakfast and meals. "+
			"The amount for meals cannot be less than the amount for breakfast.").On("services")
	}
	return c.drafts(sys.ID, v.Next(0)), nil
}

func (c SetCap) checkAreas() error {
	if len(c.Areas) == 0 || len(c.Areas) > core.MaxCapAreas {
		return core.Errorf(core.Invalid, "The rent cap must have between 1 and %d rental areas. This one has %d.", core.MaxCapAreas, len(c.Areas)).On("areas")
	}
	seen := map[string]bool{}
	for _, a := range c.Areas {
		switch {
		case a.Area == "" || len(a.Area) > core.MaxAreaName:
			return core.Errorf(core.Invalid, "The name of a rental area must be between 1 and %d characters. Check the name %q.", core.MaxAreaName, core.Excerpt(a.Area)).On("areas")
		case seen[a.Area]:
			return core.Errorf(core.Invalid, "The rental area %s is listed twice. Remove the duplicate.", a.Area).On("areas")
		case a.Average <= 0 || a.Average > core.MaxWeek:
			return core.Errorf(core.Invalid, "The average for %s (%s) is not a valid weekly rent. Enter an amount from £0.01 to %s.", a.Area, a.Average, core.MaxWeek).On("areas")
		}
		seen[a.Area] = true
	}
	return nil
}

func (c SetCap) draft(system core.ID) core.Draft {
	return core.Draft{
		Subject: system,
		Fact:    &core.CapSet{Percent: c.Percent, From: c.From, Areas: slices.Clone(c.Areas)},
		Private: core.Private{Text: map[core.Field]string{core.FieldSource: c.Source}},
	}
}

// CapPolicy is a version of the cap policy, prepared for display.
type CapPolicy struct {
	core.Cap
	By     string
	At     core.Instant
	Source string
	Now    bool // the one in force
	Over   int  // live listings over it
}

// CapPreview is how many live rooms a cap would leave over it.
type CapPreview struct {
	Live int
	Over int
	In   []AreaCount // where those over it are
}

// AreaCount is a number of rooms in a rental area.
type AreaCount struct {
	Area  string
	Rooms int
}
