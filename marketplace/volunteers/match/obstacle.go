package match

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// reachKM is how far from the postcodes they named a volunteer is asked to go.
const reachKM = 25

// cancelledBefore leaves out the reason, which is private.
const cancelledBefore = "had an earlier match with this person that was cancelled"

func (s *seeker) helping(o *offer, held []volunteers.Commitment) *volunteers.Helping {
	var h volunteers.Helping // filled in place, because this is the innermost loop
	h.Offer, h.State, h.Volunteer, h.Clearance = o.Offer, o.state, o.by.Volunteer, o.clearance
	h.Wanted, h.Day, h.Held = &s.wanted, s.begins, held
	return &h
}

// obstacleTo returns the first finding that keeps a volunteer from being suggested.
func (s *seeker) obstacleTo(o *offer) volunteers.Findings {
	switch found := (s.helping(o, nil).Check(volunteers.Clearance) | s.obstacleInTerms(o)).First(); {
	case found != volunteers.None:
		return found
	case slices.Contains(s.avoided, o.by.Person):
		return volunteers.Avoided
	case slices.Contains(s.unsuited, o.by.Person):
		return volunteers.Unsuited
	case s.hasTried(o):
		return volunteers.Tried
	case o.by.AwayOn(s.today): // they could not answer
		return volunteers.Away
	}
	return s.obstacleInLoad(o)
}

// obstacleInTerms checks what does not depend on other requests. It leaves out a stop, because withdrawing a request that
// has been sent could alert the volunteer.
func (s *seeker) obstacleInTerms(o *offer) volunteers.Findings {
	switch found := s.helping(o, nil).Check(volunteers.Terms).First(); {
	case found > volunteers.TooFar && s.isTooFar(o):
		return volunteers.TooFar
	case found > volunteers.OwnTeam && s.answersTo(o.by):
		return volunteers.OwnTeam
	default:
		return found
	}
}

// obstacleInLoad counts unanswered requests too, so that a volunteer can accept all that they are asked.
func (s *seeker) obstacleInLoad(o *offer) volunteers.Findings {
	switch {
	case !s.fitsBeside(o, o.by.Commitments):
		return volunteers.Busy
	case len(o.by.asks) > 0 && !allowsAnother(o.by.asks, s.askOf(o)):
		return volunteers.AskedEnough
	}
	return volunteers.None
}

func (s *seeker) fitsBeside(o *offer, held []volunteers.Commitment) bool {
	for i := range held {
		c := &held[i]
		if s.kind.OneOff() && c.Kind.OneOff() && c.Arrival != s.ID && c.Span.Overlaps(s.wanted.Span) && (c.Offer != o.ID || !s.travelsWith(c)) {
			return false
		}
	}
	return len(held) == 0 || s.helping(o, held).Check(volunteers.Busy) == 0
}

// travelsWith reports whether a commitment is for the same flight, or for the same outing.
func (s *seeker) travelsWith(c *volunteers.Commitment) bool {
	switch {
	case !s.kind.OneOff() || c.Kind != s.kind || c.Span != s.wanted.Span || c.Airport != s.wanted.Airport:
		return false
	case c.Flight != "" && s.wanted.Flight != "":
		return c.Flight == s.wanted.Flight || flightCode(c.Flight) == flightCode(s.wanted.Flight)
	}
	return !s.timeAssumed
}

// flightCode makes "ba 076" equal to "BA76".
func flightCode(typed string) string {
	code := strings.Join(nameWords(typed), "")
	airline := min(len(code), 2)
	return code[:airline] + strings.TrimLeft(code[airline:], "0")
}

// isCareerHelp reports whether help works at a distance, and better from outside one's own workplace.
func (s *seeker) isCareerHelp() bool {
	return s.kind == core.OfferMentor || s.kind == core.OfferCoach
}

func (s *seeker) isTooFar(o *offer) bool {
	km := min(s.work.nearestKM(o.places), s.room.nearestKM(o.places))
	return s.kind != core.OfferPickup && !s.isCareerHelp() && km > reachKM && !math.IsInf(km, 1)
}

// answersTo reports whether a volunteer is the seeker's manager, supervisor or lead. Most managers are typed in, as in
// "Dr J Mensah, ward 7", so a likely name is enough: leaving out a namesake does less harm than asking a manager.
func (s *seeker) answersTo(w *volunteer) bool {
	for role := range s.known.Team {
		if s.known.Team[role].Person == w.Person && core.TeamRole(role) != core.TeamPastoral {
			return true
		}
	}
	return len(w.words) > 0 && slices.ContainsFunc(s.team, func(typed []string) bool {
		given, family := w.words[:len(w.words)-1], w.words[len(w.words)-1]
		if !slices.Contains(typed, family) {
			return false
		}
		untitled := slices.DeleteFunc(slices.Clone(typed), func(word string) bool { return slices.Contains(titles, word) })
		return len(given) == 0 || len(untitled) == 1 || slices.ContainsFunc(untitled, func(word string) bool {
			return slices.ContainsFunc(given, func(name string) bool { return strings.HasPrefix(name, word) })
		})
	})
}

var titles = []string{"dr", "mr", "mrs", "ms", "miss", "prof", "professor", "sister", "matron"}

// hasTried reports whether the volunteer has been asked for this already. A refusal of one-off help applies to that
// time only, but to everyone at that time.
func (s *seeker) hasTried(o *offer) bool {
	for _, p := range s.pairings {
		open := p.StateAt(s.now) == core.PairingAsked || p.State == core.PairingAccepted
		unanswered := p.State == core.PairingWithdrawn && p.AnsweredAt.IsZero() && p.TakenBackBy == core.SideGuest
		sameNeed := !s.isOutdated(p) && (open || s.kind == core.OfferPickup || p.Facts.At == s.at)
		if p.offer.Facts.Volunteer == o.by.Person && sameNeed && !unanswered {
			return true
		}
	}
	return !s.at.IsZero() && slices.ContainsFunc(o.Pairings, func(p *core.Pairing) bool {
		return p.Facts.At == s.at && (p.State == core.PairingDeclined || !p.StoppedAt.IsZero())
	})
}

// nearestMiss returns the obstacle of the offer that came closest.
func (r *roster) nearestMiss(s *seeker) (nearest volunteers.Findings) {
	nearest = volunteers.NotOffered
	for _, o := range r.offersOf(s.kind) {
		nearest = max(nearest, s.obstacleTo(o))
	}
	return nearest
}

func (r *roster) airportName(s *seeker) string {
	airport, _ := r.ref.Airport(s.Facts.Airport)
	if airport.Name == "London City" {
		return airport.Name
	}
	return cmp.Or(strings.TrimPrefix(airport.Name, "London "), s.Facts.Airport, "the airport")
}

// volunteersFor names the volunteers who give a type of help.
func volunteersFor(kind core.OfferKind) string {
	switch kind {
	case core.OfferBuddy:
		return "Buddies"
	case core.OfferMentor:
		return "Mentors"
	case core.OfferCoach:
		return "Career coaches"
	}
	return "Volunteers for “" + kind.Label() + "”"
}

// explainShortage says why nobody can be asked, and which volunteers would change that.
func (r *roster) explainShortage(s *seeker) (why, recruit string) {
	place := cmp.Or(r.ref.SiteName(s.site), r.ref.OrganisationName(s.Facts.Org))
	nobody, recruit := "Nobody is offering this type of help", volunteersFor(s.kind)+" near "+place
	if s.kind == core.OfferPickup {
		nobody, recruit = "Nobody is offering pickups from "+r.airportName(s), "Drivers for "+r.airportName(s)
	}
	switch r.nearestMiss(s) {
	case volunteers.NotOffered, volunteers.WrongAirport:
		return nobody, recruit
	case volunteers.TooFar:
		return nobody + " near " + place, recruit
	case volunteers.WrongDay:
		days := " on " + s.begins.Time().Weekday().String() + "s"
		return nobody + days, recruit + days
	case volunteers.OutsideDates:
		return nobody + " on " + s.begins.Long(), recruit + " in " + s.begins.Time().Format("January 2006")
	case volunteers.TooFewSeats:
		seats := fmt.Sprintf(" with %d or more seats", s.wanted.Seats)
		return nobody + " on that day" + seats, recruit + seats
	case volunteers.Barred:
		return "The volunteers who could help have not been approved yet", recruit
	case volunteers.OwnTeam:
		return "The only volunteer who could help is this person’s own manager, supervisor or lead", recruit
	case volunteers.Avoided:
		return "The volunteers who could help " + needsCoordinator, recruit
	case volunteers.Unsuited:
		return "Everyone who could help " + cancelledBefore, recruit
	case volunteers.Tried:
		if len(s.pairings) == 0 { // they were asked for someone else
			return "The volunteers who could help have already said they are not free at that time", recruit
		}
		return "Everyone who could help has already been asked", recruit
	case volunteers.Away:
		return "The volunteers who could help are away", recruit
	case volunteers.Busy:
		if s.timeAssumed {
			return "The landing time is not known, and the volunteers who could help are not free all day", recruit
		}
		return "The volunteers who could help are fully booked at that time", recruit
	case volunteers.AskedEnough:
		return "All suitable volunteers have reached their limit of 3 requests in 14 days", recruit
	}
	return "", ""
}

// explainObstacle says why one volunteer cannot be asked.
func (r *roster) explainObstacle(s *seeker, o *offer) string {
	if o.clearance.Stopped {
		return o.by.name + " is not available. Ask a coordinator"
	}
	return o.by.name + " " + map[volunteers.Findings]string{
		volunteers.Barred:     "has not been approved yet",
		volunteers.NotOffered: "is not offering this help at the moment", volunteers.WrongAirport: "does not offer pickups from " + r.airportName(s),
		volunteers.TooFar: "does not cover that area", volunteers.WrongDay: "is not available on " + s.begins.Time().Weekday().String() + "s",
		volunteers.OutsideDates: "is not available on " + s.begins.Long(), volunteers.TooFewSeats: "does not have enough seats",
		volunteers.OwnTeam: "is this person’s manager, supervisor or lead", volunteers.Unsuited: cancelledBefore, volunteers.Avoided: needsCoordinator,
		volunteers.Tried: "has already been asked", volunteers.Away: "is away", volunteers.Busy: "is fully booked at that time",
		volunteers.AskedEnough: "has already had the maximum of 3 requests in 14 days",
	}[s.obstacleTo(o)]
}
