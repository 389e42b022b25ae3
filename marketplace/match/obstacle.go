package match

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"settle.example/settle/marketplace"
)

// obstacle is the first rule that keeps a volunteer from being asked. The later it is, the nearer the miss.
type obstacle int

const (
	notOffered obstacle = iota
	wrongAirport
	tooFar
	wrongDay
	outsideDates
	tooFewSeats
	unconfirmed
	unapproved
	ownTeam
	alreadyTried
	away
	busy
	askedEnough
	noObstacle
)

// reachKM is how far from the postcodes they named a volunteer is asked to go.
const reachKM = 25

func (s *seeker) obstacleTo(o *offer) obstacle {
	// A stop is not among the terms, because withdrawing a request that has been sent could alert the volunteer.
	switch found := s.obstacleInTerms(o); {
	case o.clearance.Stopped:
		return notOffered
	case found != noObstacle:
		return found
	case o.clearance.Barred():
		return unapproved
	case s.hasTried(o):
		return alreadyTried
	case o.by.AwayOn(s.today): // they could not answer
		return away
	}
	return s.obstacleInLoad(o)
}

// obstacleInTerms checks what does not depend on other requests.
func (s *seeker) obstacleInTerms(o *offer) obstacle {
	f, dated := &o.Facts, !s.begins.IsZero()
	switch {
	case f.Kind != s.kind, o.state == marketplace.OfferPaused, o.state == marketplace.OfferClosed:
		return notOffered
	case s.wanted.Airport != "" && len(f.Airports) > 0 && !slices.Contains(f.Airports, s.wanted.Airport):
		return wrongAirport
	case s.isTooFar(o):
		return tooFar
	case dated && s.kind.OneOff() && f.Days != 0 && f.Days&(1<<((s.begins.Time().Weekday()+6)%7)) == 0:
		return wrongDay
	case dated && (s.begins < f.From || !f.Until.IsZero() && s.begins > f.Until):
		return outsideDates
	case s.wanted.Seats > o.Means:
		return tooFewSeats
	case o.state == marketplace.OfferLapsed:
		return unconfirmed
	case s.answersTo(o.by):
		return ownTeam
	case o.by.AwayOn(s.begins):
		return away
	}
	return noObstacle
}

// obstacleInLoad counts unanswered requests too, so that a volunteer can accept all that they are asked.
func (s *seeker) obstacleInLoad(o *offer) obstacle {
	switch {
	case !s.fitsBeside(o, o.by.Commitments):
		return busy
	case !allowsAnother(o.by.asks, s.askOf(o)):
		return askedEnough
	}
	return noObstacle
}

func (s *seeker) fitsBeside(o *offer, held []marketplace.Commitment) bool {
	for i := range held {
		c := &held[i]
		if s.kind.OneOff() && c.Kind.OneOff() && c.Arrival != s.ID && c.Span.Overlaps(s.wanted.Span) && (c.Offer != o.ID || !s.travelsWith(c)) {
			return false
		}
	}
	return o.by.ClashWith(o.Offer, &s.wanted, held) == marketplace.NoClash
}

// travelsWith reports whether a commitment is for the same flight, or for the same outing.
func (s *seeker) travelsWith(c *marketplace.Commitment) bool {
	switch {
	case !s.kind.OneOff() || c.Kind != s.kind || c.Span != s.wanted.Span || c.Airport != s.wanted.Airport:
		return false
	case c.Flight != "" && s.wanted.Flight != "":
		return flightCode(c.Flight) == flightCode(s.wanted.Flight)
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
	return s.kind == marketplace.OfferMentor || s.kind == marketplace.OfferCoach
}

func (s *seeker) isTooFar(o *offer) bool {
	km := min(s.work.nearestKM(o.places), s.room.nearestKM(o.places))
	return s.kind != marketplace.OfferPickup && !s.isCareerHelp() && km > reachKM && !math.IsInf(km, 1)
}

// answersTo reports whether a volunteer is the seeker's manager, supervisor or lead. Most managers are typed in, as in
// "Dr J Mensah, ward 7", so a likely name is enough: leaving out a namesake does less harm than asking a manager.
func (s *seeker) answersTo(w *volunteer) bool {
	for role := range s.known.Team {
		if s.known.Team[role].Person == w.Person && marketplace.TeamRole(role) != marketplace.TeamPastoral {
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
		open := p.StateAt(s.now) == marketplace.PairingAsked || p.State == marketplace.PairingAccepted
		unanswered := p.State == marketplace.PairingWithdrawn && p.AnsweredAt.IsZero() && p.TakenBackBy == marketplace.SideGuest
		sameNeed := !s.isOutdated(p) && (open || s.kind == marketplace.OfferPickup || p.Facts.At == s.at)
		if p.offer.Facts.Volunteer == o.by.Person && sameNeed && !unanswered {
			return true
		}
	}
	return !s.at.IsZero() && slices.ContainsFunc(o.Pairings, func(p *marketplace.Pairing) bool {
		return p.Facts.At == s.at && (p.State == marketplace.PairingDeclined || !p.StoppedAt.IsZero())
	})
}

// nearestMiss returns the obstacle of the offer that came closest.
func (r *roster) nearestMiss(s *seeker) (nearest obstacle) {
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
func volunteersFor(kind marketplace.OfferKind) string {
	switch kind {
	case marketplace.OfferBuddy:
		return "Buddies"
	case marketplace.OfferMentor:
		return "Mentors"
	case marketplace.OfferCoach:
		return "Career coaches"
	}
	return "Volunteers for “" + kind.Label() + "”"
}

// explainShortage says why nobody can be asked, and which volunteers would change that.
func (r *roster) explainShortage(s *seeker) (why, recruit string) {
	place := cmp.Or(r.ref.SiteName(s.site), r.ref.OrganisationName(s.Facts.Org))
	nobody, recruit := "Nobody is offering this type of help", volunteersFor(s.kind)+" near "+place
	if s.kind == marketplace.OfferPickup {
		nobody, recruit = "Nobody is offering pickups from "+r.airportName(s), "Drivers for "+r.airportName(s)
	}
	switch r.nearestMiss(s) {
	case notOffered, wrongAirport:
		return nobody, recruit
	case tooFar:
		return nobody + " near " + place, recruit
	case wrongDay:
		days := " on " + s.begins.Time().Weekday().String() + "s"
		return nobody + days, recruit + days
	case outsideDates:
		return nobody + " on " + s.begins.Long(), recruit + " in " + s.begins.Time().Format("January 2006")
	case tooFewSeats:
		seats := fmt.Sprintf(" with %d or more seats", s.wanted.Seats)
		return nobody + " on that day" + seats, recruit + seats
	case unconfirmed:
		return "The volunteers who could help need to confirm that their offers are still available", recruit
	case unapproved:
		return "The volunteers who could help have not been approved yet", recruit
	case ownTeam:
		return "The only volunteer who could help is this person’s own manager, supervisor or lead", recruit
	case alreadyTried:
		if len(s.pairings) == 0 { // they were asked for someone else
			return "The volunteers who could help have already said they are not free at that time", recruit
		}
		return "Everyone who could help has already been asked", recruit
	case away:
		return "The volunteers who could help are away", recruit
	case busy:
		if s.timeAssumed {
			return "The landing time is not known, and the volunteers who could help are not free all day", recruit
		}
		return "The volunteers who could help are fully booked at that time", recruit
	case askedEnough:
		return "All suitable volunteers have reached their limit of 3 requests in 14 days", recruit
	}
	return "", ""
}

// explainObstacle says why one volunteer cannot be asked.
func (r *roster) explainObstacle(s *seeker, o *offer) string {
	if o.clearance.Stopped {
		return o.by.name + " is not available. Ask a coordinator"
	}
	return o.by.name + " " + map[obstacle]string{
		unapproved: "has not been approved yet",
		notOffered: "is not offering this help at the moment", wrongAirport: "does not offer pickups from " + r.airportName(s),
		tooFar: "does not cover that area", wrongDay: "is not available on " + s.begins.Time().Weekday().String() + "s",
		outsideDates: "is not available on " + s.begins.Long(), tooFewSeats: "does not have enough seats",
		unconfirmed: "needs to confirm that their offer is still available", ownTeam: "is this person’s manager, supervisor or lead",
		alreadyTried: "has already been asked", away: "is away", busy: "is fully booked at that time",
		askedEnough: "has already had the maximum of 3 requests in 14 days",
	}[s.obstacleTo(o)]
}
