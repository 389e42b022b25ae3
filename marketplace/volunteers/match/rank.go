package match

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// What counts for and against a volunteer.
const (
	pointsSameTrip     = 150 // more than all the rest, so that one flight needs few cars
	pointsApprovedTrip = 400 // as well, so that their seats are filled first
	pointsLanguage     = 40
	pointsAbroad       = 25
	pointsSameRole     = 20
	pointsSameSite     = 15
	pointsSameOrg      = 5
	pointsWithin5KM    = 15
	pointsWithin10KM   = 5
	pointsAcceptedLast = 5
	pointsFull         = -30 // in proportion to the places taken
	pointsEachAsk      = -10
	pointsUnconfirmed  = -200 // more than any merits make up for, so that they are asked last
)

// unapprovedHandicap is more than any difference in points, so that approved volunteers come first. It only affects the
// order, because scripts read the points.
const unapprovedHandicap = 600

// Candidate is a volunteer who could be asked.
type Candidate struct {
	Offer, Person core.ID
	Name          string
	Points        int
	Reasons       []string
	Unapproved    string // see [command.Clearance]
	Warned        bool   // the first Reasons are open incidents or unhappy answers
	Title, Note   string // of the offer, if the volunteer wrote any
}

// Ranking is who could help with a need, the best first.
type Ranking struct {
	Name       string // of the person in need
	Candidates []Candidate
	Why        string // if there are none
	Caution    string // why [AskInTurn] would refuse, if it would
	Wish       string // what the person would like in a volunteer, which the order ignores
}

// Rank lists the volunteers who could be asked now.
func Rank(v command.View, n Need) (Ranking, error) {
	return withRoster(v, func(r *roster) (ranking Ranking, _ error) {
		s, err := r.seekerFor(n)
		if err != nil {
			return ranking, err
		}
		ranking.Name, ranking.Caution, ranking.Wish = s.name, r.whyNotNow(s), s.wish
		for _, o := range onePerVolunteer(r.rankOptions(s), -1) {
			ranking.Candidates = append(ranking.Candidates, r.describeCandidate(s, o.offer))
		}
		if len(ranking.Candidates) == 0 {
			ranking.Why, _ = r.explainShortage(s)
		}
		return ranking, nil
	})
}

// option is an offer that suits a seeker.
type option struct {
	*offer
	points int
	lot    uint64
}

// rankOptions breaks ties by a lot that is the same on every computer and differs from person to person.
func (r *roster) rankOptions(s *seeker) []option {
	offers := r.offersOf(s.kind)
	all := make([]option, 0, len(offers))
	for _, o := range offers {
		if s.obstacleTo(o) == volunteers.None {
			lot := (binary.BigEndian.Uint64(s.ID[:]) | 1) * binary.BigEndian.Uint64(o.ID[:])
			points := s.meritsOf(o).points()
			if !o.isApproved() {
				points -= unapprovedHandicap
			}
			all = append(all, option{o, points, lot})
		}
	}
	r.sorter.sort(all)
	return all
}

func (o *offer) isApproved() bool { return o.clearance.Unapproved == "" }

// onePerVolunteer returns the first offer of each volunteer, up to most of them, or all for -1.
func onePerVolunteer(options []option, most int) (kept []option) {
	seen := map[*volunteer]bool{}
	for _, o := range options {
		if len(kept) == most {
			break
		}
		if !seen[o.by] {
			kept, seen[o.by] = append(kept, o), true
		}
	}
	return kept
}

// merits is what can be said about a volunteer for one seeker. Points and reasons both come from it.
type merits struct {
	language                                                    string
	sameTrip, abroad, sameRole, sameSite, sameOrg, acceptedLast bool
	approvedTrip, unconfirmed                                   bool
	km                                                          float64
	supporting, places, asks                                    int
}

func (s *seeker) meritsOf(o *offer) merits {
	w, local := o.by, !s.isCareerHelp()
	m := merits{
		abroad: w.FromAbroad && s.answers().byOrigin, sameRole: w.Group == s.Facts.Group && w.Group != assets.OtherStaff,
		sameSite: local && w.Site != "" && w.Site == s.site, acceptedLast: w.acceptedLast,
		km: cmp.Or(s.room, s.work).nearestKM(o.places), places: cmp.Or(w.Limit, o.Means), asks: countAsks(w.asks),
	}
	m.sameOrg = local && !m.sameSite && o.Facts.Org == s.Facts.Org
	for _, code := range s.known.Facts.Languages {
		speaks := func(x *core.Offer) bool { return slices.Contains(x.Facts.Languages, code) }
		if code != command.English && s.answers().byLanguage && slices.ContainsFunc(w.Offers, speaks) {
			m.language = cmp.Or(m.language, code)
		}
	}
	var counted []volunteers.Commitment
	for _, c := range w.Commitments {
		m.sameTrip = m.sameTrip || c.Offer == o.ID && s.travelsWith(&c)
		if c.Accepted && (w.Limit > 0 || c.Offer == o.ID) {
			counted = append(counted, c)
		}
	}
	m.unconfirmed = s.today > o.HeardOn()+core.OfferLasts // its state may be full, from matches that are over
	m.approvedTrip = m.sameTrip && o.isApproved()
	m.supporting = volunteers.MostPeople(counted, s.wanted.Span)
	return m
}

func (m merits) points() int {
	given := func(applies bool, points int) int {
		if applies {
			return points
		}
		return 0
	}
	return given(m.sameTrip, pointsSameTrip) + given(m.language != "", pointsLanguage) + given(m.abroad, pointsAbroad) +
		given(m.sameRole, pointsSameRole) + given(m.sameSite, pointsSameSite) + given(m.sameOrg, pointsSameOrg) +
		max(given(m.km < 5, pointsWithin5KM), given(m.km < 10, pointsWithin10KM)) + given(m.acceptedLast, pointsAcceptedLast) +
		given(m.unconfirmed && !m.sameTrip, pointsUnconfirmed) +
		given(m.approvedTrip, pointsApprovedTrip) + pointsFull*m.supporting/m.places + pointsEachAsk*m.asks
}

func (r *roster) describeCandidate(s *seeker, o *offer) Candidate {
	m, pickup := s.meritsOf(o), s.kind == core.OfferPickup
	c := Candidate{Offer: o.ID, Person: o.by.Person, Name: o.by.name, Points: m.points(), Unapproved: o.clearance.Unapproved}
	c.Title, c.Note = r.ownWords(o)
	warnings, err := safety.WarningsAbout(r.View, core.ID{}, o.by.Person)
	c.Warned = r.succeeded(err) && len(warnings) > 0
	for _, w := range warnings {
		c.Reasons = append(c.Reasons, w.Title)
	}
	add := func(applies bool, reason string) {
		if applies {
			c.Reasons = append(c.Reasons, reason)
		}
	}
	from := "the person’s workplace"
	if s.room != (point{}) {
		from = "the person’s room"
	}
	add(s.mayBeInTheAir(), "Landing time not known")
	add(m.unconfirmed, "Offer not confirmed since "+o.HeardOn().Long())
	add(m.sameTrip, "Already asked to help with the same trip")
	add(m.language != "", "Speaks "+r.ref.LanguageNames(m.language))
	add(m.abroad, "Also moved to the UK")
	add(m.sameRole, "Same staff group")
	add(m.sameSite, "Same workplace")
	add(m.sameOrg, "Same employer")
	add(m.km < 10, "About "+measure.Miles(m.km)+" from "+from)
	add(pickup && len(o.Facts.Airports) > 0, "Offers pickups from "+r.airportName(s))
	add(pickup, "Has "+plural.Of(o.Means, "seat"))
	add(!pickup || m.supporting > 0, fmt.Sprintf("Helping %d now (limit %d)", m.supporting, m.places))
	add(m.acceptedLast, "Accepted their last request")
	add(m.asks > 0, "Received "+plural.Of(m.asks, "request")+" in the last 14 days")
	return c
}

// ownWords leaves out the title that Settle gives to an offer without one.
func (r *roster) ownWords(o *offer) (title, note string) {
	if o.words == nil {
		var err error
		o.words, err = volunteers.OfferWords(o.Offer, r.Text)
		r.succeeded(err)
	}
	if o.words[core.FieldTitle] != o.Facts.Kind.Label() {
		title = o.words[core.FieldTitle]
	}
	return title, o.words[core.FieldOffers]
}
