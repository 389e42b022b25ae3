package match

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"sync"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

const never core.Instant = math.MaxInt64

// Need is one kind of help for one person.
type Need struct {
	Arrival core.ID // or a colleague
	Kind    core.OfferKind
	At      core.Instant // of one-off help; a pickup is always at the landing
}

const pairingsAreVisible = "Every lead and coordinator can see who is matched with a volunteer. " +
	"This could reveal information about someone’s faith or health. " +
	"List this help in the Directory instead, so that people can get in touch themselves."

// Kinds returns the kinds of help that Settle suggests volunteers for. "Something else" is left out because it may be
// confidential, such as counselling.
func Kinds() []core.OfferKind {
	return slices.DeleteFunc(core.OfferKinds(), func(k core.OfferKind) bool { return checkKind(k) != nil })
}

func checkKind(kind core.OfferKind) error {
	switch kind {
	case core.OfferWorship:
		return core.Errorf(core.Refused, "Settle does not match people with volunteers for help with places "+
			"of worship. %s", pairingsAreVisible)
	case core.OfferOther:
		return core.Errorf(core.Refused, "Settle cannot suggest volunteers for “Something else”. "+
			"Choose a volunteer from the list of offers instead.")
	}
	return nil
}

// seeker is a person with one need.
type seeker struct {
	*core.Arrival
	known    volunteers.MatchFacts
	name     string
	wish     string // about a volunteer
	kind     core.OfferKind
	at, now  core.Instant
	pairings []pairing // of this kind
	avoided  []core.ID // see [roster.avoidedBy]
	unsuited []core.ID // volunteers whose match was cancelled as unsuitable
	wanted   volunteers.Commitment
	begins   core.Date // zero for one-off help without a time
	today    core.Date

	team        [][]string     // the words of their own name, and of those responsible for them
	answers     func() answers // decrypted when they first matter
	timeAssumed bool
	site        string
	work, room  point
}

// answers is what matching uses of someone's questionnaire.
type answers struct{ byLanguage, byOrigin, wantsPickup bool }

func (r *roster) answersOf(a *core.Arrival) answers {
	given, err := volunteers.AnswersOf(a, r.Opened)
	r.succeeded(err)
	return answers{
		byLanguage: given.MatchesBy(guests.MatchByLanguage), byOrigin: given.MatchesBy(guests.MatchByOrigin),
		wantsPickup: slices.Contains(given.Help(), core.OfferPickup.String()),
	}
}

func (r *roster) seekerFor(n Need) (*seeker, error) {
	a, err := r.Arrival(n.Arrival)
	switch {
	case err != nil:
		return nil, err
	case !r.mayActFor(a.Facts.Org):
		return nil, core.Errorf(core.NotAllowed,
			"Only a recruitment lead at %s or a coordinator can find volunteers for this person.", r.ref.OrganisationName(a.Facts.Org))
	}
	return r.newSeeker(a, n.Kind, n.At), checkKind(n.Kind)
}

func (r *roster) newSeeker(a *core.Arrival, kind core.OfferKind, at core.Instant) *seeker {
	known, err := volunteers.BriefMatchFactsOf(a, r.Opened)
	r.succeeded(err)
	if kind == core.OfferPickup {
		at = a.Facts.At
	} else if !kind.OneOff() {
		at = 0
	}
	s := &seeker{
		Arrival: a, known: known, kind: kind, at: at, now: r.now, today: r.today, wanted: volunteers.CommitmentFor(a, kind, at, r.now),
		name: cmp.Or(fullName(known.Personal), a.Facts.Alias()), wish: known.Personal.VolunteerWish(),
		answers: sync.OnceValue(func() answers { return r.answersOf(a) }), avoided: r.avoidedBy(a.ID),
	}
	for _, p := range r.pairingsOf(a.ID) {
		if p.offer.Facts.Kind == kind {
			s.pairings = append(s.pairings, p)
		}
		if p.State == core.PairingWithdrawn && p.Reason == core.ReasonNotSuitable {
			s.unsuited = append(s.unsuited, r.volunteer(p.offer.Facts.Volunteer).Person)
		}
	}
	if !s.wanted.Span.From.IsZero() {
		s.begins = s.wanted.Span.From.Date()
	}
	if kind == core.OfferPickup {
		s.wanted.Seats, s.wanted.Flight = known.Facts.Needs.Heads(1), known.Personal.Flight
		s.timeAssumed = core.MayLackTime(at)
	}
	if a.Resident || a.Facts.At < s.now { // they may be a volunteer themselves
		s.team = append(s.team, nameWords(s.name))
	}
	for role, member := range known.Team {
		if member.Name != "" && core.TeamRole(role) != core.TeamPastoral {
			s.team = append(s.team, nameWords(member.Name))
		}
	}
	r.locate(s)
	return s
}

func fullName(p core.Personal) string { return strings.TrimSpace(p.Given + " " + p.Family) }

func (r *roster) locate(s *seeker) {
	place := [2]string{s.Facts.Site, s.Facts.Org}
	if _, known := r.workplaces[place]; !known {
		work := rooms.Workplace(r.ref, s.Facts.Site, s.Facts.Org)
		r.workplaces[place] = point{work.Lat, work.Lon}
	}
	s.site, s.work = s.Facts.Site, r.workplaces[place]
	if room, err := guests.RoomOf(r, s.ID, max(s.Facts.Wanted().From, r.today)); r.succeeded(err) && room != nil {
		s.room.lat, s.room.lon, _ = r.ref.OutcodePosition(room.Facts.Outcode)
	}
}

func (s *seeker) askOf(o *offer) ask { return ask{offer: o.ID, arrival: s.ID, at: s.at, sent: s.now} }

// latest is the last moment at which one-off help can begin.
func (s *seeker) latest() core.Instant { return s.kind.Latest(s.at) }

// mayBeInTheAir reports whether one-off help is on the day of a landing whose time is not known.
func (s *seeker) mayBeInTheAir() bool {
	return !s.at.IsZero() && !s.Resident && !s.InUK() && core.MayLackTime(s.Facts.At) && s.at.Date() == s.Facts.At.Date()
}

// neededBy is the day near which turns get shorter. Ongoing help can start late, so it has none.
func neededBy(at core.Instant) core.Date {
	if at.IsZero() {
		return core.MaxDate
	}
	return at.Date()
}

// whyNotNeeded is empty while the person could use this help.
func (s *seeker) whyNotNeeded() string {
	pickup, buddy := s.kind == core.OfferPickup, s.kind == core.OfferBuddy
	switch {
	case s.Closed:
		return "Their record is closed"
	case pickup && s.InUK():
		return "They are already in the UK"
	case pickup && (s.Resident || s.latest() <= s.now):
		return "They have already arrived"
	case pickup && s.ArrangedFor(core.GapPickup):
		return "Their pickup has been arranged outside Settle"
	case !s.at.IsZero() && s.latest() <= s.now:
		return "The time for this help has passed"
	case s.needsNewTime() && s.InUK():
		return "They are not expected until " + s.Facts.At.Date().Long()
	case s.needsNewTime():
		return "They do not land until " + core.LandingInFull(s.Facts.At)
	case buddy && s.known.Answers.Buddy == core.WishNo:
		return "They said they do not want a buddy"
	}
	return ""
}

// needsNewTime reports whether one-off help would come before the landing.
func (s *seeker) needsNewTime() bool {
	return !s.Closed && s.now < s.at && s.at < core.LandsFrom(s.Facts.At) && s.kind != core.OfferKit
}

// whyNotAskable is empty if this computer can send a useful request.
func (r *roster) whyNotAskable(s *seeker) string {
	switch {
	case s.kind == core.OfferPickup && s.Facts.Airport == "":
		return "Their airport has not been recorded"
	case !s.known.Readable:
		return "Only recruitment leads at " + r.ref.OrganisationName(s.Facts.Org) + " can see this person’s details and ask a " +
			"volunteer to help them"
	}
	return ""
}

// isOutdated reports whether a request was for an earlier flight.
func (s *seeker) isOutdated(p pairing) bool {
	return s.kind == core.OfferPickup && volunteers.IsPickupOutdated(s.Arrival, p.Pairing)
}

// inState returns the seeker's pairings in a state, leaving out earlier flights and volunteers who cannot be counted on.
func (r *roster) inState(s *seeker, state core.PairingState) []pairing {
	return slices.DeleteFunc(slices.Clone(s.pairings), func(p pairing) bool {
		missed := state == core.PairingAccepted && !p.Facts.At.IsZero() && s.kind.Latest(p.Facts.At) < r.now && s.latest() > r.now
		return p.StateAt(r.now) != state || missed || s.isOutdated(p) || r.System().HasLeft(p.offer.Facts.Volunteer, 0) ||
			!r.canCountOn(p)
	})
}

func (r *roster) canCountOn(p pairing) bool {
	can, err := volunteers.CanBeCountedOn(r, p.offer, p.Pairing)
	return !r.succeeded(err) || can
}

// point is a position in degrees. Zero is unknown.
type point struct{ lat, lon float64 }

// nearestKM treats England as flat, which is close enough for postcode districts. It is infinite if either is unknown.
func (p point) nearestKM(places []point) float64 {
	const kmPerDegreeNorth, kmPerDegreeEast = 111.2, 67.7
	least := math.Inf(1)
	for _, q := range places {
		if north, east := (p.lat-q.lat)*kmPerDegreeNorth, (p.lon-q.lon)*kmPerDegreeEast; p != (point{}) {
			least = min(least, north*north+east*east)
		}
	}
	return math.Sqrt(least)
}
