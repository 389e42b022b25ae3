// Package rentcap prepares a new version of the rent cap. It starts from the version in force, so that nothing a
// coordinator entered is lost, and says what would change before anything is saved.
package rentcap

import (
	"math"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// CautionFor returns the warning to show with a cap that still rests on the frozen rates, or else "".
func CautionFor(policy *core.Cap) string {
	for _, area := range policy.Areas {
		if rooms.IsAverageFrozen(area) {
			return "This cap uses estimates based on rents up to September 2023, which are probably too low. " +
				"A coordinator can choose newer averages."
		}
	}
	return ""
}

// frozenDay is a day on which the reference data gives the frozen allowance, with each area's factor.
var frozenDay = core.NewDate(2025, 4, 1)

const builtinSource = "Estimated by Settle from the Valuation Office Agency’s 30th percentile of room rents and the ONS " +
	"Price Index of Private Rents. Open Government Licence v3.0."

// FirstCap returns the cap that a system begins with: every area at its built-in average for a day.
func FirstCap(ref *assets.Reference, on core.Date) rooms.SetCap {
	c := rooms.SetCap{
		Percent: int(command.RuleOn("cap_percent", on).Number), From: on,
		Services: rooms.PublishedServices(on), Source: builtinSource,
	}
	for _, name := range ref.Areas() {
		if area, ok := builtinArea(ref, name, on); ok {
			c.Areas = append(c.Areas, area)
		}
	}
	return c
}

func builtinArea(ref *assets.Reference, name string, on core.Date) (core.CapArea, bool) {
	rent, ok := ref.AreaRent(name, on.Time())
	if !ok {
		return core.CapArea{}, false
	}
	if rent.LHAWeekPence == 0 {
		area := core.CapArea{Area: name, Average: core.Pence(rent.AverageWeekPence), Sample: rent.SampleSize}
		if rent.Estimated() {
			area.Effective = core.NewDate(rent.RentsTo.Date())
		}
		return area, true
	}
	return core.CapArea{
		Area: name, Average: core.Pence(rent.AverageWeekPence), Base: core.Pence(rent.LHAWeekPence),
		Percentile: rent.Percentile, Sample: rent.SampleSize, Effective: core.NewDate(rent.From.Date()),
		Factor: int(math.Round(rent.Factor * factorScale)),
	}, true
}

const factorScale = 10000 // of [core.CapArea.Factor]

// isEntered reports whether a coordinator gave the average or loaded a measured one. An estimate does not replace it.
func isEntered(area core.CapArea) bool {
	return area.Base == 0 && area.Effective.IsZero() || area.Measured()
}
