package markettest

import "settle.example/settle/marketplace"

// StaysOf collects the stays of [marketplace.EachStay].
func StaysOf(sys *marketplace.System, r *marketplace.Room, today marketplace.Date) (all []marketplace.Stay) {
	marketplace.EachStay(sys, r, today, func(s *marketplace.Stay) { all = append(all, *s) })
	return all
}

// GroupNights returns the rows of a [marketplace.NightsReport], so that a store's can be checked without its SQL.
func GroupNights(stays []marketplace.Stay, f marketplace.NightsFilter, sys *marketplace.System) []marketplace.NightsRow {
	report := marketplace.NewNightsReport(f, sys)
	for i := range stays {
		report.Add(&stays[i])
	}
	return report.Rows()
}
