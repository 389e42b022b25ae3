package bookings

import (
	"context"
	"fmt"
	"slices"

	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// SearchWay is a modified search that finds rooms.
type SearchWay struct {
	Words  string // what changes: "Stay for 28 nights at least, until 7 June 2026"
	Search RoomSearch
	Rooms  int // that it finds, up to the search's limit
}

// maxSearchWays is how many ways are offered at once.
const maxSearchWays = 5

// WaysToRooms suggests changes to a search that found nothing. It tries the smallest single changes first: length and
// dates, distance, one condition fewer, rent. If none helps, it combines them. Every suggestion was run with find and
// has results.
func WaysToRooms(ctx context.Context, s RoomSearch, find func(context.Context, RoomSearch) ([]RoomHit, error)) ([]SearchWay, error) {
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
	find func(context.Context, RoomSearch) ([]RoomHit, error)
	all  []SearchWay
	err  error
}

// try adds a modified search to the suggestions if it finds rooms.
func (w *searchWays) try(words string, s RoomSearch) bool {
	hits := w.ask(s)
	if len(hits) > 0 {
		w.all = append(w.all, SearchWay{words, s, len(hits)})
	}
	return len(hits) > 0
}

func (w *searchWays) ask(s RoomSearch) []RoomHit {
	if w.err != nil {
		return nil
	}
	hits, err := w.find(w.ctx, s)
	w.err = err
	return hits
}

// fitLength adjusts the stay to the rooms' minimum or maximum length.
func (w *searchWays) fitLength(s RoomSearch) {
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
			if changed.Dates.Valid() && w.try(fmt.Sprintf(words, plural.Of(n, "night"), changed.Dates.To.Long()), changed) {
				break
			}
		}
	}
}

// shorter makes the stay up to three nights shorter, at the end or at the beginning, whatever finds rooms first.
func (w *searchWays) shorter(s RoomSearch) {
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
func (w *searchWays) moved(s RoomSearch) {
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
func (w *searchWays) wider(s RoomSearch) {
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
func (w *searchWays) fewer(s RoomSearch) {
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
		if w.try("Search for "+plural.Of(guests, "guest"), s) {
			return
		}
	}
}

// dearer takes the limit off the rent, and says what the cheapest room costs.
func (w *searchWays) dearer(s RoomSearch) {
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
func (w *searchWays) several(s RoomSearch) {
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
		w.try("Search for the first "+plural.Of(n/2, "night")+" only", s)
	}
}
