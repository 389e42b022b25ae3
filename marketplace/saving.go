package marketplace

import "slices"

// versionOf returns the version of the cap that a rent names, directly or through its ceiling.
func (s *System) versionOf(ref Ref) (*Cap, bool) {
	policy, ok := s.CapByRef(ref)
	if ok && !policy.CeilingOf.IsZero() {
		return s.CapByRef(policy.CeilingOf)
	}
	return policy, ok
}

// AverageUnder returns what a rent set under a version of the cap policy is compared with; zero where that is not
// known. A version without sums for services takes the first that the system set.
func (s *System) AverageUnder(version Ref, area string, in Included) Pence {
	policy, ok := s.versionOf(version)
	if !ok {
		return 0
	}
	_, average := policy.LimitWith(area, in)
	if average > 0 && policy.Services == (Services{}) {
		if i := slices.IndexFunc(s.Caps, func(c Cap) bool { return c.Services != Services{} }); i >= 0 {
			average += s.Caps[i].Services.For(in)
		}
	}
	return average
}

// OriginUnder says where the average of [System.AverageUnder] comes from, and how old it is.
func (s *System) OriginUnder(version Ref, area string) string {
	policy, ok := s.versionOf(version)
	if !ok {
		return ""
	}
	a := policy.Areas[area]
	if a.Frozen() {
		return a.Origin() + ", so probably too low"
	}
	if origin := a.Origin(); origin != "" || a.Average == 0 {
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

// SetAsideUncapped is for a stay in an organisation's room. It counts no saving for the rents that were only allowed
// because just homes were capped.
func (s *Stay) SetAsideUncapped(sys *System, in Included) {
	setAside := func(version Ref, week Pence, average *Pence) {
		policy, ok := sys.versionOf(version)
		if ok && policy.HomesOnly && policy.Forbids(week, &RoomFacts{Area: s.Area, Included: in, Supply: SupplyHome}) {
			*average, s.NotCapped = 0, true
		}
	}
	setAside(s.Cap, s.Week, &s.AvgWeek)
	for i, was := range s.Earlier {
		setAside(was.Cap, was.Week, &s.Earlier[i].AvgWeek)
	}
}

// eachRent calls take with each rent that applies to some of the nights, and with those nights.
func (s *Stay) eachRent(nights Range, take func(EarlierRent, Range)) {
	for _, was := range s.Earlier {
		if in := nights.Clip(Range{MinDate, was.Until}); in.Nights() > 0 {
			take(was, in)
			nights.From = in.To
		}
	}
	if nights.Nights() > 0 {
		take(EarlierRent{Week: s.Week, Cap: s.Cap, AvgWeek: s.AvgWeek}, nights)
	}
}

// addUncapped counts those of a stay's nights that were set aside.
func (r *NightsRow) addUncapped(s *Stay, slept Range) {
	s.eachRent(slept, func(at EarlierRent, nights Range) {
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
	version Ref
	area    string
}

func (used averagesUsed) add(s *Stay, slept Range) {
	s.eachRent(slept, func(at EarlierRent, _ Range) {
		if at.AvgWeek > 0 {
			used[averageKey{at.Cap, s.Area}] = true
		}
	})
}

func (used averagesUsed) origins(sys *System) string {
	var origins []string
	for key := range used {
		origins = append(origins, sys.OriginUnder(key.version, key.area))
	}
	return joinOrigins(origins)
}
