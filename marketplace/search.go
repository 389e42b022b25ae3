package marketplace

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/commute"
	"settle.example/settle/internal/fit"
	"settle.example/settle/internal/household"
	"settle.example/settle/internal/measure"
)

// RoomSearch asks for free rooms. Zero fields do not restrict.
type RoomSearch struct {
	Dates    Range
	Near     bool
	Lat, Lon float64
	WithinKM float64
	MaxWeek  Pence
	Features Features
	Bathroom Bathroom
	Supply   []Supply
	HostOrg  string
	Guests   int
	Limit    int // 50 when zero, at most 500

	// For is the arrivals who need the room. Each result then has the findings for them.
	For []ID
	// Suggest leaves out the rooms that Settle never suggests, and puts those with the least doubt first.
	Suggest bool
	// Workplace is the code of the site to give journeys to, if the search is not For anyone.
	Workplace string
	// ShortNotice adds, after the others, the rooms that only fail on their host's notice period.
	ShortNotice bool
}

// RoomHit is a room that a search found.
type RoomHit struct {
	Room       ID
	Title      string
	Outcode    string
	Area       string
	Week       Pence
	CapWeek    Pence // of its area under the policy in force
	AvgWeek    Pence
	NotCapped  bool    // see Cap.Exempts
	Cell       Cell    // its position, to a hundredth of a degree
	DistanceKM float64 // from the place to the room's hundredth of a degree; −1 without a place
	Features   Features
	Bathroom   Bathroom
	Bed        Bed
	Supply     Supply
	HostOrg    string
	HostName   string
	Pending    bool // guards pending: host to complete
	Photo      BlobID
	MinNights  int
	MaxNights  int
	Asked      int // requests that others have sent for any of these nights and that still wait for an answer
	Sleeps     int
	HostAway   bool // see [Room.HostAwayUntil]
	Clearance  Clearance
	Findings   fit.Findings // see [Placement.Check]
	Trip       commute.Trip
	Household  household.Notes
	Adults     int // who live in the home
	Children   int

	NoticeDays  int  // that the host asks for
	LeadAnswers bool // the reader answers for the host, and so can book the room instead of only requesting it

	Warning string // in a search for a guest, the open incidents and unhappy answers about its host that the reader may know of
}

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
	if s.Dates != (Range{}) {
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
	whenever.Dates = Range{}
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
			changed.Dates.To = s.Dates.From + Date(n)
			if changed.Dates.Valid() && w.try(fmt.Sprintf(words, count(n, "night"), changed.Dates.To.Long()), changed) {
				break
			}
		}
	}
}

// shorter makes the stay up to three nights shorter, at the end or at the beginning, whatever finds rooms first.
func (w *searchWays) shorter(s RoomSearch) {
	for days := Date(1); days <= 3 && int(days) < s.Dates.Nights(); days++ {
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
	for _, days := range []Date{1, 2, 3, 7, 14, 28} {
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
	if s.Bathroom != BathroomUnknown {
		without := s
		without.Bathroom = BathroomUnknown
		w.try("Include shared bathrooms", without)
	}
	for _, feature := range AllFeatures() {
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
		if w.try("Search for "+count(guests, "guest"), s) {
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
	if s.Features != 0 || s.Bathroom != BathroomUnknown || s.HostOrg != "" || len(s.Supply) > 0 {
		s.Features, s.Bathroom, s.HostOrg, s.Supply = 0, BathroomUnknown, "", nil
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
		s.Dates.To = s.Dates.From + Date(n/2)
		w.try("Search for the first "+count(n/2, "night")+" only", s)
	}
}

// EarthRadiusKM is the mean radius of the earth (IUGG).
const EarthRadiusKM = measure.EarthRadiusKM

// DistanceKM returns the great-circle distance from a place to the middle of the cell.
func (c Cell) DistanceKM(lat, lon float64) float64 {
	return measure.Kilometres(lat, lon, float64(c.Lat)/100, float64(c.Lon)/100)
}

// requestRespected is for how many days a request without an answer keeps proposals for others out of its room.
const requestRespected = 7

// awaitsAnswer reports whether a request is still likely to be accepted.
func (b *Booking) awaitsAnswer(now Instant) bool {
	return b.StateAt(now) == StateRequested && (b.answered() || now.Date() <= b.RequestedAt.Date()+requestRespected)
}

// Claimed returns the nights that the booking holds or is likely to get.
func (b *Booking) Claimed(now Instant) Range {
	if b.awaitsAnswer(now) || b.undoWaits(now) {
		return b.Dates
	}
	return b.Held
}

func (r *Room) withGap(nights Range) Range {
	return Range{nights.From - Date(r.Facts.GapDays), nights.To + Date(r.Facts.GapDays)}
}

// Vacancies returns the runs of nights within which the room can be requested and nobody else is asking. The length of
// the stay, the number of guests and the home's limit remain to be checked.
func (r *Room) Vacancies(sys *System, now Instant) []Range {
	if p := (Placement{Room: r, System: sys, Now: now}); p.Check(fit.Listing) != 0 {
		return nil
	}
	var taken []Range
	for _, b := range r.Blocks {
		taken = append(taken, b.Range)
	}
	for _, b := range r.Bookings {
		for _, nights := range append(b.Unheld(), b.Claimed(now)) {
			if nights.Nights() > 0 {
				taken = append(taken, r.withGap(nights))
			}
		}
	}
	return subtractRanges([]Range{{now.Date() + Date(r.Facts.NoticeDays), MaxDate}}, joinRanges(taken))
}

// isHosts reports whether a reason means that the host can take no guest at all.
func (r Reason) isHosts() bool { return r.Plain() == ReasonHostUnavailable }

// HostRest is the least number of days for which a host is not proposed after they said no because of illness or repairs.
const HostRest = 28

// HostAwayUntil returns the day before which no stay with this host should be proposed, or zero. That is the end of a
// stay that they gave up because of illness or repairs. It lapses when they accept a guest or confirm the listing.
func (r *Room) HostAwayUntil() (until Date) {
	for _, b := range r.Bookings {
		back := func(later *Booking) bool { return later.AcceptedAt > b.EndedAt }
		if b.Reason.isHosts() && r.ConfirmedOn <= b.EndedAt.Date() && !slices.ContainsFunc(r.Bookings, back) {
			until = max(until, b.Dates.To, b.EndedAt.Date()+HostRest)
		}
	}
	return until
}

// Without returns the range's nights that are in none of the others.
func (r Range) Without(others ...Range) []Range {
	if r.Nights() <= 0 {
		return nil
	}
	return subtractRanges([]Range{r}, joinRanges(others))
}

// HiddenRooms explains the lapsed, paused and unpublished listings that a search leaves out. It is empty if there are none.
func HiddenRooms(ctx context.Context, list func(context.Context, RoomFilter) ([]RoomRow, error)) (string, error) {
	has := map[RoomState]bool{}
	for _, state := range []RoomState{RoomLapsed, RoomPaused, RoomDraft} {
		rooms, err := list(ctx, RoomFilter{State: &state, Limit: 1})
		if err != nil {
			return "", err
		}
		has[state] = len(rooms) > 0
	}
	var why []string
	if has[RoomLapsed] {
		why = append(why, "Some rooms are hidden because nobody has confirmed them for 6 months, or their safety checks have expired.")
	}
	if has[RoomPaused] {
		why = append(why, "Some rooms are paused, and may be available again.")
	}
	if len(why) > 0 {
		why = append(why, "Their host can update them, or a lead can in Our rooms.")
	}
	if has[RoomDraft] {
		why = append(why, "At least one room has been offered but is not published yet. Contact its host about finishing the listing.")
	}
	return strings.Join(why, " "), nil
}
