package markettest

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// StaysOf collects the stays of [nights.EachStay].
func StaysOf(sys *core.System, r *core.Room, today core.Date) (all []nights.Stay) {
	nights.EachStay(sys, r, today, func(s *nights.Stay) { all = append(all, *s) })
	return all
}

// GroupNights returns the rows of a [nights.Report], so that a store's can be checked without its SQL.
func GroupNights(stays []nights.Stay, f nights.Filter, sys *core.System) []nights.Row {
	report := nights.NewReport(f, sys)
	for i := range stays {
		report.Add(&stays[i])
	}
	return report.Rows()
}
