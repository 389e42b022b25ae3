package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/internal/commute"
	"settle.example/settle/internal/feature/shortage"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/cohort"
	"settle.example/settle/marketplace/internal/safetyrows"
	"settle.example/settle/marketplace/visibility"
)

// BedShortages returns the hospitals that will have too few rooms. Only leads and coordinators get people and counts.
func (s *Store) BedShortages(ctx context.Context) (outlook shortage.Outlook, err error) {
	err = s.ask(ctx, func(a *asking) error {
		period := shortage.Period(a.today)
		needs, err := a.bedNeeds(ctx, period.To)
		if err != nil {
			return err
		}
		homes, err := a.homesOnOffer(ctx, period)
		if err != nil {
			return err
		}
		outlook = shortage.Find(a.today, needs, homes)
		if !a.seesAll(visibility.Planning) {
			outlook = outlook.Public()
		}
		return nil
	})
	return outlook, err
}

// bedNeeds returns the runs of nights without a bed that start before a day. A request is not yet a bed.
func (a *asking) bedNeeds(ctx context.Context, before marketplace.Date) ([]shortage.Need, error) {
	plans, err := a.recheckAll(ctx)
	if err != nil {
		return nil, err
	}
	// The nights are those of [marketplace.Gap.ToBook].
	needs, err := collect(ctx, a, `SELECT a.id, a.org, a.site, g.starts,
			iif(g.every AND a.nights = 0 AND g.ends = g.starts + 1, g.starts + ?2, g.ends)
		FROM gap g INDEXED BY gap_shown CROSS JOIN arrival a ON a.arrival = g.arrival
		WHERE g.shown > ?1 AND g.kind = {gap: bed} AND g.holds <= ?1 AND g.held > ?1 AND g.starts < ?4 AND a.closed = 0
			AND a.arrival NOT IN (SELECT value FROM json_each(?3))`,
		[]any{a.now, marketplace.UsualNights, planRows(plans, nil), before},
		func(n *shortage.Need) []any {
			return []any{&n.Arrival, &n.Org, &n.Work.Code, &n.Nights.From, &n.Nights.To}
		})
	if err != nil {
		return nil, err
	}
	for _, p := range plans {
		facts := &p.arrival.Facts
		for _, run := range p.Runs() {
			if run.Nights == facts.Wanted() {
				run.Nights = facts.Stay()
			}
			if !run.HasBed() && !p.arrival.Closed && run.Nights.From < before {
				needs = append(needs, shortage.Need{Arrival: p.arrival.ID, Org: facts.Org, Work: assets.Place{Code: facts.Site}, Nights: run.Nights})
			}
		}
	}
	return needs, a.locateNeeds(ctx, needs)
}

// locateNeeds replaces each recorded site with its place, and each employer with the one that has taken it over.
func (a *asking) locateNeeds(ctx context.Context, needs []shortage.Need) error {
	ref, err := a.localReference(ctx)
	if err != nil {
		return err
	}
	places := map[[2]string]assets.Place{}
	for i, n := range needs {
		job := [2]string{n.Work.Code, n.Org}
		if _, known := places[job]; !known {
			places[job] = commute.Workplace(ref, n.Work.Code, n.Org)
		}
		needs[i].Work, needs[i].Org = places[job], a.sys.OrgOn(n.Org, a.today)
	}
	return nil
}

// offeredRoom is a room that a search can find.
type offeredRoom struct {
	safetyrows.Room
	row       int64
	cell      marketplace.Cell
	from      marketplace.Date // allowing for the host's notice
	minNights int
	limit     int // of its home; zero for none
	free      []marketplace.Range
}

// homesOnOffer is what Find beds could propose, without the cost of folding each room. A request takes no nights.
func (a *asking) homesOnOffer(ctx context.Context, period marketplace.Range) (homes []shortage.Home, _ error) {
	rooms, err := a.offeredRooms(ctx)
	if err != nil {
		return nil, err
	}
	if err := a.fillFreeNights(ctx, rooms); err != nil {
		return nil, err
	}
	if err := a.countTwinsOnce(ctx, rooms); err != nil {
		return nil, err
	}
	byID := map[marketplace.ID]int{}
	for _, r := range rooms {
		if i, known := byID[r.Home]; known {
			homes[i].Free = append(homes[i].Free, r.free...)
			continue
		}
		if r.limit > 0 {
			byID[r.Home] = len(homes)
		}
		homes = append(homes, shortage.Home{Cell: r.cell, Free: r.free, Limit: r.limit})
	}
	err = a.each(ctx, `SELECT r.home, b.held_from, b.held_to, b.people FROM booking b CROSS JOIN room r ON r.room = b.room
		WHERE b.held_to > 0 AND b.held_to > ? AND b.held_from < ? AND EXISTS (SELECT 1 FROM room WHERE home = r.home AND room <> r.room)`,
		[]any{period.From, period.To}, func(scan scanner) error {
			var home marketplace.ID
			var held marketplace.Range
			var people int
			err := scan(&home, &held.From, &held.To, &people)
			if i, known := byID[home]; known {
				homes[i].Lodgers = append(homes[i].Lodgers, slices.Repeat([]marketplace.Range{held}, people)...)
			}
			return err
		})
	return homes, err
}

// offeredRooms leaves out those that are stopped, or lack an approval that is required.
func (a *asking) offeredRooms(ctx context.Context) ([]offeredRoom, error) {
	anyRoom, err := newFinder(ctx, a, marketplace.RoomSearch{})
	if err != nil {
		return nil, err
	}
	// A host who has been asked for some nights has had their notice.
	rooms, err := collect(ctx, a, `SELECT o.room, o.id, o.home, ifnull(o.host, o.owner), o.outcode, o.supply, o.lat, o.lon, o.min_nights,
			ifnull((SELECT min(starts) FROM booking INDEXED BY booking_room WHERE room = o.room AND starts < ?3 + o.notice_days
				AND state = {booking: requested} AND deadline >= ?1), ?3 + o.notice_days),
			ifnull((SELECT lodger_limit FROM home WHERE home = (SELECT id FROM aggregate WHERE subject = o.home)
				AND (host IS NOT NULL OR lodger_limit <> ?15)), 0)
		FROM spot s CROSS JOIN room o ON o.room = s.room WHERE `+spotMatches,
		slices.Concat([]any{a.now}, anyRoom.args, []any{marketplace.NoLodgerLimit}), func(r *offeredRoom) []any {
			return []any{&r.row, &r.ID, &r.Home, &r.Host, &r.Outcode, &r.Supply, &r.cell.Lat, &r.cell.Lon, &r.minNights, &r.from, &r.limit}
		})
	if err != nil {
		return nil, err
	}
	usable := rooms[:0]
	for _, r := range rooms {
		clearance, err := a.roomClearance(ctx, r.Room)
		if err != nil {
			return nil, err
		}
		if !clearance.Barred() {
			usable = append(usable, r)
		}
	}
	return usable, nil
}

// fillFreeNights leaves out any vacancy that is too short for the host to accept.
func (a *asking) fillFreeNights(ctx context.Context, rooms []offeredRoom) error {
	away, err := a.hostsAway(ctx, nil)
	if err != nil {
		return err
	}
	busy := map[int64][]marketplace.Range{}
	var room int64
	var nights marketplace.Range
	err = a.each(ctx, `SELECT x.room, x.starts, x.ends FROM spot s CROSS JOIN busy x ON x.room = s.room WHERE x.ends > ?1
		UNION ALL SELECT room, starts, ends FROM reopening WHERE until >= ?1`, []any{a.today}, func(scan scanner) error {
		err := scan(&room, &nights.From, &nights.To)
		busy[room] = append(busy[room], nights)
		return err
	})
	for i, r := range rooms {
		open := marketplace.Range{From: max(r.from, away[r.ID]), To: marketplace.MaxDate}
		rooms[i].free = slices.DeleteFunc(open.Without(busy[r.row]...), func(free marketplace.Range) bool { return free.Nights() < r.minNights })
	}
	return err
}

// countTwinsOnce gives each night to only one of the listings that may be the same bed.
func (a *asking) countTwinsOnce(ctx context.Context, rooms []offeredRoom) error {
	var counted cohort.Market
	for i, r := range rooms {
		doubtful, err := helpIndex{ctx, a}.mayBeListedTwice(r.Host)
		if err != nil {
			return err
		}
		if !doubtful {
			continue
		}
		folded, err := trialView{ctx, a}.Room(r.ID)
		if err != nil {
			return err
		}
		taken, err := a.maybeTakenIn(ctx, &counted, folded)
		if err != nil {
			return err
		}
		counted.Rooms = append(counted.Rooms, cohort.Room{Room: folded, Free: r.free})
		rooms[i].free = nil
		for _, free := range r.free {
			rooms[i].free = append(rooms[i].free, free.Without(taken...)...)
		}
	}
	return nil
}
