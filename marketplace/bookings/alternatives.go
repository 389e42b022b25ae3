package bookings

import (
	"cmp"
	"math/bits"
	"slices"

	"settle.example/settle/marketplace/core"
)

// MaxAlternatives is how many other rooms are named for a booking in conflict.
const MaxAlternatives = 5

// Penalties for ranking alternatives, in metres of distance: per extra £1 a week, per missing feature, and for losing a
// private bathroom. A lower rent earns no bonus.
const (
	metresAPound   = 200
	metresAFeature = 2000
	metresABath    = 3000
	metresADoubt   = 10000 // as in a proposal
)

// RankAlternatives returns the best few results of an AlternativeSearch, lowest penalty first. It omits the booking's
// room.
func RankAlternatives(r *core.Room, b *core.Booking, found []RoomHit) []RoomHit {
	loss := func(h *RoomHit) int {
		metres := int(max(h.DistanceKM, 0)*1000) + h.Findings.Doubt()*metresADoubt
		metres += int(max(h.Week-b.Week, 0)) * metresAPound / 100
		metres += bits.OnesCount32(uint32(r.Facts.Features&^h.Features)) * metresAFeature
		if r.Facts.Bathroom == core.BathroomPrivate && h.Bathroom != core.BathroomPrivate {
			metres += metresABath
		}
		return metres
	}
	ranked := slices.DeleteFunc(slices.Clone(found), func(h RoomHit) bool { return h.Room == r.ID })
	slices.SortFunc(ranked, func(x, y RoomHit) int {
		return cmp.Or(cmp.Compare(loss(&x), loss(&y)), cmp.Compare(x.Week, y.Week), slices.Compare(x.Room[:], y.Room[:]))
	})
	return ranked[:min(len(ranked), MaxAlternatives)]
}
