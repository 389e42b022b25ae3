package bookings

import (
	"cmp"
	"context"
	"math/bits"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// Find a room and the chart of bookings share where to look for a guest's room, the order of the results, and why a room
// is not among them.

const (
	// UsualSearchKM is how far to look unless the user chooses otherwise: about half an hour by bus.
	UsualSearchKM = 20
	// MostRoomsListed is how many results are listed.
	MostRoomsListed = 500
)

// RoomChoiceSource explains a search. The store is one.
type RoomChoiceSource interface {
	RoomChoice(ctx context.Context, s RoomSearch) (RoomChoice, error)
}

// RoomChoice is the rooms that a search found, and the live rooms that it did not.
type RoomChoice struct {
	Hits   []RoomHit
	Misses map[core.ID]RoomMiss
}

// SearchSite returns the guest's workplace or, if their import named only the trust, its first site.
func SearchSite(ref *assets.Reference, guest *guests.ArrivalRow) string {
	if sites := ref.SitesOf(guest.Org); guest.Site == "" && len(sites) > 0 {
		return sites[0].Code
	}
	return guest.Site
}

// SearchFor returns the search that Find a room starts with for a guest.
func SearchFor(ref *assets.Reference, guest *guests.ArrivalRow, nights core.Range) RoomSearch {
	s := RoomSearch{
		For: []core.ID{guest.Arrival}, Dates: nights, Guests: guest.Needs.Heads(1), MaxWeek: guest.Budget,
		ShortNotice: true, Limit: MostRoomsListed,
	}
	near := cmp.Or(SearchSite(ref, guest), guest.Airport)
	if places := ref.FindPlace(near); near != "" && len(places) > 0 {
		s.Near, s.Lat, s.Lon, s.WithinKM = true, places[0].Lat, places[0].Lon, UsualSearchKM
		s.Workplace = places[0].Code
	}
	return s
}

// SortHits puts first the rooms that are most likely to suit someone with these needs. It reports whether any moved.
func SortHits(hits []RoomHit, needs core.Needs) (moved bool) {
	doubt := func(h *RoomHit) int {
		return h.Findings.Doubt() + bits.OnesCount16(uint16(needs.Unsaid(h.Facts())))
	}
	compare := func(a, b RoomHit) int {
		return cmp.Or(searchTier(a.Findings)-searchTier(b.Findings), doubt(&a)-doubt(&b))
	}
	if slices.IsSortedFunc(hits, compare) {
		return false
	}
	slices.SortStableFunc(hits, compare)
	return true
}

// searchTier is lowest for approved hosts. Only an unsuitable room comes after one whose host must be phoned first.
func searchTier(found rooms.Findings) int {
	switch {
	case found.Has(rooms.LevelNeverSuggest &^ rooms.Barred):
		return 3
	case found.Has(rooms.TooSoon | rooms.Untold):
		return 2
	case found.Has(rooms.Unapproved):
		return 1
	}
	return 0
}

// RequestVerb names what the user can do with a room.
func RequestVerb(h *RoomHit) string {
	if h.LeadAnswers {
		return "Book"
	}
	return "Request"
}

// RoomMiss is a live room that a search left out.
type RoomMiss struct {
	Findings             rooms.Findings
	Taken                core.Range // for [rooms.Taken], including the days that the host wants between guests
	MinNights, MaxNights int
	Week                 core.Pence
	KM                   float64 // from the search's place, if it has one
}

// WhyNot says in a few words why a search from [SearchFor] left a room out.
func (c RoomChoice) WhyNot(room core.ID, s *RoomSearch) string {
	switch miss, isLive := c.Misses[room]; {
	case miss.Findings.Has(rooms.Taken):
		return whenTaken(miss.Taken, s.Dates)
	case miss.Findings.Has(rooms.Reopening):
		return "another guest may need it"
	case miss.Findings.Has(rooms.FamilyTooLarge):
		return "too small"
	case miss.Findings.Has(rooms.HomeFull):
		return "the home is full"
	case miss.Findings.Has(rooms.TooShort):
		return "minimum " + plural.Of(miss.MinNights, "night")
	case miss.Findings.Has(rooms.TooLong):
		return "maximum " + plural.Of(miss.MaxNights, "night")
	case s.Near && miss.KM > s.WithinKM:
		return "about " + measure.Miles(miss.KM) + " away"
	case s.MaxWeek > 0 && miss.Week > s.MaxWeek:
		return "over their budget"
	case isLive && len(c.Hits) == s.Limit:
		return "not in the first " + plural.Of(s.Limit, "result")
	}
	return "not available"
}

func whenTaken(taken, wanted core.Range) string {
	switch {
	case taken.From > wanted.From:
		return "taken from " + taken.From.Time().Format("2 Jan")
	case taken.To <= wanted.To:
		return "taken until " + taken.To.Time().Format("2 Jan")
	}
	return "taken on these nights"
}
