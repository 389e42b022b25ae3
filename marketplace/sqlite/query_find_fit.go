package sqlite

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// Commands look for these at run time.
var (
	_ interface {
		HostAwayUntil(r *core.Room) (core.Date, error)
		MaybeTaken(room, host core.ID) ([]core.Range, error)
	} = storeIndex{}
	_ interface {
		Avoided(v command.View) (map[core.ID][]core.ID, error)
		Traceable(v command.View, guest core.ID) (bool, error)
		Reported(v command.View, guest core.ID) (bool, error)
		LastIncidents(v command.View) (map[core.ID]core.Instant, error)
		KeptFromGuests(v command.View) []core.ID
	} = safety.Guards{}
)

// background is what a search needs, besides a room's row, to check a placement.
type background struct {
	party    bookings.Party
	guestOrg string // empty without a guest
	away     map[core.ID]core.Date
	avoided  map[core.ID][]core.ID
	history  map[core.ID]bool      // the rooms whose bookings matter, which are folded
	vacated  map[core.ID][]core.ID // by host
}

// readBackground reads nothing for someone who may not see stays, or the results would show where a guest has been.
func (f *finder) readBackground(ctx context.Context) (err error) {
	if !f.seesAll(visibility.Stays) {
		return nil
	}
	if f.away, err = f.hostsAway(ctx, nil); err != nil {
		return err
	}
	v := trialView{ctx, f.asking}
	var rooms, requested, declined []core.ID
	if len(f.search.For) > 0 {
		if f.party, err = bookings.ReadParty(v, f.search.For); err != nil {
			return err
		}
		if _, err = one(ctx, f, "SELECT org FROM arrival WHERE arrival = record(?)", []any{f.search.For[0]}, &f.guestOrg); err != nil {
			return err
		}
		if f.avoided, err = (safety.Guards{}).Avoided(v); err != nil {
			return err
		}
		rooms, err = f.ids(ctx, `SELECT r.id FROM json_each(?) j CROSS JOIN booking_person p ON p.arrival = unhex(j.value)
			CROSS JOIN booking b ON b.booking = p.booking CROSS JOIN room r ON r.room = b.room`, list(f.search.For))
	}
	if err == nil && f.search.Suggest {
		f.params["guests"] = max(f.search.Guests, f.party.Needs.Heads(f.party.People), 1)
		requested, err = f.ids(ctx, `SELECT r.id FROM booking b CROSS JOIN room r ON r.room = b.room
			WHERE b.state = {booking: requested} AND (b.deadline = 0 OR b.deadline >= ?)`, f.now)
	}
	if err == nil {
		declined, err = f.ids(ctx, `SELECT r.id FROM booking b CROSS JOIN room r ON r.room = b.room
			WHERE b.state = {booking: declined} AND b.starts < ? AND b.ends > ?`, f.search.Dates.To, f.search.Dates.From)
	}
	if err == nil {
		f.vacated, err = storeIndex{ctx, f.asking}.vacatedRooms()
	}
	f.history = map[core.ID]bool{}
	for _, id := range slices.Concat(rooms, requested, declined) {
		f.history[id] = true
	}
	return err
}

// readWorkplaces follows readBackground, which finds the guests.
func (f *finder) readWorkplaces(ctx context.Context) error {
	if len(f.party.Arrivals) == 0 && f.search.Workplace == "" {
		return nil
	}
	ref, err := f.localReference(ctx)
	if err != nil {
		return err
	}
	f.party.Locate(ref)
	if _, isSite := ref.Site(f.search.Workplace); isSite && len(f.party.Arrivals) == 0 {
		f.party.Workplaces = []assets.Place{rooms.Workplace(ref, f.search.Workplace, "")}
	}
	return nil
}

// rank reorders the nearest rooms, because stated minutes count for more than straight lines.
func (f *finder) rank(hits []bookings.RoomHit) {
	if f.search.Near && slices.ContainsFunc(hits, func(h bookings.RoomHit) bool { return h.Trip.By != "" }) {
		slices.SortStableFunc(hits, func(x, y bookings.RoomHit) int {
			return cmp.Compare(x.Trip.Effort(x.DistanceKM), y.Trip.Effort(y.DistanceKM))
		})
	}
	if f.search.Suggest {
		slices.SortStableFunc(hits, func(x, y bookings.RoomHit) int { return x.Findings.Doubt() - y.Findings.Doubt() })
	}
}

// householdOf shows when a room is free only to those who may see its calendar.
func (a *asking) householdOf(host core.ID, text string, has core.Features) rooms.HouseholdNotes {
	notes := rooms.HouseholdIn(text, has)
	if notes.Availability != "" && !a.seesCalendarOf(host) {
		notes.Availability = ""
	}
	return notes
}

const findHits = `FROM json_each(:roomNumbers) j CROSS JOIN room r ON r.room = j.value LEFT JOIN text t ON t.entry = r.text_entry AND t.field = {field: title}
	ORDER BY j.key`

// addHits loads and checks candidates, and keeps those that the search wants.
func (f *finder) addHits(ctx context.Context, batch []candidate) error {
	roomNumbers := make([]int64, len(batch))
	for i, c := range batch {
		roomNumbers[i] = c.room
	}
	hits := make([]bookings.RoomHit, 0, len(roomNumbers))
	places := make([]command.RoomPlace, 0, len(roomNumbers))
	commutes := make([][]core.Commute, len(roomNumbers))
	var row bookings.RoomHit
	var host, home core.ID
	var in core.Included
	var stated, notes string
	columns := []column{
		{"r.id", &row.Room},
		{"r.outcode", &row.Outcode},
		{"r.area", &row.Area},
		{"r.included", &in},
		{"r.week", &row.Week},
		{"r.features", &row.Features},
		{"r.bathroom", &row.Bathroom},
		{"r.bed", &row.Bed},
		{"r.supply", &row.Supply},
		{"r.host_org", &row.HostOrg},
		{"ifnull(r.host, r.owner)", &host},
		{"r.pending", &row.Pending},
		{"r.photo", &row.Photo},
		{"r.home", &home},
		{"r.min_nights", &row.MinNights},
		{"r.max_nights", &row.MaxNights},
		{"r.notice_days", &row.NoticeDays},
		{"t.value", &row.Title},
		{"max(r.guests, 1)", &row.Sleeps},
		{"r.commutes", &stated},
		{"r.adults", &row.Adults},
		{"r.children", &row.Children},
		{"(SELECT value FROM text WHERE entry = r.household_entry AND field = {field: household})", &notes},
		{`(SELECT count(*) FROM booking b WHERE b.room = r.room AND b.starts < :to AND b.ends > :from
			AND b.state = {booking: requested} AND (b.deadline = 0 OR b.deadline >= :now) AND b.lead <> :me)`, &row.Asked},
	}
	err := eachRow(ctx, f, columns, findHits, params{
		"roomNumbers": list(roomNumbers),
		"now":         f.now,
		"to":          f.search.Dates.To,
		"from":        f.search.Dates.From,
		"me":          f.me.Person,
	}.Args(), func() (err error) {
		h := row
		if stated != "" {
			err = json.Unmarshal([]byte(stated), &commutes[len(hits)])
		}
		h.Household = f.householdOf(host, notes, h.Features)
		h.DistanceKM, h.Cell = batch[len(hits)].distance, cellOfSpot(batch[len(hits)].cell)
		policy := f.capToday()
		h.CapWeek, h.AvgWeek = policy.LimitWith(h.Area, in)
		h.NotCapped = policy.Exempts(&core.RoomFacts{Supply: h.Supply, Host: host})
		h.LeadAnswers = f.leadAnswers(&core.RoomFacts{Supply: h.Supply, Host: host, HostOrg: h.HostOrg})
		hits = append(hits, h)
		places = append(places, command.RoomPlace{ID: h.Room, Home: home, Host: host, Outcode: h.Outcode, Supply: h.Supply})
		return err
	})
	for i := 0; i < len(hits) && err == nil; i++ {
		h := &hits[i]
		if err = f.check(ctx, h, places[i], commutes[i]); err != nil || f.search.Suggest && h.Findings.Has(rooms.LevelNeverSuggest|rooms.Untold) {
			continue
		}
		h.HostName, err = f.person(ctx, places[i].Host)
		h.Title = rooms.RoomName(h.Title, h.HostName)
		f.hits, f.found = append(f.hits, *h), f.found+1
	}
	return err
}

// leadAnswers is true for the guest's trust's own rooms, and for the reader's hosts who do not use Settle.
func (f *finder) leadAnswers(room *core.RoomFacts) bool {
	if !f.actsFor(room.HostOrg) {
		return false
	}
	if room.OfOrganisation() {
		return room.BelongsTo(cmp.Or(f.guestOrg, f.me.Org))
	}
	return !f.sys.Reachable(room.Host)
}

// check adds the findings to a room that can be requested.
func (f *finder) check(ctx context.Context, h *bookings.RoomHit, row command.RoomPlace, commutes []core.Commute) (err error) {
	if h.Clearance, err = f.roomClearance(ctx, row); err != nil {
		return err
	}
	facts := *h.Facts()
	facts.Outcode, facts.Cell = h.Outcode, h.Cell
	p := bookings.Placement{
		Room: &core.Room{Facts: facts, Commutes: commutes}, Household: h.Household, Party: f.party, Nights: f.search.Dates, Now: f.now,
		Clearance: h.Clearance, AwayUntil: f.away[h.Room], Avoided: slices.Concat(f.avoided[row.Host], f.avoided[h.Room]),
	}
	p.Nights.From = max(p.Nights.From, f.today)
	if p.MaybeTaken, err = (storeIndex{ctx, f.asking}).MaybeTaken(h.Room, row.Host); err != nil {
		return err
	}
	if p.DaysAway, err = f.daysAway(ctx, row.Host); err != nil {
		return err
	}
	vacated := f.vacated[row.Host]
	mayBeUntold := slices.Contains(vacated, h.Room) || vacated != nil && row.Supply == core.SupplyHome
	if f.history[h.Room] || mayBeUntold {
		if p.Room, err = (trialView{ctx, f.asking}).Room(h.Room); err != nil {
			return err
		}
	}
	if (f.history[h.Room] || mayBeUntold) && (f.search.Suggest || row.Host != f.me.Person) { // a host can be a lead, and must not see why
		if p.Untold, err = (storeIndex{ctx, f.asking}).Untold(p.Room); err != nil {
			return err
		}
	}
	h.Findings = p.Check((rooms.Untold | rooms.Traceable | rooms.LevelNeverSuggest | rooms.LevelWarn) &^ rooms.RequestFindings.If(!f.search.Suggest))
	h.HostAway, h.Trip = h.Findings.Has(rooms.HostAway), p.Trip()
	if len(f.search.For) == 0 { // browsing decrypts no incidents, and the room's page gives its warnings
		return nil
	}
	warnings, err := caution.About(trialView{ctx, f.asking}, caution.InList(h.Room))
	h.Warning = warnings.Titles()
	return err
}

// daysAway returns a host's days away, if the user may know them.
func (a *asking) daysAway(ctx context.Context, host core.ID) ([]core.Range, error) {
	if host != a.me.Person && !a.seesAll(visibility.Stays) {
		return nil, nil
	}
	return volunteers.DaysAwayOf(trialView{ctx, a}, host)
}

// fillBackground adds what [bookings.PlacementIn] needs from other records.
func (a *asking) fillBackground(ctx context.Context, d *rooms.RoomDetail) (err error) {
	if d.DaysAway, err = a.daysAway(ctx, d.HostPerson()); err != nil || !a.seesAll(visibility.Stays) {
		return err
	}
	avoided, err := safety.Guards{}.Avoided(trialView{ctx, a})
	if err != nil {
		return err
	}
	d.Avoided = slices.Concat(avoided[d.HostPerson()], avoided[d.ID])
	if d.MaybeTaken, err = (storeIndex{ctx, a}).MaybeTaken(d.ID, d.HostPerson()); err != nil {
		return err
	}
	if d.HostPerson() != a.me.Person {
		if d.Untold, err = (storeIndex{ctx, a}).Untold(&d.Room); err != nil {
			return err
		}
	}
	if d.AwayUntil, err = (storeIndex{ctx, a}).HostAwayUntil(&d.Room); err != nil || d.LodgerLimit == 0 {
		return err
	}
	return a.each(ctx, `SELECT b.held_from, b.held_to, b.people FROM room r CROSS JOIN booking b ON b.room = r.room
		WHERE r.home = ? AND b.held_to > ? ORDER BY 1, 2`, []any{d.Facts.Home, a.today}, func(scan scanner) error {
		var held core.Range
		var people int
		err := scan(&held.From, &held.To, &people)
		d.LodgerStays = append(d.LodgerStays, slices.Repeat([]core.Range{held}, people)...)
		return err
	})
}
