package bookings

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/stayed"
	"settle.example/settle/marketplace"
)

// The timeline shows timelineWeeks, moves by timelineStep and reads up to timelineStays.
const timelineWeeks, timelineStep, timelineStays = 10, 4, 10_000

// timelineStates are those of stays that have, or may get, nights in a room.
var timelineStates = []marketplace.BookingState{
	marketplace.StateRequested, marketplace.StateAccepted, marketplace.StateConfirmed, marketplace.StateArrived,
	marketplace.StateConflict, marketplace.StateCompleted, marketplace.StateEndedEarly, marketplace.StateMoved,
}

// stays is what the timeline has read.
type stays struct {
	period marketplace.Range
	rows   []marketplace.BookingRow // by first night
	rooms  []marketplace.RoomRow
	closed map[marketplace.ID][]marketplace.Range
}

// timeline is the view of rooms and their stays by week.
type timeline struct {
	s     *screen
	chart *xwidget.Timeline
	title *xwidget.Text
	root  fyne.CanvasObject
}

func newTimeline(s *screen) *timeline {
	t := &timeline{s: s, chart: xwidget.NewTimeline("Room (grey: unavailable)"), title: xwidget.NewText(xwidget.Strong, "")}
	t.chart.OnOpened = func(key string) {
		if id, err := marketplace.ParseID(key); err == nil {
			s.open(id)
		}
	}
	move := func(label string, weeks int) fyne.CanvasObject {
		b := xwidget.NewButton(xwidget.Secondary, label, func() {
			c := s.c
			if c.week = t.period(c).From + marketplace.Date(7*weeks); weeks == 0 {
				c.week = 0
			}
			s.changed(c)
		})
		b.Compact, b.Repeats = true, true
		return b
	}
	key := xwidget.Flow(look.Space8, xwidget.Inset(1, look.Space8, 0, 0, t.title))
	for _, state := range timelineStates[:4] {
		key.Add(xwidget.NewTag(standing.Tag(state)))
	}
	top := xwidget.Row(look.Space8, xwidget.Grow(key), move("Earlier", -timelineStep), move("This week", 0), move("Later", timelineStep))
	t.root = xwidget.NewPlainCard(xwidget.Frame(xwidget.Edges{Top: xwidget.Bar(top)}, t.chart))
	return t
}

func mondayOf(d marketplace.Date) marketplace.Date {
	return d - marketplace.Date((d.Time().Weekday()+6)%7)
}

func (t *timeline) period(c choices) marketplace.Range {
	from := mondayOf(cmp.Or(c.week, marketplace.DateOf(t.s.desk.Now())))
	return marketplace.Range{From: from, To: from + 7*timelineWeeks}
}

func (t *timeline) read(ctx context.Context, c choices) (got stays, err error) {
	got.period = t.period(c)
	f := c.filter(t.s.desk)
	f.States, f.From, f.To, f.Sort, f.Limit = timelineStates, got.period.From, got.period.To, "dates", timelineStays
	if got.rows, err = t.s.data.Bookings(ctx, f); err != nil {
		return got, err
	}
	everyStay := got.rows
	if c.whose != whoseAll || c.text != "" {
		everyStay, err = t.s.data.Bookings(ctx, marketplace.BookingFilter{States: f.States, From: f.From, To: f.To, Limit: f.Limit})
		if err != nil {
			return got, err
		}
	}
	if len(everyStay) < timelineStays { // otherwise a room might only seem to be empty
		if got.rooms, err = t.readRooms(ctx, c); err != nil {
			return got, err
		}
	}
	got.closed, err = t.readClosed(ctx, got, everyStay)
	return got, err
}

func (t *timeline) show(got stays) {
	rows, rooms, count := t.rowsOf(got)
	title := xwidget.CountOf(count, "stay", "stays") + ", " + xwidget.CountOf(rooms, "room", "rooms")
	if len(got.rows) == timelineStays {
		title = "The first " + title
	}
	t.title.SetContent(fmt.Sprintf("%s, %s to %s", title, got.period.From.Short(), (got.period.To - 1).Short()))
	t.chart.Set(got.period.From.Time(), timelineWeeks, marketplace.DateOf(t.s.desk.Now()).Time(), rows)
}

// rowsOf returns the rooms in the order of their first stays, then those with none. Stays that overlap, such as two
// requests, get a row each.
func (t *timeline) rowsOf(got stays) (rows []xwidget.TimelineRow, rooms, count int) {
	bar := func(nights marketplace.Range) xwidget.TimelineBar {
		return xwidget.TimelineBar{From: int(nights.From - got.period.From), To: int(nights.To - got.period.From)}
	}
	var order []marketplace.ID
	lanes := map[marketplace.ID][]xwidget.TimelineRow{}
	for _, b := range got.rows {
		nights := stayed.Dates(b)
		if stayed.Nights(b) == 0 || !nights.Overlaps(got.period) {
			continue
		}
		stay, guest := bar(nights), standing.Guest(b)
		_, state := t.s.mark(b)
		stay.Key, stay.Text, stay.Tone = b.Booking.String(), guest, standing.Tone(b.State)
		stay.Detail = strings.Join([]string{guest, state, listing.Dates(nights), b.Week.Week()}, " · ")
		wrong := b.Gap.Kind != 0 || t.s.stopped[b.Booking]
		if wrong {
			stay.Tone = look.Danger
		}
		if b.State != marketplace.StateConfirmed || wrong { // colour is never the only sign
			stay.Text += " · " + state
		}
		room := lanes[b.Room]
		lane := slices.IndexFunc(room, func(r xwidget.TimelineRow) bool { return r.Bars[len(r.Bars)-1].To <= stay.From })
		if lane < 0 {
			row := xwidget.TimelineRow{Title: b.RoomTitle, Note: "Same room, overlapping dates"}
			if len(room) == 0 {
				row.Note, order = b.Outcode+", "+cmp.Or(b.HostName, t.s.trust(b.HostOrg)), append(order, b.Room)
			}
			lane, room = len(room), append(room, row)
		}
		room[lane].Bars = append(room[lane].Bars, stay)
		lanes[b.Room] = room
		count++
	}
	for _, r := range got.rooms {
		if lanes[r.Room] == nil {
			order = append(order, r.Room)
			lanes[r.Room] = []xwidget.TimelineRow{{Title: r.Title, Note: r.Outcode + ", " + cmp.Or(r.HostName, t.s.trust(r.HostOrg))}}
		}
		if why := unavailable(r); why != "" {
			lanes[r.Room][0].Note = why + " · " + lanes[r.Room][0].Note
		}
	}
	for _, room := range order {
		for _, row := range lanes[room] {
			for _, closed := range got.closed[room] {
				row.Closed = append(row.Closed, bar(closed))
			}
			rows = append(rows, row)
		}
	}
	return rows, len(order), count
}
