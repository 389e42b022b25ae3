package sqlite

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"settle.example/settle/internal/measure"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
)

// Bounds of a search.
const (
	findLimit    = 50
	maxFindLimit = 500
	// Suggestions are the best of at least this many suitable rooms.
	suggestFrom = 100
	// A search reads cells in batches, nearest first. The first batch has about this many rooms, and each next one twice
	// as many. A single cell of this size is read in order of rent, only as far as needed.
	firstBatch = 256
	lastBatch  = 16384
	// A search without a place reads up to this many candidates directly. For more it uses the index by rent.
	fewRooms = 4096
)

// findRadii are the radii through which a search widens, in kilometres. The last covers the whole earth.
var findRadii = []float64{4, 15, 60, 21000}

// candidate is a free room that matches the search.
type candidate struct {
	room     int64
	cell     int64
	week     int64
	tie      int64
	distance float64
}

// FindRooms implements [query.Queries]. At equal distance the cheapest room comes first. It omits rooms that are
// not live, not reconfirmed, stopped or over the current cap, and those whose home is at its lodger limit. For
// someone who may not see calendars, it does not check which rooms are free.
func (s *Store) FindRooms(ctx context.Context, search bookings.RoomSearch) ([]bookings.RoomHit, error) {
	return get(ctx, s.ask, func(a *asking) ([]bookings.RoomHit, error) {
		return a.findRooms(ctx, search)
	})
}

func (a *asking) findRooms(ctx context.Context, search bookings.RoomSearch) ([]bookings.RoomHit, error) {
	f, err := newFinder(ctx, a, search)
	if err != nil {
		return nil, err
	}
	return f.results(ctx)
}

func (f *finder) results(ctx context.Context) ([]bookings.RoomHit, error) {
	if err := f.readBackground(ctx); err != nil {
		return nil, err
	}
	if err := f.readWorkplaces(ctx); err != nil {
		return nil, err
	}
	wanted := f.limit
	if f.search.Suggest {
		f.limit = max(wanted, suggestFrom)
	}
	f.hits = make([]bookings.RoomHit, 0, f.limit)
	if err := f.find(ctx); err != nil {
		return nil, err
	}
	f.rank(f.hits)
	if f.search.ShortNotice && len(f.hits) < wanted {
		if err := f.addShortNotice(ctx); err != nil {
			return nil, err
		}
	}
	return f.hits[:min(len(f.hits), wanted)], nil
}

// addShortNotice is a second search, so that its rooms never displace one that can be requested.
func (f *finder) addShortNotice(ctx context.Context) error {
	if f.search.Dates.From < f.today { // or there are no dates
		return nil
	}
	inTime := len(f.hits)
	f.params["daysAhead"] = math.MaxInt32
	if err := f.find(ctx); err != nil {
		return err
	}
	added := f.hits[inTime:]
	for i := range added {
		added[i].Findings |= rooms.TooSoon
	}
	f.rank(added)
	return nil
}

type finder struct {
	*asking
	background
	search bookings.RoomSearch
	limit  int
	params params // of spotMatches and cellMatches, and of the query that is running

	countOnly bool // no hits are loaded
	found     int
	hits      []bookings.RoomHit
	checked   map[int64]rooms.Findings // the candidates so far, and whether their home is full
	own       map[int64]bool           // the only rooms that the user may find; nil for all
}

// spotMatches are the conditions on a row of spot. Those that need another table come last.
const spotMatches = `s.features & :features = :features AND s.lapses > :today AND s.guests >= :guests
	AND (:bathroom = 0 OR s.bathroom = :bathroom) AND :supplies >> s.supply & 1 AND (:trust = '' OR s.host_org = :trust)
	AND s.min_nights <= :mostNights AND s.max_nights >= :fewestNights AND s.notice_days <= :daysAhead AND s.week <= :mostRent
	AND (s.week <= ifnull((SELECT c.most FROM cap_area c WHERE c.cap = :cap AND c.area = s.area AND c.included = 0), s.week)
		OR NOT EXISTS (SELECT 1 FROM room r CROSS JOIN cap_area c ON c.cap = :cap AND ` + overCap + ` WHERE r.room = s.room))
	AND ifnull((SELECT b.ends FROM busy b WHERE b.room = s.room AND b.starts < :to ORDER BY b.starts DESC LIMIT 1), 0) <= :from
	AND NOT EXISTS (SELECT 1 FROM reopening u WHERE u.room = s.room AND u.starts < :to AND u.ends > :from AND u.until >= :today)`

// cellMatches selects the cells that can contain a matching room.
const cellMatches = `least <= :mostRent AND pairs0 & :pairs0 = :pairs0 AND pairs1 & :pairs1 = :pairs1
	AND pairs2 & :pairs2 = :pairs2 AND pairs3 & :pairs3 = :pairs3`

func newFinder(ctx context.Context, a *asking, search bookings.RoomSearch) (*finder, error) {
	dates := search.Dates
	if dates != (core.Range{}) && !dates.Valid() {
		return nil, core.Errorf(core.Invalid, "The leaving date must be after the first night, and the stay "+
			"must be 1,200 nights or fewer. Change the dates.").On("dates")
	}
	if search.Near && (math.Abs(search.Lat) > 90 || math.Abs(search.Lon) > 180 || search.Lat != search.Lat || search.Lon != search.Lon) {
		return nil, core.Errorf(core.Invalid, "Settle cannot find that place on the map. Choose another place.").On("near")
	}
	f := &finder{asking: a, search: search, limit: search.Limit, checked: map[int64]rooms.Findings{}}
	f.party.People = search.Guests
	if f.limit <= 0 {
		f.limit = findLimit
	}
	f.limit = min(f.limit, maxFindLimit)
	atMostMin, atLeastMax, notice := dates.Nights(), dates.Nights(), int(dates.From-a.today)
	if dates == (core.Range{}) || dates.From < a.today && !search.Suggest {
		atMostMin, notice = math.MaxInt32, math.MaxInt32
	}
	supply := 0
	for _, s := range search.Supply {
		supply |= 1 << min(s, 62)
	}
	if len(search.Supply) == 0 {
		supply = -1
	}
	most := search.MaxWeek
	if most <= 0 {
		most = math.MaxInt64
	}
	policy, err := a.capRow(ctx)
	if err != nil {
		return nil, err
	}
	if !a.seesAll(visibility.Stays) { // or they could find someone's stays and blocked nights by trying dates
		f.search.Dates = core.Range{}
	}
	if err := f.readOwn(ctx); err != nil {
		return nil, err
	}
	pairs := pairsOf(search.Features)
	f.params = params{
		"features":     search.Features,
		"today":        a.today,
		"guests":       max(search.Guests, 1),
		"bathroom":     search.Bathroom,
		"supplies":     supply,
		"trust":        search.HostOrg,
		"mostNights":   atMostMin,
		"fewestNights": atLeastMax,
		"daysAhead":    notice,
		"mostRent":     most,
		"cap":          policy,
		"from":         f.search.Dates.From,
		"to":           f.search.Dates.To,

		"pairs0": pairs[0], "pairs1": pairs[1], "pairs2": pairs[2], "pairs3": pairs[3],
	}
	return f, nil
}

func (f *finder) readOwn(ctx context.Context) error {
	w, err := f.ownRooms(ctx)
	if err != nil || len(w.conditions) == 0 {
		return err
	}
	own, err := collectColumn[int64](ctx, f, "SELECT r.room FROM room r"+w.String(), w.args)
	f.own = map[int64]bool{}
	for _, room := range own {
		f.own[room] = true
	}
	return err
}

// find finds the rooms, nearest or cheapest first. It returns early if the organisation has no rooms.
func (f *finder) find(ctx context.Context) error {
	if f.search.HostOrg != "" {
		var rooms bool
		if _, err := one(ctx, f, "SELECT EXISTS (SELECT 1 FROM room WHERE host_org = ?)", []any{f.search.HostOrg}, &rooms); err != nil || !rooms {
			return err
		}
	}
	if f.search.Near {
		return f.near(ctx)
	}
	return f.cheapest(ctx)
}

// near finds the nearest rooms, widening the radius until it has enough.
func (f *finder) near(ctx context.Context) error {
	within := f.search.WithinKM
	if within <= 0 {
		within = math.Inf(1)
	}
	from := -1.0
	for _, radius := range findRadii {
		radius = min(radius, within)
		cells, err := f.cellsBetween(ctx, from, radius)
		if err != nil {
			return err
		}
		if err := f.takeCells(ctx, cells); err != nil {
			return err
		}
		if f.found >= f.limit || radius >= within {
			return nil
		}
		from = radius
	}
	return nil
}

// cellDistance is a cell that has rooms, with its distance.
type cellDistance struct {
	cell     int64
	rooms    int
	distance float64
}

// cellsBetween returns the cells more than from and at most to kilometres away, nearest first.
func (f *finder) cellsBetween(ctx context.Context, from, to float64) ([]cellDistance, error) {
	south, north, west, east := boxAround(f.search.Lat, f.search.Lon, to)
	var cells []cellDistance
	maps.Copy(f.params, params{"south": south, "north": north, "west": west, "east": east})
	err := f.eachCell(ctx, " AND lat BETWEEN :south AND :north AND lon BETWEEN :west AND :east", func(at core.Cell, roomCount int) {
		if distance := rooms.DistanceKM(at, f.search.Lat, f.search.Lon); distance > from && distance <= to {
			cells = append(cells, cellDistance{spotCell(at), roomCount, distance})
		}
	})
	slices.SortFunc(cells, func(a, b cellDistance) int {
		return cmp.Or(cmp.Compare(a.distance, b.distance), cmp.Compare(a.cell, b.cell))
	})
	return cells, err
}

// eachCell calls take for each cell that meets the condition and can contain a matching room.
func (f *finder) eachCell(ctx context.Context, condition string, take func(at core.Cell, rooms int)) error {
	return f.each(ctx, "SELECT lat, lon, rooms FROM cell WHERE "+cellMatches+condition, f.params.Args(), func(scan scanner) error {
		var at core.Cell
		var rooms int
		err := scan(&at.Lat, &at.Lon, &rooms)
		take(at, rooms)
		return err
	})
}

func (f *finder) takeCells(ctx context.Context, cells []cellDistance) error {
	size := firstBatch
	for len(cells) > 0 && f.found < f.limit {
		if cells[0].rooms >= firstBatch {
			if err := f.takeInOrder(ctx, findInCell, cells[0].cell, cells[0].distance); err != nil {
				return err
			}
			cells = cells[1:]
			continue
		}
		n, rooms := 0, 0
		for n < len(cells) && rooms < size && cells[n].rooms < firstBatch {
			rooms += cells[n].rooms
			n++
		}
		if err := f.takeBatch(ctx, cells[:n]); err != nil {
			return err
		}
		cells, size = cells[n:], min(2*size, lastBatch)
	}
	return nil
}

const findInCells = "SELECT s.cell, s.week, s.tie, s.room FROM json_each(:cells) j CROSS JOIN spot s ON s.cell = j.value WHERE " + spotMatches

// takeBatch collects the matching rooms of several small cells.
func (f *finder) takeBatch(ctx context.Context, cells []cellDistance) error {
	numbers := make([]int64, len(cells))
	away := make(map[int64]float64, len(cells))
	for i, c := range cells {
		numbers[i], away[c.cell] = c.cell, c.distance
	}
	var batch []candidate
	f.params["cells"] = list(numbers)
	err := f.each(ctx, findInCells, f.params.Args(), func(scan scanner) error {
		var c candidate
		err := scan(&c.cell, &c.week, &c.tie, &c.room)
		c.distance = away[c.cell]
		batch = append(batch, c)
		return err
	})
	if err != nil {
		return err
	}
	slices.SortFunc(batch, func(a, b candidate) int {
		cheaper := cmp.Or(cmp.Compare(a.week, b.week), cmp.Compare(a.tie, b.tie), cmp.Compare(a.room, b.room))
		if f.search.Near {
			return cmp.Or(cmp.Compare(a.distance, b.distance), cmp.Compare(a.cell, b.cell), cheaper)
		}
		return cheaper
	})
	return f.take(ctx, batch)
}

const (
	nextByRent = "(s.week, s.tie, s.room) > (:lastWeek, :lastTie, :lastRoom) AND " + spotMatches + " ORDER BY s.week, s.tie, s.room LIMIT :wanted"

	findInCell   = "SELECT s.cell, s.week, s.tie, s.room FROM spot s WHERE s.cell = :cell AND " + nextByRent
	findCheapest = "SELECT s.cell, s.week, s.tie, s.room FROM spot s INDEXED BY spot_week WHERE " + nextByRent
)

// cheapest finds the cheapest rooms anywhere. If only a few can match, it reads them all.
func (f *finder) cheapest(ctx context.Context) error {
	var rooms int
	if _, err := one(ctx, f, "SELECT ifnull(sum(rooms), 0) FROM cell WHERE "+cellMatches, f.params.Args(), &rooms); err != nil {
		return err
	}
	if rooms > fewRooms {
		return f.takeInOrder(ctx, findCheapest, 0, -1)
	}
	var cells []cellDistance
	if err := f.eachCell(ctx, "", func(at core.Cell, rooms int) {
		cells = append(cells, cellDistance{spotCell(at), rooms, -1})
	}); err != nil {
		return err
	}
	return f.takeBatch(ctx, cells)
}

// takeInOrder collects rooms in order of rent until it has enough or none are left.
func (f *finder) takeInOrder(ctx context.Context, query string, cell int64, distance float64) error {
	after := candidate{week: math.MinInt64}
	for f.found < f.limit {
		want := f.limit - f.found
		maps.Copy(f.params, params{"cell": cell, "lastWeek": after.week, "lastTie": after.tie, "lastRoom": after.room, "wanted": want})
		var batch []candidate
		err := f.each(ctx, query, f.params.Args(), func(scan scanner) error {
			c := candidate{distance: distance}
			err := scan(&c.cell, &c.week, &c.tie, &c.room)
			batch = append(batch, c)
			return err
		})
		if err != nil {
			return err
		}
		if err := f.take(ctx, batch); err != nil || len(batch) < want {
			return err
		}
		after = batch[len(batch)-1]
	}
	return nil
}

// take appends candidates in order, up to the limit. Only those that will do count towards it.
func (f *finder) take(ctx context.Context, batch []candidate) error {
	for len(batch) > 0 && f.found < f.limit {
		n := min(len(batch), f.limit-f.found)
		full, err := f.full(ctx, batch[:n])
		if err != nil {
			return err
		}
		stopped, err := f.stoppedRooms(ctx)
		if err != nil {
			return err
		}
		var open []candidate
		for _, c := range batch[:n] {
			_, seen := f.checked[c.room]
			f.checked[c.room] = rooms.HomeFull.If(full[c.room])
			if !seen && !full[c.room] && !stopped[c.room] && (f.own == nil || f.own[c.room]) {
				open = append(open, c)
			}
		}
		if f.countOnly {
			f.found += len(open)
		} else if err := f.addHits(ctx, open); err != nil {
			return err
		}
		batch = batch[n:]
	}
	return nil
}

const findCrowded = `SELECT r.room, r.home, h.lodger_limit FROM json_each(?1) j CROSS JOIN room r ON r.room = j.value
	CROSS JOIN aggregate x ON x.subject = r.home CROSS JOIN home h ON h.home = x.id
	WHERE (SELECT sum(o.guests) FROM room o WHERE o.home = r.home) > h.lodger_limit`

// full returns the rooms whose home would exceed its lodger limit during the stay.
func (f *finder) full(ctx context.Context, batch []candidate) (map[int64]bool, error) {
	if f.search.Dates == (core.Range{}) {
		return nil, nil
	}
	type crowded struct {
		room  int64
		home  core.ID
		limit int
	}
	roomNumbers := make([]int64, len(batch))
	for i, c := range batch {
		roomNumbers[i] = c.room
	}
	homes, err := collect(ctx, f, findCrowded, []any{list(roomNumbers)},
		func(c *crowded) []any { return []any{&c.room, &c.home, &c.limit} })
	if err != nil {
		return nil, err
	}
	full := map[int64]bool{}
	for _, c := range homes {
		n, err := lodgersIn(ctx, f.querier, c.home, f.search.Dates, core.ID{})
		if err != nil {
			return nil, err
		}
		p := bookings.Placement{Room: &core.Room{}, Party: f.party, LodgerLimit: c.limit, Lodgers: n}
		full[c.room] = p.Check(rooms.LodgerFindings) != 0
	}
	return full, nil
}

// boxAround returns the bounding box of the cells within km of a place. Near a pole or the date line it spans all
// longitudes.
func boxAround(lat, lon, km float64) (south, north, west, east int32) {
	dLat := degrees(km / measure.EarthRadiusKM)
	south, north = hundredths(math.Floor, lat-dLat, 90), hundredths(math.Ceil, lat+dLat, 90)
	west, east = -18000, 18000
	sinLon := math.Sin(min(km/measure.EarthRadiusKM, math.Pi/2)) / math.Cos(radians(lat))
	if math.Abs(lat)+dLat >= 90 || sinLon >= 1 {
		return south, north, west, east
	}
	dLon := degrees(math.Asin(sinLon))
	if math.Abs(lon)+dLon >= 180 {
		return south, north, west, east
	}
	return south, north, hundredths(math.Floor, lon-dLon, 180), hundredths(math.Ceil, lon+dLon, 180)
}

func hundredths(round func(float64) float64, degrees, bound float64) int32 {
	most := bound * 100
	return int32(max(-most, min(most, round(degrees*100))))
}

func radians(degrees float64) float64 { return degrees * math.Pi / 180 }
func degrees(radians float64) float64 { return radians * 180 / math.Pi }
