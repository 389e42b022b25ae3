// Package nightsreport is the Nights page, under Reports: the nights provided, by month, by whom and for whom, and at
// what saving. Every figure opens the stays behind it.
package nightsreport
