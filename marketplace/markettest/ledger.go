package markettest

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// StaysOf collects the stays of [nights.EachStay].
func StaysOf(sys *core.System, r *core.Room, today core.Date) (all []bookings.Stay) {
	nights.EachStay(sys, r, today, func(s *bookings.Stay) { all = append(all, *s) })
	return all
}

// GroupNights returns the rows of a [nights.NightsReport], so that a store's can be checked without its SQL.
func GroupNights(stays []bookings.Stay, f nights.NightsFilter, sys *core.System) []nights.NightsRow {
	report := nights.NewNightsReport(f, sys)
	for i := range stays {
		report.Add(&stays[i])
	}
	return report.Rows()
}
