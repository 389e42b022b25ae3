package assign

import (
	"cmp"
	"slices"
)

// A stay is split over so many rooms at most, each for so many nights at least.
const (
	MaxLegs     = 3
	ShortestLeg = 14
)

// Window is nights, [From, To), within which a room would take a party for a part of its stay.
type Window struct {
	Option
	From, To          int
	Shortest, Longest int // stay; no longest is 0
}

// Split gives a party that has no room the fewest rooms in a row. Others may move for it, but nobody who has a room
// loses their bed. Each leg becomes a pinned party in its place; Split returns their numbers, or nil.
func (p *Plan) Split(i int, windows []Window) []int { return p.placeLegs(i, windows, divide) }

// Cover is like Split, but gives the party one room for all but so many of its nights.
func (p *Plan) Cover(i int, windows []Window, missing int) []int {
	return p.placeLegs(i, windows, func(s Stay, free []Window) []Window { return coverMost(s, free, missing) })
}

func (p *Plan) placeLegs(i int, windows []Window, choose func(Stay, []Window) []Window) []int {
	stuck := func(g int) bool { return !p.CanMove(g) }
	own := p.parties[i].Stay
	for _, stays := range []func(int) bool{stuck, func(int) bool { return true }} {
		legs := choose(own, p.around(i, windows, stays))
		if legs == nil {
			return nil
		}
		with := p.Clone()
		with.parties[i].Options = nil
		var numbers []int
		for _, leg := range legs {
			n := with.Add(Party{Stay: Stay{leg.From, leg.To, own.People}})
			with.Pin(n, leg.Option)
			numbers = append(numbers, n)
		}
		if with.housed() == p.housed()+len(legs) {
			*p = *with
			return numbers
		}
	}
	return nil
}

// housed counts the parties of every rank that have a room.
func (p *Plan) housed() (n int) {
	for _, guests := range p.guests {
		n += len(guests)
	}
	return n
}

// coverMost returns the nights in the one room that leaves the fewest out. Of several it prefers a bed on the first
// night, then the cheapest. The windows of a room must be in order.
func coverMost(s Stay, windows []Window, missing int) []Window {
	var order []int
	legs, covered := map[int][]Window{}, map[int]int{}
	for _, w := range windows {
		w.From, w.To = max(w.From, s.From), min(w.To, s.To)
		if w.Longest > 0 {
			w.To = min(w.To, w.From+w.Longest-covered[w.Room])
		}
		if w.To-w.From < max(w.Shortest, 1) || len(legs[w.Room]) == MaxLegs {
			continue
		}
		if legs[w.Room] == nil {
			order = append(order, w.Room)
		}
		legs[w.Room], covered[w.Room] = append(legs[w.Room], w), covered[w.Room]+w.To-w.From
	}
	if order == nil {
		return nil
	}
	room := slices.MinFunc(order, func(a, b int) int {
		x, y := legs[a][0], legs[b][0]
		return cmp.Or(covered[b]-covered[a], min(x.From-s.From, 1)-min(y.From-s.From, 1), x.Compare(y.Option))
	})
	if covered[room] < s.To-s.From-missing {
		return nil
	}
	return legs[room]
}

// around returns the windows without the nights of the guests who stay where they are.
func (p *Plan) around(i int, windows []Window, stays func(guest int) bool) (left []Window) {
	for _, w := range windows {
		rivals, gap := p.Rivals(i, w.Room), p.rooms[w.Room].Gap
		slices.SortFunc(rivals, func(a, b int) int { return p.parties[a].From - p.parties[b].From })
		for _, g := range rivals {
			if stays(g) {
				before := w
				before.To, w.From = min(w.To, p.parties[g].From-gap), max(w.From, p.parties[g].To+gap)
				left = append(left, before)
			}
		}
		left = append(left, w)
	}
	return left
}

// divide covers a stay with the fewest legs, and of those the cheapest by the night. No room comes twice, since that would
// get round its longest stay.
func divide(s Stay, windows []Window) []Window {
	type route struct {
		legs []Window
		cost int64
	}
	nights := s.To - s.From
	routes := []*route{{}} // by the nights that they cover
	for range MaxLegs {
		longer := make([]*route, nights+1)
		for done, r := range routes {
			if r == nil {
				continue
			}
			from := s.From + done
			for _, w := range windows {
				if w.From > from || slices.ContainsFunc(r.legs, func(l Window) bool { return l.Room == w.Room }) {
					continue
				}
				for n := max(ShortestLeg, w.Shortest); from+n <= min(w.To, s.To) && (w.Longest == 0 || n <= w.Longest); n++ {
					if cost := r.cost + w.Cost*int64(n); longer[done+n] == nil || cost < longer[done+n].cost {
						longer[done+n] = &route{append(slices.Clip(r.legs), Window{Option: w.Option, From: from, To: from + n}), cost}
					}
				}
			}
		}
		if routes = longer; routes[nights] != nil {
			return routes[nights].legs
		}
	}
	return nil
}
