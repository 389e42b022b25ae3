package find

import (
	"strconv"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// criteria are what the person asks for. Zero fields match everything.
type criteria struct {
	listing.Stay
	within   int // kilometres from the place
	maxWeek  core.Pence
	features core.Features
	bathroom core.Bathroom
	sleeps   int // at least so many; zero for one
}

// anything marks a filter that the user cleared, so that it is not preset again.
const anything = "any"

// criteriaOf reads criteria from a route. It ignores malformed values.
func criteriaOf(r ui.Route) criteria {
	c := criteria{Stay: listing.StayOf(r), within: bookings.UsualSearchKM}
	switch n, err := strconv.Atoi(r.Get("within")); {
	case r.Get("within") == anything:
		c.within = 0
	case err == nil && n > 0 && n <= 1000:
		c.within = n
	}
	if n, err := strconv.ParseInt(r.Get("rent"), 10, 32); err == nil && n > 0 {
		c.maxWeek = core.Pence(n)
	}
	if f, err := core.ParseFeatures(r.Get("with")); err == nil {
		c.features = f
	}
	if n, err := strconv.Atoi(r.Get("sleeps")); err == nil && n <= core.MaxFamily {
		c = c.sleeping(n)
	}
	if r.Get("bathroom") == core.BathroomPrivate.String() {
		c.bathroom = core.BathroomPrivate
	}
	return c
}

// on returns the route with the criteria in it.
func (c criteria) on(r ui.Route) ui.Route {
	r = c.Stay.On(r).Set("within", numberOr(int64(c.within))).Set("rent", numberOr(int64(c.maxWeek)))
	with, bathroom := anything, anything
	if names, err := c.features.MarshalText(); err == nil && c.features != 0 {
		with = string(names)
	}
	if c.bathroom == core.BathroomPrivate {
		bathroom = c.bathroom.String()
	}
	sleeps := ""
	if c.sleeps > 0 {
		sleeps = strconv.Itoa(c.sleeps)
	}
	return r.Set("sleeps", sleeps).Set("with", with).Set("bathroom", bathroom)
}

// sleeping returns the criteria for so many people.
func (c criteria) sleeping(people int) criteria {
	if c.sleeps = 0; people > 1 {
		c.sleeps = people
	}
	return c
}

func numberOr(n int64) string {
	if n == 0 {
		return anything
	}
	return strconv.FormatInt(n, 10)
}

// noted reports whether this page wrote the route's criteria. Other pages pass only the stay.
func noted(r ui.Route) bool { return r.Get("within") != "" }

// presetFrom returns the criteria for an arrival. The route's stay overrides the arrival's.
func (c criteria) presetFrom(a guests.ArrivalRow, r ui.Route, now time.Time) criteria {
	c.Arrival = a.Arrival
	if noted(r) {
		return c
	}
	need := listing.StillNeeded(a, now)
	if said := listing.StayOf(r).Dates; said == (core.Range{}) && need.Dates.Valid() {
		c.Dates = need.Dates
	}
	if r.Get("near") == "" && need.Near != "" {
		c.Near = need.Near
	}
	c.maxWeek = a.Budget
	// Needs are not filters, because a listing that does not mention one may still meet it.
	c.features, c.bathroom = 0, core.BathroomUnknown
	return c.sleeping(a.Needs.Heads(1))
}

// search builds the query. Without both dates it matches any offered room.
func (c criteria) search(ref *assets.Reference, limit int) bookings.RoomSearch {
	s := bookings.RoomSearch{MaxWeek: c.maxWeek, Features: c.features, Bathroom: c.bathroom, Guests: c.sleeps, Limit: limit}
	if !c.Arrival.IsZero() {
		s.For = []core.ID{c.Arrival}
	}
	if c.Whole() {
		s.Dates, s.ShortNotice = c.Dates, true
	}
	if place, ok := listing.Place(ref, c.Near); ok {
		s.Near, s.Lat, s.Lon, s.WithinKM = true, place.Lat, place.Lon, float64(c.within)
		s.Workplace = place.Code
	}
	return s
}

// changed returns the criteria as a search has changed them.
func (c criteria) changed(s bookings.RoomSearch) criteria {
	if c.Whole() {
		c.Dates = s.Dates
	}
	if s.Near {
		c.within = int(s.WithinKM)
	}
	c.maxWeek, c.features, c.bathroom = s.MaxWeek, s.Features, s.Bathroom
	return c.sleeping(s.Guests)
}
