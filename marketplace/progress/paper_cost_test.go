package progress

import (
	"maps"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

func TestCostFollowsTheRulesForSmallNumbers(t *testing.T) {
	const firstImported = 16
	for name, c := range map[string]struct {
		guests, paidFor, rooms byte
		each                   core.Pence
		want                   string
	}{
		"all of the rent":         {8, 8, 2, 100_00, "£800"},
		"part of everyone's":      {8, 8, 2, 50_00, "£400"},
		"two large groups":        {16, 8, 2, 100_00, "£800"},
		"one imported stay":       {firstImported + 1, 8, 2, 100_00, "At least £800"},
		"few are paid for":        {16, 7, 2, 100_00, "*"},
		"one pays their own rent": {9, 8, 2, 100_00, "*"},
		"one host's income":       {8, 8, 1, 100_00, "*"},
		"no payer":                {8, 0, 2, 0, "None recorded"},
	} {
		var stays []nights.Stay
		cost := map[core.ID]core.Pence{}
		for i := range c.guests {
			id := core.ID{1, i}
			stays = append(stays, nights.Stay{
				Booking: id, Room: core.ID{2, i % c.rooms}, Persons: []core.ID{id},
				Week: 100_00, Paid: core.Range{From: today - 7, To: today},
			})
			if i >= firstImported {
				stays[i].Imported = &core.StayImported{}
			}
			if i < c.paidFor {
				cost[id] = c.each
			}
		}
		expect.Equal(t, publishCost(stays, maps.Clone(cost), false, false).whole().String(), c.want, name)
		if c.want == "£800" {
			expect.Equal(t, publishCost(stays, cost, true, false).whole().String(), "At least £800", "a stay has no payer")
		}
	}
}

func TestTheCostOfANightComesFromWhatIsPublished(t *testing.T) {
	nights := report.Int(1270)
	for want, c := range map[string]cost{
		"£14.28":          {report.Estimate(18_144_99), nights, false},
		"At least £14.28": {report.Estimate(18_140_00), nights, true},
		"*":               {report.Suppressed(), nights, false},
		"None recorded":   {report.Text("None recorded"), nights, false},
		"No nights":       {report.Estimate(0), report.Int(0), false},
	} {
		expect.Equal(t, c.aNight().String(), want)
	}
}
