package match

import (
	"cmp"
	"slices"
)

// sorter puts options in order. Every person ranks every offer, so it reuses its memory and compares as little as it can.
type sorter struct {
	spare  []option
	starts []int
}

// sort puts the most points first, then the lowest lot.
func (s *sorter) sort(options []option) {
	least, most := 0, 0
	for _, o := range options {
		least, most = min(least, o.points), max(most, o.points)
	}
	s.spare = slices.Grow(s.spare[:0], len(options))[:len(options)]
	const lotBits = 10
	s.deal(s.spare, options, 1<<lotBits, func(o option) int { return int(o.lot >> (64 - lotBits)) })
	s.deal(options, s.spare, most-least+1, func(o option) int { return most - o.points })
	slices.SortStableFunc(options, compareOptions) // quick, because only close lots can still be out of order
}

// deal is a stable counting sort.
func (s *sorter) deal(to, from []option, piles int, pileOf func(option) int) {
	s.starts = append(s.starts[:0], make([]int, piles+1)...)
	for _, o := range from {
		s.starts[pileOf(o)+1]++
	}
	for pile := range piles {
		s.starts[pile+1] += s.starts[pile]
	}
	for _, o := range from {
		pile := pileOf(o)
		to[s.starts[pile]] = o
		s.starts[pile]++
	}
}

func compareOptions(a, b option) int {
	if a.points != b.points {
		return b.points - a.points
	}
	return cmp.Compare(a.lot, b.lot)
}
