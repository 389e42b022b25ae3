package arrivallist

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
)

// headline says how many people are listed and whose they are, and counts the first need that is still to arrange or check.
func (s *screen) headline() string {
	if s.justTyped {
		return "Searching…"
	}
	if len(s.shown) == 0 {
		return "Nobody is listed" + s.scope() + "."
	}
	line := countPeople(len(s.shown)) + cmp.Or(s.scope(), " listed")
	if s.list.Closed > 0 && s.route.Get("landed") != "" { // some never came, and some came and have left
		line += ", not including " + plural.Count(s.list.Closed, "closed record", "closed records")
	}
	need := bedsNeeded(s.shown, core.DateOf(s.desk.Now()))
	allAssessed := !slices.ContainsFunc(s.shown, func(p *roster.Person) bool { return p.Ready == nil && !p.Complete })
	if ready := s.countReady(); allAssessed && ready > 0 {
		line += ", " + plural.Number(ready) + " ready to travel"
	}
	if allAssessed && need == "" {
		need = firstNeed(s.shown)
	}
	return strings.TrimSpace(line + ". " + need)
}

func (s *screen) scope() string {
	switch org := s.route.Get("org"); {
	case !seesAllTrusts(s.desk), org == "" && !s.desk.Me().SeesSeveralTrusts():
		return ""
	case org == "":
		return " at all trusts"
	case org == roster.Supported:
		return " that you support"
	default:
		return " at " + s.trustName(org)
	}
}

// bedsNeeded sets apart the people whom Home counts from those who need a bed later.
func bedsNeeded(people []*roster.Person, day core.Date) string {
	var soon, later int
	for _, p := range people {
		if p.BedFrom >= roster.Soon(day).To {
			later++
		} else if !p.BedFrom.IsZero() {
			soon++
		}
	}
	switch {
	case soon+later == 0:
		return ""
	case soon == 0 || later == 0:
		return plural.Count(soon+later, "needs", "need") + " a bed."
	}
	return plural.Count(soon, "needs", "need") + " a bed within 5 weeks, " + plural.Number(later) + " later."
}

func firstNeed(people []*roster.Person) string {
	for _, n := range needs {
		left := len(having(people, n.want, arrivals.ProvisionMissing))
		doubtful := len(having(people, n.want, arrivals.ProvisionToCheck))
		switch {
		case n.want == arrivals.WantBuddy: // not everyone wants one
		case left > 0:
			return plural.Count(left, "needs", "need") + " a " + n.noun + "."
		case doubtful > 0:
			return plural.Count(doubtful, "has", "have") + " a " + n.noun + " to check."
		}
	}
	return ""
}

func countPeople(n int) string { return plural.Count(n, "person", "people") }
