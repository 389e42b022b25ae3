package bookinglist

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// roomLanes is a room's rows. Stays that overlap, such as 2 requests, get a lane each.
type roomLanes struct {
	id                        core.ID
	key, title, host, outcode string
	unavailable               string   // see [unavailable]
	household                 []string // while a person is selected

	lanes  [][]xwidget.TimelineBar // at least one, which may be empty
	closed []xwidget.TimelineBar
}

func (t *timeline) newRoom(r *rooms.RoomRow) *roomLanes {
	room := &roomLanes{
		id: r.Room, key: keyOf(keyRoom, r.Room), title: r.Title, outcode: r.Outcode,
		host: cmp.Or(r.HostName, r.ListedHost), lanes: make([][]xwidget.TimelineBar, 1),
	}
	if room.host == "" {
		room.host = t.s.trust(r.HostOrg)
	}
	return room
}

// layOutRooms puts the rooms in the order of their first stays, then those with none.
func (t *timeline) layOutRooms() {
	t.rooms, t.byID = nil, map[core.ID]*roomLanes{}
	roomOf := func(r *rooms.RoomRow) *roomLanes {
		if t.byID[r.Room] == nil {
			t.byID[r.Room] = t.newRoom(r)
			t.rooms = append(t.rooms, t.byID[r.Room])
		}
		return t.byID[r.Room]
	}
	for _, b := range t.got.rows {
		if bookings.ShownNights(b) > 0 && bookings.ShownDates(b).Overlaps(t.got.period) {
			room := roomOf(&rooms.RoomRow{Room: b.Room, Title: b.RoomTitle, Outcode: b.Outcode, HostName: b.HostName, HostOrg: b.HostOrg})
			room.addStay(t.stayBar(b))
		}
	}
	for _, r := range t.got.rooms {
		roomOf(&r).unavailable = unavailable(r)
	}
	for _, room := range t.rooms {
		room.closed = t.closedBars(room)
	}
}

func (t *timeline) stayBar(b bookings.BookingRow) xwidget.TimelineBar {
	nights, guest := bookings.ShownDates(b), standing.GuestName(b)
	_, state := t.s.mark(b)
	bar := t.got.bar(nights)
	bar.Key, bar.Text, bar.Tone = keyOf(keyBooking, b.Booking), guest, standing.Tone(b.State)
	bar.Detail = strings.Join([]string{guest, state, listing.Dates(nights), b.Week.Week()}, " · ")
	wrong := b.Gap.Kind != 0 || t.s.stopped[b.Booking]
	if wrong {
		bar.Tone = look.Danger
	}
	if b.State != core.StateConfirmed || wrong { // colour is never the only sign
		bar.Text += " · " + state
	}
	return bar
}

// closedBars joins a room's closed nights, and leaves out those under a stay, so that no label is partly covered.
func (t *timeline) closedBars(room *roomLanes) (bars []xwidget.TimelineBar) {
	period := t.got.period
	others := period.Without(t.got.closed[room.id]...)
	for _, stay := range room.lanes[0] {
		others = append(others, core.Range{From: period.From + core.Date(stay.From), To: period.From + core.Date(stay.To)})
	}
	for _, nights := range period.Without(others...) {
		bar := t.got.bar(nights)
		bar.Text = "Unavailable"
		bars = append(bars, bar)
	}
	return bars
}

// addStay takes stays in the order of their first nights.
func (r *roomLanes) addStay(stay xwidget.TimelineBar) {
	for i, lane := range r.lanes {
		if len(lane) == 0 || lane[len(lane)-1].To <= stay.From {
			r.lanes[i] = append(lane, stay)
			return
		}
	}
	r.lanes = append(r.lanes, []xwidget.TimelineBar{stay})
}

// with returns a copy of the room that has another bar in its first row.
func (r *roomLanes) with(bar xwidget.TimelineBar) *roomLanes {
	first, rest := []xwidget.TimelineBar{bar}, r.lanes
	overlaps := slices.ContainsFunc(rest[0], func(b xwidget.TimelineBar) bool { return b.From < bar.To && bar.From < b.To })
	if !overlaps {
		first, rest = append(first, rest[0]...), rest[1:]
		slices.SortFunc(first, func(a, b xwidget.TimelineBar) int { return a.From - b.From })
	}
	room := *r
	room.lanes = append([][]xwidget.TimelineBar{first}, rest...)
	return &room
}

func (r *roomLanes) appendTo(rows []xwidget.TimelineRow, remark string) []xwidget.TimelineRow {
	note := r.household
	if len(note) == 0 || !strings.HasPrefix(r.title, r.host) {
		note = append(slices.Clip(note), r.host)
	}
	rows = append(rows, xwidget.TimelineRow{Key: r.key, Title: r.title, Note: strings.Join(note, " · "), Remark: remark, Bars: r.lanes[0], Closed: r.closed})
	for _, lane := range r.lanes[1:] {
		rows = append(rows, xwidget.TimelineRow{Title: r.title, Note: "Same room, overlapping dates", Bars: lane, Closed: r.closed})
	}
	return rows
}
