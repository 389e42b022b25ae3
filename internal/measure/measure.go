// Package measure counts months on the calendar and distances on the ground. Programs get kilometres, and people read
// miles.
package measure

import (
	"fmt"
	"math"
	"time"
)

// AddMonths returns the same day of another month, at midnight, or that month's last day if it has no such day. A month
// after 31 January is 28 February.
func AddMonths(t time.Time, months int) time.Time {
	year, month, day := t.Date()
	last := time.Date(year, month+time.Month(months)+1, 0, 0, 0, 0, 0, t.Location())
	return last.AddDate(0, 0, min(0, day-last.Day()))
}

// EarthRadiusKM is the mean radius of the earth (IUGG).
const EarthRadiusKM = 6371.0088

// Kilometres returns the great-circle distance between two positions in degrees, by the haversine formula.
func Kilometres(lat1, lon1, lat2, lon2 float64) float64 {
	radians := func(degrees float64) float64 { return degrees * math.Pi / 180 }
	from, to := radians(lat1), radians(lat2)
	north, east := math.Sin((to-from)/2), math.Sin(radians(lon2-lon1)/2)
	return 2 * EarthRadiusKM * math.Asin(math.Sqrt(min(1, north*north+math.Cos(from)*math.Cos(to)*(east*east))))
}

// MileKM is a mile in kilometres.
const MileKM = 1.609344

// WholeMiles rounds kilometres to miles, but never to 0.
func WholeMiles(km float64) int { return int(max(1, math.Round(km/MileKM))) }

// Miles writes kilometres as whole miles: "3 miles".
func Miles(km float64) string {
	if n := WholeMiles(km); n != 1 {
		return fmt.Sprintf("%d miles", n)
	}
	return "1 mile"
}
