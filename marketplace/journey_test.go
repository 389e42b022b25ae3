package marketplace_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestBuiltinStepsAreValidWithAFloorOf15(t *testing.T) {
	floor := 0
	for _, s := range marketplace.BuiltinTemplate() {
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
		facts marketplace.ArrivalFacts
		want  []string
	}{
		"nurse with children":    {marketplace.ArrivalFacts{Group: "nurse", Needs: marketplace.NeedChildren}, []string{"bank", "osce_sat", "school"}},
		"nurse from Leeds":       {marketplace.ArrivalFacts{Group: "nurse", Route: marketplace.RouteDomestic}, []string{}},
		"medical support worker": {marketplace.ArrivalFacts{Group: "msw"}, []string{"bank", "img_language", "msw_plan"}},
		"refugee who lives here": {marketplace.ArrivalFacts{Group: "doctor", Route: marketplace.RouteRefugee}, []string{"img_language", "msw_plan", "refugee_case"}},
	} {
		t.Run(name, func(t *testing.T) {
			j, err := marketplace.JourneyOf(marketplace.JourneyInput{
				System: &marketplace.System{}, Reader: marketplace.Actor{Roles: marketplace.RoleCoordinator}, Template: marketplace.BuiltinTemplate(),
				Arrival: &marketplace.Arrival{Facts: c.facts, Last: marketplace.Ref{Seq: 1}},
				Open: func(marketplace.Ref) (map[marketplace.Field]string, error) {
					return map[marketplace.Field]string{marketplace.FieldGivenName: "Ada"}, nil
				},
			})
			expect.NoError(t, err)
			expect.Equal(t, slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return j.Step(key) == nil }), c.want)
		})
	}
}
