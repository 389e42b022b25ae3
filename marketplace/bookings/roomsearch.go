package bookings

import (
	"cmp"
	"context"
	"math/bits"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// Find a room and the chart of bookings share where to look for a guest's room, the order of the results, and why a room
// is not among them.

const (
	// UsualKM is how far to look unless the user chooses otherwise: about half an hour by bus.
	UsualKM = 20
	// MostRooms is how many results are listed.
	MostRooms = 500
)

// Source explains a search. The store is one.
type Source interface {
	RoomChoice(ctx context.Context, s core.RoomSearch) (Choice, error)
}

// Choice is the rooms that a search found, and the live rooms that it did not.
type Choice struct {
	Hits   []RoomHit
	Misses map[core.ID]Miss
}

// Site returns the guest's workplace or, if their import named only the trust, its first site.
func Site(ref *assets.Reference, guest *guests.ArrivalRow) string {
	if sites := ref.SitesOf(guest.Org); guest.Site == "" && len(sites) > 0 {
		return sites[0].Code
	}
	return guest.Site
}

// For returns the search that Find a room starts with for a guest.
func For(ref *assets.Reference, guest *guests.ArrivalRow, nights core.Range) core.RoomSearch {
	s := core.RoomSearch{
		For: []core.ID{guest.Arrival}, Dates: nights, Guests: guest.Needs.Heads(1), MaxWeek: guest.Budget,
		ShortNotice: true, Limit: MostRooms,
	}
	near := cmp.Or(Site(ref, guest), guest.Airport)
	if places := ref.FindPlace(near); near != "" && len(places) > 0 {
		s.Near, s.Lat, s.Lon, s.WithinKM = true, places[0].Lat, places[0].Lon, UsualKM
		s.Workplace = places[0].Code
	}
	return s
}

// Sort puts first the rooms that are most likely to suit someone with these needs. It reports whether any moved.
func Sort(hits []RoomHit, needs core.Needs) (moved bool) {
	doubt := func(h *RoomHit) int {
		return h.Findings.Doubt() + bits.OnesCount16(uint16(needs.Unsaid(h.Facts())))
	}
	compare := func(a, b RoomHit) int {
		return cmp.Or(tier(a.Findings)-tier(b.Findings), doubt(&a)-doubt(&b))
	}
	if slices.IsSortedFunc(hits, compare) {
		return false
	}
	slices.SortStableFunc(hits, compare)
	return true
}

// tier is lowest for approved hosts. Only an unsuitable room comes after one whose host must be phoned first.
func tier(found rooms.Findings) int {
	switch {
	case found.Has(rooms.NeverSuggest &^ rooms.Barred):
		return 3
	case found.Has(rooms.TooSoon | rooms.Untold):
		return 2
	case found.Has(rooms.Unapproved):
		return 1
	}
	return 0
}

// Verb names what the user can do with a room.
func Verb(h *RoomHit) string {
	if h.LeadAnswers {
		return "Book"
	}
	return "Request"
}
