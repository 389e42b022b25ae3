package listing

import (
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Stay is the nights, place and optional arrival of a search. Screens pass it in their routes. Zero fields are unset.
type Stay struct {
	Arrival core.ID
	Dates   core.Range
	Near    string  // the Code of an assets.Place
	Instead core.ID // the booking that a request would replace
}

// StayOf reads a stay from a route and ignores malformed values.
func StayOf(r ui.Route) Stay {
	s := Stay{Arrival: r.GetID("arrival"), Near: r.Get("near"), Instead: r.GetID("instead")}
	from, err := core.ParseDate(r.Get("arrive"))
	if err == nil {
		s.Dates.From = from
	}
	to, err := core.ParseDate(r.Get("leave"))
	if err == nil {
		s.Dates.To = to
	}
	return s
}

// On returns the route with the stay in it.
func (s Stay) On(r ui.Route) ui.Route {
	return r.SetID("arrival", s.Arrival).SetID("instead", s.Instead).
		Set("arrive", s.Dates.From.String()).Set("leave", s.Dates.To.String()).Set("near", s.Near)
}

// Whole reports whether both dates are set and span at least one night.
func (s Stay) Whole() bool { return s.Dates.Valid() }

// StayFor returns the stay that an arrival needs: from the day on which they land for as many nights as they want, near
// where they will work, or else near where they land.
func StayFor(a guests.ArrivalRow) Stay {
	s := Stay{Arrival: a.Arrival, Near: a.Site}
	if s.Near == "" {
		s.Near = a.Airport
	}
	if !a.At.IsZero() {
		s.Dates = guests.NightsToSearch(a.At, a.Nights)
	}
	return s
}

// StillNeeded is [StayFor] without the nights that have passed.
func StillNeeded(a guests.ArrivalRow, now time.Time) Stay {
	s := StayFor(a)
	if s.Whole() {
		s.Dates = (&command.Gap{Nights: s.Dates}).Ahead(core.DateOf(now))
	}
	return s
}

// Place returns the best match for a text, or false.
func Place(ref *assets.Reference, near string) (place assets.Place, ok bool) {
	if near == "" {
		return assets.Place{}, false
	}
	found := ref.FindPlace(near)
	if len(found) == 0 {
		return assets.Place{}, false
	}
	return found[0], true
}

// PlaceName returns what people call a place: the name of a hospital or an airport, "GU2, Guildford" for an outcode.
func PlaceName(p assets.Place) string {
	switch {
	case p.Kind == assets.PlaceOutcode && p.Name != "":
		return p.Code + ", " + p.Name
	case p.Name == "":
		return p.Code
	}
	return p.Name
}
