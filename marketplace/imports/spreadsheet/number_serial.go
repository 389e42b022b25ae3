package spreadsheet

import (
	"math"
	"time"
)

// MaxDays is the highest serial date that is read.
const MaxDays = 200_000

// dayZero starts the serial dates. They are wrong only before March 1900.
var dayZero = time.Date(1899, time.December, 30, 0, 0, 0, 0, time.UTC)

// AfterDays returns a serial date: days since dayZero or 1 January 1904, with the time as the fraction.
func AfterDays(days float64, from1904 bool) time.Time {
	whole, fraction := math.Modf(days)
	if from1904 {
		whole += 1462
	}
	return dayZero.AddDate(0, 0, int(whole)).Add(time.Duration(fraction * float64(24*time.Hour)))
}
