package sqlite_test

import (
	"bytes"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

func drawRange(t *rapid.T, label string) core.Range {
	from := core.MinDate + core.Date(rapid.IntRange(0, 200).Draw(t, label))
	return core.Range{From: from, To: from + core.Date(rapid.IntRange(0, 60).Draw(t, label+" nights"))}
}

// A stay is within the busy nights exactly when a block or a booking, with the host's gap about it, shares a night
// with it.
func TestBusyRanges(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := &core.Room{}
		r.Facts.GapDays = rapid.IntRange(0, 5).Draw(t, "gap")
		for range rapid.IntRange(0, 4).Draw(t, "blocks") {
			if b := drawRange(t, "block"); b.Nights() > 0 {
				r.Blocks = append(r.Blocks, core.Block{Range: b})
			}
		}
		for range rapid.IntRange(0, 4).Draw(t, "bookings") {
			r.Bookings = append(r.Bookings, &core.Booking{Held: drawRange(t, "held")})
		}
		busy := sqlite.BusyRanges(r)
		for i := 1; i < len(busy); i++ {
			if busy[i].From <= busy[i-1].To {
				t.Fatalf("the ranges %v touch", busy)
			}
		}
		stay := drawRange(t, "stay")
		if stay.Nights() == 0 {
			return
		}
		gap := core.Date(r.Facts.GapDays)
		taken := slices.ContainsFunc(r.Blocks, func(b core.Block) bool { return b.Overlaps(stay) }) ||
			slices.ContainsFunc(r.Bookings, func(b *core.Booking) bool {
				return b.Held.Nights() > 0 && b.Held.Overlaps(core.Range{From: stay.From - gap, To: stay.To + gap})
			})
		if found := slices.ContainsFunc(busy, stay.Overlaps); found != taken {
			t.Fatalf("%v is taken: %v, but the busy ranges %v say %v", stay, taken, busy, found)
		}
	})
}

// Every cell within a distance of a place lies in the box that is searched, at the poles and the date line too.
func TestBoxHoldsWhatIsNear(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		lat, lon := rapid.Float64Range(-90, 90).Draw(t, "lat"), rapid.Float64Range(-180, 180).Draw(t, "lon")
		km := rapid.SampledFrom([]float64{1, 4, 15, 60, 900, 21000}).Draw(t, "km")
		near := rapid.Int32Range(-60, 60)
		cell := core.Cell{Lat: int32(lat*100) + near.Draw(t, "north"), Lon: int32(lon*100) + near.Draw(t, "east")}
		if rapid.Bool().Draw(t, "anywhere") {
			cell = core.Cell{Lat: rapid.Int32Range(-9000, 9000).Draw(t, "cell lat"), Lon: rapid.Int32Range(-18000, 18000).Draw(t, "cell lon")}
		}
		if cell.Lat < -9000 || cell.Lat > 9000 || cell.Lon < -18000 || cell.Lon > 18000 {
			return
		}
		south, north, west, east := sqlite.BoxAround(lat, lon, km)
		inside := cell.Lat >= south && cell.Lat <= north && cell.Lon >= west && cell.Lon <= east
		if d := sqlite.DistanceKM(lat, lon, cell); d <= km && !inside {
			t.Fatalf("%v is %.2f km from %.4f, %.4f, outside the box %d..%d, %d..%d", cell, d, lat, lon, south, north, west, east)
		}
	})
}

func TestDistances(t *testing.T) {
	for name, c := range map[string]struct {
		lat, lon float64
		to       core.Cell
		km       float64
	}{
		"the same place":                {51.24, -0.61, core.Cell{Lat: 5124, Lon: -61}, 0},
		"a hundredth of a degree north": {51.24, -0.61, core.Cell{Lat: 5125, Lon: -61}, 1.11},
		"a hundredth of a degree east":  {51.24, -0.61, core.Cell{Lat: 5124, Lon: -60}, 0.70},
		"Guildford to Redhill":          {51.24, -0.57, core.Cell{Lat: 5124, Lon: -17}, 27.8},
		"across the date line":          {0, 179.99, core.Cell{Lat: 0, Lon: -17999}, 2.22},
	} {
		if d := sqlite.DistanceKM(c.lat, c.lon, c.to); d < c.km-0.05 || d > c.km+0.05 {
			t.Errorf("%s: %.3f km, not %.2f", name, d, c.km)
		}
	}
}

// A cell is never passed over when a room in it has what is wanted, however rooms came and went; and it is when no room
// has some two of the features.
func TestCellKnowsItsPairs(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		features := rapid.Map(rapid.Uint32Range(0, 1<<22-1), func(v uint32) core.Features { return core.Features(v) })
		stay := rapid.SliceOfN(features, 1, 6).Draw(t, "rooms that stay")
		left := rapid.SliceOfN(features, 0, 6).Draw(t, "rooms that left")
		wanted := features.Draw(t, "wanted") & features.Draw(t, "of these")
		var c sqlite.CellCounts
		for _, f := range append(stay, left...) {
			c.Add(f, 1)
		}
		for _, f := range left {
			c.Add(f, -1)
		}
		again, err := sqlite.ReadCellCounts(c.Kept())
		if err != nil {
			t.Fatal(err)
		}
		suits, allPairs := false, true
		for _, f := range stay {
			suits = suits || f&wanted == wanted
		}
		for i := range 22 {
			for j := range 22 {
				pair := core.Features(1<<i | 1<<j)
				there := pair&wanted != pair
				for _, f := range stay {
					there = there || f&pair == pair
				}
				allPairs = allPairs && there
			}
		}
		if may := again.May(wanted); may != allPairs || suits && !may {
			t.Fatalf("looked at: %v; all pairs there: %v; a room suits: %v", may, allPairs, suits)
		}
	})
}

func FuzzCellCounts(f *testing.F) {
	var c sqlite.CellCounts
	c.Add(core.Wifi|core.Desk, 1)
	f.Add(c.Kept())
	f.Add([]byte{0xff})
	f.Fuzz(func(t *testing.T, b []byte) {
		c, err := sqlite.ReadCellCounts(b)
		if err != nil {
			return
		}
		again, err := sqlite.ReadCellCounts(c.Kept())
		if err != nil || !bytes.Equal(again.Kept(), c.Kept()) {
			t.Errorf("%x reads back as %x (%v)", c.Kept(), again.Kept(), err)
		}
	})
}
