package nights

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// OriginUnder says where the average of [core.System.AverageUnder] comes from, and how old it is.
func OriginUnder(s *core.System, version core.Ref, area string) string {
	policy, ok := s.CapVersionOf(version)
	if !ok {
		return ""
	}
	a := policy.Areas[area]
	if rooms.IsAverageFrozen(a) {
		return rooms.AverageOrigin(a) + ", so probably too low"
	}
	if origin := rooms.AverageOrigin(a); origin != "" || a.Average == 0 {
		return origin
	}
	since := policy.From // later versions carry an entered average forward
	for i := range s.Caps {
		if c := &s.Caps[i]; c.CeilingOf.IsZero() && c.Areas[area] == a {
			since = min(since, c.From)
		}
	}
	return "a coordinator’s figure from " + since.Long()
}

// addUncapped counts those of a stay's nights that were set aside.
func (r *Row) addUncapped(s *Stay, slept core.Range) {
	s.eachRent(slept, func(at core.EarlierRent, nights core.Range) {
		if at.AvgWeek == 0 {
			rent, _ := s.cost(nights)
			r.Uncapped += s.SleptIn(nights)
			r.UncappedRent += rent
		}
	})
}

// averagesUsed is the set of averages behind some savings.
type averagesUsed map[averageKey]bool

type averageKey struct {
	version core.Ref
	area    string
}

func (used averagesUsed) add(s *Stay, slept core.Range) {
	s.eachRent(slept, func(at core.EarlierRent, _ core.Range) {
		if at.AvgWeek > 0 {
			used[averageKey{at.Cap, s.Area}] = true
		}
	})
}

func (used averagesUsed) origins(sys *core.System) string {
	var origins []string
	for key := range used {
		origins = append(origins, OriginUnder(sys, key.version, key.area))
	}
	return rooms.JoinAverageOrigins(origins)
}
