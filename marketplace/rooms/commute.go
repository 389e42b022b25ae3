package rooms

import (
	"cmp"
	"math"

	"settle.example/settle/assets"
	"settle.example/settle/internal/measure"
)

// Question is what a host or lead is asked.
const Question = "How would someone without a car get to work for 7am, including on Sundays?"

// The codes for the ways of travelling. They are stored. There is no free text, because a bus stop gives away an address.
const (
	Walk     = "walk"
	Cycle    = "cycle"
	Bus      = "bus"
	Train    = "train"
	Shuttle  = "shuttle"
	Unstated = "other"
	NoWay    = "none" // which has no minutes
)

// Limits, in minutes unless they say otherwise.
const (
	MaxMinutes = 240

	long     = 60
	step     = 5 // exact times to several hospitals could locate a house
	nearbyKM = 3 * measure.MileKM
)

// Answer is a stated journey to one workplace. By is empty if nobody has answered.
type Answer struct {
	Site    string
	By      string
	Minutes int
}

// Rounded returns the answer as it is stored.
func (a Answer) Rounded() Answer {
	if a.By == NoWay || a.By == "" {
		a.Minutes = 0
	}
	a.Minutes = (a.Minutes + step - 1) / step * step
	return a
}

// IsLong reports whether the stated journey takes over an hour, or cannot be made.
func (a Answer) IsLong() bool { return a.By == NoWay || a.Minutes > long }

// Effort ranks a room that is km away in a straight line, in the same unit. An unchecked journey counts as half an hour
// more than its distance suggests. A long one comes after every room within the usual distance.
func (a Answer) Effort(km float64) float64 {
	const minutesAKM, unchecked, longKM = 6.0, 30, 25
	switch {
	case a.By == "":
		return max(km, 0)
	case a.By == NoWay:
		return MaxMinutes/minutesAKM + longKM
	case a.IsLong():
		return float64(a.Minutes)/minutesAKM + longKM
	}
	return float64(a.Minutes-unchecked) / minutesAKM
}

// CommuteOrigin is where a listing says that its room is, in hundredths of a degree.
type CommuteOrigin struct {
	Outcode  string
	Lat, Lon int32
}

// isDistrict is true unless an imported list gave the room a position of its own.
func (o CommuteOrigin) isDistrict() bool {
	ref, err := assets.Builtin()
	if err != nil {
		return true
	}
	lat, lon, known := ref.OutcodePosition(o.Outcode)
	return known && o.Lat == int32(math.Round(lat*100)) && o.Lon == int32(math.Round(lon*100))
}

// Trip is all that is known about getting from a room to a workplace. It is zero if the workplace is not known.
//
// Settle plans no routes. It knows what someone has stated, and otherwise only a straight line, which it never presents
// as a journey.
type Trip struct {
	Answer
	From CommuteOrigin
	To   string // the workplace's name
	KM   float64
}

// NeedsChecking reports whether nobody has answered, and the workplace is probably too far to walk to.
func (t Trip) NeedsChecking() bool { return t.By == "" && t.KM > nearbyKM }

// Compare orders trips, the easiest first.
func (t Trip) Compare(other Trip) int { return cmp.Compare(t.Effort(t.KM), other.Effort(other.KM)) }

// Workplace returns a site or, if that is empty, the employer's main site. It returns zero for a site that this computer
// does not know yet, since the main site may be far from it.
func Workplace(ref *assets.Reference, site, employer string) assets.Place {
	s, _ := ref.Workplace(site)
	if site == "" && employer != "" {
		s = cmp.Or(ref.SitesOf(employer)...)
	}
	return assets.Place{Code: s.Code, Name: s.Name, Lat: s.Lat, Lon: s.Lon}
}
