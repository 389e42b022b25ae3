package nights

import (
	"context"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// Hotels is the nights that guests have slept in hotels, whoever paid. They are never nights provided, or rent. The
// figures are exact, so no shared report may have them.
type Hotels struct {
	Nights   int
	Cost     core.Pence
	Unpriced int // of the nights; Cost leaves them out

	// These stays outside Settle are not counted, although they may have been in a hotel.
	Unreadable int // the reader cannot open their details
	NoKind     int // nobody has said what the place is
}

// HotelSource is the store.
type HotelSource interface {
	// HotelNights uses the filter's dates and the guests' organisation.
	HotelNights(context.Context, Filter) (Hotels, error)
}

// AdmitsGuestsOf reports whether the filter covers the guests of an organisation.
func (f Filter) AdmitsGuestsOf(sys *core.System, org string) bool {
	follow := follower{sys: sys, f: f, to: map[string]string{}}
	return f.GuestOrg == "" || f.GuestOrg == follow.org(org)
}

// Before returns the nights that the filter asks for, and that began before a day.
func (f Filter) Before(day core.Date) core.Range {
	return f.window().Clip(core.Range{From: core.MinDate, To: day})
}

// Words gives the figures and what they leave out. It is empty if there is nothing to say.
func (h Hotels) Words() string {
	if h.Nights == 0 {
		return h.LeftOut()
	}
	cost := " They cost " + h.Cost.String() + ", whoever paid."
	if h.Unpriced == h.Nights {
		cost = ""
	}
	return strings.TrimSpace("Guests also spent " + plural.Of(h.Nights, "night") + " in hotels." + cost + " " + h.LeftOut())
}

// LeftOut says what the figures may be missing. It is empty if they are complete.
func (h Hotels) LeftOut() string {
	var all []string
	if h.Unpriced > 0 {
		all = append(all, plural.Count(h.Unpriced, "hotel night has", "hotel nights have")+" no price recorded.")
	}
	if h.Unreadable > 0 {
		all = append(all, "Hotel figures leave out "+plural.Of(h.Unreadable, "stay")+" outside Settle whose details cannot be opened on this computer.")
	}
	if h.NoKind > 0 {
		all = append(all, "Hotel figures leave out "+plural.Of(h.NoKind, "stay")+" outside Settle with no type of place recorded.")
	}
	return strings.Join(all, " ")
}
