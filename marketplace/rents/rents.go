// Package rents prepares a new version of the rent cap. It starts from the version in force, so that nothing a
// coordinator entered is lost, and says what would change before anything is saved.
package rents

import (
	"math"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace"
)

// CautionFor returns the warning to show with a cap that still rests on the frozen rates, or else "".
func CautionFor(policy *marketplace.Cap) string {
	for _, area := range policy.Areas {
		if area.Frozen() {
			return "This cap uses estimates based on rents up to September 2023, which are probably too low. " +
				"A coordinator can choose newer averages."
		}
	}
	return ""
}

// frozenDay is a day on which the reference data gives the frozen allowance, with each area's factor.
var frozenDay = marketplace.NewDate(2025, 4, 1)

const builtinSource = "Estimated by Settle from the Valuation Office Agency’s 30th percentile of room rents and the ONS " +
	"Price Index of Private Rents. Open Government Licence v3.0."

// FirstCap returns the cap that a system begins with: every area at its built-in average for a day.
func FirstCap(ref *assets.Reference, on marketplace.Date) marketplace.SetCap {
	c := marketplace.SetCap{
		Percent: int(marketplace.RuleOn("cap_percent", on).Number), From: on,
		Services: marketplace.PublishedServices(on), Source: builtinSource,
	}
	for _, name := range ref.Areas() {
		if area, ok := builtinArea(ref, name, on); ok {
			c.Areas = append(c.Areas, area)
		}
	}
	return c
}

func builtinArea(ref *assets.Reference, name string, on marketplace.Date) (marketplace.CapArea, bool) {
	rent, ok := ref.AreaRent(name, on.Time())
	if !ok {
		return marketplace.CapArea{}, false
	}
	if rent.LHAWeekPence == 0 {
		area := marketplace.CapArea{Area: name, Average: marketplace.Pence(rent.AverageWeekPence), Sample: rent.SampleSize}
		if rent.Estimated() {
			area.Effective = marketplace.NewDate(rent.RentsTo.Date())
		}
		return area, true
	}
	return marketplace.CapArea{
		Area: name, Average: marketplace.Pence(rent.AverageWeekPence), Base: marketplace.Pence(rent.LHAWeekPence),
		Percentile: rent.Percentile, Sample: rent.SampleSize, Effective: marketplace.NewDate(rent.From.Date()),
		Factor: int(math.Round(rent.Factor * factorScale)),
	}, true
}

const factorScale = 10000 // of [marketplace.CapArea.Factor]

// isEntered reports whether a coordinator gave the average or loaded a measured one. An estimate does not replace it.
func isEntered(area marketplace.CapArea) bool {
	return area.Base == 0 && area.Effective.IsZero() || area.Measured()
}
