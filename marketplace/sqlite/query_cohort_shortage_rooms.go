package sqlite

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// offeredRoom is a room that a search can find.
type offeredRoom struct {
	row, cell int64
	minNights int
	free      []core.Range
}

// close takes some nights away, and any vacancy that is then too short for the host to accept.
func (r *offeredRoom) close(nights ...core.Range) {
	var left []core.Range
	for _, free := range r.free {
		left = append(left, free.Without(nights...)...)
	}
	r.free = slices.DeleteFunc(left, func(free core.Range) bool { return free.Nights() < r.minNights })
}

// homesOnOffer is what Find beds could propose, except that a request takes no nights. As in a search, a host's notice
// rules out no room. Every board paper asks, so it reads the search's index instead of folding each room.
func (a *asking) homesOnOffer(ctx context.Context, period core.Range) ([]cohort.Home, error) {
	anyRoom, err := newFinder(ctx, a, bookings.RoomSearch{})
	if err != nil {
		return nil, err
	}
	rooms, err := collect(ctx, a, "SELECT s.room, s.cell, s.min_nights FROM spot s WHERE "+spotMatches,
		anyRoom.params.Args(), func(r *offeredRoom) []any { return []any{&r.row, &r.cell, &r.minNights} })
	if err != nil {
		return nil, err
	}
	stopped, err := a.stoppedRooms(ctx)
	if err != nil {
		return nil, err
	}
	byRow := make(map[int64]*offeredRoom, len(rooms))
	for i, r := range rooms {
		if !stopped[r.row] {
			byRow[r.row] = &rooms[i]
		}
	}
	if err := a.fillFreeNights(ctx, byRow, period); err != nil {
		return nil, err
	}
	if err := a.closeForHosts(ctx, byRow); err != nil {
		return nil, err
	}
	homes, err := a.takeSharedHomes(ctx, byRow)
	homes = slices.Grow(homes, len(byRow))
	for _, r := range rooms {
		if byRow[r.row] != nil {
			homes = append(homes, cohort.Home{Cell: cellOfSpot(r.cell), Free: r.free})
		}
	}
	return homes, err
}

func (a *asking) fillFreeNights(ctx context.Context, rooms map[int64]*offeredRoom, period core.Range) error {
	longest := 0
	for _, r := range rooms {
		r.free = []core.Range{{From: a.today, To: core.MaxDate}}
		longest = max(longest, r.minNights)
	}
	period.To += core.Date(longest) // to see whether the last vacancy is long enough
	return a.closeBusyNights(ctx, rooms, period)
}

// closeBusyNights reads the calendars as one list of packed numbers, which is several times quicker than a row for each.
func (a *asking) closeBusyNights(ctx context.Context, rooms map[int64]*offeredRoom, period core.Range) error {
	var packed string
	_, err := one(ctx, a, `SELECT concat_ws(',',
		(SELECT `+packedNights+` FROM busy WHERE ends > ?1 AND starts < ?2),
		(SELECT `+packedNights+` FROM reopening WHERE ends > ?1 AND starts < ?2 AND until >= ?1))`, []any{period.From, period.To}, &packed)
	if err != nil || packed == "" {
		return err
	}
	var row int64
	var nights []core.Range
	closeRoom := func() {
		if r := rooms[row]; r != nil {
			r.close(nights...)
		}
	}
	day := func(bits int64) core.Date { return period.From + core.Date(bits&0xffff) }
	for number := range strings.SplitSeq(packed, ",") {
		n, err := strconv.ParseInt(number, 10, 64)
		if err != nil {
			return err
		}
		if n>>32 != row {
			closeRoom()
			row, nights = n>>32, nights[:0]
		}
		nights = append(nights, core.Range{From: day(n >> 16), To: day(n)})
	}
	closeRoom()
	return nil
}

// packedNights gives the room, then 16 bits each for the first night and the end, counted from the period's start.
const packedNights = "group_concat((room << 32) + (max(starts - ?1, 0) << 16) + min(ends, ?2) - ?1)"

// closeForHosts allows for hosts who are away, lack an approval that is required, or may have listed one bed twice.
func (a *asking) closeForHosts(ctx context.Context, rooms map[int64]*offeredRoom) error {
	away, err := a.hostsAway(ctx, nil)
	if err != nil {
		return err
	}
	merges, err := storeIndex{ctx, a}.Merges()
	if err != nil {
		return err
	}
	policy, err := a.roomClearance(ctx, command.RoomPlace{})
	if err != nil || !policy.Required && len(away)+len(merges.AllKept())+len(members.FormerUsers(trialView{ctx, a})) == 0 {
		return err
	}
	type listing struct {
		command.RoomPlace
		row int64
	}
	listings, err := collect(ctx, a, "SELECT room, id, home, ifnull(host, owner), outcode, supply FROM room WHERE state = {room: live}", nil,
		func(l *listing) []any { return []any{&l.row, &l.ID, &l.Home, &l.Host, &l.Outcode, &l.Supply} })
	var counted cohort.Market
	for _, l := range listings {
		clearance, err := a.roomClearance(ctx, l.RoomPlace)
		if err != nil {
			return err
		}
		r := rooms[l.row]
		if r == nil || clearance.Barred() {
			delete(rooms, l.row)
			continue
		}
		if away[l.ID] > a.today {
			r.close(core.Range{From: a.today, To: away[l.ID]})
		}
		if err := a.countBedOnce(ctx, r, l.RoomPlace, &counted); err != nil {
			return err
		}
	}
	return err
}

// countBedOnce closes the nights that are booked or already counted in a listing that may be the same bed.
func (a *asking) countBedOnce(ctx context.Context, r *offeredRoom, listing command.RoomPlace, counted *cohort.Market) error {
	if doubtful, err := members.MayBeListedTwice(trialView{ctx, a}, listing.Host); err != nil || !doubtful {
		return err
	}
	folded, err := trialView{ctx, a}.Room(listing.ID)
	if err != nil {
		return err
	}
	taken, err := counted.MaybeTaken(trialView{ctx, a}, folded)
	r.close(taken...)
	counted.Rooms = append(counted.Rooms, cohort.Room{Room: folded, Free: r.free})
	return err
}

// takeSharedHomes removes the rooms that share a limit on lodgers with another, and returns them as homes.
func (a *asking) takeSharedHomes(ctx context.Context, rooms map[int64]*offeredRoom) (homes []cohort.Home, _ error) {
	var last int64
	err := a.each(ctx, `SELECT h.home, h.lodger_limit, r.room, b.held_from, b.held_to, b.people
		FROM (SELECT home FROM room WHERE home IS NOT NULL GROUP BY home HAVING count(*) > 1) m
			CROSS JOIN aggregate g ON g.subject = m.home CROSS JOIN home h ON h.home = g.id CROSS JOIN room r ON r.home = m.home
			LEFT JOIN booking b ON b.room = r.room AND b.held_to > ?
		WHERE h.host IS NOT NULL OR h.lodger_limit <> ? ORDER BY 1`, []any{a.today, core.NoLodgerLimit}, func(scan scanner) error {
		var homeRow, roomRow int64
		var limit, people int
		var held core.Range
		if err := scan(&homeRow, &limit, &roomRow, &held.From, &held.To, &people); err != nil {
			return err
		}
		if homeRow != last {
			homes, last = append(homes, cohort.Home{Limit: limit}), homeRow
		}
		home := &homes[len(homes)-1]
		home.Lodgers = append(home.Lodgers, slices.Repeat([]core.Range{held}, people)...)
		if r := rooms[roomRow]; r != nil {
			home.Cell, home.Free = cellOfSpot(r.cell), append(home.Free, r.free...)
			delete(rooms, roomRow)
		}
		return nil
	})
	return homes, err
}
