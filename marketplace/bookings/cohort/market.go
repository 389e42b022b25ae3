package cohort

import (
	"math"
	"math/bits"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/internal/assign"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// Market is who needs a bed and what is free, at one moment.
type Market struct {
	Now        core.Instant
	People     []Person // in the order of their landings
	Rooms      []Room
	Unapproved []Room                  // left out of Rooms, because approval is required
	Dormant    []Room                  // left out of Rooms, because they are paused or have lapsed
	Homes      map[core.ID]assign.Home // without their Rooms
}

// Person is an arrival who lacks a bed.
type Person struct {
	guests.ArrivalRow
	Stay    core.Range
	Missing []core.Range // nights to come for which no host is being asked
	Work    assets.Place // zero where it is not known
	Mine    bool         // this person may ask for them
	Sealed  bool         // their needs cannot be read here
	Moved   bool         // they have a bed for the dates of an earlier flight
}

// Room is a room that can be requested.
type Room struct {
	*core.Room
	Title     string
	Free      []core.Range
	Empty     []core.Range // what Free would be without a notice period, if the host has one
	Household rooms.HouseholdNotes
	// OverLocalCap is set if only an unconfirmed rental area, which does not fit the postcode, allows the rent.
	OverLocalCap bool
	AwayUntil    core.Date    // see [core.Room.HostAwayUntil]
	DaysAway     []core.Range // see [volunteers.DaysAwayOf]
	Unapproved   string       // see [command.Clearance]
	Warning      string       // see [bookings.RoomHit]
	Avoided      []core.ID    // see [bookings.Placement]
	MaybeTaken   []core.Range // see [core.Room.MayShareBedWith]
}

// certainlyFree leaves out the nights that another listing of the same bed may have.
func (r *Room) certainlyFree() (nights []core.Range) {
	for _, free := range r.Free {
		nights = append(nights, free.Without(r.MaybeTaken...)...)
	}
	return nights
}

// UsualKM is how far from work rooms are sought unless the lead says otherwise.
const UsualKM = 25

// Choice is whom to place, and how. Zero fields do not restrict.
type Choice struct {
	Arrivals   []core.ID
	Counted    bool      // a task counted the Arrivals, so the lead has not chosen each one
	From, To   core.Date // of the landing, To exclusive
	Org, Group string
	WithinKM   float64
	MaxWeek    core.Pence
	ExtraRent  core.Pence // allowed on top of MaxWeek and of each budget

	Pins     []Pin
	Together [][]core.ID              // who share a room
	Near     map[core.ID]assets.Place // a second place to be near
}

// Pin is a room that the lead has chosen for somebody. Limits of distance and rent do not apply to it.
type Pin struct {
	Arrival, Room core.ID
	Nights        core.Range // zero for the first run of nights that they lack
}

func (c *Choice) takes(p *Person) bool {
	lands := p.At.Date()
	return p.Mine && (len(c.Arrivals) == 0 || slices.Contains(c.Arrivals, p.Arrival)) && lands >= c.From && (c.To.IsZero() || lands < c.To) &&
		(c.Org == "" || c.Org == p.Org) && (c.Group == "" || c.Group == p.Group)
}

// What counts against a room beside its rent, in pence a week.
const (
	penceAKM       = 400
	penceASecondKM = 200
	penceUnsaid    = 4000 // for each need that another listing promises to meet and this one does not
	penceWarned    = 2000 // less than a need, because nobody has looked into the warning yet
	penceUnready   = 7500 // for having no address, and for having no approved host, if another room has one
)

// party is people who need one room for a run of nights.
type party struct {
	people []*Person
	nights core.Range
	guests bookings.Party
	most   core.Pence // rent; zero for any
	within float64
	near   assets.Place
	chosen bool
	pin    core.ID
	held   string  // why they are left out
	beside core.ID // the room that they have for the rest of their stay, if these are the few nights that it lacks
}

func (p *party) heads() int { return p.guests.Needs.Heads(len(p.people)) }

func (p *party) stay() assign.Stay {
	return assign.Stay{From: int(p.nights.From), To: int(p.nights.To), People: len(p.people)}
}

// obstacle is the first rule that keeps a party out of a room.
type obstacle int

const (
	tooFar obstacle = iota
	tooSmall
	unsuitable
	tooDear
	hostAway
	refused
	wrongLength
	notFree
	noObstacle
)

// leeway relaxes rules, to find out what would help.
type leeway struct {
	km          float64
	rent        core.Pence
	heads       int
	anyLength   bool
	late, early core.Date // nights spent elsewhere
}

// checked leaves out what chose the market's rooms and their vacancies, and the other lodgers, whom the plan counts.
const checked = (rooms.LevelRefuse | rooms.LevelNeverSuggest) &^
	(rooms.ClearanceFindings | rooms.ListingFindings | rooms.FirstNightPast | rooms.TooSoon | rooms.CalendarFindings | rooms.AskedByOthers | rooms.HomeFull)

// leadsChoice keeps a room out of a proposal, but not out of the other rooms that a lead is offered.
const leadsChoice = rooms.WomenOnly | rooms.JustDeclined

// obstacle ranks the findings among the lead's own limits, so that the rooms that came closest can be named.
func (m *Market) obstacle(p *party, r *Room, km float64) obstacle {
	var l leeway
	if p.isTooFar(km, &l) {
		return tooFar
	}
	return m.obstacleIn(m.placementOf(p), p, r, &l)
}

func (p *party) isTooFar(km float64, l *leeway) bool { return p.within > 0 && km > p.within+l.km }

func (m *Market) placementOf(p *party) *bookings.Placement {
	return &bookings.Placement{Party: p.guests, Nights: p.nights, Now: m.Now}
}

// obstacleIn is for a room that is near enough. It reuses the party's placement, because this is the innermost loop.
func (m *Market) obstacleIn(placement *bookings.Placement, p *party, r *Room, l *leeway) obstacle {
	placement.Room, placement.Avoided, placement.AwayUntil, placement.MaybeTaken = r.Room, r.Avoided, r.AwayUntil, r.MaybeTaken
	placement.Household.Pets = r.Household.Pets
	if len(p.people) > 1 { // every home takes one lodger
		placement.LodgerLimit = m.Homes[r.Facts.Home].Limit
	}
	const size, length = rooms.TooMany | rooms.FamilyTooLarge, rooms.TooShort | rooms.TooLong
	excused := (rooms.HostAway | leadsChoice).If(p.pin == r.ID) | length.If(l.anyLength) |
		size.If(l.heads > 0 && p.heads() <= max(r.Facts.Guests, 1)+l.heads)
	switch found := placement.Check(checked &^ excused); {
	case found.Has(size | rooms.HomeTooSmall):
		return tooSmall
	case found.Has(rooms.MismatchFindings):
		return unsuitable
	case p.most > 0 && r.Week > p.most+l.rent:
		return tooDear
	case found.Has(rooms.HostAway):
		return hostAway
	case found == rooms.MaybeSameBed:
		return notFree
	case found&^length != 0:
		return refused
	case found != 0:
		return wrongLength
	case p.beside == r.ID && !l.anyLength, // a second booking would get round its longest stay
		!slices.ContainsFunc(r.Free, func(free core.Range) bool { return free.From <= p.nights.From && p.nights.To <= free.To }):
		return notFree
	}
	return noObstacle
}

// cost returns what counts against a room. A need of health weighs as much as four others, and more than being unready.
func (t *taste) cost(r *Room, km float64) (cost, unsaid int64) {
	effort := rooms.CommuteTo(r.Room, t.work.Code).Effort(km)
	cost = max(0, int64(r.Week)+int64(math.Round(penceAKM*effort+penceASecondKM*max(distance(t.near, r), 0))))
	needs := 0
	if t.needs != 0 {
		open := t.needs.Unsaid(&r.Facts)
		needs = bits.OnesCount16(uint16(open)) + 3*bits.OnesCount16(uint16(open&guests.NeedsOfHealth))
		placement := bookings.Placement{Room: r.Room, Party: bookings.Party{Needs: t.needs}}
		if placement.Check(rooms.AskKitchen) != 0 {
			needs++
		}
	}
	if r.Warning != "" {
		unsaid = penceWarned
	}
	return cost, unsaid + int64(penceUnsaid*(needs+r.doubts(t.wary))+penceUnready*r.unready())
}

// doubts weighs what the listing says in words, as a number of needs. wary is [bookings.Party.MayMindPets].
func (r *Room) doubts(wary bool) (needs int) {
	const serious = 4
	if r.Household.Availability != "" {
		needs += serious
	}
	if wary && r.Household.Pets != "" {
		needs += serious
	}
	if wary && !r.Facts.Features.Has(core.NoPets) {
		needs++
	}
	return needs
}

// unready counts what must be put right before a guest can be sent to the room.
func (r *Room) unready() (n int) {
	if r.Facts.Lacks().Address {
		n++
	}
	if r.Unapproved != "" {
		n++
	}
	return n
}

// distance is -1 from a place that is not known.
func distance(from assets.Place, r *Room) float64 {
	if from.Code == "" {
		return -1
	}
	return rooms.DistanceKM(r.Facts.Cell, from.Lat, from.Lon)
}

// parties is everybody's missing nights, chosen or not. Who share a room are one party for the nights that either lacks.
func (m *Market) parties(c *Choice) (all []party, unmet []string) {
	byID, grouped := map[core.ID]*Person{}, map[*Person][]*Person{}
	for i := range m.People {
		byID[m.People[i].Arrival] = &m.People[i]
	}
	for _, ids := range c.Together {
		var group []*Person
		for _, id := range ids {
			if p := byID[id]; p != nil && grouped[p] == nil && !slices.Contains(group, p) {
				group = append(group, p)
			}
		}
		if len(group) == 0 {
			continue
		}
		if len(group) < len(ids) || slices.ContainsFunc(group, func(p *Person) bool {
			return p.Org != group[0].Org || !p.Stay.Overlaps(group[0].Stay) || p.Missing[0] != core.Range{From: max(p.Stay.From, m.Now.Date()), To: p.Stay.To}
		}) {
			unmet = append(unmet, names(group)+" cannot share a room. People can only share if they work at the same trust "+
				"and their stays overlap. They must not already have a bed.")
			continue
		}
		for _, p := range group {
			grouped[p] = group
		}
	}
	for i := range m.People {
		first := &m.People[i]
		people := grouped[first]
		if people == nil {
			people = []*Person{first}
		}
		if people[0] == first {
			all = append(all, c.partiesOf(people)...)
		}
	}
	return all, unmet
}

func isTraceable(p *Person) bool { return p.Traceable }

// partiesOf returns one party for each pin of some people, and one for each run of nights that is left.
func (c *Choice) partiesOf(people []*Person) (all []party) {
	first := people[0]
	p := party{people: people, within: c.WithinKM, near: c.Near[first.Arrival], chosen: slices.ContainsFunc(people, c.takes)}
	missing := slices.Clone(first.Missing)
	var rows []*guests.ArrivalRow
	for _, x := range people {
		rows, p.most = append(rows, &x.ArrivalRow), p.most+x.Budget
		missing[0] = core.Range{From: min(missing[0].From, x.Missing[0].From), To: max(missing[0].To, x.Missing[0].To)}
	}
	if slices.ContainsFunc(people, func(x *Person) bool { return x.Budget == 0 }) || c.MaxWeek > 0 && c.MaxWeek < p.most {
		p.most = c.MaxWeek
	}
	if p.most > 0 {
		p.most += c.ExtraRent
	}
	p.guests = bookings.PartyOf(rows...)
	for _, x := range people {
		p.guests.Workplaces = append(p.guests.Workplaces, x.Work)
	}
	switch {
	case slices.ContainsFunc(people, isTraceable):
		p.held = "A booking could be traced by someone who must be kept away from them. See their task on the Home page"
	case first.Moved && (c.Counted || len(c.Arrivals) == 0):
		p.held = "They already have a booking for different dates. Ask that host to change the dates first"
	case first.Work.Code == "" && c.WithinKM > 0:
		p.held = "Their workplace is not recorded. Add it, or remove the distance limit"
	}
	for n, run := range missing {
		var pinned []core.Range
		var room core.ID
		for _, pin := range c.Pins {
			if pin.Nights == (core.Range{}) && n == 0 {
				pin.Nights = run
			}
			theirs := slices.ContainsFunc(people, func(x *Person) bool { return x.Arrival == pin.Arrival })
			if p.chosen && theirs && pin.Nights.Nights() > 0 && run.Clip(pin.Nights) == pin.Nights && !slices.ContainsFunc(pinned, pin.Nights.Overlaps) {
				leg := p
				leg.nights, leg.pin, leg.held = pin.Nights, pin.Room, ""
				all, pinned, room = append(all, leg), append(pinned, pin.Nights), pin.Room
			}
		}
		for _, p.nights = range run.Without(pinned...) {
			rest := p
			if p.nights.Nights() <= fewNights {
				rest.beside = room
			}
			all = append(all, rest)
		}
	}
	return all
}
