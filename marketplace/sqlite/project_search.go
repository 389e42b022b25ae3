package sqlite

import (
	"context"
	"encoding/binary"
	"math"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/db"
)

// maxCountedCells is how many cells a transaction counts in memory, at 2 KiB each.
const maxCountedCells = 1024

// countedCell accumulates a cell's counts, so that a transaction writes it once. A catch-up adds many rooms to a cell.
type countedCell struct {
	rooms  int64
	counts pairCounts
}

// projectCell counts a room that enters a cell (by is 1) or has left it (-1).
func projectCell(ctx context.Context, t *tx, at core.Cell, features core.Features, by int64) error {
	c := t.cells[at]
	if c == nil {
		if len(t.cells) == maxCountedCells {
			if err := t.writeCells(ctx); err != nil {
				return err
			}
		}
		c = new(countedCell)
		var kept []byte
		_, err := one(ctx, t, "SELECT rooms, counts FROM cell WHERE lat = ? AND lon = ?", []any{at.Lat, at.Lon}, &c.rooms, &kept)
		if err != nil {
			return err
		}
		if c.counts, err = readCounts(kept); err != nil {
			return err
		}
		t.cells[at] = c
	}
	c.rooms += by
	c.counts.add(features, by)
	return nil
}

// writeCells writes the accumulated cells. It flushes first, because it reads the table spot.
func (t *tx) writeCells(ctx context.Context) error {
	if len(t.cells) == 0 {
		return nil
	}
	if err := t.flushRows(); err != nil {
		return err
	}
	for at, c := range t.cells {
		if err := c.write(ctx, t, at); err != nil {
			return err
		}
	}
	clear(t.cells)
	return nil
}

func (c *countedCell) write(ctx context.Context, t *tx, at core.Cell) error {
	if c.rooms <= 0 {
		return t.exec(ctx, "DELETE FROM cell WHERE lat = ? AND lon = ?", at.Lat, at.Lon)
	}
	var least core.Pence
	if _, err := one(ctx, t, "SELECT min(week) FROM spot WHERE cell = ?", []any{spotCell(at)}, &least); err != nil {
		return err
	}
	p := c.counts.pairs()
	return t.exec(ctx, "INSERT OR REPLACE INTO cell (lat, lon, rooms, least, pairs0, pairs1, pairs2, pairs3, counts) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
		at.Lat, at.Lon, c.rooms, least, p[0], p[1], p[2], p[3], c.counts.bytes())
}

// pairedFeatures is the number of features that are indexed in pairs. Each also pairs with itself.
const (
	pairedFeatures = 22
	pairCount      = pairedFeatures * (pairedFeatures + 1) / 2
)

// featurePairs is a bit set of feature pairs. If no room in a cell has one of the wanted pairs, the search skips the
// cell. Single features would not filter: dozens of rooms have almost all of them, but few pairs of rare ones.
type featurePairs [4]int64

// pairsOf returns every pair of the features.
func pairsOf(features core.Features) (p featurePairs) {
	eachPair(features, func(n int) { p[n/64] |= 1 << (n % 64) })
	return p
}

func eachPair(features core.Features, f func(n int)) {
	for i := range pairedFeatures {
		if features>>i&1 == 0 {
			continue
		}
		for j := range i + 1 {
			if features>>j&1 != 0 {
				f(i*(i+1)/2 + j)
			}
		}
	}
}

// pairCounts is how many rooms have each pair of features.
type pairCounts [pairCount]int64

func (c *pairCounts) add(features core.Features, by int64) {
	eachPair(features, func(n int) { c[n] = max(0, c[n]+by) })
}

// pairs returns the pairs that at least one room has.
func (c *pairCounts) pairs() (p featurePairs) {
	for n, rooms := range c {
		if rooms > 0 {
			p[n/64] |= 1 << (n % 64)
		}
	}
	return p
}

func (c *pairCounts) bytes() []byte {
	b := make([]byte, 0, len(c))
	for _, n := range c {
		b = binary.AppendUvarint(b, uint64(n))
	}
	return b
}

func readCounts(b []byte) (c pairCounts, err error) {
	for n := range c {
		rooms, size := binary.Uvarint(b)
		if size <= 0 && len(b) > 0 {
			return c, errPacked
		}
		c[n], b = int64(rooms), b[max(0, size):]
	}
	return c, nil
}

// spot is a room's key in the search index.
type spot struct {
	listed   bool
	cell     core.Cell
	week     core.Pence
	tie      uint32
	features core.Features
}

// spotCell numbers the cells, each a hundredth of a degree, row by row from the south.
func spotCell(c core.Cell) int64 { return (int64(c.Lat)+9000)*36001 + int64(c.Lon) + 18000 }

// cellOfSpot reverses spotCell.
func cellOfSpot(n int64) core.Cell {
	return core.Cell{Lat: int32(n/36001 - 9000), Lon: int32(n%36001 - 18000)}
}

// tieOf returns the tie-breaker between otherwise equal rooms: the start of the id.
func tieOf(id core.ID) uint32 { return binary.BigEndian.Uint32(id[:]) }

var spotInsert = db.NewInsert("spot", "cell", "week", "tie", "room", "features", "lapses", "guests", "bathroom", "supply", "min_nights", "max_nights",
	"notice_days", "host_org", "area")

// projectSpot moves a room in the search index and updates the counts of its old and new cell. It removes a room that
// is nil or not live.
func projectSpot(ctx context.Context, t *tx, room int64, was spot, r *core.Room) error {
	if was.listed {
		if err := t.exec(ctx, "DELETE FROM spot WHERE cell = ? AND week = ? AND tie = ? AND room = ?",
			spotCell(was.cell), was.week, was.tie, room); err != nil {
			return err
		}
		if err := projectCell(ctx, t, was.cell, was.features, -1); err != nil {
			return err
		}
	}
	if r == nil || r.State != core.RoomLive {
		return nil
	}
	f := &r.Facts
	most := f.MaxNights
	if most == 0 {
		most = math.MaxInt32
	}
	if err := t.queue(spotInsert, spotCell(f.Cell), r.Week, tieOf(r.ID), room, f.Features, rooms.ConfirmedUntil(r)+1, max(f.Guests, 1), f.Bathroom,
		f.Supply, f.MinNights, most, f.NoticeDays, f.HostOrg, f.Area); err != nil {
		return err
	}
	return projectCell(ctx, t, f.Cell, f.Features, 1)
}
