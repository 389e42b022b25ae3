package rooms

import (
	"cmp"
	"math"

	"settle.example/settle/assets"
	"settle.example/settle/internal/measure"
	"settle.example/settle/marketplace/core"
)

// CommuteQuestion is what a host or lead is asked.
const CommuteQuestion = "How would someone without a car get to work for 7am, including on Sundays?"

// The codes for the ways of travelling. They are stored. There is no free text, because a bus stop gives away an address.
const (
	TravelWalk     = "walk"
	TravelCycle    = "cycle"
	TravelBus      = "bus"
	TravelTrain    = "train"
	TravelShuttle  = "shuttle"
	TravelUnstated = "other"
	TravelNone     = "none" // which has no minutes
)

// Limits, in minutes unless they say otherwise.
const (
	MaxCommuteMinutes = 240

	longCommute = 60
	commuteStep = 5 // exact times to several hospitals could locate a house
	nearbyKM    = 3 * measure.MileKM
)

// CommuteAnswer is a stated journey to one workplace. By is empty if nobody has answered.
type CommuteAnswer struct {
	Site    string
	By      string
	Minutes int
}

// Rounded returns the answer as it is stored.
func (a CommuteAnswer) Rounded() CommuteAnswer {
	if a.By == TravelNone || a.By == "" {
		a.Minutes = 0
	}
	a.Minutes = (a.Minutes + commuteStep - 1) / commuteStep * commuteStep
	return a
}

// IsLong reports whether the stated journey takes over an hour, or cannot be made.
func (a CommuteAnswer) IsLong() bool { return a.By == TravelNone || a.Minutes > longCommute }

// Effort ranks a room that is km away in a straight line, in the same unit. An unchecked journey counts as half an hour
// more than its distance suggests. A long one comes after every room within the usual distance.
func (a CommuteAnswer) Effort(km float64) float64 {
	const minutesAKM, unchecked, longKM = 6.0, 30, 25
	switch {
	case a.By == "":
		return max(km, 0)
	case a.By == TravelNone:
		return MaxCommuteMinutes/minutesAKM + longKM
	case a.IsLong():
		return float64(a.Minutes)/minutesAKM + longKM
	}
	return float64(a.Minutes-unchecked) / minutesAKM
}

// TripOrigin is where a listing says that its room is, in hundredths of a degree.
type TripOrigin struct {
	Outcode  string
	Lat, Lon int32
}

// isDistrict is true unless an imported list gave the room a position of its own.
func (o TripOrigin) isDistrict() bool {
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
	CommuteAnswer
	From TripOrigin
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

// CommuteTo returns the room's answer for a workplace.
func CommuteTo(r *core.Room, site string) CommuteAnswer {
	for _, c := range r.Commutes {
		if c.Site == site {
			return CommuteAnswer(c)
		}
	}
	return CommuteAnswer{Site: site}
}

// TripTo returns what is known about getting from the room to a place.
func TripTo(r *core.Room, work assets.Place) Trip {
	f := &r.Facts
	if work.Code == "" || f.Cell == (core.Cell{}) {
		return Trip{}
	}
	return Trip{
		CommuteAnswer: CommuteTo(r, work.Code), From: TripOrigin{Outcode: f.Outcode, Lat: f.Cell.Lat, Lon: f.Cell.Lon},
		To: work.Name, KM: DistanceKM(f.Cell, work.Lat, work.Lon),
	}
}

// TripFindings returns what counts against a trip.
func TripFindings(trip Trip) Findings {
	return LongJourney.If(trip.IsLong()) | UncheckedJourney.If(trip.NeedsChecking())
}

// DistanceKM returns the great-circle distance from a place to the middle of the cell.
func DistanceKM(c core.Cell, lat, lon float64) float64 {
	return measure.Kilometres(lat, lon, float64(c.Lat)/100, float64(c.Lon)/100)
}
