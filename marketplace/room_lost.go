package marketplace

import (
	"slices"

	"settle.example/settle/internal/fit"
)

// cutReach is how many entries after a fork point BornPast tries. A person needs decades to write that many.
const cutReach = 1 << 16

// BornPast returns the ids that were created by entries after the cut of a device's log. An id is a hash of its entry's
// ref, so the result is final and does not need the removed entries.
func BornPast(ids []ID, device DeviceID, cut uint64) (born []ID) {
	wanted := setOf(ids)
	for seq := cut + 1; len(wanted) > len(born) && seq <= cut+cutReach; seq++ {
		if id := SubjectOf(Ref{Device: device, Seq: seq}); wanted[id] {
			born = append(born, id)
		}
	}
	return born
}

func setOf(ids []ID) map[ID]bool {
	set := make(map[ID]bool, len(ids))
	for _, id := range ids {
		set[id] = true
	}
	return set
}

// lostCache is a view that computes Lost for all of a room's missing requests on first use, and caches the result.
type lostCache struct {
	View
	room *Room
	lost map[ID]bool // nil while unknown
}

// Lost implements [View].
func (s *lostCache) Lost(bookings []ID) []ID {
	if s.lost == nil {
		all := make([]ID, len(s.room.Unasked))
		for i, u := range s.room.Unasked {
			all[i] = u.Booking
		}
		s.lost = setOf(s.View.Lost(all))
	}
	return slices.DeleteFunc(slices.Clone(bookings), func(id ID) bool { return !s.lost[id] })
}

// lostIn returns the lost requests that hold any of the nights. late is the range of the first missing request there
// that may still arrive.
func (r *Room) lostIn(v View, nights []Range) (lost []Unasked, late Range) {
	var there []Unasked
	var ids []ID
	for _, u := range r.Unasked {
		if overlapsAny(nights, u.Nights) {
			there, ids = append(there, u), append(ids, u.Booking)
		}
	}
	if len(there) == 0 {
		return nil, late
	}
	gone := setOf(v.Lost(ids))
	for _, u := range there {
		switch {
		case gone[u.Booking]:
			lost = append(lost, u)
		case late.Nights() == 0:
			late = u.Nights
		}
	}
	return lost, late
}

// releaseLost drafts the keeper's releases of lost requests. Their nights outside the given ranges stay blocked.
func (r *Room) releaseLost(lost []Unasked, nights []Range) []Draft {
	var drafts []Draft
	var held []Range
	for _, u := range lost {
		drafts = append(drafts, Draft{Subject: r.ID, Fact: &KeeperReleased{Booking: u.Booking}})
		held = append(held, u.Nights)
	}
	rest := subtractRanges(joinRanges(held), joinRanges(nights))
	for part := range slices.Chunk(splitRanges(rest), maxRanges) {
		drafts = append(drafts, Draft{Subject: r.ID, Fact: &KeeperBlocked{Ranges: part}})
	}
	return drafts
}

// lostDue releases lost requests whose nights are wanted: by a request to open them, or by a consent or claim for
// another guest.
func (r *Room) lostDue(v View) []Draft {
	if len(r.Unasked) == 0 || r.NeedsNewer {
		return nil
	}
	v = &lostCache{View: v, room: r}
	var nights []Range
	for _, a := range r.Asks {
		if a.Open {
			nights = append(nights, a.Ranges...)
		}
	}
	for _, b := range r.Bookings {
		if b.State == StateRequested && (!b.Claim.IsZero() || !b.Consent.IsZero() && b.AcceptedAt.IsZero()) && !b.waits {
			if _, err := r.checkFreed(v, b); err != nil {
				continue
			}
			nights = append(nights, b.Facts.Dates)
		}
	}
	lost, _ := r.lostIn(v, nights)
	return r.releaseLost(lost, nights)
}

// checkFreed refuses a request whose nights are taken, unless they are held for lost requests. It returns those.
func (r *Room) checkFreed(v View, request *Booking) (lost []Unasked, err error) {
	dates := request.Facts.Dates
	if r.freeBut(dates, request.ID) || len(r.Unasked) == 0 {
		return nil, r.placing(request, dates).refuse(v, fit.Taken|fit.NoGap)
	}
	lost, late := r.lostIn(v, []Range{dates})
	if late.Nights() > 0 {
		return nil, errLate(late)
	}
	var held []Range
	for _, u := range lost {
		held = append(held, u.Nights)
	}
	without := *r
	without.Blocks = nil
	for _, b := range subtractRanges(r.blocked(), joinRanges(held)) {
		without.Blocks = append(without.Blocks, Block{b})
	}
	return lost, without.placing(request, dates).refuse(v, fit.Taken|fit.NoGap)
}

func errLate(nights Range) error {
	return Errorf(NotFree, "The nights from %s are held for another guest, but this computer does not have the details "+
		"yet. Connect to the other computers, then check again.",
		nights).On("dates")
}
