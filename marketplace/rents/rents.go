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
		if !isEntered(area) && area.Effective <= lastFrozenRates {
			return "Settle’s built-in average rents are estimates based on rents up to September 2023, so they are " +
				"probably too low. A coordinator can enter local averages or raise them all by a percentage."
		}
	}
	return ""
}

// lastFrozenRates is the start of the last year that is known to use the rates of 2024. Programs that know only 20 areas
// carry nothing newer.
var lastFrozenRates = marketplace.NewDate(2026, 4, 1)

const builtinSource = "Estimated from the Local Housing Allowance for shared accommodation and the 2020 List of Rents " +
	"(Valuation Office Agency and DWP). Open Government Licence v3.0."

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
	return marketplace.CapArea{
		Area: name, Average: marketplace.Pence(rent.AverageWeekPence), Base: marketplace.Pence(rent.LHAWeekPence),
		Percentile: rent.Percentile, Sample: rent.SampleSize, Effective: marketplace.NewDate(rent.From.Date()),
		Factor: int(math.Round(rent.Factor * factorScale)),
	}, true
}

const factorScale = 10000 // of [marketplace.CapArea.Factor]

// isEntered reports whether a coordinator gave the average, so that no published rate is behind it.
func isEntered(area marketplace.CapArea) bool { return area.Base == 0 }
