package bookings

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/measure"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// RoomHit is a room that a search found.
type RoomHit struct {
	Room       core.ID
	Title      string
	Outcode    string
	Area       string
	Week       core.Pence
	CapWeek    core.Pence // of its area under the policy in force
	AvgWeek    core.Pence
	NotCapped  bool      // see Cap.Exempts
	Cell       core.Cell // its position, to a hundredth of a degree
	DistanceKM float64   // from the place to the room's hundredth of a degree; −1 without a place
	Features   core.Features
	Bathroom   core.Bathroom
	Bed        core.Bed
	Supply     core.Supply
	HostOrg    string
	HostName   string
	Pending    bool // guards pending: host to complete
	Photo      core.BlobID
	MinNights  int
	MaxNights  int
	Asked      int // requests that others have sent for any of these nights and that still wait for an answer
	Sleeps     int
	HostAway   bool // see [core.Room.HostAwayUntil]
	Clearance  command.Clearance
	Findings   rooms.Findings // see [Placement.Check]
	Trip       rooms.Trip
	Household  rooms.Notes
	Adults     int // who live in the home
	Children   int

	NoticeDays  int  // that the host asks for
	LeadAnswers bool // the reader answers for the host, and so can book the room instead of only requesting it

	Warning string // in a search for a guest, the open incidents and unhappy answers about its host that the reader may know of
}

// SearchWay is a modified search that finds rooms.
type SearchWay struct {
	Words  string // what changes: "Stay for 28 nights at least, until 7 June 2026"
	Search core.RoomSearch
	Rooms  int // that it finds, up to the search's limit
}

// maxSearchWays is how many ways are offered at once.
const maxSearchWays = 5

// WaysToRooms suggests changes to a search that found nothing. It tries the smallest single changes first: length and
// dates, distance, one condition fewer, rent. If none helps, it combines them. Every suggestion was run with find and
// has results.
func WaysToRooms(ctx context.Context, s core.RoomSearch, find func(context.Context, core.RoomSearch) ([]RoomHit, error)) ([]SearchWay, error) {
	w := &searchWays{ctx: ctx, find: find}
	if s.Dates != (core.Range{}) {
		w.fitLength(s)
		w.shorter(s)
		w.moved(s)
	}
	w.wider(s)
	w.fewer(s)
	w.dearer(s)
	if len(w.all) == 0 {
		w.several(s)
	}
	return w.all[:min(len(w.all), maxSearchWays)], w.err
}

type searchWays struct {
	ctx  context.Context //nolint:containedctx // lives for one call of WaysToRooms
	find func(context.Context, core.RoomSearch) ([]RoomHit, error)
	all  []SearchWay
	err  error
}

// try adds a modified search to the suggestions if it finds rooms.
func (w *searchWays) try(words string, s core.RoomSearch) bool {
	hits := w.ask(s)
	if len(hits) > 0 {
		w.all = append(w.all, SearchWay{words, s, len(hits)})
	}
	return len(hits) > 0
}

func (w *searchWays) ask(s core.RoomSearch) []RoomHit {
	if w.err != nil {
		return nil
	}
	hits, err := w.find(w.ctx, s)
	w.err = err
	return hits
}

// fitLength adjusts the stay to the rooms' minimum or maximum length.
func (w *searchWays) fitLength(s core.RoomSearch) {
	whenever := s
	whenever.Dates = core.Range{}
	var least, most []int
	for _, h := range w.ask(whenever) {
		switch n := s.Dates.Nights(); {
		case h.MinNights > n:
			least = append(least, h.MinNights)
		case h.MaxNights > 0 && h.MaxNights < n:
			most = append(most, -h.MaxNights)
		}
	}
	for _, lengths := range [][]int{least, most} {
		slices.Sort(lengths) // the nearest to what was asked for first
		lengths = slices.Compact(lengths)
		for _, n := range lengths[:min(len(lengths), 3)] {
			words, changed := "Extend the stay to %s, until %s", s
			if n < 0 {
				n, words = -n, "Shorten the stay to %s, until %s"
			}
			changed.Dates.To = s.Dates.From + core.Date(n)
			if changed.Dates.Valid() && w.try(fmt.Sprintf(words, core.Count(n, "night"), changed.Dates.To.Long()), changed) {
				break
			}
		}
	}
}

// shorter makes the stay up to three nights shorter, at the end or at the beginning, whatever finds rooms first.
func (w *searchWays) shorter(s core.RoomSearch) {
	for days := core.Date(1); days <= 3 && int(days) < s.Dates.Nights(); days++ {
		end, start := s, s
		end.Dates.To -= days
		start.Dates.From += days
		earlier := w.try("Leave on "+end.Dates.To.Long(), end)
		later := w.try("Arrive on "+start.Dates.From.Long(), start)
		if earlier || later {
			return
		}
	}
}

// moved postpones the whole stay if no other change of dates helps.
func (w *searchWays) moved(s core.RoomSearch) {
	for _, days := range []core.Date{1, 2, 3, 7, 14, 28} {
		if len(w.all) > 0 {
			return
		}
		later := s
		later.Dates.From += days
		later.Dates.To += days
		w.try(fmt.Sprintf("Move the stay to start on %s", later.Dates.From.Long()), later)
	}
}

// wider tries larger radii.
func (w *searchWays) wider(s core.RoomSearch) {
	if !s.Near || s.WithinKM <= 0 {
		return
	}
	for _, km := range []float64{10, 20, 40, 0} {
		if km != 0 && km <= s.WithinKM {
			continue
		}
		words := "Search any distance"
		if km != 0 {
			words = "Search within " + measure.Miles(km)
		}
		s.WithinKM = km
		if w.try(words, s) {
			return
		}
	}
}

// fewer leaves one condition out.
func (w *searchWays) fewer(s core.RoomSearch) {
	if s.Bathroom != core.BathroomUnknown {
		without := s
		without.Bathroom = core.BathroomUnknown
		w.try("Include shared bathrooms", without)
	}
	for _, feature := range core.AllFeatures() {
		if s.Features.Has(feature) {
			without := s
			without.Features &^= feature
			w.try("Without “"+feature.Labels()[0]+"”", without)
		}
	}
	if s.HostOrg != "" {
		without := s
		without.HostOrg = ""
		w.try("Include all organisations", without)
	}
	if len(s.Supply) > 0 {
		without := s
		without.Supply = nil
		w.try("Include all types of room", without)
	}
	for guests := min(s.Guests-1, 4); guests > 0; guests-- {
		s.Guests = guests
		if w.try("Search for "+core.Count(guests, "guest"), s) {
			return
		}
	}
}

// dearer takes the limit off the rent, and says what the cheapest room costs.
func (w *searchWays) dearer(s core.RoomSearch) {
	if s.MaxWeek <= 0 {
		return
	}
	s.MaxWeek = 0
	hits := w.ask(s)
	if len(hits) == 0 {
		return
	}
	cheapest := slices.MinFunc(hits, func(a, b RoomHit) int { return int(a.Week - b.Week) }).Week
	s.MaxWeek = (cheapest + 99) / 100 * 100
	w.try("Include rents up to "+s.MaxWeek.Week(), s)
}

// several drops, cumulatively, the conditions, the rent limit, the distance and finally half of the nights.
func (w *searchWays) several(s core.RoomSearch) {
	if s.Features != 0 || s.Bathroom != core.BathroomUnknown || s.HostOrg != "" || len(s.Supply) > 0 {
		s.Features, s.Bathroom, s.HostOrg, s.Supply = 0, core.BathroomUnknown, "", nil
		if w.try("Remove room filters", s) {
			return
		}
	}
	if s.MaxWeek > 0 {
		s.MaxWeek = 0
		if w.try("Remove room filters and rent limit", s) {
			return
		}
	}
	if s.WithinKM > 0 {
		s.WithinKM = 0
		if w.try("Search by dates only", s) {
			return
		}
	}
	if n := s.Dates.Nights(); n > 1 {
		s.Dates.To = s.Dates.From + core.Date(n/2)
		w.try("Search for the first "+core.Count(n/2, "night")+" only", s)
	}
}

// EarthRadiusKM is the mean radius of the earth (IUGG).
const EarthRadiusKM = measure.EarthRadiusKM

// Vacancies returns the runs of nights within which the room can be requested and nobody else is asking. The length of
// the stay, the number of guests and the home's limit remain to be checked.
func Vacancies(r *core.Room, sys *core.System, now core.Instant) []core.Range {
	if p := (Placement{Room: r, System: sys, Now: now}); p.Check(rooms.Listing) != 0 {
		return nil
	}
	var taken []core.Range
	for _, b := range r.Blocks {
		taken = append(taken, b.Range)
	}
	for _, b := range r.Bookings {
		for _, nights := range append(b.Unheld(), b.Claimed(now)) {
			if nights.Nights() > 0 {
				taken = append(taken, r.WithGap(nights))
			}
		}
	}
	return core.SubtractRanges([]core.Range{{now.Date() + core.Date(r.Facts.NoticeDays), core.MaxDate}}, core.JoinRanges(taken))
}

// HiddenRooms explains the lapsed, paused and unpublished listings that a search leaves out. It is empty if there are none.
func HiddenRooms(ctx context.Context, list func(context.Context, rooms.RoomFilter) ([]rooms.RoomRow, error)) (string, error) {
	has := map[core.RoomState]bool{}
	for _, state := range []core.RoomState{core.RoomLapsed, core.RoomPaused, core.RoomDraft} {
		rooms, err := list(ctx, rooms.RoomFilter{State: &state, Limit: 1})
		if err != nil {
			return "", err
		}
		has[state] = len(rooms) > 0
	}
	var why []string
	if has[core.RoomLapsed] {
		why = append(why, "Some rooms are hidden because nobody has confirmed them for 6 months, or their safety checks have expired.")
	}
	if has[core.RoomPaused] {
		why = append(why, "Some rooms are paused, and may be available again.")
	}
	if len(why) > 0 {
		why = append(why, "Their host can update them, or a lead can in Our rooms.")
	}
	if has[core.RoomDraft] {
		why = append(why, "At least one room has been offered but is not published yet. Contact its host about finishing the listing.")
	}
	return strings.Join(why, " "), nil
}

// Facts returns what a [Placement] needs to know about a room that a search found.
func (h *RoomHit) Facts() *core.RoomFacts {
	return &core.RoomFacts{Guests: h.Sleeps, Features: h.Features, Bathroom: h.Bathroom}
}
