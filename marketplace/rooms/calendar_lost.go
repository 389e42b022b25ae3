package rooms

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// cutReach is how many entries after a fork point BornPast tries. A person needs decades to write that many.
const cutReach = 1 << 16

// BornPast returns the ids that were created by entries after the cut of a device's log. An id is a hash of its entry's
// ref, so the result is final and does not need the removed entries.
func BornPast(ids []core.ID, device core.DeviceID, cut uint64) (born []core.ID) {
	wanted := setOf(ids)
	for seq := cut + 1; len(wanted) > len(born) && seq <= cut+cutReach; seq++ {
		if id := core.SubjectOf(core.Ref{Device: device, Seq: seq}); wanted[id] {
			born = append(born, id)
		}
	}
	return born
}

func setOf(ids []core.ID) map[core.ID]bool {
	set := make(map[core.ID]bool, len(ids))
	for _, id := range ids {
		set[id] = true
	}
	return set
}

// LostCache is a view that computes Lost for all of a room's missing requests on first use, and caches the result.
type LostCache struct {
	command.View
	Of   *core.Room
	lost map[core.ID]bool // nil while unknown
}

// Lost implements [command.View].
func (s *LostCache) Lost(bookings []core.ID) []core.ID {
	if s.lost == nil {
		all := make([]core.ID, len(s.Of.Unasked))
		for i, u := range s.Of.Unasked {
			all[i] = u.Booking
		}
		s.lost = setOf(s.View.Lost(all))
	}
	return slices.DeleteFunc(slices.Clone(bookings), func(id core.ID) bool { return !s.lost[id] })
}

// LostRequestsIn returns the lost requests that hold any of the nights. late is the range of the first missing request there
// that may still arrive.
func LostRequestsIn(v command.View, r *core.Room, nights []core.Range) (lost []core.Unasked, late core.Range) {
	var there []core.Unasked
	var ids []core.ID
	for _, u := range r.Unasked {
		if core.OverlapsAny(nights, u.Nights) {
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

// ReleaseLost drafts the keeper's releases of lost requests. Their nights outside the given ranges stay blocked.
func ReleaseLost(r *core.Room, lost []core.Unasked, nights []core.Range) []core.Draft {
	var drafts []core.Draft
	var held []core.Range
	for _, u := range lost {
		drafts = append(drafts, core.Draft{Subject: r.ID, Fact: &core.KeeperReleased{Booking: u.Booking}})
		held = append(held, u.Nights)
	}
	rest := core.SubtractRanges(core.JoinRanges(held), core.JoinRanges(nights))
	for part := range slices.Chunk(core.SplitRanges(rest), core.MaxRanges) {
		drafts = append(drafts, core.Draft{Subject: r.ID, Fact: &core.KeeperBlocked{Ranges: part}})
	}
	return drafts
}

// RefuseLateRequest refuses nights that are held for a request which has not reached this computer yet.
func RefuseLateRequest(nights core.Range) error {
	return core.Errorf(core.NotFree, "The nights from %s are held for another guest, but this computer does not have the details "+
		"yet. Connect to the other computers, then check again.",
		nights).On("dates")
}

func (s *LostCache) Unwrap() command.View { return s.View }
