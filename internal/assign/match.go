package assign

import (
	"context"
	"math"
)

// matcher solves assignment problems by shortest augmenting paths. Rows are parties. Columns are the rooms, and after
// them one for each row that stands for going without.
type matcher struct {
	columns []column
	reached []int // columns, by the present search
	open    []int // those of them that it may still pass through
	has     []Option
	rows    []choices
}

// choices is a row's options, of which each is checked against the plan once at most.
type choices struct{ free, unchecked []Option }

type column struct {
	price    int64
	row      int // that has it
	distance int64
	from     int   // the row by which it is reached
	cost     int64 // for that row
	final    bool
}

const unreached = math.MaxInt64

func newMatcher(p *Plan) *matcher {
	return &matcher{columns: make([]column, len(p.rooms)+len(p.parties)), rows: make([]choices, len(p.parties))}
}

// match returns the column of each party, or of the first few if it is stopped.
func (m *matcher) match(ctx context.Context, p *Plan, parties []int) []Option {
	for c := range m.columns {
		m.columns[c] = column{row: None, distance: unreached}
	}
	m.has = m.has[:0]
	for row, i := range parties {
		if p.stopped(ctx) {
			break
		}
		m.rows[row] = choices{m.rows[row].free[:0], p.parties[i].Options}
		m.has = append(m.has, Option{Room: None})
		m.augment(m.search(p, parties, row))
	}
	return m.has
}

// search returns the nearest column that no row has, by Dijkstra's method.
func (m *matcher) search(p *Plan, parties []int, row int) int {
	m.reached, m.open = m.reached[:0], m.open[:0]
	base, limit := int64(0), int64(unreached)
	reach := func(o Option) {
		c := &m.columns[o.Room]
		if d := base + o.Cost + c.price; d < c.distance && d < limit {
			if c.distance == unreached {
				m.reached, m.open = append(m.reached, o.Room), append(m.open, o.Room)
			}
			c.distance, c.from, c.cost = d, row, o.Cost
			if c.row == None {
				limit = d
			}
		}
	}
	for {
		i, own := parties[row], &m.rows[row]
		for _, o := range own.free {
			if base+o.Cost >= limit {
				break
			}
			if c := &m.columns[o.Room]; base+o.Cost+c.price < min(c.distance, limit) {
				reach(o)
			}
		}
		for ; len(own.unchecked) > 0 && base+own.unchecked[0].Cost < limit; own.unchecked = own.unchecked[1:] {
			if o := own.unchecked[0]; p.Free(i, o.Room) {
				own.free = append(own.free, o)
				reach(o)
			}
		}
		p.steps += len(own.free)
		reach(Option{len(p.rooms) + row, p.parties[i].loss()})
		nearest := m.takeNearest()
		c := &m.columns[nearest]
		if c.row == None {
			return nearest
		}
		c.final, row = true, c.row
		base = c.distance - c.price - m.has[row].Cost
	}
}

// takeNearest removes the nearest open column. Of several it prefers one that no row has.
func (m *matcher) takeNearest() int {
	best, least := None, int64(unreached)
	for n, at := range m.open {
		if c := &m.columns[at]; c.distance < least || c.distance == least && c.row == None {
			best, least = n, c.distance
		}
	}
	nearest := m.open[best]
	m.open = append(m.open[:best], m.open[best+1:]...)
	return nearest
}

// augment raises the prices of the columns that were passed, and shifts the rows along the path.
func (m *matcher) augment(end int) {
	length := m.columns[end].distance
	for _, at := range m.reached {
		c := &m.columns[at]
		if c.final {
			c.price += length - c.distance
		}
		c.distance, c.final = unreached, false
	}
	for at := end; at != None; {
		c := &m.columns[at]
		c.row = c.from
		at, m.has[c.row] = m.has[c.row].Room, Option{at, c.cost}
	}
}
