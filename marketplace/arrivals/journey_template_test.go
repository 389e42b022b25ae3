package arrivals_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
)

func TestBuiltinStepsAreValidWithAFloorOf15(t *testing.T) {
	floor := 0
	for _, s := range arrivals.BuiltinTemplate() {
		expect.NoError(t, s.Check())
		if s.Floor && len(s.Groups) == 0 {
			floor++
		}
	}
	expect.Equal(t, floor, 15)
}

func TestStepsGoByGroupAndRoute(t *testing.T) {
	keys := []string{"bank", "osce_sat", "img_language", "msw_plan", "refugee_case", "school"}
	for name, c := range map[string]struct {
		facts core.ArrivalFacts
		want  []string
	}{
		"nurse with children":    {core.ArrivalFacts{Group: "nurse", Needs: core.NeedChildren}, []string{"bank", "osce_sat", "school"}},
		"nurse from Leeds":       {core.ArrivalFacts{Group: "nurse", Route: core.RouteDomestic}, []string{}},
		"medical support worker": {core.ArrivalFacts{Group: "msw"}, []string{"bank", "img_language", "msw_plan"}},
		"refugee who lives here": {core.ArrivalFacts{Group: "doctor", Route: core.RouteRefugee}, []string{"img_language", "msw_plan", "refugee_case"}},
	} {
		t.Run(name, func(t *testing.T) {
			j, err := arrivals.JourneyOf(arrivals.JourneyInput{
				System: &core.System{}, Reader: core.Actor{Roles: core.RoleCoordinator}, Template: arrivals.BuiltinTemplate(),
				Arrival: &core.Arrival{Facts: c.facts, Last: core.Ref{Seq: 1}},
				Open: func(core.Ref) (map[core.Field]string, error) {
					return map[core.Field]string{core.FieldGivenName: "Ada"}, nil
				},
			})
			expect.NoError(t, err)
			expect.Equal(t, slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return j.Step(key) == nil }), c.want)
		})
	}
}

func TestTheFloorHoldsWhateverAnEntrySays(t *testing.T) {
	from := core.NewDate(2027, 3, 1)
	set := &core.JourneySet{Org: "RA2", From: from, Steps: []core.StepRule{
		{Key: "bank", Phase: "first week", Who: "arrival", From: "arrival", Days: 300, Off: true, Groups: []string{"doctor"}},
		{Key: "later", Phase: "of a newer Settle", Who: "lead", From: "arrival"},
	}}
	sys := markettest.NewWorld(t).System()
	changes := func(org string, lands core.Date) []string {
		return arrivals.BuiltinTemplate().ChangesTo(arrivals.StepsOf(sys, []command.Statement{{Entry: &core.Entry{Fact: set}}}, org, lands).Template)
	}
	expect.Equal(t, changes("RA2", from), []string{"Moved: Open a bank account, now due 12 days after landing"})
	expect.Len(t, changes("RA2", from-1), 0)
	expect.Len(t, changes("RXX", from), 0)
}
