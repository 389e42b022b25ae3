package bookings

import (
	"context"
	"strings"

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
	Household  rooms.HouseholdNotes
	Adults     int // who live in the home
	Children   int

	NoticeDays  int  // that the host asks for
	LeadAnswers bool // the reader answers for the host, and so can book the room instead of only requesting it

	Warning string // in a search for a guest, the open incidents and unhappy answers about its host that the reader may know of
}

// Vacancies returns the runs of nights within which the room can be requested and nobody else is asking. The length of
// the stay, the number of guests and the home's limit remain to be checked.
func Vacancies(r *core.Room, sys *core.System, now core.Instant) []core.Range {
	if p := (Placement{Room: r, System: sys, Now: now}); p.Check(rooms.ListingFindings) != 0 {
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
	return core.SubtractRanges([]core.Range{{From: now.Date() + core.Date(r.Facts.NoticeDays), To: core.MaxDate}}, core.JoinRanges(taken))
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

// AlternativeSearch asks for rooms that are free for what is left of the booking's nights, near its room; ok is false
// where nothing is left.
func AlternativeSearch(r *core.Room, b *core.Booking, today core.Date) (s RoomSearch, ok bool) {
	dates := core.Range{From: max(b.Dates.From, today), To: b.Dates.To}
	if dates.Nights() <= 0 {
		return RoomSearch{}, false
	}
	return RoomSearch{
		Dates: dates, Near: true, Lat: float64(r.Facts.Cell.Lat) / 100, Lon: float64(r.Facts.Cell.Lon) / 100,
		Guests: len(b.Guests()), For: b.Guests(), Suggest: true, Limit: 100,
	}, true
}

// RoomSearch asks for free rooms. Zero fields do not restrict.
type RoomSearch struct {
	Dates    core.Range
	Near     bool
	Lat, Lon float64
	WithinKM float64
	MaxWeek  core.Pence
	Features core.Features
	Bathroom core.Bathroom
	Supply   []core.Supply
	HostOrg  string
	Guests   int
	Limit    int // 50 when zero, at most 500

	// For is the arrivals who need the room. Each result then has the findings for them.
	For []core.ID
	// Suggest leaves out the rooms that Settle never suggests, and puts those with the least doubt first.
	Suggest bool
	// Workplace is the code of the site to give journeys to, if the search is not For anyone.
	Workplace string
	// ShortNotice adds, after the others, the rooms that only fail on their host's notice period.
	ShortNotice bool
}
